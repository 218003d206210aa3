/** Close-ups of a consumer's two steps, of the coupons, of the backlog, of the generation check, and of each partition's owner. */
import {
  defineChecks,
  figureMetric,
  nodeSelectors,
  numberOf,
  plural,
  ruleOn,
  SECOND,
  valueColor,
  type Card,
  type Micros,
  type NodeId,
  type Token,
} from "#sdk";
import { COMMIT_AFTER, type Consumer } from "./consumer.ts";
import type { Entry } from "./messages.ts";
import { lagIn, MAIL, topicIn } from "./metrics.ts";
import { stalledPartitions } from "./rebalance-downtime.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents>();
const consumers = nodeSelectors<Consumer>("consumer");

/** The most partitions that a close-up has room for. */
const MAX_PARTITIONS = 4;

/** The most customers, and the most waiting orders, that a close-up has room for. */
const [MAX_CUSTOMERS, MAX_PILE] = [3, 24];

/** Draws how a customer feels about the number of coupons that one order got them. */
const couponsCard = (count: number): Card => ({
  emblem: count > 1 ? "flushed-face" : "partying-face",
  severity: count > 1 ? "bad" : "good",
  stamp: plural(count, "{n} coupon", "{n} coupons"),
});

interface Steps {
  readonly entry: Entry;
  /** The consumers that sent the event's coupon. */
  readonly senders: readonly NodeId[];
  readonly committer: NodeId | null;
}

/** Shows which of the latest event's two steps each of two consumers did, and what its customer gets. */
export const twoSteps = defineMetric<Steps | null>({
  id: "steps",
  start: () => null,
  on: {
    log: {
      appended: (_, entry) => ({ entry, senders: [], committer: null }),
      processed: (state, { group, op }, { node }) =>
        group === MAIL && op === state?.entry.op
          ? { ...state, senders: [...state.senders, node] }
          : state,
      committed: (state, { member, partition, offset }) =>
        state?.entry.partition === partition && offset > state.entry.offset
          ? { ...state, committer: state.committer ?? member }
          : state,
    },
  },
  read: () => [],
  figure(state, world) {
    const { entry, senders = [], committer } = state ?? {};
    const isHeld = consumers
      .all(world)
      .some((node) => consumers.getContext(node)?.batch.some(({ op }) => op === entry?.op));
    const step = (text: string, emblem: string, isDone: boolean): Token => ({
      text,
      emblem,
      ...(isDone ? { severity: "good" } : { state: "open" }),
    });
    const mailers = consumers
      .all(world)
      .slice(0, 2)
      .map(({ spec: { id }, status }, i): Card => {
        const steps = [
          step("Send", "ticket", senders.includes(id)),
          step("Commit", "bookmark", committer === id),
        ];
        return {
          title: id,
          tone: "follower",
          tokens: ruleOn(world.settings, COMMIT_AFTER) ? steps : steps.toReversed(),
          tokensPerLine: 1,
          ...(status === "crashed" && { severity: "bad", stamp: "crashed" }),
          ...(i > 0 && { link: { sign: "+" } }),
        };
      });
    const result: Card =
      senders.length > 0
        ? couponsCard(senders.length)
        : committer && !isHeld
          ? { emblem: "crying-face", severity: "bad", stamp: "no coupon" }
          : { emblem: "hourglass-not-done", stamp: "waiting" };
    const customer: Card = entry
      ? { title: entry.key, epoch: valueColor(entry.key), ...result }
      : { value: "?", state: "open" };
    const cards: Card[] = [...mailers, { ...customer, link: { sign: "=" } }];
    return { type: "cards", title: "Who did which step?", rows: [{ cards }] };
  },
});

/** Shows the coupons that the latest orders' customers have received. */
export const inboxes = defineMetric<readonly (Entry & { readonly coupons: number })[]>({
  id: "inboxes",
  current: true,
  start: () => [],
  on: {
    log: {
      appended: (orders, entry) => [...orders.slice(1 - MAX_CUSTOMERS), { ...entry, coupons: 0 }],
      processed: (orders, { group, op }) =>
        orders.map((it) =>
          group === MAIL && it.op === op ? { ...it, coupons: it.coupons + 1 } : it,
        ),
    },
  },
  read: () => [],
  figure(orders) {
    const coupon: Token = { text: "$20" };
    const cards = orders.map(({ key, coupons }): Card => ({
      title: key,
      epoch: valueColor(key),
      ...(coupons > 0
        ? { ...couponsCard(coupons), tokens: Array.from({ length: coupons }, () => coupon) }
        : { emblem: "neutral-face", tokens: [{ ...coupon, state: "open" }], stamp: "waiting" }),
    }));
    if (cards.length === 0) cards.push({ value: "?", state: "open", stamp: "no orders yet" });
    return { type: "cards", title: "Who got a coupon?", rows: [{ cards }] };
  },
});

