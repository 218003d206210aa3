import {
  along,
  Arrow,
  At,
  Clickable,
  color,
  Emblem,
  Envelope,
  Explained,
  FAINT,
  Link,
  Mark,
  SCENERY,
  useEnvironment,
  type Point,
} from "../../kit/index.ts";
import type { LeavesProps } from "./FewLeaves.tsx";
import { SmallBookcase, wasHedged } from "./props.tsx";

const COLUMNS = 20;

/** Draws many leaves. Books turn green once their shard has responded, and a hedge is a bold arrow. */
export function ManyLeaves({
  facts: { leaves, waits, hedged },
  width,
  height,
  messages,
  desk,
}: LeavesProps) {
  const { nodeOf, isCutEitherWay } = useEnvironment();
  const [cell, row] = [(width - 20) / COLUMNS, 0.088 * height];
  const placeOf = (i: number): Point => [
    10 + ((i % COLUMNS) + 0.5) * cell,
    0.54 * height + (Math.floor(i / COLUMNS) + 0.5) * row,
  ];
  /** Returns the top of a leaf's column, where its messages end so that they cover no bookcase. */
  const topOf = (i: number): Point => [placeOf(i)[0], 0.54 * height];
  const spares = waits.flatMap((wait, i) =>
    wasHedged(wait, hedged) ? [(i + 1) % leaves.length] : [],
  );
  return (
    <>
      {leaves.slice(0, COLUMNS).map(({ id }, i) => (
        <path key={id} d={`M${desk.join(" ")} L${topOf(i).join(" ")}`} style={{ stroke: FAINT }} />
      ))}
      {leaves.map(({ id, isSlow }, i) => (
        <At key={id} x={placeOf(i)[0]} y={placeOf(i)[1]} opacity={waits[i]?.answered ? 0.5 : 1}>
          <Clickable
            subject={{ type: "node", id }}
            x={-cell / 2}
            y={-row / 2}
            width={cell}
            height={row}
          >
            <Explained
              as={!isSlow && "Leaf: turns green once its shard has responded"}
              forChild={!isSlow && "Bookcase: turns green when its books are back"}
            >
              <SmallBookcase
                size={0.92 * cell}
                hue={isSlow ? "bad" : waits[i]?.answered ? "good" : "gray"}
              />
            </Explained>
          </Clickable>
        </At>
      ))}
      {leaves.map(({ id }, i) => {
        const place = { x: placeOf(i)[0], y: placeOf(i)[1], size: 0.8 * cell };
        return (
          <g key={id}>
            {isCutEitherWay("root", id) && <Link a="root" b={id} from={desk} to={placeOf(i)} />}
            <g pointerEvents="none">
              {nodeOf(id)?.status === "crashed" && <Mark kind="cross" {...place} />}
              {nodeOf(id)?.status === "paused" && <Emblem name="zzz" {...place} />}
            </g>
          </g>
        );
      })}
      {messages
        .filter(
          ({ fate, from, to }) =>
            fate === "flying" && from !== "c1" && to !== "c1" && hedged === null,
        )
        .map(({ id, from, to, progress }) => {
          const i = Number((from === "root" ? to : from).slice(1)) - 1;
          const out = from === "root" ? progress : 1 - progress;
          const [x, y] = along(
            desk,
            topOf(i),
            Math.sqrt(out) * (1 - 0.14 * Math.floor(i / COLUMNS)),
          );
          return (
            <Envelope
              key={id}
              x={x}
              y={y}
              size={0.38 * cell}
              hue={from === "root" ? "blue" : "good"}
            />
          );
        })}
      {leaves.map(
        ({ id, isSlow }, i) =>
          isSlow && (
            <At key={id} x={placeOf(i)[0]} y={placeOf(i)[1]}>
              <Explained
                as="Straggler: a leaf that’s slow right now"
                forChild="Red bookcase: this helper is napping"
              >
                <rect
                  x={-0.5 * cell}
                  y={-0.6 * cell}
                  width={cell}
                  height={1.2 * cell}
                  rx={5}
                  strokeWidth={0.1 * cell}
                  style={{ fill: SCENERY.paper, stroke: color("bad") }}
                />
                <SmallBookcase size={0.9 * cell} hue="bad" />
              </Explained>
              <Emblem name="zzz" y={-0.35 * cell} size={0.85 * cell} />
            </At>
          ),
      )}
      {spares.slice(0, 3).map((i) => {
        const [x, y] = placeOf(i);
        const progress =
          messages.find(
            ({ to, label, fate }) => to === leaves[i]!.id && label === "hedge" && fate === "flying",
          )?.progress ?? 1;
        return (
          <g key={i} pointerEvents="none">
            <At x={x + 0.1 * cell} y={y}>
              <Explained
                as="Spare: the leaf with the other copy of a late shard"
                forChild="Lit-up bookcase: a friend with the same books"
              >
                <rect
                  x={-0.5 * cell}
                  y={-0.6 * cell}
                  width={cell}
                  height={1.2 * cell}
                  rx={5}
                  strokeWidth={0.1 * cell}
                  style={{ fill: SCENERY.sun, stroke: color("warning") }}
                />
                <SmallBookcase size={0.9 * cell} hue="warning" />
              </Explained>
            </At>
            <Arrow
              from={desk}
              to={[x, y - 0.75 * cell]}
              bend={30}
              width={5}
              hue="warning"
              progress={progress}
              label={progress > 0.45 ? "hedge" : undefined}
              labelAt={0.35}
            />
          </g>
        );
      })}
    </>
  );
}
