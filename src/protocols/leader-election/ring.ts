/**
 * The ring (Chang and Roberts 1979). Each node can talk to the next one only. A candidacy travels round; a stronger node takes it off
 * the ring and sends its own instead. A node leads when its own candidacy comes back, and announces that in a second round.
 *
 * The paper assumes that nobody crashes. Here a node that hears no result calls again, so that the ring recovers once it is whole.
 */
import { listProtocol, SECOND } from "#sdk";
import {
  electorOf,
  strengthOf,
  SWALLOW_SMALLER,
  type Coordinator,
  type Election,
  type Elector,
  type ElectionMessage,
} from "./election.ts";
import type { logEvents } from "./text.ts";

const next = ({ id, seats }: Elector) => seats[(seats.indexOf(id) + 1) % seats.length]!;

const { machine, assign, send, log } = listProtocol<Elector, typeof logEvents, ElectionMessage>()({
  guards: {
    "it is my own": ({ id }, { candidate }: Election) => candidate === id,
    "is smaller": ({ id, rules }, { candidate }: Election) =>
      rules[SWALLOW_SMALLER] !== false && strengthOf(candidate) < strengthOf(id),
    "I have won": ({ id }, { leader }: Coordinator) => leader === id,
  },
  delays: {
    call: () => SECOND,
    patience: ({ timeout }) => timeout,
  },
});

const startElection = [
  log("called", () => ({})),
  send((node) => ({ to: next(node), message: { type: "Election", candidate: node.id } })),
];
const swallow = log("swallowed", (_, { candidate }: Election) => ({ candidate }));
const pass = send((node, { candidate }: Election) => ({
  to: next(node),
  message: { type: "Election", candidate },
}));

/** For a node that has not taken part in this election yet. */
const fresh = [
  { guard: "it is my own", target: "leader" },
  { guard: "is smaller", target: "candidate", actions: [swallow, ...startElection] },
  { target: "relaying", actions: pass },
] as const;

/** A node that has sent a candidacy, its own or a stronger one, need not answer a weaker one with its own. */
const participant = {
  after: { patience: { target: "candidate", reenter: true, actions: startElection } },
  on: {
    Election: [
      { guard: "it is my own", target: "leader" },
      { guard: "is smaller", actions: swallow },
      { actions: pass },
    ],
  },
} as const;

export const ring = machine({
  id: "ring",
  context: ({ input }) => ({ ...electorOf(input) }),
  initial: "starting",
  on: {
    Coordinator: [
      { guard: "I have won" },
      {
        target: ".follower",
        actions: [
          log("followed", (_, { leader }: Coordinator) => ({ leader })),
          assign((_, { leader }: Coordinator) => ({ leader })),
          send((node, { leader }: Coordinator) => ({
            to: next(node),
            message: { type: "Coordinator", leader },
          })),
        ],
      },
    ],
  },
  states: {
    starting: {
      after: { call: { target: "candidate", actions: startElection } },
      on: { Election: fresh },
    },
    follower: { on: { Election: fresh } },
    candidate: participant,
    relaying: participant,
    leader: {
      entry: [
        assign(({ id }) => ({ leader: id })),
        log("won", () => ({})),
        send((node) => ({ to: next(node), message: { type: "Coordinator", leader: node.id } })),
      ],
      on: { Election: fresh },
    },
  },
});
