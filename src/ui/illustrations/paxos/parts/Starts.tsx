/** This file draws the final challenge's plan as a bar for each proposer's first attempt. */
import { At, Chip, Handle, hueOf, Text, useEnvironment } from "../../kit/index.ts";

/**
 * These are the axis's start and length, and the length of an undisturbed phase, in simulated µs. They match
 * final-challenge.md, where the starts range from 1 s to 1.9 s, and a phase is two 100 ms trips and a 200 ms disk write.
 */
const [START, LENGTH, PHASE] = [1_000_000, 1_700_000, 400_000];
/** The start time of each option of the plan's first two questions, which are Alice's and Bob's. */
const STARTS = [1_000_000, 1_150_000, 1_300_000, 1_600_000, 1_900_000];
const PROPOSERS = [
  { id: "p1", fruit: "fig" },
  { id: "p2", fruit: "kiwi" },
];

export function Starts({ width, height }: Record<"width" | "height", number>) {
  const { dialFor, plan } = useEnvironment();
  const isWide = width > 500;
  const [left, size] = isWide ? [140, 16] : [106, 13];
  const scale = (width - left - 8) / LENGTH;
  const xOf = (time: number) => left + (time - START) * scale;
  return PROPOSERS.map(({ id, fruit }, i) => {
    const start = STARTS[plan?.[i] ?? 0]!;
    return (
      <At key={id} y={height * (0.27 + 0.46 * i)}>
        <Text
          x={8}
          anchor="start"
          text={`${id}: ${start / 1_000_000} s\nballot ${i + 1}`}
          size={size}
        />
        {dialFor(`start ${id}`) && (
          <path
            d={`M${left} 0 H${width - 8}`}
            strokeWidth={2}
            strokeDasharray="2 6"
            style={{ stroke: "var(--act)" }}
          />
        )}
        {["prepare", "accept"].map((text, k) => (
          <Chip
            key={text}
            x={xOf(start + (k + 0.5) * PHASE)}
            width={PHASE * scale - 2}
            text={text}
            hue={k === 0 ? "orange" : hueOf(fruit)}
            look="solid"
            size={size}
          />
        ))}
        <Handle setting={`start ${id}`} at={(option) => [xOf(STARTS[option]!) - 11, 0]} isBare />
      </At>
    );
  });
}
