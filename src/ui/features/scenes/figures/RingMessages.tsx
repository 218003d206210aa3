import { useStore } from "zustand";
import type { Ring } from "../../../../worker/messages/frame.ts";
import { useLab, usePage } from "../../../components/lab-context.ts";
import { colors } from "./colors.ts";
import styles from "./HashRing.module.css";
import { SIZE, spotAt, type Spot } from "./ring-places.ts";

interface RingMessagesProps {
  /** The nodes between which messages go. */
  readonly points: Ring["points"];
  readonly radius: number;
}

/** How far from the middle of a node a message begins and ends. */
const EDGE = 52;
/** A client stands no lower, so that its caption is not cut. */
const LOWEST = SIZE - 84;

/** The scene's clients beside the ring, and what is on its way between them and the nodes. */
export function RingMessages({ points, radius }: RingMessagesProps) {
  const run = useStore(useLab().live);
  const places = usePage((page) => page.staged?.places);
  const clients = (places ?? []).flatMap(({ id, x, y }) => {
    const node = run.nodes.get(id);
    const stands = points.some((point) => point.node === id);
    return node && !stands && node.view.shape === "rounded"
      ? [{ id, x: x * SIZE, y: Math.min(y * SIZE, LOWEST), caption: node.view.caption }]
      : [];
  });
  const spotOf = (id: string): Spot | undefined => {
    const point = points.find(({ node }) => node === id);
    return point ? spotAt(point.at, radius) : clients.find((client) => client.id === id);
  };
  return (
    <svg viewBox={`0 0 ${SIZE} ${SIZE}`} aria-hidden="true" className={styles.over}>
      {[...run.packets.values()].map(({ id, from, to, view, since, progress, arrives, waits }) => {
        const [start, end] = [spotOf(from), spotOf(to)];
        if (!start || !end) return null;
        const gone = waits === "retransmission" ? 0 : (run.time - since) / (arrives - since);
        const share = Math.min(1, progress + (1 - progress) * gone);
        // From edge to edge: names stay readable.
        const edge = EDGE / Math.hypot(end.x - start.x, end.y - start.y);
        const on = (part: number): Spot => ({
          x: start.x + part * (end.x - start.x),
          y: start.y + part * (end.y - start.y),
        });
        const left = on(edge);
        const { x, y } = on(edge + share * (1 - 2 * edge));
        const width = 30 + 16 * view.label.length;
        return (
          <g key={id} className={styles.message} style={colors(view)}>
            <path d={`M${left.x} ${left.y}L${x} ${y}`} />
            <rect x={x - width / 2} y={y - 22} width={width} height="44" rx="8" />
            <text x={x} y={y}>
              {view.label}
            </text>
          </g>
        );
      })}
      {clients.map(({ id, x, y, caption }) => (
        <g key={id} className={styles.client}>
          <rect x={x - 46} y={y - 34} width="92" height="68" rx="16" />
          <text x={x} y={y}>
            {id}
          </text>
          <text x={x} y={y + 62} className={styles.caption}>
            {caption}
          </text>
        </g>
      ))}
    </svg>
  );
}
