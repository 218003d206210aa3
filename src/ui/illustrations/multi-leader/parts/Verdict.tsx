/** Shows how a leader compared the latest write with what it had, or how it merges its siblings. */
import type { Ocean, Postcard, Site } from "../../../../protocols/multi-leader/illustrations.ts";
import { At, Chip, Panel, Text } from "../../kit/index.ts";
import { Counters, formatTime, List } from "./Card.tsx";

const includes = (a: Postcard, b: Postcard) => a.vector.every((count, i) => count >= b.vector[i]!);
const itemsOf = ({ value }: Postcard) => value.split("+");

/** Draws the union of a leader's siblings. An item is red if one of them had removed it. */
function Union({ site: { row, got } }: { readonly site: Site }) {
  if (row.length < 2) return null;
  const before = got.findLast(({ isKept }) => !isKept);
  const removed = before
    ? itemsOf(before).filter((item) => row.some((one) => !itemsOf(one).includes(item)))
    : [];
  return (
    <>
      <Chip y={-44} text="Merged" hue="ink" look="solid" size={13} />
      <At y={8}>
        <List items={[...new Set(row.flatMap(itemsOf))].toSorted()} unwanted={removed} />
      </At>
    </>
  );
}

/** Draws the comparison around the origin, 108 units wide. The highest value in each column is filled in. */
export function Verdict({ site, rule }: { readonly site: Site; readonly rule: Ocean["rule"] }) {
  if (rule === "merge") return <Union site={site} />;
  const latest = site.got.at(-1);
  const earlier = site.got.slice(0, -1);
  if (!latest || earlier.length === 0 || (rule !== "vectors" && rule !== "timestamps")) return null;
  const rivals =
    rule === "vectors"
      ? earlier.filter((one) => !earlier.some((other) => other !== one && includes(other, one)))
      : earlier.slice(-1);
  const cards = [...rivals.slice(-2), latest];
  const top = -11 * cards.length - 20;
  const winner = site.row[0]?.value;
  const outcome =
    site.row.length > 1
      ? `Concurrent:\nkeep ${cards.length > 2 ? site.row.length : "both"}`
      : rule === "vectors"
        ? `${winner} replaces\n${cards.length > 2 ? "both" : (cards.find(({ isKept }) => !isKept)?.value ?? "it")}`
        : `${winner} has the\nhigher time`;
  return (
    <>
      <Panel x={-54} y={top - 4} width={108} height={8 - 2 * top} />
      {cards.map((card, row) => (
        <At key={row} y={top + 12 + 22 * row}>
          <Text x={-47} text={card.value} anchor="start" size={13} isStruck={!card.isKept} />
          <At x={25}>
            {rule === "vectors" ? (
              <Counters
                vector={card.vector}
                isStrong={(i) => cards.every(({ vector }) => card.vector[i]! >= vector[i]!)}
              />
            ) : (
              <Chip
                text={formatTime(card.at)}
                size={13}
                hue="ink"
                look={card.isKept ? "solid" : "open"}
              />
            )}
          </At>
        </At>
      ))}
      <Text y={-top - 18} text={outcome} size={13} hue={site.row.length > 1 ? "warning" : "ink"} />
    </>
  );
}
