/** The counters with their parts of a secondary index, and the lookups or writes that Alice needs. */
import { useState } from "react";
import type { Indexes } from "../../../protocols/sharding/depot.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  EDGE,
  Emblem,
  ExampleTag,
  Explained,
  Panel,
  Person,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Button } from "../kit/Button.tsx";
import { Booth, hueOfShard, Card, Room } from "./parts/Booth.tsx";
import { afterWrites, changeAt, dinnerIn, MAX_WRITES, PANDA } from "./parts/index-writes.ts";
import { Wail } from "./parts/Panda.tsx";

/** The opacity of the rows and lists that the request doesn't concern. */
const QUIET = 0.62;

const searchedIn = ({ counters, city }: Indexes) =>
  counters.filter(({ list }) => list?.city === city).map(({ id }) => id);

/** Draws the panda, whose dinner depends on the writes that have landed. */
function Diner({ facts, size }: { readonly facts: Indexes; readonly size: number }) {
  const { text, isFed, isConsistent } = dinnerIn(facts);
  return (
    <>
      <At scale={size / 15}>
        <Emblem name="panda" size={40} />
        {isFed ? <Emblem name="steaming-bowl" x={38} size={32} /> : <Wail />}
      </At>
      <Bubble
        x={3.6 * size}
        side="right"
        text={text}
        hue={isConsistent ? "good" : "bad"}
        size={size}
        max={7.6 * size}
      />
    </>
  );
}

function Picture({ facts: before, width, height }: PictureProps<Indexes>) {
  const [told, setTold] = useState<readonly string[]>([]);
  const facts = { ...before, counters: afterWrites(before, told) };
  const isWrite = facts.destination !== null;
  const left = MAX_WRITES - told.length;
  const isWide = width > 500;
  const [track, booth] = [width / 4, 0.56 * height];
  const [inner, step, size] = isWide ? [track - 40, 36, 17] : [track - 16, 24, 13];
  // On a phone, the buttons are where the arrows would be.
  const hasArrows = isWide || !isWrite;
  const asked = isWrite ? told : searchedIn(facts);
  const isSought = (key: string, city: string) =>
    facts.destination ? key === PANDA : city === facts.city;
  return (
    <>
      <Room width={width} height={height} floor={booth - 4} />
      {facts.counters.map((counter, i) => {
        const { id, rows, list } = counter;
        const isAsked = asked.includes(id);
        const alice = [width / 2 + (i - 1.5) * (isWrite ? 14 : 24), 0.8 * height] as const;
        const shard = [track * (i + 0.5), booth + 18] as const;
        const isListUsed = isWrite || list?.city === facts.city;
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
                  <Explained
                    as={
                      isSought(key, city) &&
                      (isWrite
                        ? "Orange row: the package that Alice is updating"
                        : "Orange row: a package in the city that Alice asks about")
                    }
                  >
                    <Card
                      text={`${key} ${city}`}
                      width={inner}
                      height={step - 4}
                      hue={isSought(key, city) ? "orange" : undefined}
                      size={size}
                    />
                  </Explained>
                  {key === PANDA && isWide && <Emblem name="panda" x={10 - inner / 2} size={28} />}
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
            {isWrite && !isAsked && left > 0 && (
              <At x={track * (i + 0.5) + (isWide ? 26 : 0)} y={booth + (isWide ? -24 : 38)}>
                <Button
                  label={`Tell ${"ABCD".charAt(i)}`}
                  width={(isWide ? 4.6 : 4) * size}
                  height={34}
                  onPress={() => setTold([...told, id])}
                >
                  <Text text={`Tell ${id}`} hue="blue" size={size} />
                </Button>
              </At>
            )}
            {isAsked && !hasArrows && (
              <Chip
                x={track * (i + 0.5)}
                y={booth + 38}
                text={changeAt(counter, facts)}
                hue={hueOfShard(id)}
                size={size}
              />
            )}
            {isAsked && hasArrows && (
              <Arrow
                from={isWrite ? alice : shard}
                to={isWrite ? shard : alice}
                hue={hueOfShard(id)}
                width={3.5}
                label={isWrite ? changeAt(counter, facts) : list?.keys.join(", ") || "none"}
                labelAt={isWrite ? 0.55 : 0.4}
              />
            )}
          </g>
        );
      })}
      <Person
        id="c1"
        mood={(isWrite ? dinnerIn(facts).isConsistent : asked.length === 1) ? "happy" : "worried"}
        x={(hasArrows ? 0.5 : 0.59) * width}
        y={0.9 * height}
        size={0.17 * height}
      />
      {isWrite ? (
        <>
          <At x={2.2 * size} y={0.9 * height}>
            <Diner facts={facts} size={size} />
          </At>
          <At x={0.83 * width} y={0.85 * height}>
            {left === 0 && !dinnerIn(facts).isConsistent && (
              <Text y={-30} text="No writes left" hue="bad" size={size} />
            )}
            {left > 0 ? (
              <Text text={`${left} write${left > 1 ? "s" : ""} left`} size={size + 3} />
            ) : (
              <Button label="Start over" width={7 * size} height={36} onPress={() => setTold([])}>
                <Text text="Start over" hue="blue" size={size} />
              </Button>
            )}
          </At>
          <ExampleTag x={width - 6} y={height - 16} anchor="end" size={13} />
        </>
      ) : (
        <>
          <Bubble
            x={width / 2 + 30}
            y={0.9 * height}
            side="right"
            text={`What’s in ${facts.city}?`}
            size={size}
          />
          <Text
            x={width / 4}
            y={0.9 * height}
            text={`${asked.length} lookup${asked.length > 1 ? "s" : ""}`}
            size={size + 5}
          />
        </>
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    facts.destination
      ? `An example: the panda moved to ${facts.destination}. Choose ${MAX_WRITES} shards to update.`
      : `Finding the packages in ${facts.city} needs ${searchedIn(facts).length} of the shards.`,
  Picture,
} satisfies Drawing<Indexes>;
