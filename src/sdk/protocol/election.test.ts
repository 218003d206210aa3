/** A complete protocol written with `protocol()`: leader election with one vote per term (Ongaro & Ousterhout 2014, §5.2). */
import { expect, test } from "vitest";
import type { NodeId } from "../../kernel/behavior.ts";
import { between } from "../../kernel/chance.ts";
import { ruleOn } from "../../kernel/settings.ts";
import { MILLISECOND } from "../../kernel/time.ts";
import type { Received } from "../../protocols/machine.ts";
import type { Note } from "../../protocols/notes.ts";
import { protocol } from "./protocol.ts";

type RequestVote = { readonly type: "RequestVote"; readonly term: number };
type Vote = { readonly type: "Vote"; readonly term: number };
type Logs = { readonly elected: Note<{ term: number }> };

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

test("the election is a statechart", () => expect(server.chart?.().states).toHaveLength(3));
