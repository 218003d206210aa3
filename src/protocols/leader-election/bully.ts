/**
 * The bully (Garcia-Molina 1982). A node that misses the leader asks all stronger nodes. If one of them answers, it takes over and does the
 * same; if none does, the asker leads. So the strongest node that runs always wins, also against a healthy leader.
 *
 * These are the three messages of the textbooks. In the paper a winner also halts the weaker nodes and gives them their work anew.
 */
import { between, listProtocol, MILLISECOND, SECOND, type Received } from "#sdk";
import {
  electorOf,
  OK_SILENCES,
  strengthOf,
  type Coordinator,
  type Elector,
  type ElectionMessage,
} from "./election.ts";
import type { logEvents } from "./text.ts";

const stronger = ({ id, seats }: Elector) =>
  seats.filter((other) => strengthOf(other) > strengthOf(id));
const weaker = ({ id, seats }: Elector) =>
  seats.filter((other) => strengthOf(other) < strengthOf(id));

const { machine, assign, broadcast, reply, log, restart } = listProtocol<
  Elector,
  typeof logEvents,
  ElectionMessage
>()({
  guards: {
    "nobody is stronger": (node) => stronger(node).length === 0,
    "OK silences": ({ rules }) => rules[OK_SILENCES] !== false,
  },
  delays: {
    heartbeat: () => SECOND,
    leaderTimeout: (_, random) => between(random, 2.5 * SECOND, 3.5 * SECOND),
    // Longer than a question and its answer take together.
    answerTimeout: () => 400 * MILLISECOND,
    coordinatorTimeout: () => 1.5 * SECOND,
  },
});

type Led = Pick<Coordinator, "leader">;
const learn = [
  log("followed", (node, { leader }: Led) => (leader === node.leader ? null : { leader })),
  assign((_, { leader }: Led) => ({ leader })),
];
const led = { target: "#bully.follower", actions: learn };
const deposed = {
  target: "#bully.follower",
  actions: [log("deposed", (_, { leader: by }: Led) => ({ by })), ...learn],
};
const ok = reply(() => ({ type: "OK" }));

export const bully = machine({
  id: "bully",
  context: ({ input }) => ({ ...electorOf(input) }),
  initial: "candidate",
  on: { Coordinator: led, Alive: led, Election: { actions: ok } },
  states: {
    follower: {
      after: { leaderTimeout: "candidate" },
      on: { Election: { target: "candidate", actions: ok } },
    },
    candidate: {
      entry: [
        assign(() => ({ leader: null })),
        log("called", () => ({})),
        broadcast((node) => ({
          to: stronger(node),
          message: { type: "Election", candidate: node.id },
        })),
      ],
      always: { guard: "nobody is stronger", target: "leader" },
      after: { answerTimeout: "leader" },
      on: {
        OK: {
          guard: "OK silences",
          target: "silenced",
          actions: log("silenced", (_, { from }: Received<ElectionMessage>) => ({ by: from })),
        },
      },
    },
    silenced: { after: { coordinatorTimeout: "candidate" } },
    leader: {
      entry: [
        assign(({ id }) => ({ leader: id })),
        log("won", () => ({})),
        broadcast((node) => ({
          to: weaker(node),
          message: { type: "Coordinator", leader: node.id },
        })),
      ],
      after: {
        heartbeat: {
          actions: [
            broadcast((node) => ({
              to: weaker(node),
              message: { type: "Alive", leader: node.id },
            })),
            restart("heartbeat"),
          ],
        },
      },
      on: {
        // A node that asks learns at once who leads.
        Election: { actions: reply(({ id }) => ({ type: "Coordinator", leader: id })) },
        Coordinator: deposed,
        Alive: deposed,
      },
    },
  },
});
