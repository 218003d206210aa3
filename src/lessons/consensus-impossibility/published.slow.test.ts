/** Runs the protocol against the hostile scheduler, and compares the results with theory. */
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import type { Run } from "../../sim/run.ts";
import { figureOf, play } from "../testing/play.ts";
import {
  lengths,
  summaryOf,
  type Lengths,
} from "../../protocols/consensus-impossibility/metrics.ts";
import {
  conclusionOf,
  proposalOf,
  type Bit,
  type Proposed,
} from "../../protocols/consensus-impossibility/round.ts";
import { scenario } from "./scenario.ts";
import { escapeProbability, peers } from "../../protocols/consensus-impossibility/scheduler.ts";

const summaryIn = ({ world }: Run) =>
  summaryOf(world.metrics[scenario.metrics.indexOf(lengths as never)] as Lengths);

// The tolerance is about three standard errors for that number of runs.
test.each([
  { n: 3, f: 1, runs: 2_000, rounds: 5, tolerance: 0.35 },
  { n: 5, f: 1, runs: 500, rounds: 3.66667, tolerance: 0.28 },
  { n: 5, f: 2, runs: 120, rounds: 17, tolerance: 4.2 },
])("with coins, $n nodes with f = $f take $rounds rounds", ({ n, f, runs, rounds, tolerance }) => {
  expect(1 + 1 / escapeProbability({ n, f })).toBeCloseTo(rounds, 4);
  const run = play(scenario, `set nodes ${n}-${f}; set scheduler hostile; set fallback coin`, 0);
  while (summaryIn(run).count < runs) run.seek(run.time + 10 * SECOND);
  expect(Math.abs(summaryIn(run).mean - rounds)).toBeLessThan(tolerance);
});

test("without a coin, no node decides, and three messages per round are late, all from n1", () => {
  const after = (rounds: number) => play(scenario, "set scheduler hostile", 1.1 + 0.24 * rounds);
  const long = after(2_000);
  for (const node of long.world.nodes)
    expect(peers.getContext(node)).toMatchObject({ instance: 1, round: 2_001 });
  expect(long.world.counters).toMatchObject({ lost: 0, cut: 0, refused: 0 });
  const short = after(10);
  const late = short
    .events(1, short.trace.last)
    .flatMap((event) =>
      event.type === "log" && event.data.name === "late" ? [event.data.data!["from"]] : [],
    );
  expect(late).toEqual(Array.from({ length: 30 }, () => "n1"));
});

const THREE = { n: 3, f: 1 };
const NODES = [0, 1, 2];
/** The twelve messages of a round. */
const MESSAGES = ["vote", "proposal"].flatMap((type) =>
  NODES.flatMap((from) => NODES.filter((to) => to !== from).map((to) => `${type} ${from}>${to}`)),
);

/** Returns the next round's votes if these messages are late, or null if a node decides or has to wait for one of them. */
function nextVotes(
  votes: readonly Bit[],
  late: readonly string[],
  free: (node: number) => Bit,
): Bit[] | null {
  const inTime = (type: string, all: readonly Proposed[], to: number) =>
    all.filter((_, from) => !late.includes(`${type} ${from}>${to}`));
  if (NODES.some((to) => ["vote", "proposal"].some((type) => inTime(type, votes, to).length < 2)))
    return null;
  const proposals = NODES.map((to) => proposalOf(inTime("vote", votes, to), THREE));
  const ends = NODES.map((to) =>
    conclusionOf(inTime("proposal", proposals, to), THREE, { rules: {} }),
  );
  return ends.some(({ type }) => type === "decides")
    ? null
    : ends.map((end, i) => (end.type === "free" ? free(i) : end.value));
}

const choose = (most: number, from: readonly string[]): string[][] =>
  most === 0
    ? [[]]
    : [
        [],
        ...from.flatMap((first, i) =>
          choose(most - 1, from.slice(i + 1)).map((rest) => [first, ...rest]),
        ),
      ];

test.each([
  { most: 2, endless: false },
  { most: 3, endless: true },
])(
  "some choice of $most late messages per round prevents a decision: $endless",
  ({ most, endless }) => {
    let open = Array.from({ length: 8 }, (_, bits) => NODES.map((i) => ((bits >> i) & 1) as Bit));
    // A run that is undecided after as many rounds as there are states has entered a cycle.
    for (let round = 0; round < 8; round++) {
      const next = open.flatMap((votes) =>
        choose(most, MESSAGES).map((late) => nextVotes(votes, late, () => 0)),
      );
      open = [
        ...new Map(
          next.flatMap((votes) => (votes ? [[votes.join(), votes] as const] : [])),
        ).values(),
      ];
    }
    expect(open.length > 0).toBe(endless);
  },
);

test("a scheduler that lets n1 lag until it has seen the other two coins loses one round in eight", () => {
  const allFlip = ["vote 1>0", "vote 0>1", "vote 0>2"];
  const n1Proposes = ["vote 0>1", "vote 0>2", "proposal 0>1", "proposal 0>2"];
  const unanimous = Array.from({ length: 8 }, (_, bits) => (i: number) => ((bits >> i) & 1) as Bit)
    .map((coin) =>
      nextVotes([1, 1, 0], coin(1) === 0 && coin(2) === 0 ? n1Proposes : allFlip, coin),
    )
    .filter((votes) => new Set(votes).size < 2);
  expect(unanimous).toEqual([[1, 1, 1]]);
});

test.each([
  {
    run: "6-many-decisions.txt",
    seconds: 1_100,
    title: "Rounds needed for 502 decisions",
    mean: "5.0",
  },
  {
    run: "seed 1; set nodes 5-2; set scheduler hostile; set fallback coin",
    seconds: 300,
    title: "Rounds needed for 58 decisions",
    mean: "17.3",
  },
])("the average matches the formula in $run", ({ run, seconds, title, mean }) => {
  expect(figureOf(play(scenario, run, seconds), "average")).toMatchObject({
    title,
    rows: [{ cells: [{ text: mean }, {}] }, {}],
  });
});
