/** Collects the facts for the picture of the banks, their channels, and the audit. */
import {
  maxLatency,
  nodeSelectors,
  ruleOn,
  SECOND,
  type Illustration,
  type NodeId,
  type Spacetime,
  type World,
} from "#sdk";
import { diagramMetric } from "./figure.ts";
import { latestNumber, recordedTotal } from "./metrics.ts";
import {
  BANK,
  CAPITAL,
  FIFO_CHANNELS,
  inChannels,
  isRecording,
  RECORD_CHANNELS,
  type Bank,
} from "./state.ts";

/** A channel, as its receiver sees it. */
export interface Inlet {
  readonly from: NodeId;
  /** The longest that a message takes, in simulated µs. */
  readonly delay: number;
  readonly state: "idle" | "recording" | "closed";
  /** The coins that were recorded in transit. */
  readonly coins: number;
  /** The messages that arrived early and are waiting for their turn: a payment's amount, or null for a marker. */
  readonly waiting: readonly (number | null)[];
}

export interface Branch {
  readonly id: NodeId;
  readonly balance: number;
  /** The latest balance that the bank recorded. It's old if other banks have moved on to another snapshot. */
  readonly photo: { readonly balance: number; readonly isOld: boolean } | null;
  readonly inlets: readonly Inlet[];
}

export interface Town {
  readonly banks: readonly Branch[];
  /** The recorded balances, the coins recorded in transit, and their sum once the snapshot is complete. */
  readonly audit: {
    readonly balances: readonly (number | null)[];
    readonly caught: number;
    readonly total: number | null;
    readonly money: number;
  };
  readonly diagram: Spacetime;
  /** The IDs of the messages in flight, in the order that they will arrive. */
  readonly arrivals: readonly number[];
  /** Whether this is the lab's picture, which is too busy to label every event. */
  readonly isLab: boolean;
  /**
   * In a close-up, the diagram fills the picture. The learner can move the cut of a movable one or a heist, or pick an
   * instant at which to read the balances.
   */
  readonly view: "town" | "close-up" | "movable" | "heist" | "instant";
  /** How many markers have arrived, and how many the snapshot needs. */
  readonly tally: { readonly count: number; readonly goal: number } | null;
  readonly isFifo: boolean;
  /** The total of the previous snapshot, if it's complete and the latest one isn't. */
  readonly checkpoint: number | null;
  /** The number of coins that the learner had to hide, if the audit missed some but not that many. */
  readonly missedGoal?: number;
  /** In the final challenge, when each bank will take its photo, in simulated µs. */
  readonly photoTimes?: readonly number[];
}

const MAX_BANKS = 3;
const selectors = nodeSelectors<Bank>(BANK);

function pictureOf(
  draw: () => Spacetime,
  world: World,
  use: Town["view"] | "lab",
): Illustration<Town> | null {
  if (world.nodes.length > MAX_BANKS) return null;
  const number = latestNumber(world);
  const { parts, sum, isComplete } = recordedTotal(world, number);
  const ids = selectors.names(world);
  const banks = selectors.all(world).map((node, i): Branch => {
    const { balance = CAPITAL, parts: own = [], channels = {} } = selectors.contextOrDisk(node);
    const [part, last] = [parts[i], own.at(-1)];
    const watched = ruleOn(world.settings, RECORD_CHANNELS) ? part : undefined;
    return {
      id: node.spec.id,
      balance,
      photo: last ? { balance: last.balance, isOld: last.snapshot < number } : null,
      inlets: ids
        .filter((from) => from !== node.spec.id)
        .map((from) => ({
          from,
          delay: maxLatency(
            world.network.link(world.node(from).index, node.index)!.conditions.latency,
          ),
          state: !watched
            ? "idle"
            : isRecording(world.settings, watched, from)
              ? "recording"
              : "closed",
          coins: part?.coins[from] ?? 0,
          waiting:
            channels[from]?.waiting.map((one) => (one.type === "Payment" ? one.amount : null)) ??
            [],
        })),
    };
  });
  const audit = {
    balances: parts.map((part) => part?.balance ?? null),
    caught: parts.reduce((total, part) => total + (part ? inChannels(part) : 0), 0),
    total: isComplete ? sum : null,
    money: CAPITAL * ids.length,
  };
  const previous = number > 1 && !isComplete ? recordedTotal(world, number - 1) : null;
  const arrivals = [...world.packets.values()]
    .toSorted((a, b) => a.arrives - b.arrives)
    .map(({ id }) => id);
  return {
    type: "illustration",
    name: "global-snapshot/town",
    title:
      use === "heist"
        ? "Can a wrong cut have the right total?"
        : use === "instant"
          ? "Were both photos ever true at the same time?"
          : number > 1
            ? `Snapshot ${number}`
            : "Count every coin exactly once",
    facts: {
      banks,
      audit,
      arrivals,
      diagram: draw(),
      isLab: use === "lab",
      view: use === "lab" ? "town" : use,
      tally: null,
      isFifo: ruleOn(world.settings, FIFO_CHANNELS),
      checkpoint: previous?.isComplete ? previous.sum : null,
    },
  };
}

