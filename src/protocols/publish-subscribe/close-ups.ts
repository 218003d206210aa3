/** Close-ups of a consumer's two steps, of the generation check, and of each partition's owner. */
import {
  defineChecks,
  figureMetric,
  nodeSelectors,
  plural,
  ruleOn,
  valueColor,
  type Card,
  type NodeId,
} from "#sdk";
import { COMMIT_AFTER, type Consumer } from "./consumer.ts";
import type { Entry } from "./messages.ts";
import { MAIL, topicIn } from "./metrics.ts";
import { stalledPartitions } from "./rebalance-downtime.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents>();
const consumers = nodeSelectors<Consumer>("consumer");

/** The most partitions that a close-up has room for. */
const MAX_PARTITIONS = 4;

/** Shows the latest event's coupon and commit, in the order that the consumers do them, and what its customer gets. */
export const twoSteps = defineMetric<{ readonly entry: Entry; readonly sent: number } | null>({
  id: "steps",
  start: () => null,
  on: {
    log: {
      appended: (_, entry) => ({ entry, sent: 0 }),
      processed: (state, { group, op }) =>
        group === MAIL && op === state?.entry.op ? { ...state, sent: state.sent + 1 } : state,
    },
  },
  read: () => [],
  figure(state, world) {
    const { entry, sent = 0 } = state ?? {};
    const isCommitted =
      !!entry && topicIn(world).groups[MAIL]!.committed[entry.partition]! > entry.offset;
    const isHeld = consumers
      .all(world)
      .some((node) => consumers.getContext(node)?.batch.some(({ op }) => op === entry?.op));
    const step = (title: string, emblem: string, isDone: boolean): Card => ({
      title,
      emblem,
      ...(isDone
        ? { tone: "client", severity: "good", stamp: "done" }
        : { state: "idle", stamp: "not done" }),
    });
    const steps = [
      step("Send coupon", "ticket", sent > 0),
      step("Commit", "bookmark", isCommitted),
    ];
    const [first, second] = ruleOn(world.settings, COMMIT_AFTER) ? steps : steps.toReversed();
    const result: Card =
      sent > 0
        ? {
            emblem: sent > 1 ? "flushed-face" : "partying-face",
            severity: sent > 1 ? "bad" : "good",
            stamp: plural(sent, "{n} coupon", "{n} coupons"),
          }
        : isCommitted && !isHeld
          ? { emblem: "crying-face", severity: "bad", stamp: "skipped" }
          : { emblem: "hourglass-not-done", stamp: "waiting" };
    const customer: Card = entry
      ? { title: entry.key, epoch: valueColor(entry.key), ...result }
      : { value: "?", state: "open" };
    const cards: Card[] = [
      first!,
      { ...second!, link: { sign: "to" } },
      { ...customer, link: { sign: "=" } },
    ];
    return { type: "cards", title: "Two steps for each order", rows: [{ cards }] };
  },
});

/** Compares the generation in which two consumers got the first partition with the broker's. Its state is the last consumer that was fenced. */
export const generations = defineMetric<NodeId | null>({
  id: "generations",
  start: () => null,
  on: { log: { fenced: (_, { member }) => member } },
  read: () => [],
  figure(fenced, world) {
    const owner = topicIn(world).groups[MAIL]!.owners[0];
    const numbered = (since: number) => ({ emblem: "key", value: String(since), epoch: since });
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
