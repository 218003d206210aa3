/**
 * What must hold of the chain. Both are promises of chance: of two honest branches, or an honest and a secret one, either may win the
 * race, however deep, only ever less likely. So they are promised from a depth of 8 on, and where they fail less than once in 10,000 (`riskIn`),
 * by the exact odds and with every fork of the honest counted as a loss; elsewhere a violation is told and stops nobody.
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
import { depthIn, intervalIn, isDeepEnough } from "./lesson.ts";
import type { ShopContext } from "./shop.ts";
import { chainIn, honestChains, isHonest, MINER, shops } from "./selectors.ts";

const { defineMonitor } = defineChecks<typeof logEvents>();

// ── Synchrony ─────────────────────────────────────────────────────────────────────────────────────────────────

/** What both promises take for granted: all honest miners work, and blocks reach everybody in time. */
interface Synchrony {
  /** How long the slowest link takes on the mean, as the run began. */
  readonly usual: Micros;
  /** The assumption that fails right now, or null. */
  readonly fault: string | null;
  /** When the last fault ended or the settings last changed. Null if neither has happened. */
  readonly since: Micros | null;
}

/** After a partition both sides must have found a block, or nobody can know of the other branch: so many mean intervals are enough. */
const INTERVALS = 20;
/** More of the messages are lost than peers make up for by asking. */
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

function startWatching(world: World): Synchrony {
  return { usual: slowest(world), fault: null, since: null };
}

/** Whether a hand has put other settings in force: what began under the old ones is not held against them. */
function changesSettings(event: TraceEvent): boolean {
  if (event.type !== "intervention") return false;
  const { what } = event.data;
  return what.type === "set" || (what.type === "rule" && what.on);
}

/** The same one while nothing has changed. Only hands change how long blocks travel. */
function watched(before: Synchrony, { events }: StepView, world: World): Synchrony {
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

// ── Common prefix ─────────────────────────────────────────────────────────────────────────────────────────────

/** How many blocks on the shorter of two branches are not on the other. */
function depthOfFork(one: Chain, other: Chain): number {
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

/** But for their last k blocks, the chains of two honest peers are the beginning of one another. */
export const commonPrefix = defineMonitor<{
  readonly synchrony: Synchrony;
  readonly result: CheckResult;
}>({
  ...invariantInfo.commonPrefix,
  guaranteed: isDeepEnough,
  start: (world) => ({ synchrony: startWatching(world), result: HOLDS }),
  step(state, step, world) {
    if (state.result.verdict === "violated" && state.result.guaranteed !== false) return state;
    const { node, before } = step;
    const synchrony = watched(state.synchrony, step, world);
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

// ── Payments ──────────────────────────────────────────────────────────────────────────────────────────────────

interface Accepted {
  readonly coin: number;
  readonly confirmations: number;
  /** Whether that many were enough for a promise when the shop accepted. */
  readonly deep: boolean;
  readonly event: EventId;
}

interface Sold {
  /** What the shop has delivered, the latest last. */
  readonly accepted: readonly Accepted[];
  /** The highest coin among the sales that were discarded to bound memory, or 0. */
  readonly discarded: number;
  readonly synchrony: Synchrony;
  readonly result: CheckResult;
}

/** How many of the latest sales are remembered. */
const REMEMBERED = 8;

/** A sale whose coin has gone to somebody else, in the chain that the shop follows. */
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

/** What the shop has accepted as paid is not spent otherwise in the chain that it follows. */
export const paymentsStay = defineMonitor<Sold>({
  ...invariantInfo.paymentsStay,
  guaranteed: isDeepEnough,
  start: (world) => ({
    accepted: [],
    discarded: 0,
    synchrony: startWatching(world),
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
    const synchrony = watched(state.synchrony, step, world);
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
    // Each payment is told once.
    const accepted = next.accepted.filter((sale) => sale !== lost);
    const reason = outOfModelReason(lost, synchrony, world);
    if (reason === null) return { ...next, accepted, result };
    // What was broken before stays broken.
    return next.result.verdict === "violated"
      ? { ...next, accepted }
      : { ...next, accepted, result: outOfModel(result, reason) };
  },
  check: ({ result }) => result,
});

/** Why nothing was guaranteed for a payment; null where it was, or where the settings say that nothing is. */
function outOfModelReason({ deep }: Accepted, synchrony: Synchrony, world: World): string | null {
  if (!isDeepEnough(world.settings)) return null;
  const obstacle = obstacleIn(synchrony, world);
  if (obstacle !== null)
    return `But ${obstacle}, so the attacker may have raced only some of the honest miners. Nothing was guaranteed.`;
  return deep
    ? null
    : "But the settings by which the shop accepted it were not deep enough for a promise. Nothing was guaranteed.";
}
