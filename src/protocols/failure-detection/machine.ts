/**
 * A heartbeat failure detector (Chandra & Toueg 1996). Once per period, every node sends a heartbeat to every other
 * node. A node suspects a peer that stays silent for longer than its timeout, and trusts it again when a heartbeat
 * arrives. Nothing is stored on disk.
 */
import {
  nodeSelectors,
  protocol,
  ruleOn,
  type Boot,
  type Micros,
  type NodeId,
  type Received,
  type Settings,
} from "#sdk";
import { detectorOf, FIRST_GUESS, PERIOD, withGap, type Sample } from "./detectors.ts";
import type { logEvents } from "./text.ts";

export interface Heartbeat {
  readonly type: "Heartbeat";
}

/** One row of a node's heartbeat table. */
export interface Watch {
  readonly peer: NodeId;
  /** Whether any heartbeat has arrived since this node started. */
  readonly heard: boolean;
  /** When the last heartbeat arrived (or this node started, if none has), on the monotonic clock. */
  readonly last: Micros;
  readonly sample: Sample;
  readonly suspected: boolean;
  /** How many suspicions were withdrawn. */
  readonly mistakes: number;
}

/** A node's context. */
export interface Member extends Settings {
  readonly peers: readonly NodeId[];
  /** The heartbeat table, in the same order as `peers`. */
  readonly watches: readonly Watch[];
  /** The delay before the first heartbeat, which staggers the nodes. */
  readonly phase: Micros;
}

export const MEMBER = "member";
export const members = nodeSelectors<Member>(MEMBER);

/** With this rule off, a peer's timeout doesn't start until its first heartbeat. */
export const WATCH_FROM_START = "watch-from-start";
/** With this rule off, a suspicion is never withdrawn. */
export const TRUST_AGAIN = "trust-again";

function initialContext({ id, peers, members: all, settings, monotonic: last }: Boot): Member {
  const unheard = { heard: false, last, sample: FIRST_GUESS, suspected: false, mistakes: 0 };
  return {
    ...settings,
    peers,
    watches: peers.map((peer) => ({ peer, ...unheard })),
    phase: Math.round((PERIOD * (all[MEMBER]!.indexOf(id) + 1)) / (peers.length + 1)),
  };
}

/** Returns the node's table row for a peer. */
export const watchOf = ({ peers, watches }: Member, peer: NodeId): Watch =>
  watches[peers.indexOf(peer)]!;

/** Returns how long a peer can be silent before it's suspected, in µs on the node's clock. */
export const timeoutOf = (node: Member, { sample, mistakes }: Watch): Micros =>
  detectorOf(node)(sample, mistakes);

/** Returns a function that gives the time at which a peer will be suspected, or Infinity if no timeout is running. */
export function deadlinesOf(node: Member): (watch: Watch) => Micros {
  const detector = detectorOf(node);
  const fromStart = ruleOn(node, WATCH_FROM_START);
  return ({ suspected, heard, last, sample, mistakes }) =>
    !suspected && (heard || fromStart) ? last + detector(sample, mistakes) : Infinity;
}

const { machine, action, restartTimer, applySettings } = protocol<
  Heartbeat,
  typeof logEvents,
  Member
>()({
  initialContext,
  guards: {
    "suspects a peer": ({ watches }) => watches.some(({ suspected }) => suspected),
    "suspects no peer": ({ watches }) => !watches.some(({ suspected }) => suspected),
  },
  delays: {
    heartbeat: ({ phase }) => phase,
    // All peers share one timer, which is set to the earliest deadline.
    timeout(node, _, { monotonic }) {
      const deadlineOf = deadlinesOf(node);
      let first = Infinity;
      for (const watch of node.watches) first = Math.min(first, deadlineOf(watch));
      return first === Infinity ? PERIOD : Math.max(1, first - monotonic);
    },
  },
});

const sendHeartbeat = action((node) => {
  node.log("sent", {});
  node.send(node.context.peers, { type: "Heartbeat" });
  node.restartTimer("heartbeat", PERIOD);
});

const receiveHeartbeat = action((node, { from: peer, monotonic }: Received<Heartbeat>) => {
  const { peers, watches } = node.context;
  const index = peers.indexOf(peer);
  const old = watches[index]!;
  const silence = monotonic - old.last;
  const withdrawn = old.suspected && ruleOn(node.context, TRUST_AGAIN);
  if (withdrawn) node.log("trusted", { peer, silence });
  const watch: Watch = {
    peer,
    heard: true,
    last: monotonic,
    sample: old.heard ? withGap(old.sample, silence) : old.sample,
    suspected: old.suspected && !withdrawn,
    mistakes: old.mistakes + Number(withdrawn),
  };
  node.assign({ watches: watches.with(index, watch) });
  node.restartTimer("timeout");
});

const suspectOverdue = action((node) => {
  const deadlineOf = deadlinesOf(node.context);
  for (const [index, watch] of node.context.watches.entries()) {
    if (deadlineOf(watch) > node.monotonic) continue;
    node.assign({ watches: node.context.watches.with(index, { ...watch, suspected: true }) });
    node.log("suspected", { peer: watch.peer, silence: node.monotonic - watch.last });
  }
});

export const member = machine({
  id: "member",
  initial: "up",
  on: { settings: { actions: [...applySettings(), restartTimer("timeout")] } },
  states: {
    up: {
      entry: action((node) => node.log("started", {})),
      after: {
        // Check deadlines here too. On a slow node, incoming heartbeats can keep restarting the timeout before it gets to fire.
        heartbeat: { actions: [suspectOverdue, sendHeartbeat] },
        timeout: { actions: [suspectOverdue, restartTimer("timeout")] },
      },
      on: { Heartbeat: { actions: receiveHeartbeat } },
      initial: "trusting",
      states: {
        trusting: { always: { guard: "suspects a peer", target: "suspecting" } },
        suspecting: { always: { guard: "suspects no peer", target: "trusting" } },
      },
    },
  },
});
