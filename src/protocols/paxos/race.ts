/** Collects the facts for a timeline of the first few ballots, which race each other to the acceptors. */
import { defineChecks, type Illustration, type Micros, type NodeId } from "#sdk";
import type { AcceptorConfig } from "./acceptor-state.ts";
import type { Ballot } from "./messages.ts";
import { acceptors } from "./selectors.ts";
import type { logEvents } from "./text.ts";

/** How many ballots the timeline has room for. */
const MAX_ATTEMPTS = 8;

/** The first time that an acceptor handled a request. */
export interface Arrival {
  readonly time: Micros;
  readonly isRejected: boolean;
}

export interface Attempt {
  readonly id: NodeId;
  readonly ballot: Ballot;
  readonly start: Micros;
  readonly prepare?: Arrival;
  /** The start of phase 2. */
  readonly proposal?: { readonly time: Micros; readonly value: string };
  readonly accept?: Arrival;
  readonly end?: { readonly time: Micros; readonly isChosen: boolean };
}

export interface Race {
  /** The attempts, in the order in which they started. */
  readonly attempts: readonly Attempt[];
  /** How long a disk write takes. */
  readonly write: Micros;
}

/** Adds to a ballot's attempt whatever it doesn't have yet. */
const fillIn = (attempts: readonly Attempt[], ballot: Ballot, news: Partial<Attempt>) =>
  attempts.map((one) => (one.ballot === ballot ? { ...news, ...one } : one));

const timeline = (id: string, picture: Pick<Illustration, "name" | "title">) =>
  defineChecks<typeof logEvents>().defineMetric<readonly Attempt[]>({
    id,
    start: () => [],
    on: {
      log: {
        "round-begun": (all, { number }, { node, time }) =>
          all.length < MAX_ATTEMPTS ? [...all, { id: node, ballot: number, start: time }] : all,
        promised: (all, { number }, { time }) =>
          fillIn(all, number, { prepare: { time, isRejected: false } }),
        proposed: (all, { number, value }, { time }) =>
          fillIn(all, number, { proposal: { time, value } }),
        accepted: (all, { number }, { time }) =>
          fillIn(all, number, { accept: { time, isRejected: false } }),
        refused(all, { number, what }, { time }) {
          const arrival = { time, isRejected: true };
          return fillIn(
            all,
            number,
            what === "Accept" ? { accept: arrival } : { prepare: arrival },
          );
        },
        "round-refused": (all, { number }, { time }) =>
          fillIn(all, number, { end: { time, isChosen: false } }),
        "round-completed": (all, { number }, { time }) =>
          fillIn(all, number, { end: { time, isChosen: true } }),
      },
    },
    read: () => [],
    figure: (attempts, world): Illustration<Race> => ({
      type: "illustration",
      ...picture,
      facts: { attempts, write: (acceptors.all(world)[0]!.spec.config as AcceptorConfig).write },
    }),
  });

export const race = timeline("race", { name: "paxos/race", title: "The race to the acceptors" });
export const turns = timeline("turns", {
  name: "paxos/turns",
  title: "Does any ballot get to finish?",
});
