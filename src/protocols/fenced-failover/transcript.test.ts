/**
 * Golden transcripts of fenced failover. A change in behavior shows up as a diff, and `npx vitest run <path>
 * --update` rewrites them.
 */
import { expect, test } from "vitest";
import { transcriptOf } from "../../sdk/testing/transcript.ts";
import { failoverCluster } from "./testing/cluster.ts";

const cluster = failoverCluster();

test.each<[string, readonly string[], number]>([
  ["a write and a read", ["at 500ms client c1 write x 1", "at 700ms client c2 read x"], 0.9],
  ["the primary crashes", ["at 500ms crash n1", "at 2.2s client c1 write x 1"], 2.8],
  [
    "the old primary is paused and its write refused",
    ["at 500ms pause n1", "at 600ms client c1 write x 1", "at 2.5s resume n1"],
    3.2,
  ],
  [
    "the old primary keeps running and is fenced",
    ["at 500ms partition n1 c1 | n2 n3 c2", "at 2s client c1 write x 1"],
    3.4,
  ],
  [
    "without fencing two primaries overwrite each other",
    [
      "rule fencing off",
      "at 500ms partition n1 c1 | n2 n3 c2",
      "at 1.6s client c2 write y 1",
      "at 3s client c1 write x 1",
    ],
    3.4,
  ],
  [
    "one cut causes a takeover without the majority rule",
    ["rule majority off", "at 500ms cut n1-n2"],
    2.4,
  ],
  [
    "two primaries share an epoch",
    ["rule majority off", "at 500ms partition n1 | n2 | n3", "at 2.2s client c1 write x 1"],
    3.2,
  ],
  ["a minority is refused", ["at 500ms cut n1-n2"], 2.6],
  [
    "a primary that loses the disk resigns",
    ["at 500ms cut n1-disk", "at 600ms client c1 write x 1"],
    4.2,
  ],
])("%s", async (name, lines, seconds) => {
  await expect(transcriptOf(cluster, lines, seconds)).toMatchFileSnapshot(
    `./golden/${name.replaceAll(" ", "-")}.golden.txt`,
  );
});
