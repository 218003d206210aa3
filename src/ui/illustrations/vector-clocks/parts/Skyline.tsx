import type { Vector } from "../../../../protocols/vector-clocks/vector.ts";
import { At, Head } from "../../kit/index.ts";
import { Block } from "./Block.tsx";
import { hueFor, Stamp } from "./Vectors.tsx";

interface SkylineProps {
  readonly vector: Vector;
  readonly cell: number;
  /** Lifts the owner of an empty tower clear of its handle. */
  readonly hasHandles?: boolean;
  readonly isHappy?: boolean;
}

/** Draws a vector as large towers that stand on the origin, each with its owner on top. */
export function Skyline({ vector, cell, hasHandles, isHappy }: SkylineProps) {
  return (
    <>
      {Object.entries(vector).map(([id, count], i) => (
        <At key={id} x={(i - 1) * cell}>
          {Array.from({ length: count }, (_, k) => (
            <At key={k} y={-(k + 0.5) * cell}>
              <Block hue={hueFor(id)} width={cell - 4} height={cell} isNews={false} />
            </At>
          ))}
          <Head
            id={id}
            mood={isHappy ? "happy" : "neutral"}
            y={-(count + 0.5) * cell - (hasHandles && count === 0 ? 10 : 0)}
            size={0.8 * cell}
          />
        </At>
      ))}
      <At y={0.58 * cell + 12}>
        <Stamp vector={vector} cell={cell} />
      </At>
    </>
  );
}
