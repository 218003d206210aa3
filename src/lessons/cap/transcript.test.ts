/**
 * Golden transcripts of typical runs in each mode. A change in behavior shows up as a diff, and `npx vitest run -u`
 * rewrites them.
 */
import { expect, test } from "vitest";
import { transcriptOf } from "../../sdk/testing/transcript.ts";
import { scenario } from "./scenario.ts";

const MANUAL = "set workload off";
const SPLIT = "partition n1 n2 c1 | n3 n4 n5 c2";

test.each<[string, readonly string[], number]>([
  ["CP, a write and a read", [MANUAL, "at 1s client c1 write x a", "at 2s client c2 read x"], 3],
  [
    "CP, a minority refuses",
    [MANUAL, `at 0.5s ${SPLIT}`, "at 1s client c1 write x a", "at 1s client c2 write x b"],
    5,
  ],
  [
    "AP, two sides diverge and converge",
    [
      MANUAL,
      "set mode AP",
      "set conflicts keep-both",
      `at 0.5s ${SPLIT}`,
      "at 1s client c1 write x a",
      "at 1s client c2 write x b",
      "at 2s heal",
      "at 4s client c1 read x",
    ],
    5,
  ],
  [
    "CA, stop",
    [
      MANUAL,
      "set mode CA",
      "at 1s client c2 write x a",
      `at 2s ${SPLIT}`,
      "at 3s client c1 read x",
    ],
    7,
  ],
])("%s", async (name, lines, seconds) => {
  await expect(transcriptOf(scenario, lines, seconds)).toMatchFileSnapshot(
    `./golden/${name.replaceAll(",", "").replaceAll(" ", "-")}.golden.txt`,
  );
});
