/** A direct probe in everyday words, drawn on the free part of the table. */
import type { Table } from "../../../../protocols/swim/table.ts";
import { At, Bubble, Chip, Person, useEnvironment, type PictureProps } from "../../kit/index.ts";
import { HUES } from "./hues.ts";

/** Draws the two players and their words around the origin, or nothing if anyone else is involved. */
export function Conversation({ facts: { hops }, messages, width }: PictureProps<Table>) {
  const { isForChild } = useEnvironment();
  const [ping, ack] = hops;
  if (ping?.kind !== "ping" || hops.length > 2 || (ack && ack.kind !== "ack")) return null;
  const news = messages
    .find(({ from, to, fate }) => from === ping.from && to === ping.to && fate === "flying")
    ?.label.split(" + ")[1];
  const isWide = width > 500;
  // On a phone, the message's own label takes this place.
  if (news && !isWide) return null;
  const [reach, person, size] = isWide ? [200, 64, 18] : [140, 36, 13];
  const question = `Are you ${isForChild ? "awake" : "there"}?`;
  const isLost = ping.fate === "lost";
  return (
    <At x={news ? 40 : 0} y={news ? -56 : 0}>
      <Person id={ping.from} x={-reach} size={person} mood={isLost ? "worried" : "happy"} />
      <Bubble
        x={0.6 * person - reach}
        side="right"
        text={news ? `${question}\nBy the way: ${news.replace(" #0", "")}` : question}
        hue={HUES.ping}
        size={size}
      />
      <Person id={ping.to} x={reach} size={person} mood={ack ? "happy" : "neutral"} />
      {ack && (
        <Bubble x={reach - 0.6 * person} side="left" text="Yes, I am!" hue={HUES.ack} size={size} />
      )}
      {isLost && (
        <Chip x={reach - 0.7 * person} anchor="end" text="silence" look="open" size={size} />
      )}
    </At>
  );
}
