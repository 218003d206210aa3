/**
 * The blockchain's invariants. Both are probabilistic, because a competing branch always has some chance of winning.
 * They count as guaranteed only at a depth of at least 8 and a risk of at most 1 in 10,000 (see `riskIn`). Under other
 * settings, a violation is reported but doesn't stop the run.
 */
import {
  firstEventId,
  defineChecks,
  HOLDS,
  outOfModel,
  violated,
  formatSeconds,
  nodeFault,
  notChecked,
  notGuaranteed,
  type CheckResult,
  type EventId,
  type Latency,
  type Micros,
  type StepView,
  type TraceEvent,
  type World,
} from "#sdk";
import { branches, downFrom, heightOf, spendingOf, type Chain } from "./chain.ts";
import { invariantInfo, verdicts, type logEvents } from "./text.ts";
import { depthIn, intervalIn, isDeepEnough } from "./settings.ts";
import type { ShopContext } from "./shop.ts";
import { chainIn, honestChains, isHonest, MINER, shops } from "./selectors.ts";

const { defineMonitor } = defineChecks<typeof logEvents>();

/** Tracks what both invariants assume: all honest miners are working, and blocks reach every peer in time. */
interface Synchrony {
  /** The mean latency of the slowest link at the start of the run. */
  readonly usual: Micros;
  /** The assumption that fails right now, or null. */
  readonly fault: string | null;
  /** When the last fault ended or the settings last changed. Null if neither has happened. */
  readonly since: Micros | null;
}

/**
 * How many block intervals the chains get to converge after a fault. Peers discover a fork only through a new block.
 */
const INTERVALS = 20;
/** The highest loss rate that peers can make up for by requesting missing blocks. */
const MAX_LOST = 0.1;

function slowest({ network }: World): Micros {
  const links = [...network.directions()].map(([from, to]) => network.link(from, to)!);
  return Math.max(...links.map(({ conditions }) => meanOf(conditions.latency)));
}

function meanOf(latency: Latency): Micros {
  switch (latency.type) {
    case "fixed":
      return latency.value;
    case "uniform":
      return (latency.low + latency.high) / 2;
    case "exponential":
      return latency.floor + latency.mean;
  }
}

function faultIn(world: World, usual: Micros): string | null {
  const { network, nodes } = world;
  for (const { spec, slow, status } of nodes) {
    if (slow > usual) return `${spec.id} is slow`;
    // Without an honest miner, the attacker has more than its share of the hash power.
    if (spec.kind === MINER && status !== "up") return nodeFault(world, spec.id);
  }
  for (const [from, to] of network.directions()) {
    const { cut, held, conditions } = network.link(from, to)!;
    const link = `the link from ${nodes[from]!.spec.id} to ${nodes[to]!.spec.id}`;
    if (cut || held) return `${link} is ${cut ? "cut" : "on hold"}`;
    if (conditions.loss > MAX_LOST)
      return `${link} loses more than ${100 * MAX_LOST}% of its messages`;
    if (meanOf(conditions.latency) > 2 * usual)
      return `${link} is more than twice as slow as usual`;
  }
  return null;
}

function initialSynchrony(world: World): Synchrony {
  return { usual: slowest(world), fault: null, since: null };
}

/** Returns whether the user changed a setting, after which the chains get time to settle. */
function changesSettings(event: TraceEvent): boolean {
  if (event.type !== "intervention") return false;
  const { what } = event.data;
  return what.type === "set" || (what.type === "rule" && what.on);
}

/** Updates the assumptions after an intervention. Returns the same object if nothing changed. */
function updateSynchrony(before: Synchrony, { events }: StepView, world: World): Synchrony {
  if (!events.some(({ type }) => type === "intervention")) return before;
  const fault = faultIn(world, before.usual);
  return fault === before.fault && !events.some(changesSettings)
    ? before
    : { ...before, fault, since: fault === null ? world.time : null };
}

/** Names the assumption that fails, or returns null if the guarantees apply. */
function obstacleIn({ fault, since }: Synchrony, { time, settings }: World): string | null {
  if (fault !== null || since === null) return fault;
  const settled = since + INTERVALS * intervalIn(settings);
  return time >= settled ? null : `the chains have until ${formatSeconds(settled)} to settle`;
}

/** Counts the blocks of the shorter chain that the other chain lacks. */
export function depthOfFork(one: Chain, other: Chain): number {
  if (one.tip === other.tip) return 0;
  const { a, b } = branches(one, other);
  return Math.min(a.length, b.length);
}

/** Finds two honest peers whose chains differ by more than their last k blocks. */
function deepFork(step: StepView, world: World) {
  const k = depthIn(world.settings);
  const chains = honestChains(world);
  for (const [i, one] of chains.entries())
    for (const other of chains.slice(i + 1)) {
      const depth = depthOfFork(one.chain, other.chain);
      if (depth <= k) continue;
      return {
        ...verdicts.deepFork(
          one.id,
          other.id,
          depth,
          heightOf(one.chain),
          heightOf(other.chain),
          k,
        ),
        nodes: [one.id, other.id],
        events: [firstEventId(step)],
      };
    }
  return null;
}

