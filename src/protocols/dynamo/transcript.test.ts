/**
 * Golden transcripts of a few typical runs. A change in behavior shows up as a diff. To regenerate them, run `npx
 * vitest run <path> --update`.
 */
import { expect, test } from "vitest";
import { transcriptOf } from "../../sdk/testing/transcript.ts";
import { dynamoCluster } from "./testing/cluster.ts";

const cluster = dynamoCluster();

const WRITE = "at 1s client c1 write x 1";
const READ = "at 2s client c2 read x";

test.each<[string, readonly string[], number]>([
  ["a write and a read", [WRITE, READ], 2.3],
  ["R and W of one", ["set r 1", "set w 1", WRITE, "at 1.007s client c3 read x"], 1.3],
  ["only as many as needed are asked", ["set asks few", WRITE, READ], 2.3],
  [
    "a read repairs",
    ["at 900ms crash n1", WRITE, "at 1.4s restart n1", "at 1.41s client c2 read x"],
    2,
  ],
  [
    "a hint is handed off",
    ["at 900ms cut n1-n2", "at 900ms cut n1-n3", WRITE, "at 1.35s heal"],
    2.2,
  ],
  ["a strict quorum fails", ["at 900ms partition n2 n4 n5 c1 | n1 n3 c2 c3", WRITE], 3],
  [
    "a sloppy quorum uses stand-ins",
    [
      "rule strict-quorum off",
      "at 900ms partition n2 n4 n5 c1 | n1 n3 c2 c3",
      WRITE,
      "at 2.1s heal",
    ],
    3.5,
  ],
  [
    "the coordinator crashes in mid-write",
    [
      WRITE,
      "at 1.012s crash n1",
      "at 1.012s crash n2",
      "at 1.012s crash n3",
      "at 1.5s restart n1",
      "at 1.5s restart n2",
      "at 1.5s restart n3",
    ],
    2.5,
  ],
])("%s", async (name, lines, seconds) => {
  await expect(transcriptOf(cluster, lines, seconds)).toMatchFileSnapshot(
    `./golden/${name.replaceAll(" ", "-")}.golden.txt`,
  );
});
