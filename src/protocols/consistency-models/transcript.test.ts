/**
 * Golden transcripts of the five stores. A change in behavior shows up as a diff, and `--update` rewrites the files.
 */
import { expect, test } from "vitest";
import { transcriptOf } from "../../sdk/testing/transcript.ts";
import type { Store } from "./state.ts";
import { clusterOf } from "./testing/cluster.ts";

const WRITE = "at 1s client c2 write x 1";

/** c2 answers c1's question while n3 is cut off from n1. */
const ANSWER = [
  "at 900ms cut n1-n3",
  "at 1s client c1 write x question",
  "at 1.05s client c2 read x",
  "at 1.05s client c2 write y answer",
  "at 1.15s client c3 read y",
  "at 1.15s client c3 read x",
  "at 1.2s heal",
];

test.each<[string, Store, readonly string[], number]>([
  ["strong, a write and a read", "strong", [WRITE, "at 1.1s client c3 read x"], 1.3],
  ["strong, an entry is lost", "strong", ["at 900ms cut n1>n3", WRITE, "at 1.1s heal"], 1.5],
  [
    "strong, two entries are reordered",
    "strong",
    ["at 1s client c2 write x 1", "at 1.001s client c3 write x 2", "at 1.021s delay m6 20ms"],
    1.2,
  ],
  [
    "strong, the sequencer crashes",
    "strong",
    [WRITE, "at 1.005s crash n1", "at 1.2s restart n1"],
    1.6,
  ],
  ["sequential, a write and a read", "sequential", [WRITE, "at 1.015s client c3 read x"], 1.2],
  ["causal, the answer waits", "causal", ANSWER, 1.6],
  ["causal, the answer does not wait", "causal", ["rule causal-delivery off", ...ANSWER], 1.6],
  ["causal, concurrent writes", "causal", [WRITE, "at 1s client c3 write x 2"], 1.2],
  ["eventual, concurrent writes", "eventual", [WRITE, "at 1s client c3 write x 2"], 1.15],
  [
    "eventual, a lost update is repaired",
    "eventual",
    ["at 900ms cut n2-n3", WRITE, "at 1.1s heal"],
    2,
  ],
  [
    "weak, an old update arrives late",
    "weak",
    [WRITE, "at 1.012s delay m4 60ms", "at 1.03s client c2 write x 2"],
    1.2,
  ],
])("%s", async (name, store, lines, seconds) => {
  await expect(transcriptOf(clusterOf(store), lines, seconds)).toMatchFileSnapshot(
    `./golden/${name.replaceAll(",", "").replaceAll(" ", "-")}.golden.txt`,
  );
});