export const town = diagramMetric("town", (draw, world) => pictureOf(draw, world, "town"));
export const labTown = diagramMetric("lab-town", (draw, world) => pictureOf(draw, world, "lab"));
export const closeUp = diagramMetric("close-up", (draw, world) =>
  pictureOf(draw, world, "close-up"),
);
export const movableCut = diagramMetric("movable-cut", (draw, world) =>
  pictureOf(draw, world, "movable"),
);
export const markerCount = diagramMetric("marker-count", (draw, world) => {
  const picture = pictureOf(draw, world, "town");
  if (!picture) return null;
  const inlets = picture.facts.banks.flatMap((bank) => bank.inlets);
  const count = inlets.filter(({ state }) => state === "closed").length;
  return { ...picture, facts: { ...picture.facts, tally: { count, goal: inlets.length } } };
});
export const steps = diagramMetric("steps", (draw, world) => {
  const picture = pictureOf(draw, world, "town");
  return picture && { ...picture, name: "global-snapshot/steps" };
});
export const comparison = diagramMetric("comparison", (draw, world) => {
  const picture = pictureOf(draw, world, "town");
  return picture && { ...picture, name: "global-snapshot/comparison" };
});
export const vault = diagramMetric("vault", (draw, world) => {
  const picture = pictureOf(draw, world, "town");
  return picture && { ...picture, name: "global-snapshot/vault" };
});
export const instant = diagramMetric("instant", (draw, world) => pictureOf(draw, world, "instant"));
export const heist = diagramMetric("heist", (draw, world) => pictureOf(draw, world, "heist"));

/** Returns when each bank's first marker arrives, by the fastest route from the initiator. */
function photoTimesOf(banks: readonly Branch[], initiator: NodeId, start: number): number[] {
  const timeOf = (id: NodeId, hops: number): number => {
    if (id === initiator) return start;
    if (hops === 0) return Infinity;
    const { inlets } = banks.find((bank) => bank.id === id)!;
    return Math.min(...inlets.map(({ from, delay }) => timeOf(from, hops - 1) + delay));
  };
  return banks.map(({ id }) => timeOf(id, banks.length - 1));
}

/** The final challenge's plan and its runs share this time axis. */
const AXIS = { from: 150_000, to: 2_400_000 };

/** The final challenge shows the banks during the audit, and then the cut that they made. */
const hidingMetric = (id: string, initiator: NodeId, start: number, goal: number) =>
  diagramMetric(id, (draw, world) => {
    const { isComplete } = recordedTotal(world, latestNumber(world));
    const picture = pictureOf(draw, world, isComplete ? "close-up" : "town");
    if (!picture) return null;
    const { money, total } = picture.facts.audit;
    const hidden = money - (total ?? money);
    const facts = {
      ...picture.facts,
      diagram: { ...picture.facts.diagram, ...AXIS },
      photoTimes: photoTimesOf(picture.facts.banks, initiator, start),
      ...(hidden > 0 && hidden < goal && { missedGoal: goal }),
    };
    return {
      ...picture,
      name: "global-snapshot/getaway",
      title: "Which payments miss the photos?",
      facts,
    };
  });
export const audits = [
  hidingMetric("audit-by-a", "p", 0.4 * SECOND, 20),
  hidingMetric("audit-by-b", "q", 0.8 * SECOND, 10),
  hidingMetric("audit-by-c", "r", 1.2 * SECOND, 10),
];
