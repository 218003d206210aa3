/** One peer's finger table on the ring. In the game, the learner routes a lookup by clicking shortcuts. */
import { useState } from "react";
import type { Shortcuts } from "../../../protocols/peer-to-peer/searches.ts";
import { Arrow, At, Chip, Text, type Drawing, type Hue, type PictureProps } from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Pressable } from "../kit/Button.tsx";
import { Asker, FileMarker, Peer, ringOf, Track } from "./parts/Ring.tsx";

type Props = PictureProps<Shortcuts>;

const MAX_HOPS = 3;

function reportOn({ size, goal }: Shortcuts, route: readonly number[]): { text: string; hue: Hue } {
  const hops = route.length - 1;
  const [left = 0, before = size] = route
    .toReversed()
    .map((peer) => (goal!.owner - peer + size) % size);
  if (left === 0)
    return hops <= MAX_HOPS
      ? { text: `Found in ${hops} hops! Peer ${goal!.owner} lists file ${goal!.key}.`, hue: "good" }
      : { text: `Found, but in ${hops} hops.`, hue: "warning" };
  if (left > before) return { text: "Too far! Now you have to go around.", hue: "bad" };
  return { text: `Find file ${goal!.key} in ${MAX_HOPS} hops. Used: ${hops}`, hue: "gray" };
}

function FingerTable({
  facts: { start, tables },
  font,
}: {
  readonly facts: Shortcuts;
  readonly font: number;
}) {
  return (
    <>
      <Text y={-7 * font} text={"First peer\nat or after"} size={font} />
      {tables[start]!.map((peer, i) => (
        <At key={i} y={(2.1 * i - 4) * font}>
          <Text x={0.8 * font} anchor="end" text={`${start} + ${2 ** i}:`} size={font} />
          <Chip x={2.3 * font} text={`${peer}`} hue="blue" size={font} />
        </At>
      ))}
    </>
  );
}

function Ring(props: Props) {
  const { facts, width, height } = props;
  const { start, tables, goal } = facts;
  const ring = ringOf(facts.size, width, height);
  const { radius, disc, font, placeOf, column } = ring;
  const [route, setRoute] = useState([start]);
  const here = route.at(-1)!;
  const exits = here === goal?.owner ? [] : [...new Set(tables[here])];
  return (
    <>
      <Track ring={ring} />
      {goal && <FileMarker ring={ring} number={goal.key} />}
      {route.slice(1).map((peer, i) => (
        <Arrow
          key={i}
          from={placeOf(route[i]!)}
          to={placeOf(peer)}
          bend={-0.2 * radius}
          gap={disc}
          hue="orange"
          width={4}
        />
      ))}
      {exits.map((peer) => (
        <Arrow
          key={peer}
          from={placeOf(here)}
          to={placeOf(peer)}
          bend={-0.2 * radius}
          gap={disc + 4}
          hue="blue"
          width={3}
        />
      ))}
      {Object.keys(tables)
        .map(Number)
        .map((peer) => {
          const hue = peer === here ? "orange" : exits.includes(peer) ? "blue" : "gray";
          const face = <Peer key={peer} ring={ring} number={peer} hue={hue} />;
          return goal && hue === "blue" ? (
            <Pressable
              key={peer}
              label={`Hop to peer ${peer}`}
              onPress={() => setRoute([...route, peer])}
            >
              {face}
            </Pressable>
          ) : (
            face
          );
        })}
      <Asker ring={ring} number={start} name={goal ? "Dave" : "Alice"} />
      <At x={column} y={height / 2}>
        {goal ? (
          <Chip size={font} max={6.5 * font} {...reportOn(facts, route)} />
        ) : (
          <FingerTable facts={facts} font={font} />
        )}
        {route.length > 1 && (
          <Pressable label="Start over" onPress={() => setRoute([start])}>
            <Chip y={6 * font} text="Start over" hue="blue" look="solid" size={font} />
          </Pressable>
        )}
      </At>
      <Cheer when={here === goal?.owner && route.length - 1 <= MAX_HOPS} />
    </>
  );
}

function Picture(props: Props) {
  return <Ring key={props.facts.start} {...props} />;
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { start, tables } }) =>
    `Peer ${start} has shortcuts to peers ${[...new Set(tables[start])].join(", ")}.`,
  Picture,
} satisfies Drawing<Shortcuts>;
