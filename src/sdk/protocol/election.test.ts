/** A complete protocol written with `protocol()`: leader election with one vote per term (Ongaro & Ousterhout 2014, §5.2). */
import { expect, test } from "vitest";
import type { Behavior, NodeId } from "../../sim/behavior.ts";
import { between } from "../../sim/random.ts";
import { emptyScript, type TimedIntervention } from "../../sim/intervention.ts";
import { Run } from "../../sim/run.ts";
import { ruleOn } from "../../sim/settings.ts";
import { bareRule, bareScenario } from "../../sim/testing/bare.ts";
import { MILLISECOND, SECOND } from "../../sim/time.ts";
import { contextOf, type MachineBehavior, type Received } from "./machine.ts";
import { logEventMatcher, type LogEvent } from "../logs.ts";
import { checkedByXState } from "../../sim/statechart/testing/oracle.ts";
import { protocol } from "./protocol.ts";

type RequestVote = { readonly type: "RequestVote"; readonly term: number };
type Vote = { readonly type: "Vote"; readonly term: number };
type Logs = { readonly elected: LogEvent<{ term: number }> };

const { machine, action } = protocol<RequestVote | Vote, Logs>()({
  durable: { term: 0 },
  volatile: { votes: [] as NodeId[] },
  guards: {
    "can vote": (node, { term }: RequestVote) =>
      ruleOn(node, "one-vote-per-term") ? term > node.term : term >= node.term,
    "new vote": (node, { term, from }: Received<Vote>) =>
      term === node.term && !node.votes.includes(from),
    "has majority": ({ votes, peers }) => 2 * votes.length > peers.length + 1,
  },
  delays: { electionTimeout: (_, random) => between(random, 150 * MILLISECOND, 300 * MILLISECOND) },
});

const startElection = action((node) => {
  const { id, peers, term } = node.context;
  node.assign({ term: term + 1, votes: [id] });
  node.send(peers, { type: "RequestVote", term: term + 1 });
});
const grantVote = action((node, { term }: Received<RequestVote>) => {
  node.assign({ term });
  node.reply({ type: "Vote", term });
});
const countVote = action((node, { from }: Received<Vote>) =>
  node.assign({ votes: [...node.context.votes, from] }),
);

const server = machine({
  initial: "follower",
  on: { RequestVote: { guard: "can vote", target: ".follower", actions: grantVote } },
  states: {
    follower: { after: { electionTimeout: "candidate" } },
    candidate: {
      entry: startElection,
      on: { Vote: { guard: "new vote", actions: countVote } },
      always: { guard: "has majority", target: "leader" },
      after: { electionTimeout: { target: "candidate", reenter: true } },
    },
    leader: { entry: action((node) => node.log("elected", { term: node.context.term })) },
  },
});

const SEEDS = Array.from({ length: 100 }, (_, i) => i + 1);
const IDS = ["n1", "n2", "n3", "n4", "n5"];

interface Options {
  readonly rules?: Readonly<Record<string, boolean>>;
  readonly steps?: readonly TimedIntervention[];
  readonly behavior?: Behavior;
}

/** Starts a cluster whose links are slow and lossy enough that candidates often compete. */
function start(seed: number, { rules = {}, steps = [], behavior = server }: Options = {}): Run {
  const scenario = bareScenario({
    id: "election",
    nodes: IDS.map((id) => ({ id, kind: "server", behavior })),
    links: () => ({
      latency: { type: "uniform", low: 10 * MILLISECOND, high: 80 * MILLISECOND },
      loss: 0.3,
    }),
    rules: [bareRule("one-vote-per-term")],
  });
  return new Run(scenario, { ...emptyScript("election", seed), rules, steps });
}

/** Plays three seconds, and returns the term of every election that was won. */
function electedTerms(run: Run): number[] {
  expect(run.advance(3 * SECOND)).toBeNull();
  const events = Array.from({ length: run.world.lastEvent }, (_, i) => run.event(i + 1)!);
  return events.flatMap((event) => logEventMatcher<Logs>()(event, "elected")?.data.term ?? []);
}

const hasDuplicates = (terms: readonly number[]) => new Set(terms).size < terms.length;

/** A schedule that crashes the nodes one after another and restarts each one a millisecond after its crash. */
const restarts = Array.from({ length: 60 }, (_, i): TimedIntervention[] => {
  const [at, node] = [(i + 1) * 40 * MILLISECOND, IDS[i % IDS.length]!];
  return [
    { at, what: { type: "crash", node } },
    { at: at + MILLISECOND, what: { type: "restart", node, wiped: false } },
  ];
}).flat();

test("no term has two leaders, with or without restarts", () => {
  for (const seed of SEEDS) {
    const terms = electedTerms(start(seed));
    expect(terms.length, `seed ${seed}`).toBeGreaterThan(0);
    expect(hasDuplicates(terms), `seed ${seed}`).toBe(false);
    expect(hasDuplicates(electedTerms(start(seed, { steps: restarts }))), `seed ${seed}`).toBe(
      false,
    );
  }
});

test("a term can have two leaders when nodes may vote twice", () => {
  const rules = { "one-vote-per-term": false };
  expect(SEEDS.some((seed) => hasDuplicates(electedTerms(start(seed, { rules }))))).toBe(true);
});

test("a restart keeps durable fields and resets volatile ones, and a wiped disk resets both", () => {
  const run = start(1);
  const findLeader = () => run.world.nodes.find(({ stateName }) => stateName === "leader");
  while (!findLeader() && run.time < 3 * SECOND) run.seek(run.time + 10 * MILLISECOND);
  const leader = findLeader()!.spec.id;
  const context = () => contextOf<{ term: number; votes: NodeId[] }>(run.world.node(leader))!;
  const restart = (wiped: boolean) => {
    run.intervene({ at: run.time, what: { type: "crash", node: leader } });
    run.intervene({ at: run.time, what: { type: "restart", node: leader, wiped } });
  };
  const { term, votes } = context();
  expect(term).toBeGreaterThan(0);
  expect(votes.length).toBeGreaterThanOrEqual(3);

  restart(false);
  expect(context()).toMatchObject({ term, votes: [] });
  expect(run.world.node(leader).disk).toEqual({ term });

  restart(true);
  expect(context()).toMatchObject({ term: 0, votes: [] });
});

test("XState's interpreter takes the same steps as the compiled chart", () => {
  const compiled = server as MachineBehavior;
  const behavior = { ...compiled, ...checkedByXState(compiled, compiled.machine) };
  for (const seed of SEEDS.slice(0, 5))
    expect(electedTerms(start(seed, { behavior, steps: restarts }))).toEqual(
      electedTerms(start(seed, { steps: restarts })),
    );
});
