/** A direct probe or a new rumor in everyday words, drawn as a chat on the free part of the table. */
import type { Table } from "../../../../protocols/swim/table.ts";
import { At, Bubble, Chip, Person, useEnvironment, type PictureProps } from "../../kit/index.ts";
import { HUES } from "./hues.ts";

/** Draws the two players and their words around the origin, or nothing if anyone else is involved. */
export function Conversation({ facts: { hops, players }, messages, width }: PictureProps<Table>) {
  const { isForChild } = useEnvironment();
  const [ping, ack] = hops;
  const isWide = width > 500;
  const [reach, person, size] = isWide ? [205, 64, 20] : [140, 38, 13];
  const suspect = ping?.kind === "suspect" && !ack && ping.news?.split(" ")[0];
  if (ping && suspect && players.some(({ id, status }) => id === suspect && status === "paused"))
    return (
      <At x={-0.8 * reach}>
        <Person id={ping.from} size={person} mood="neutral" />
        <Bubble
          x={0.45 * person}
          side="right"
          text={`Psst, ${ping.to}! No one can reach ${suspect}.`}
          hue={HUES.suspect}
          size={size}
        />
      </At>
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
  return (
    <At x={news ? 50 : 0} y={news ? -56 : 0}>
      <Person id={ping.from} x={-reach} size={person} mood={isOverdue ? "worried" : "neutral"} />
      <Bubble
        x={0.55 * person - reach}
        side="right"
        text={
          news
            ? `${question} By the way,\n${news.replace(/(\w+) suspected.*/, "no one can reach $1")}.`
            : question
        }
        hue={HUES.ping}
        max={1.5 * reach}
        size={size}
      />
      <Person id={ping.to} x={reach} size={person} mood={ack ? "happy" : "neutral"} />
      {ack && (
        <Bubble
          x={reach - 0.45 * person}
          side="left"
          text="Yes, I am!"
          hue={HUES.ack}
          size={size}
        />
      )}
      {isOverdue && (
        <Chip x={reach - 0.5 * person} anchor="end" text="silence" look="open" size={size} />
      )}
    </At>
  );
}
