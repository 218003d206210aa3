/** Golden transcripts of typical runs. A change in behavior appears as a diff in these files. */
import { expect, test } from "vitest";
import { transcriptOf } from "../../sdk/testing/transcript.ts";
import { scenario } from "./scenario.ts";

const MANUAL = "set workload off";

test.each<[string, readonly string[], number]>([
  [
    "a letter",
    [MANUAL, "at 1s fire p nextEvent", "at 1s fire p nextLetter", "at 2s fire q nextEvent"],
    3,
  ],
  [
    "letters cross",
    [MANUAL, "at 1s fire p nextLetter", "at 1s fire q nextLetter", "at 1s fire q nextLetter"],
    3,
  ],
  [
    "a relay with a crash",
    [
      MANUAL,
      "at 1s fire p nextLetter",
      "at 2s crash q",
      "at 2.2s restart q",
      "at 2.5s fire q nextLetter",
      "at 2.5s fire q nextLetter",
    ],
    4,
  ],
  ["no merge", ["rule merge-on-receive off", MANUAL, "at 1s fire p nextLetter"], 3],
])("%s", async (name, lines, seconds) => {
  await expect(transcriptOf(scenario, lines, seconds)).toMatchFileSnapshot(
    `./golden/${name.replaceAll(",", "").replaceAll(" ", "-")}.golden.txt`,
  );
});
