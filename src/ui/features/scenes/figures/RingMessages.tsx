import { useStore } from "zustand";
import type { Ring } from "../../../../worker/messages/frame.ts";
import { useLab, usePage } from "../../../components/lab-context.ts";
import { colors } from "./colors.ts";
import styles from "./HashRing.module.css";
import { SIZE, pointAt, type Point } from "./ring-layout.ts";

interface RingMessagesProps {
  /** The nodes on the ring that messages travel between. */
  readonly points: Ring["points"];
  readonly radius: number;
}

/** The distance from a node's center at which a message starts and ends. */
const EDGE = 52;
/** The lowest position (largest y) for a client. Any lower, and its caption would be cut off. */
const LOWEST = SIZE - 84;

/** Draws the scene's clients beside the ring, and the messages in flight between clients and nodes. */
export function RingMessages({ points, radius }: RingMessagesProps) {
  const run = useStore(useLab().live);
  const places = usePage((page) => page.staged?.places);
  const clients = (places ?? []).flatMap(({ id, x, y }) => {
    const node = run.nodes.get(id);
    const isOnRing = points.some((point) => point.node === id);
    return node && !isOnRing && node.view.shape === "rounded"
      ? [{ id, x: x * SIZE, y: Math.min(y * SIZE, LOWEST), caption: node.view.caption }]
      : [];
  });
  const nodePoint = (id: string): Point | undefined => {
    const point = points.find(({ node }) => node === id);
    return point ? pointAt(point.at, radius) : clients.find((client) => client.id === id);
  };
  return (
    <svg viewBox={`0 0 ${SIZE} ${SIZE}`} aria-hidden="true" className={styles.over}>
      {[...run.packets.values()].map(({ id, from, to, view, since, progress, arrives, waits }) => {
        const [start, end] = [nodePoint(from), nodePoint(to)];
        if (!start || !end) return null;
        const elapsed = waits === "retransmission" ? 0 : (run.time - since) / (arrives - since);
        const fraction = Math.min(1, progress + (1 - progress) * elapsed);
        // Move the message between the edges of the two nodes, not their centers, so that it doesn't cover their names.
        const edge = EDGE / Math.hypot(end.x - start.x, end.y - start.y);
        const on = (part: number): Point => ({
          x: start.x + part * (end.x - start.x),
          y: start.y + part * (end.y - start.y),
        });
        const left = on(edge);
        const { x, y } = on(edge + fraction * (1 - 2 * edge));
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
