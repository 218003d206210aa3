/** Collects the facts for the pictures of the whole club, of what false alarms cost, and of phi accrual's estimates. */
import {
  defineChecks,
  figureMetric,
  power,
  type Illustration,
  type Micros,
  type NodeId,
} from "#sdk";
import { lossIn } from "./assumptions.ts";
import { MIN_DEVIATION, phi } from "./detectors.ts";
import { members, timeoutOf } from "./machine.ts";
import { BILL, mistakesOf } from "./view.ts";

export interface Club {
  readonly climbers: readonly {
    readonly id: NodeId;
    readonly alarms: number;
    readonly bill: number;
  }[];
  /** Whether the picture is about the false alarms, rather than the heartbeats. */
  readonly showsBills: boolean;
}

const MAX_IN_CLUB = 10;

const clubOf = (id: string, title: string, showsBills: boolean) =>
  figureMetric(id, ({ nodes }): Illustration<Club> | null => {
    if (nodes.length > MAX_IN_CLUB) return null;
    const climbers = nodes.map((node) => {
      const member = members.getContext(node);
      const alarms = member ? mistakesOf(member) : 0;
      return { id: node.spec.id, alarms, bill: 1_000 * BILL * alarms };
    });
    return {
      type: "illustration",
      name: "failure-detection/club",
      title,
      facts: { climbers, showsBills },
    };
  });

export const mesh = clubOf("mesh", "Everyone checks on everyone", false);
export const club = clubOf("club", "Helicopters that no one needed", true);

/** A detector's mean timeout and its false alarms. */
interface Score {
  readonly name: string;
  readonly wait: Micros;
  readonly count: number;
}

export interface Bills {
  readonly detectors: readonly (Score & { readonly bill: number })[];
}

/** Draws both costs of each detector. */
export const drawBills = (scores: readonly Score[]): Illustration<Bills> => ({
  type: "illustration",
  name: "failure-detection/bills",
  title: "The wait for help, and the bill for false alarms",
  facts: { detectors: scores.map((score) => ({ ...score, bill: 1_000 * BILL * score.count })) },
});

export interface Odds {
  readonly climbers: number;
  readonly loss: number;
  /** The chance of three losses in a row is one in this many. */
  readonly oneIn: number;
}

/** Multiplies the chances of losing three heartbeats in a row on one link. */
export const odds = figureMetric("odds", (world): Illustration<Odds> | null => {
  const loss = lossIn(world);
  if (loss === 0) return null;
  return {
    type: "illustration",
    name: "failure-detection/odds",
    title: "Three losses in a row on one link",
    facts: { climbers: world.nodes.length, loss, oneIn: Math.round(1 / power(loss, 3)) },
  };
});

export interface Gaps {
  readonly peers: readonly {
    readonly id: NodeId;
    /** The latest gaps between the peer's heartbeats, and the bell curve that n1 fits to them. */
    readonly gaps: readonly Micros[];
    readonly mean: Micros;
    readonly deviation: Micros;
    /** When the peer's latest heartbeat arrived, or 0 if none has. */
    readonly heardAt: Micros;
    /** Null if the picture shows only the gaps. */
    readonly timeout: Micros | null;
    /** The silences at which φ reaches 1, 2, and 3. Empty unless the picture is about φ. */
    readonly levels: readonly Micros[];
  }[];
}

const [MAX_PEERS, MAX_GAPS] = [2, 30];

/** When each peer's latest heartbeats arrived. */
type Heard = Readonly<Record<NodeId, readonly Micros[]>>;

const gapsOf = (
  id: string,
  title: string,
  thresholds: readonly number[] | null,
  name = "failure-detection/gaps",
) => {
  const detectors = (thresholds ?? []).map((threshold) => phi(threshold));
  return defineChecks().defineMetric<Heard>({
    id,
    current: true,
    start: () => ({}),
    on: {
      deliver: (heard, { node, peer, time }, { nodes }) =>
        node !== "n1" || nodes.length > MAX_PEERS + 1
          ? heard
          : { ...heard, [peer]: [...(heard[peer] ?? []).slice(-MAX_GAPS), time] },
    },
    read: () => [],
    figure(heard, world): Illustration<Gaps> | null {
      const watcher = members.getContext(world.node("n1"));
      if (!watcher || watcher.peers.length > MAX_PEERS) return null;
      const peers = watcher.watches.map((watch) => {
        const times = heard[watch.peer] ?? [];
        return {
          id: watch.peer,
          gaps: times.slice(1).map((time, i) => time - times[i]!),
          heardAt: times.at(-1) ?? 0,
          mean: watch.sample.mean,
          deviation: Math.max(MIN_DEVIATION, watch.sample.deviation),
          timeout: thresholds && timeoutOf(watcher, watch),
          levels: detectors.map((detector) => detector(watch.sample)),
        };
      });
      return { type: "illustration", name, title, facts: { peers } };
    },
  });
};

export const piles = gapsOf("piles", "Each block is one gap between heartbeats", null);
export const gaps = gapsOf("gaps", "Each block is one gap between heartbeats", []);
export const tuning = gapsOf(
  "tuning",
  "The latest 30 gaps on each link",
  null,
  "failure-detection/tuning",
);
export const suspicion = gapsOf(
  "suspicion",
  "The rarer a silence, the higher the suspicion (φ)",
  [1, 2, 3],
);