/** After dropping its last k blocks, any honest peer's chain is a prefix of every other honest peer's chain. */
export const commonPrefix = defineMonitor<{
  readonly synchrony: Synchrony;
  readonly result: CheckResult;
}>({
  ...invariantInfo.commonPrefix,
  guaranteed: isDeepEnough,
  start: (world) => ({ synchrony: initialSynchrony(world), result: HOLDS }),
  step(state, step, world) {
    if (state.result.verdict === "violated" && state.result.guaranteed !== false) return state;
    const { node, before } = step;
    const synchrony = updateSynchrony(state.synchrony, step, world);
    const chain = node && isHonest(node) ? chainIn(node.state) : null;
    const grew = chain !== null && chain.tip !== chainIn(before)?.tip;
    if (!grew && synchrony === state.synchrony) return state;
    const obstacle = obstacleIn(synchrony, world);
    const fork = deepFork(step, world);
    if (obstacle === null) return { synchrony, result: fork ? violated(fork).result : HOLDS };
    return { synchrony, result: fork ? notGuaranteed(fork, obstacle) : notChecked(obstacle) };
  },
  check: ({ result }) => result,
});

interface Accepted {
  readonly coin: number;
  readonly confirmations: number;
  /** Whether the settings guaranteed the payment when the shop accepted it. */
  readonly deep: boolean;
  readonly event: EventId;
}

interface Sold {
  /** The sales that the shop delivered, oldest first. */
  readonly accepted: readonly Accepted[];
  /** The highest coin among the sales that were discarded to bound memory, or 0. */
  readonly discarded: number;
  readonly synchrony: Synchrony;
  readonly result: CheckResult;
}

/** How many of the latest sales are remembered. */
const REMEMBERED = 8;

/** Finds a delivered sale whose coin goes to someone else in the shop's current chain. */
function reversalIn({ accepted }: Sold, { id, chain }: ShopContext): Accepted | undefined {
  return accepted.find((sale) => {
    const block = spendingOf(chain, sale.coin);
    const to = block?.transactions.find(({ coin }) => coin === sale.coin)?.to;
    return to !== undefined && to !== id;
  });
}

/** Describes a payment in the shop's chain that may reverse a discarded sale, or returns null. */
function missedIn({ discarded }: Sold, { id, chain }: ShopContext): string | null {
  for (const { transactions } of downFrom(chain))
    for (const { coin, to } of transactions)
      if (coin <= discarded && to !== id)
        return `coin ${coin} went to ${to} so late that the check had discarded its sale`;
  return null;
}

/** The shop's chain never gives a coin to someone else after the shop has accepted it. */
export const paymentsStay = defineMonitor<Sold>({
  ...invariantInfo.paymentsStay,
  guaranteed: isDeepEnough,
  start: (world) => ({
    accepted: [],
    discarded: 0,
    synchrony: initialSynchrony(world),
    result: HOLDS,
  }),
  on: {
    log: {
      delivered(sold, { coin, confirmations }, { id }, { settings }) {
        const sale = { coin, confirmations, deep: isDeepEnough(settings), event: id };
        const all = [...sold.accepted, sale];
        if (all.length <= REMEMBERED) return { ...sold, accepted: all };
        return {
          ...sold,
          accepted: all.slice(1),
          discarded: Math.max(sold.discarded, all[0]!.coin),
        };
      },
    },
  },
  step(state, step, world) {
    const synchrony = updateSynchrony(state.synchrony, step, world);
    const next = synchrony === state.synchrony ? state : { ...state, synchrony };
    const shop = shops.getContext(step.node);
    if (!shop || shop.chain.tip === shops.contextBefore(step)?.chain.tip) return next;
    const lost = reversalIn(next, shop);
    if (!lost) {
      const missed = next.result === HOLDS ? missedIn(next, shop) : null;
      return missed === null ? next : { ...next, result: notChecked(missed) };
    }
    const result: CheckResult = {
      verdict: "violated",
      ...verdicts.reversed(lost),
      nodes: [shop.id],
      events: [lost.event, firstEventId(step)],
    };
    // Report each reversal only once.
    const accepted = next.accepted.filter((sale) => sale !== lost);
    const reason = outOfModelReason(lost, synchrony, world);
    if (reason === null) return { ...next, accepted, result };
    // An earlier violation takes precedence.
    return next.result.verdict === "violated"
      ? { ...next, accepted }
      : { ...next, accepted, result: outOfModel(result, reason) };
  },
  check: ({ result }) => result,
});

/** Explains why a payment wasn't guaranteed. Returns null if it was, or if the settings guarantee nothing anyway. */
function outOfModelReason({ deep }: Accepted, synchrony: Synchrony, world: World): string | null {
  if (!isDeepEnough(world.settings)) return null;
  const obstacle = obstacleIn(synchrony, world);
  if (obstacle !== null)
    return `But ${obstacle}, so the attacker may have raced only some of the honest miners. Nothing was guaranteed.`;
  return deep
    ? null
    : "But the shop accepted it under settings that required too few confirmations. Nothing was guaranteed.";
}
