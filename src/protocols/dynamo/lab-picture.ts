/** Collects the facts for the lab's picture, where requests for both keys overlap and any of them can fail. */
import {
  defineChecks,
  formatValue,
  nodeSelectors,
  ruleOn,
  type Illustration,
  type NodeId,
} from "#sdk";
import type { DynamoMessage } from "./messages.ts";
import { copyIn, type Order, type Round, type Store } from "./pictures.ts";
import { homeIn, REPLICA } from "./selectors.ts";
import { quorumsOf, STRICT_QUORUM, type DynamoContext } from "./state.ts";
import type { Done, logEvents } from "./text.ts";

const replicas = nodeSelectors<DynamoContext>(REPLICA);

const MAX_SERVERS = 5;
const MAX_REQUESTS = 3;
const MAX_ORDERS = 4;

interface Latest {
  /** The last write of x that reached its quorum. */
  readonly write: Round | null;
  /** The latest requests for x, apart from those that had already ended by then. */
  readonly since: readonly Round[];
  readonly orders: readonly Order[];
}

/** Applies a change to the client's latest request, if it's still open and passes the test. */
function amend(
  latest: Latest,
  client: NodeId,
  test: (round: Round) => boolean,
  change: (round: Round) => Partial<Round>,
): Latest {
  const round = latest.since.findLast((one) => one.client === client);
  if (round?.stage !== "open" || !test(round)) return latest;
  const next = { ...round, ...change(round) };
  if (next.isWrite && next.stage === "done")
    return {
      ...latest,
      write: next,
      since: latest.since.filter((one) => one !== round && one.stage === "open"),
    };
  return { ...latest, since: latest.since.map((one) => (one === round ? next : one)) };
}

/** Adds a replica to a quorum. An acknowledgment has no city of its own. */
const join = (latest: Latest, client: NodeId, op: number, id: NodeId, value?: unknown) =>
  amend(
    latest,
    client,
    (round) => round.op === op && !(id in round.heard),
    ({ isWrite, heard, city }) => ({
      heard: { ...heard, [id]: isWrite ? city : formatValue(value ?? null) },
    }),
  );

const end =
  (stage: Round["stage"]) =>
  (latest: Latest, { client, key, value, from, need }: Done, { node }: { node: NodeId }) =>
    amend(
      latest,
      client,
      ({ coordinator }) => key === "x" && coordinator === node,
      ({ heard }) => {
        const city = formatValue(value);
        const members = from.map((id) => [id, heard[id] ?? city] as const);
        return { stage, need, city, heard: Object.fromEntries(members), isOver: true };
      },
    );

export const labPicture = defineChecks<typeof logEvents, DynamoMessage>().defineMetric<Latest>({
  id: "lab-store",
  start: () => ({ write: null, since: [], orders: [] }),
  on: {
    send: {
      ClientRequest(latest, { op, operation: { f, key, value } }, { node, peer }, { settings }) {
        if (key !== "x") return latest;
        const { r, w } = quorumsOf(settings);
        const isWrite = f === "write";
        const round: Round = {
          ...{ client: node, op, isWrite, coordinator: peer, need: isWrite ? w : r },
          ...{ heard: {}, city: formatValue(value ?? null), stage: "open", isOver: false },
        };
        return { ...latest, since: [...latest.since, round].slice(-MAX_REQUESTS) };
      },
    },
    deliver: {
      WriteAck: (latest, { client, op }, { peer }) => join(latest, client, op, peer),
      ReadResponse: (latest, { client, op, version }, { peer }) =>
        join(latest, client, op, peer, version?.value),
    },
    log: {
      "read-done": end("done"),
      "write-done": end("done"),
      "read-failed": end("failed"),
      "write-failed": end("failed"),
    },
    return(latest, { node, time, data: { op, operation, outcome, value } }) {
      // A request that is still open when its client gives up never got a coordinator's answer.
      const next = amend(
        latest,
        node,
        (round) => round.op === op,
        () => ({ stage: "failed" }),
      );
      if (operation.key !== "x" || operation.f !== "read") return next;
      const order: Order = {
        client: node,
        at: time,
        city: outcome === "ok" && (value ?? null) !== null ? formatValue(value) : null,
        outcome: outcome === "ok" ? "fresh" : "failed",
      };
      return { ...next, orders: [...next.orders, order].slice(-MAX_ORDERS) };
    },
    // The staleness checker remarks on a read at the moment that it returns.
    remark(latest, { node, time, data: { word } }) {
      const order = latest.orders.at(-1);
      return word === "stale" && order?.client === node && order.at === time
        ? { ...latest, orders: latest.orders.with(-1, { ...order, outcome: "stale" }) }
        : latest;
    },
  },
  // A coordinator joins its own quorum without a message.
  step(latest, { node }) {
    const { id, current, copies } = replicas.getContext(node) ?? {};
    return id && current && id in current.answers
      ? join(latest, current.client, current.op, id, copies?.["x"]?.value)
      : latest;
  },
  read: () => [],
  figure({ write, since, orders }, world): Illustration<Store> | null {
    const ids = replicas.names(world);
    if (ids.length > MAX_SERVERS) return null;
    const home = homeIn(world, "x");
    const { n, r, w } = quorumsOf(world.settings);
    return {
      type: "illustration",
      name: "quorum/store",
      title: "Do the quorums overlap?",
      facts: {
        clients: ["c1", "c2", "c3"],
        copies: ids.map((id) => copyIn(world, id, !home.includes(id))),
        rounds: write ? [write, ...since] : since,
        home: write?.city ?? "",
        sizes: { n, r, w },
        lab: { isSloppy: !ruleOn(world.settings, STRICT_QUORUM), orders },
      },
    };
  },
});
