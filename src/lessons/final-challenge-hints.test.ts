/**
 * Checks that each `golden/plans.golden.txt` quotes the current hints and Cleared lines. The test that writes those files is slow and can
 * be sampled, so it may not notice that one was reworded.
 */
import { expect, test } from "vitest";
import { finalChallengeLoader } from "./catalog/final-challenges.ts";
import { hintHeading } from "./testing/plans.ts";

const files = import.meta.glob<string>("./*/golden/plans.golden.txt", {
  query: "?raw",
  import: "default",
  eager: true,
});

test.each(Object.keys(files))("%s has every hint and Cleared line", async (path) => {
  const { rounds } = await finalChallengeLoader(path.split("/")[1]!)!();
  const lines = files[path]!.split("\n");
  const headings = rounds.flatMap(({ title, hints }) =>
    hints.map(({ text }) => hintHeading(title, text)),
  );
  expect(headings.filter((heading) => !lines.includes(heading))).toEqual([]);
  const cleared = lines.flatMap(
    (line) => /^Cleared “.+” \(\d+ of \d+\)(: .+)/.exec(line)?.[1] ?? [],
  );
  expect(cleared).toEqual(rounds.slice(0, -1).map(({ takeaway }) => hintHeading("", takeaway)));
});
