/** Golden transcripts of typical runs. A change in behavior appears as a diff in these files. */
import { expect, test } from "vitest";
import { transcriptOf } from "../../sdk/testing/transcript.ts";
import { triggerUpdate } from "./presets.ts";
import { scenario } from "./scenario.ts";

const MANUAL = "set workload off";

test.each<[string, readonly string[], number]>([
  ["one update", [MANUAL, `at 1s ${triggerUpdate("p")}`], 4],
  ["two at once", [MANUAL, `at 1s ${triggerUpdate("p")}`, `at 1s ${triggerUpdate("r")}`], 4],
  [
    "one is silent and wakes",
    [MANUAL, "at 1s crash r", `at 1s ${triggerUpdate("p")}`, "at 5s restart r"],
    9,
  ],
  [
    "no merge, left behind",
    [
      "rule merge-on-receive off",
      MANUAL,
      "at 1s partition r | p q",
      `at 1s ${triggerUpdate("p")}`,
      `at 1.1s ${triggerUpdate("p")}`,
      `at 1.2s ${triggerUpdate("p")}`,
      "at 3s heal",
      `at 6s ${triggerUpdate("r")}`,
    ],
    9,
  ],
])("%s", async (name, lines, seconds) => {
  await expect(transcriptOf(scenario, lines, seconds)).toMatchFileSnapshot(
    `./golden/${name.replaceAll(",", "").replaceAll(" ", "-")}.golden.txt`,
  );
});