/** Shows what a shared table of order IDs would do with the first few processed events. The protocol keeps no table. */
export const savedIds = defineMetric<readonly (Entry & { readonly node: NodeId })[]>({
  id: "saved-ids",
  start: () => [],
  on: {
    log: {
      processed: (tries, { group, ...entry }, { node }) =>
        group === MAIL && tries.length < MAX_CUSTOMERS ? [...tries, { ...entry, node }] : tries,
    },
  },
  read: () => [],
  figure(tries) {
    if (tries.length === 0) return null;
    const idOf = ({ offset, key }: Entry): Token => ({
      text: `${offset}: ${key}`,
      epoch: valueColor(key),
    });
    const link = { sign: "to" } as const;
    const rows = tries.map((one, i) => {
      const before = tries.slice(0, i);
      const saved = before.map((it): Token =>
        it.op === one.op ? { ...idOf(it), state: "current" } : idOf(it),
      );
      const result: Card = before.some(({ op }) => op === one.op)
        ? { title: "Seen it", value: "skip", severity: "warning" }
        : { title: "New", value: "$20", severity: "good" };
      const cards: Card[] = [
        { title: one.node, tone: "follower", tokens: [idOf(one)] },
        { title: "Saved IDs", tokens: i > 0 ? saved : [{ text: "none", state: "open" }], link },
        { ...result, link },
      ];
      return { cards };
    });
    return { type: "cards", title: "Check the ID before each coupon", rows };
  },
});

/** Draws the lag as a pile of orders. */
export const backlog = figureMetric("backlog", (world) => {
  const lag = lagIn(world);
  const isBehind = lag > Math.max(5, 2 * numberOf(world.settings.parameters["batch"]));
  const tokens = Array.from({ length: MAX_PILE }, (_, i): Token =>
    i < lag ? { emblem: "package" } : { emblem: "package", state: "open" },
  );
  const cards: Card[] = [
    { title: `Lag: ${lag}`, tone: "leader", tokens, tokensPerLine: 8 },
    {
      title: "c1",
      tone: "follower",
      link: { sign: "to" },
      ...(isBehind
        ? { emblem: "loudly-crying-face", severity: "bad", stamp: "swamped" }
        : { emblem: "slightly-smiling-face" }),
    },
  ];
  return { type: "cards", title: "Orders that are waiting", rows: [{ cards }] };
});

/** Draws a place for each event of a batch, and fills them with the first partition's uncommitted events. */
export const nextBatch = defineMetric<{ readonly from: Micros; readonly to: Micros | null } | null>(
  {
    id: "batch",
    current: true,
    start: () => null,
    // The state is the wait of the oldest event that hasn't been processed.
    on: {
      log: {
        appended: (wait, _, { time }) => (wait?.to === null ? wait : { from: time, to: null }),
        processed: (wait, _, { time }) => wait && { ...wait, to: wait.to ?? time },
      },
    },
    read: () => [],
    figure(wait, world) {
      const { logs, groups } = topicIn(world);
      const length = numberOf(world.settings.parameters["batch"]);
      const cards = Array.from({ length }, (_, i): Card => {
        const entry = logs[0]![groups[MAIL]!.committed[0]! + i];
        return entry
          ? { title: entry.key, epoch: valueColor(entry.key), emblem: "package" }
          : { title: "empty", emblem: "zzz", state: "open" };
      });
      const waited = wait ? ((wait.to ?? world.time) - wait.from) / SECOND : 0;
      const below = `Wait for the coupon: ${waited.toFixed(1)} s`;
      return { type: "cards", title: `A batch of ${length}`, rows: [{ cards }], below };
    },
  },
);

/** Compares the generation in which two consumers got the first partition with the broker's. Its state is the last consumer that was fenced. */
export const generations = defineMetric<NodeId | null>({
  id: "generations",
  start: () => null,
  on: { log: { fenced: (_, { member }) => member } },
  read: () => [],
  figure(fenced, world) {
    const owner = topicIn(world).groups[MAIL]!.owners[0];
    const numbered = (since: number) => ({
      emblem: "identification-card",
      value: String(since),
      epoch: since,
    });
    const [left, right] = consumers
      .all(world)
      .slice(0, 2)
      .map((node) => {
        const title = node.spec.id;
        const claim = consumers.getContext(node)?.claims.find(({ partition }) => partition === 0);
        if (!claim) return { card: { title, value: "–", state: "open" } as Card, link: {} };
        const isOwner = claim.since === owner?.since;
        const verdict: Card = isOwner
          ? { severity: "good", stamp: "owner" }
          : title === fenced
            ? { severity: "bad", stamp: "refused" }
            : {};
        return {
          card: { title, ...numbered(claim.since), ...verdict },
          link: { link: { sign: isOwner ? "=" : "≠" } } as const,
        };
      });
    const broker: Card = {
      title: "broker",
      ...(owner ? { ...numbered(owner.since), emblem: "locked" } : { value: "–" }),
      ...left?.link,
    };
    const cards = [left?.card ?? null, broker, right ? { ...right.card, ...right.link } : null];
    return { type: "cards", title: "Which generation owns P0?", rows: [{ cards }] };
  },
});

/** Shows whether each partition is being read, and by whom. */
export const partitionOwners = figureMetric("owners", (world) => {
  const stalled = stalledPartitions(world);
  const { owners } = topicIn(world).groups[MAIL]!;
  const cards = owners.slice(0, MAX_PARTITIONS).map((owner, p): Card => ({
    title: `P${p}`,
    tokens: [owner ? { text: owner.id, tone: "follower" } : { text: "no owner", state: "open" }],
    ...(stalled[p]
      ? { emblem: "zzz", severity: "bad", stamp: "stalled" }
      : { emblem: "ticket", severity: "good", stamp: "reading" }),
  }));
  return { type: "cards", title: "Are the coupons going out?", rows: [{ cards }] };
});
