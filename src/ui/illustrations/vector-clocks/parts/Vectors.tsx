/** A vector as a row of colored numbers, and as towers of blocks. Each entry has its owner's color. */
import type { Vector } from "../../../../protocols/vector-clocks/vector.ts";
import { At, EDGE, Head, shade, SURFACE, Text, tint, type Hue } from "../../kit/index.ts";
import { Block } from "./Block.tsx";

const HUES: Readonly<Record<string, Hue>> = {
  p: "blue",
  q: "purple",
  r: "orange",
  s: "green",
  t: "brown",
  u: "cyan",
};

/** Returns the color of a person's shirt and of their entry. */
export const hueFor = (id: string): Hue => HUES[id] ?? "gray";

/** Returns whether `u` has an entry that is larger than `v`'s. */
export const hasNews = (u: Vector, v: Vector): boolean =>
  Object.keys(u).some((id) => u[id]! > v[id]!);

/** Returns the sign that goes between two vectors. */
export function signOf(u: Vector, v: Vector): "<" | ">" | "=" | "∥" {
  if (hasNews(u, v)) return hasNews(v, u) ? "∥" : ">";
  return hasNews(v, u) ? "<" : "=";
}

export const formatVector = (vector: Vector): string => `(${Object.values(vector).join(",")})`;

interface StampProps {
  readonly vector: Vector;
  readonly cell: number;
  /** The width of an entry, if its digits need more than `cell`. */
  readonly width?: number;
  /** Entries that are smaller than this vector's are pale. */
  readonly other?: Vector | undefined;
}

/** Draws a vector's entries, each `cell` wide. A zero is pale. */
export function Stamp({ vector, cell, width = cell, other }: StampProps) {
  const half = 0.58 * cell;
  const isSolid = (id: string) => vector[id]! >= Math.max(1, other?.[id] ?? 0);
  return Object.entries(vector).map(([id, count], i, { length }) => (
    <g key={id} transform={`translate(${(i - (length - 1) / 2) * width} 0)`}>
      <rect
        x={-width / 2}
        y={-half}
        width={width}
        height={2 * half}
        rx={3}
        strokeWidth={1.2}
        style={{
          fill: isSolid(id) ? shade(hueFor(id)) : tint(hueFor(id), 0.14),
          stroke: isSolid(id) ? SURFACE : tint(hueFor(id), 0.6),
        }}
      />
      <Text
        text={String(count)}
        size={Math.max(13, 0.76 * cell)}
        fill={isSolid(id) ? SURFACE : "var(--ink)"}
      />
    </g>
  ));
}

interface TowersProps {
  /** Null draws question marks. */
  readonly vector: Vector | null;
  readonly label: string;
  readonly cell: number;
  /** The height of one block. */
  readonly block: number;
  /** Blocks that this vector lacks get a star. */
  readonly other?: Vector | undefined;
  /** Whose top block was just added. */
  readonly added?: string | undefined;
  readonly hasHeads?: boolean;
}

/** Draws a tower for each entry, standing on the origin, with the numbers and a label underneath. */
export function Towers({ vector, label, cell, block, other, added, hasHeads }: TowersProps) {
  return (
    <>
      {Object.entries(vector ?? {}).map(([id, count], i) => (
        <At key={id} x={(i - 1) * cell}>
          {Array.from({ length: count }, (_, k) => (
            <At key={k} y={-(k + 0.5) * block}>
              <Block
                hue={hueFor(id)}
                width={cell - 3}
                height={block}
                isNews={k >= (other?.[id] ?? count)}
              />
            </At>
          ))}
          {id === added ? (
            <Text y={-count * block - 9} text="+1" />
          ) : (
            hasHeads && <Head id={id} mood="neutral" y={-count * block - 11} size={18} />
          )}
        </At>
      ))}
      <path d={`M${-1.6 * cell} 1 H${1.6 * cell}`} strokeWidth={2} style={{ stroke: EDGE }} />
      <At y={0.58 * cell + 4}>
        {vector ? <Stamp vector={vector} cell={cell} /> : <Text text="? ? ?" size={18} />}
      </At>
      <Text y={1.16 * cell + 15} text={label} size={cell > 24 ? 14 : 13} />
    </>
  );
}

/** Returns the height of a block at which the tallest of these towers fits into `room`. */
export function blockFor(room: number, ...vectors: readonly (Vector | null)[]): number {
  return Math.min(22, room / Math.max(2, ...vectors.flatMap((one) => Object.values(one ?? {}))));
}
