/**
 * Golden transcripts of two-phase commit. A change in behavior shows up as a diff in these files. Regenerate them
 * with `npx vitest run <path> --update`.
 */
import { expect, test } from "vitest";
import { transcriptOf } from "../../sdk/testing/transcript.ts";
import { commitCluster } from "./testing/cluster.ts";

const cluster = commitCluster();

/** Messages take 10 ms, so the participants vote at 1.02 s, the votes arrive at 1.03 s, and the decision at 1.04 s. */
const BOOK = "at 1s client c1 book mon";

test.each<[string, readonly string[], number]>([
  ["everyone votes yes", [BOOK], 1.3],
  ["one participant votes no", ["set unwilling p2", BOOK], 1.3],
  ["two transactions conflict", [BOOK, "at 1s client c2 book mon"], 1.3],
  ["a vote times out", ["at 900ms crash p3", BOOK, "at 2.7s restart p3"], 3.5],
  ["a participant asks for a lost decision", [BOOK, "at 1.025s cut tm>p2", "at 2.5s heal"], 3],
  [
    "the coordinator crashes before it decides",
    [BOOK, "at 1.025s crash tm", "at 3s restart tm"],
    3.2,
  ],
  [
    "the coordinator crashes after it decided",
    [BOOK, "at 1.035s crash tm", "at 3s restart tm"],
    3.2,
  ],
  ["a participant crashes after its yes", [BOOK, "at 1.025s crash p2", "at 1.5s restart p2"], 1.8],
  [
    "a peer knows the decision",
    [
      "set termination cooperative",
      BOOK,
      "at 1.025s cut tm>p2",
      "at 1.025s cut tm>p3",
      "at 1.05s crash tm",
    ],
    2.3,
  ],
  [
    "a peer that has not voted aborts",
    ["set termination cooperative", BOOK, "at 1.005s cut tm-p3", "at 1.025s crash tm"],
    2.3,
  ],
  [
    "a majority is not enough",
    ["rule unanimity off", "set unwilling p2", "at 1s client c1 book mon"],
    1.3,
  ],
  [
    "a vote is not logged",
    ["rule log-before-vote off", BOOK, "at 1.025s crash p2", "at 1.027s restart p2"],
    1.3,
  ],
  [
    "a decision is not logged",
    [
      "rule log-before-decide off",
      BOOK,
      "at 1.025s cut tm>p3",
      "at 1.042s crash tm",
      "at 1.05s heal",
      "at 1.1s restart tm",
    ],
    1.4,
  ],
  [
    "a participant aborts heuristically",
    ["rule wait-when-prepared off", BOOK, "at 1.025s cut tm>p3"],
    2.2,
  ],
])("%s", async (name, lines, seconds) => {
  await expect(transcriptOf(cluster, lines, seconds)).toMatchFileSnapshot(
    `./golden/${name.replaceAll(" ", "-")}.golden.txt`,
  );
});
