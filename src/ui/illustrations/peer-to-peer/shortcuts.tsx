/** One peer's finger table on the ring. In the game, the learner routes a lookup by clicking shortcuts. */
import { useState } from "react";
import type { Shortcuts } from "../../../protocols/peer-to-peer/searches.ts";
import {
  Arrow,
  At,
  Chip,
  color,
  Emblem,
  FAINT,
  Head,
  SCENERY,
  shade,
  SURFACE,
  Text,
  type Drawing,
  type Hue,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Pressable } from "../kit/Button.tsx";

type Props = PictureProps<Shortcuts>;

const MAX_HOPS = 3;

function ringOf({ facts, width, height }: Props) {
  const [cx, radius, disc, font] = width > 500 ? [245, 180, 25, 20] : [142, 106, 15, 13];
  const placeOf = (number: number, r = radius): Point => {
    const angle = (2 * Math.PI * number) / facts.size;
    return [cx + r * Math.sin(angle), height / 2 - r * Math.cos(angle)];
  };
  return { cx, radius, disc, font, placeOf, column: (cx + radius + disc + width) / 2 };
}

function reportOn({ size, goal }: Shortcuts, route: readonly number[]): { text: string; hue: Hue } {
  const hops = route.length - 1;
  const [left = 0, before = size] = route
    .toReversed()
    .map((peer) => (goal!.owner - peer + size) % size);
  if (left === 0)
    return hops <= MAX_HOPS
      ? { text: `Found in ${hops} hops!`, hue: "good" }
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
  const { cx, radius, disc, font, placeOf, column } = ringOf(props);
  const [route, setRoute] = useState([start]);
  const here = route.at(-1)!;
  const exits = here === goal?.owner ? [] : [...new Set(tables[here])];
  const [x, y] = placeOf(goal?.key ?? 0, radius + 1.3 * disc);
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.wall }} />
      <circle
        cx={cx}
        cy={height / 2}
        r={radius}
        strokeWidth={8}
        style={{ fill: SURFACE, stroke: FAINT }}
      />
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
          const face = (
            <g key={peer} transform={`translate(${placeOf(peer).join(" ")})`}>
              <circle r={disc} style={{ fill: hue === "gray" ? SCENERY.stone : shade(hue) }} />
              <Text text={`${peer}`} size={font} fill={hue === "gray" ? color("ink") : SURFACE} />
            </g>
          );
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
      <At
        x={placeOf(here, radius + 1.7 * disc)[0]}
        y={Math.max(disc, Math.min(height - disc, placeOf(here, radius + 1.7 * disc)[1]))}
      >
        <Head id={goal ? "Dave" : "Alice"} size={1.4 * disc} mood="happy" />
      </At>
      {goal && <Emblem name="video-game" x={x} y={y} size={1.8 * disc} />}
      <At x={column} y={height / 2}>
        {goal ? (
          <Chip size={font} max={6.5 * font} {...reportOn(facts, route)} />
        ) : (
          <FingerTable facts={facts} font={font} />
        )}
        {route.length > 1 && (
          <Pressable label="Start over" onPress={() => setRoute([start])}>
            <Chip y={6 * font} text="Start over" hue="blue" look="solid" size={font + 2} />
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
