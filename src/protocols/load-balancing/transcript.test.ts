/**
 * Golden transcripts of the balancer, its servers, and its clients. To regenerate them, run `npx vitest run
 * src/protocols/load-balancing --update`.
 */
import { expect, test } from "vitest";
import { MILLISECOND } from "#sdk";
import { transcriptOf } from "../../sdk/testing/transcript.ts";
import { balanced, SMALL } from "./testing/balanced.ts";

const scenario = balanced(
  { ...SMALL, interval: 500 * MILLISECOND },
  { type: "fixed", value: 50_000 },
);

const requestAt = (at: number) => `at ${at}s client c1 request`;
const QUIET = ["seed 3", "set workload off"];

test.each<[string, readonly string[], number]>([
  ["a request and its answer", [...QUIET, requestAt(1)], 3],
  [
    "round robin wraps around",
    [...QUIET, requestAt(0.2), requestAt(0.25), requestAt(0.3), requestAt(0.35)],
    2,
  ],
  [
    "a crashed server is removed and its requests are resent",
    [
      ...QUIET,
      requestAt(1.05),
      "at 1.12s crash s1",
      requestAt(1.9),
      requestAt(2.8),
      "at 3s restart s1",
    ],
    6,
  ],
  [
    "a restart between two probes is seen",
    [...QUIET, requestAt(1.05), "at 1.12s crash s1", "at 1.2s restart s1"],
    4,
  ],
  [
    "a paused server responds late",
    [...QUIET, requestAt(1.05), "at 1.12s pause s1", "at 3.5s resume s1"],
    6,
  ],
  [
    "no server is up",
    [...QUIET, "at 0.5s partition c1 lb | s1 s2 s3", requestAt(2.5), "at 3s heal"],
    5,
  ],
  [
    "redispatch off",
    ["rule redispatch off", ...QUIET, requestAt(1.05), "at 1.12s crash s1", requestAt(4)],
    5,
  ],
  [
    "health check off",
    [
      "rule health-check off",
      ...QUIET,
      "at 1s crash s1",
      requestAt(2),
      requestAt(3),
      requestAt(4),
      requestAt(5),
    ],
    6,
  ],
])("%s", async (name, lines, seconds) => {
  const file = name.toLowerCase().replaceAll(/[^a-z]+/g, "-");
  await expect(transcriptOf(scenario, lines, seconds)).toMatchFileSnapshot(
    `golden/${file}.golden.txt`,
  );
});
