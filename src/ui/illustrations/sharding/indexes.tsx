/** The counters with their parts of a secondary index, and the lookups that a visitor's question needs. */
import type { Indexes } from "../../../protocols/sharding/depot.ts";
import {
  Arrow,
  At,
  Bubble,
  EDGE,
  Explained,
  Panel,
  Person,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Booth, hueOfShard, Card, Room } from "./parts/Booth.tsx";

const PANDA = "420";
/** The opacity of the rows and lists that the request doesn't concern. */
const QUIET = 0.62;

/** Returns what the panda's move would change on a shard, if anything. */
function changeAt(
  { list, rows }: Indexes["counters"][number],
  { city, destination }: Indexes,
): string | undefined {
  if (destination === null) return undefined;
  if (list?.city === destination) return `add\n${PANDA}`;
  if (list?.city === city) return `remove\n${PANDA}`;
  return rows.some(({ key }) => key === PANDA) ? "edit\nrow" : undefined;
}

const askedIn = (facts: Indexes) =>
  facts.counters.filter((counter) => counter.list?.city === facts.city || changeAt(counter, facts));

/** Returns the shards as they are once the panda's move, if there is one, has been written. */
function afterMove({ counters, city, destination }: Indexes): Indexes["counters"] {
  if (destination === null) return counters;
  const keysOf = (list: { readonly city: string; readonly keys: readonly string[] }) =>
    list.city === destination
      ? [...list.keys, PANDA]
      : list.keys.filter((key) => list.city !== city || key !== PANDA);
  return counters.map(({ rows, list, ...counter }) => ({
    ...counter,
    rows: rows.map((row) => (row.key === PANDA ? { ...row, city: destination } : row)),
    list: list && { ...list, keys: keysOf(list) },
  }));
}

function Picture({ facts: before, width, height }: PictureProps<Indexes>) {
  const facts = { ...before, counters: afterMove(before) };
  const isWide = width > 500;
  const [track, booth] = [width / 4, 0.56 * height];
  const [inner, step, size] = isWide ? [track - 40, 36, 17] : [track - 16, 24, 13];
  const asked = askedIn(facts);
  const isSought = (key: string, city: string) =>
    facts.destination ? key === PANDA : city === facts.city;
  return (
    <>
      <Room width={width} height={height} floor={booth - 4} />
      {facts.counters.map((counter, i) => {
        const { id, rows, list } = counter;
        const isAsked = asked.includes(counter);
        const isListUsed = list && [facts.city, facts.destination].includes(list.city);
        return (
          <g key={id}>
            <Booth
              id={id}
              x={track * (i + 0.5)}
              y={12}
              width={track - (isWide ? 16 : 4)}
              height={booth}
              mood={isAsked ? "happy" : "asleep"}
            >
              {rows.slice(0, 2).map(({ key, city }, n) => (
                <At key={key} y={step * (n + 0.7)} opacity={isSought(key, city) ? 1 : QUIET}>
                  <Card
                    text={`${key} ${city}`}
                    width={inner}
                    height={step - 4}
                    hue={isSought(key, city) ? "lime" : undefined}
                    size={size}
                  />
                </At>
              ))}
              {list && (
                <At y={(isWide ? 2.4 : 2.6) * step} opacity={isListUsed ? 1 : QUIET}>
                  <Panel
                    x={-inner / 2}
                    y={0}
                    width={inner}
                    height={isWide ? 66 : booth - 2.6 * step - 44}
                    hue={isListUsed ? "orange" : "gray"}
                  />
                  <rect
                    x={-size}
                    y={-4}
                    width={2 * size}
                    height={8}
                    rx={3}
                    style={{ fill: SCENERY.metal, stroke: EDGE }}
                  />
                  <Explained as="Secondary index: the package numbers for one city">
                    <Text y={0.55 * step} text={`${list.city} list`} size={size} />
                  </Explained>
                  <Text
                    y={(isWide ? 1.3 : 1.9) * step}
                    text={list.keys.join(", ") || "empty"}
                    size={isWide ? 16 : size}
                    weight={500}
                    max={inner - 8}
                  />
                </At>
              )}
            </Booth>
            {isAsked && (
              <Arrow
                from={[width / 2 + (i - 1.5) * 14, 0.8 * height]}
                to={[track * (i + 0.5), booth + 18]}
                hue={hueOfShard(id)}
                width={3.5}
                label={changeAt(counter, facts)}
                labelAt={0.55}
              />
            )}
          </g>
        );
      })}
      <Person
        id="c1"
        mood={asked.length > 1 ? "worried" : "happy"}
        x={width / 2}
        y={0.9 * height}
        size={0.17 * height}
      />
      <Bubble
        x={width / 2 + 30}
        y={0.9 * height}
        side="right"
        text={
          facts.destination ? `${PANDA} is in ${facts.destination}!` : `What’s in ${facts.city}?`
        }
        size={size}
      />
      <Text
        x={width / 4}
        y={0.9 * height}
        text={
          asked.length === 1
            ? "1 lookup"
            : `${asked.length} ${facts.destination ? "writes" : "lookups"}`
        }
        size={size + 5}
      />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `${facts.destination ? "Moving the panda" : `Finding the packages in ${facts.city}`} needs ${askedIn(facts).length} of the shards.`,
  Picture,
} satisfies Drawing<Indexes>;
