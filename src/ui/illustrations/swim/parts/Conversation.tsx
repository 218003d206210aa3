/** A direct probe or a new rumor in everyday words, drawn under the seats of Amy and Bo. */
import type { Table } from "../../../../protocols/swim/table.ts";
import { Bubble, Chip, useEnvironment, type PictureProps } from "../../kit/index.ts";
import { HUES } from "./hues.ts";

/** Draws the two players' words around the origin, or nothing if anyone else is involved. */
export function Conversation({ facts: { hops, players }, messages, width }: PictureProps<Table>) {
  const { isForChild } = useEnvironment();
  const [ping, ack] = hops;
  const isWide = width > 500;
  const [reach, y, size] = isWide ? [300, -80, 22] : [145, -14, 13];
  const suspect = ping?.kind === "suspect" && !ack && ping.news?.split(" ")[0];
  if (ping && suspect && players.some(({ id, status }) => id === suspect && status === "paused"))
    return (
      <Bubble
        x={-reach}
        y={y}
        side="below"
        shift={isWide ? 120 : 68}
        text={`Psst, ${ping.to}! I can’t reach ${suspect}.`}
        hue={HUES.suspect}
        size={size}
      />
    );
  if (ping?.kind !== "ping" || hops.length > 2 || (ack && ack.kind !== "ack")) return null;
  // A crashed player can't chat, and a ping that arrived without a reply belongs to a whole period's pings.
  const isDown = players.some(({ id, status }) => id === ping.to && status === "crashed");
  if (isDown || (ping.fate === "arrived" && !ack)) return null;
  const news = messages
    .find(({ from, to, fate }) => from === ping.from && to === ping.to && fate === "flying")
    ?.label.split(" + ")[1];
  // On a phone, the message's own label takes this place.
  if (news && !isWide) return null;
  const question = `Are you ${isForChild ? "awake" : "there"}?`;
  const isOverdue = players.some(({ id, awaits }) => id === ping.from && awaits !== null);
  if (news)
    return (
      <Bubble
        x={-190}
        y={-62}
        side="right"
        text={`${question} By the way,\n${news.replace(/(\w+) suspected.*/, "I can’t reach $1")}.`}
        hue={HUES.ping}
        size={size}
      />
    );
  return (
    <>
      <Bubble
        x={-reach}
        y={y}
        side="below"
        shift={2.4 * size}
        text={question}
        hue={HUES.ping}
        size={size}
      />
      {ack && (
        <Bubble x={0.78 * reach} y={y} side="below" text="Yes, I am!" hue={HUES.ack} size={size} />
      )}
      {isOverdue && <Chip x={0.78 * reach} y={y + 24} text="silence" look="open" size={size} />}
    </>
  );
}
