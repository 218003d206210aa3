/** Finds the event that a crash left between the two halves of a dual write. */
import type { Branch, Pipeline } from "../../../../protocols/event-sourcing/branch.ts";
import type { Traveler } from "../../kit/index.ts";

export const sumOf = ({ lines }: Pick<Branch, "lines">): number => lines.at(-1)?.balance ?? 0;

/**
 * Returns the pipeline with a gap at the end of the queue if a handler crashed before it published the next event.
 * Returns null if that event isn't in the log or is on its way to the queue.
 */
export function withGap(
  { lines, crashed }: Pick<Branch, "lines" | "crashed">,
  pipeline: Pipeline,
  handler: string,
  messages: readonly Pick<Traveler, "to" | "fate" | "label">[],
): Pipeline | null {
  const { queue, letters, isDualWrite } = pipeline;
  const version = 1 + Math.max(0, ...letters.map((letter) => letter.version));
  const isSaved = lines.some((line) => line.version === version);
  const isComing = messages.some(
    ({ to, fate, label }) => fate === "flying" && to === queue && label.startsWith(`v${version}:`),
  );
  if (!crashed.includes(handler) || !isDualWrite || !isSaved || isComing) return null;
  return { ...pipeline, letters: [...letters, { version, amount: 0, state: "missing" }] };
}
