import { useId, useState } from "react";
import type { Ring } from "../../../../worker/messages/frame.ts";
import { colors } from "./colors.ts";
import styles from "./HashRing.module.css";
import { arcPath, clockwise, assignRows, SIZE, pointAt } from "./ring-layout.ts";
import { RingMessages } from "./RingMessages.tsx";

/** If the hash ring has more node positions than this, they are drawn without names. */
const MAX_LABELED_POINTS = 12;
/** If the hash ring has more node positions than this, they get no tick marks, which would hide the colored arcs. */
const MAX_MARKED_POINTS = 120;
const MAX_LABELED_KEYS = 24;

/** Half the width of each symbol on the ring, in view box units: a node, a labeled key, and an unlabeled key. */
const NODE = 48;
const KEY = 31;
const DOT = 11;
/** How far inside the ring the arrow from a key to its node is drawn, in view box units. */
const BAND = 32;

/**
 * Draws a hash ring, with arcs in their nodes' colors and keys around the outside. Hovering over a key shows which
 * node owns it and why. Keys never move, so a key's color shows its current owner.
 */
export function HashRing({ figure }: { readonly figure: Ring }) {
  const { nodes, points, keys, sum } = figure;
  const [pointed, setPointed] = useState<string | null>(null);
  const colorOf = (id: string): React.CSSProperties => {
    const node = nodes.find((candidate) => candidate.id === id);
    return node?.state === "down" ? DOWN : colors(node ?? {});
  };
  const half = keys.length > MAX_LABELED_KEYS ? DOT : KEY;
  const rows = assignRows(
    keys.map(({ at }) => at),
    (2 * half + 4) / (2 * Math.PI * 400),
  );
  const row = 2 * half + 4;
  const outside = SIZE / 2 - half - 6 - Math.max(...rows) * row;
  const radius = outside - half - NODE - 4;
  const named = points.length <= MAX_LABELED_POINTS;
  const shown = keys.find(({ id }) => id === (pointed ?? figure.key));
  return (
    <div className={styles.room}>
      <div className={styles.ring}>
        <svg viewBox={`0 0 ${SIZE} ${SIZE}`} aria-hidden="true">
          {points.length === 0 && <circle cx="500" cy="500" r={radius} className={styles.bare} />}
          {points.map(({ at, arc }, i) => (
            <path
              key={at}
              d={arcPath(points.at(i - 1)!.at, at, radius)}
              className={styles.arc}
              data-open={arc.open}
              style={colorOf(arc.node)}
            />
          ))}
          {!named &&
            points.length <= MAX_MARKED_POINTS &&
            points.map(({ at, node }) => {
              const [from, to] = [pointAt(at, radius - 24), pointAt(at, radius + 24)];
              return (
                <path
                  key={at}
                  d={`M${from.x} ${from.y}L${to.x} ${to.y}`}
                  className={styles.mark}
                  style={colorOf(node)}
                />
              );
            })}
          {shown && <KeyPath of={shown} points={points} radius={radius} node={named ? NODE : 0} />}
          {named &&
            points.map(({ at, node }) => {
              const { x, y } = pointAt(at, radius);
              return (
                <g
                  key={at}
                  className={styles.node}
                  data-state={nodes.find(({ id }) => id === node)?.state}
                  style={colorOf(node)}
                >
                  <circle cx={x} cy={y} r={NODE} />
                  <text x={x} y={y - 12}>
                    {node}
                  </text>
                  <text x={x} y={y + 19} className={styles.place}>
                    {hundredths(at)}
                  </text>
                </g>
              );
            })}
        </svg>
        <ul className={styles.keys} aria-label="Keys" data-named={half === KEY}>
          {keys.map((key, i) => {
            const { x, y } = pointAt(key.at, outside + rows[i]! * row);
            return (
              <li key={key.id} style={{ left: `${x / 10}%`, top: `${y / 10}%` }}>
                <button
                  type="button"
                  data-open={key.open}
                  data-moved={key.moved}
                  data-shown={key === shown}
                  style={colorOf(key.node)}
                  // Don't take the focus on a click, so that the space bar still advances the lesson.
                  onMouseDown={(event) => event.preventDefault()}
                  onPointerEnter={() => setPointed(key.id)}
                  onPointerLeave={({ pointerType }) => {
                    if (pointerType === "mouse") setPointed(null);
                  }}
                  onFocus={() => setPointed(key.id)}
                  onBlur={() => setPointed(null)}
                >
                  {key.id}
                  <span className="hidden">, at {key.node}</span>
                </button>
              </li>
            );
          })}
        </ul>
        <RingMessages points={named ? points : []} radius={radius} />
        <div className={styles.middle}>
          <div role="status">
            {pointed !== null && shown ? (
              <p className={styles.why}>{shown.why}</p>
            ) : (
              sum && (
                <p className={styles.sum}>
                  <strong>{sum.value}</strong> {sum.text}
                </p>
              )
            )}
          </div>
          {pointed === null && !(sum && named && points.length > 0) && (
            <dl>
              {nodes.map(({ id, keys: count, state }) => (
                <div key={id} data-state={state} style={colorOf(id)}>
                  <dt>{id}</dt>
                  <dd>{count}</dd>
                </div>
              ))}
            </dl>
          )}
        </div>
      </div>
    </div>
  );
}

const DOWN: React.CSSProperties = { ["--color" as string]: "var(--crashed)" };

/** Converts a position on the ring to the number that the user sees, from 0 at the top clockwise to 99. */
const hundredths = (at: number): number => Math.floor(100 * at);

interface KeyPathProps {
  readonly of: Ring["keys"][number];
  readonly points: Ring["points"];
  readonly radius: number;
  /** Half the width of a node on the ring. */
  readonly node: number;
}

/**
 * Draws an arrow from a key clockwise to the node that owns it. If the key is replicated, the arrow continues to the
 * last replica.
 */
function KeyPath({ of: { at, to }, points, radius, node: half }: KeyPathProps) {
  const tip = useId();
  const ahead = points.toSorted((a, b) => clockwise(at, a.at) - clockwise(at, b.at));
  const positions = to.flatMap((id) => ahead.find(({ node }) => node === id)?.at ?? []);
  const end = positions.at(-1);
  if (end === undefined) return null;
  const inside = radius - BAND;
  const around = 2 * Math.PI * inside;
  const before = (half + 12) / around;
  // Start the arc between two nodes so that neither one hides it.
  const past = (1.7 * half) / around - clockwise(ahead.at(-1)!.at, at);
  const room = clockwise(at, ahead[0]!.at) - before - half / 2 / around;
  const from = at + Math.min(Math.max(0, past), room);
  const [key, start] = [pointAt(at, radius + NODE), pointAt(from, inside)];
  const labelPoint = pointAt(from, inside - 34);
  return (
    <g className={styles.way}>
      <marker id={tip} viewBox="0 0 10 10" refX="5" refY="5" markerWidth="5" orient="auto">
        <path d="M0 0L10 5L0 10z" />
      </marker>
      <path d={`M${key.x} ${key.y}L${start.x} ${start.y}`} />
      <path d={arcPath(from, end - before, inside)} markerEnd={`url(#${tip})`} />
      <text x={labelPoint.x} y={labelPoint.y}>
        {hundredths(at)}
      </text>
      {to.length > 1 &&
        positions.map((position, i) => {
          const { x, y } = pointAt(position, radius - NODE - 30);
          return (
            <g key={position} className={styles.copy}>
              <circle cx={x} cy={y} r="24" />
              <text x={x} y={y}>
                {i + 1}
              </text>
            </g>
          );
        })}
    </g>
  );
}
