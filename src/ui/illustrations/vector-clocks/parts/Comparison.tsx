import type { Choice } from "../../../../protocols/vector-clocks/store.ts";
import { At, Explained, Panel, Text, useEnvironment } from "../../kit/index.ts";
import { blockFor, signOf, Towers } from "./Vectors.tsx";

/** What happens to an arriving list, by the sign between the stored version and it. */
const VERDICTS = {
  "<": "Newer: replace",
  ">": "Old news: ignore",
  "=": "Same: ignore",
  "∥": "Conflict: keep both",
};

interface ComparisonProps {
  readonly choice: Choice;
  readonly isDecided: boolean;
  readonly width: number;
  readonly height: number;
}

/** Compares a stored list's version with an arriving one's. Once it has arrived, only the news stays solid. */
export function Comparison({ choice, isDecided, width, height }: ComparisonProps) {
  const { isForChild } = useEnvironment();
  const { stored, arriving } = choice;
  const cell = width > 200 ? 27 : 18;
  const floor = height - 1.16 * cell - 27;
  const block = blockFor(floor - 32, stored, arriving);
  const sign = signOf(stored, arriving);
  return (
    <>
      <Panel x={0} y={0} width={width} height={height} />
      <Text
        x={width / 2}
        y={15}
        text={isDecided ? VERDICTS[sign] : "What to keep?"}
        size={width > 200 ? 17 : 13}
        hue={isDecided ? (sign === "<" || sign === ">" ? "good" : "warning") : undefined}
      />
      <At x={0.24 * width} y={floor}>
        <Towers
          vector={stored}
          other={isDecided ? arriving : undefined}
          label={"stored"}
          cell={cell}
          block={block}
        />
      </At>
      {isDecided && !isForChild && (
        <Explained as={sign === "∥" && "Concurrent: neither vector is smaller"}>
          <Text x={width / 2} y={floor - 8} text={sign} size={cell} />
        </Explained>
      )}
      <At x={0.76 * width} y={floor}>
        <Towers
          vector={arriving}
          other={isDecided ? stored : undefined}
          label={isDecided ? "arrived" : "coming"}
          cell={cell}
          block={block}
        />
      </At>
    </>
  );
}
