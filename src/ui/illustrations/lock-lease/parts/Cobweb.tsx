import { At, color, EDGE } from "../../kit/index.ts";

const SPOKES = Array.from({ length: 7 }, (_, i) => i);

function pointOn(spoke: number, radius: number): string {
  const angle = (spoke * Math.PI) / 6;
  return `${radius * Math.cos(angle)} ${-radius * Math.sin(angle)}`;
}

const ringOf = (radius: number): string =>
  SPOKES.map(
    (i) => `${i === 0 ? "M" : `Q${pointOn(i - 0.5, 0.82 * radius)}`} ${pointOn(i, radius)}`,
  ).join(" ");

const THREADS = [...SPOKES.map((i) => `M0 0 L${pointOn(i, 80)}`), ...[42, 58, 74].map(ringOf)].join(
  " ",
);

/** Draws a web and its spider behind a client who will wait forever. The origin is the client's center. */
export function Cobweb({ size }: { readonly size: number }) {
  return (
    <At y={0.4 * size} scale={size / 84}>
      <path d={THREADS} fill="none" strokeWidth={1.3} style={{ stroke: color("gray") }} />
      <At x={-58} y={-28}>
        <path
          d="M-9 -9 L9 9 M-12 -3 L12 3 M-12 3 L12 -3 M-9 9 L9 -9"
          strokeWidth={1.8}
          style={{ stroke: EDGE }}
        />
        <ellipse rx={5.5} ry={7} style={{ fill: EDGE }} />
      </At>
    </At>
  );
}
