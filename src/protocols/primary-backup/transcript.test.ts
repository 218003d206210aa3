/**
 * Golden transcripts of primary-backup replication. A change in behavior shows up as a diff, and `npx vitest run
 * <path> --update` rewrites them.
 */
import { expect, test } from "vitest";
import { transcriptOf } from "../../sdk/testing/transcript.ts";
import { replicationCluster } from "./testing/cluster.ts";

const cluster = replicationCluster();

/** Messages take 10 ms, so the write reaches the primary at 1.01 s and the backups at 1.02 s. */
const WRITE = "at 1s client c1 write x 1";

test.each<[string, readonly string[], number]>([
  ["the primary waits for one backup", [WRITE, "at 1.1s client c2 read x"], 1.3],
  ["the primary waits for all backups", ["set replication synchronous", WRITE], 1.3],
  ["the primary waits for no backup", ["set replication asynchronous", WRITE], 1.5],
  ["a backup redirects a client", ["at 900ms crash n1", WRITE, "at 3s restart n1"], 3.6],
  [
    "an acknowledged write is lost",
    ["set replication asynchronous", WRITE, "at 1.04s crash n1", "at 3.5s restart n1"],
    4.2,
  ],
  ["one backup has it and takes over", [WRITE, "at 1.005s cut n1>n3", "at 1.04s crash n1"], 2.6],
  [
    "the first to answer takes over",
    ["rule longest-log off", "at 900ms cut n1>n2", WRITE, "at 1.04s crash n1"],
    2.6,
  ],
  [
    "a synchronous primary waits",
    ["set replication synchronous", "at 900ms crash n3", WRITE, "at 2.4s restart n3"],
    2.9,
  ],
  [
    "a primary continues alone",
    ["set silence carry-on", "at 900ms cut n1-n2", "at 900ms cut n1-n3", WRITE, "at 2.2s heal"],
    2.9,
  ],
  [
    "the old primary is alive and refused",
    ["at 900ms partition n1 c1 | n2 n3 op c2", WRITE, "at 2.5s heal"],
    3.2,
  ],
  [
    "manual failover",
    ["set failover by-hand", "at 500ms crash n1", "at 2s client c2 failover"],
    2.4,
  ],
  [
    "the operator crashes during a failover",
    ["at 500ms crash n1", "at 1.435s crash op", "at 2s restart op"],
    2.5,
  ],
])("%s", async (name, lines, seconds) => {
  await expect(transcriptOf(cluster, lines, seconds)).toMatchFileSnapshot(
    `./golden/${name.replaceAll(" ", "-")}.golden.txt`,
  );
});
