/** Close-ups of the balancer's choices, the lines that they produce, the health checks, and a customer's bill. */
import {
  defineChecks,
  figureMetric,
  plural,
  queueView,
  SECOND,
  valueColor,
  type Card,
  type NodeId,
  type QueueConfig,
  type Token,
} from "#sdk";
import { customerOf } from "./customers.ts";
import type { BalancerMessage } from "./messages.ts";
import { balancerOf, isServer, queueAt, queueOf, serversIn } from "./selectors.ts";
import { isUp } from "./state.ts";
import type { logEvents } from "./text.ts";
import { FULL_QUEUE } from "./view.ts";

/** The most servers that a close-up has room for. */
const MAX_SHOWN = 5;
/** The number of requests at a server that fills the bar chart. */
const LONG_QUEUE = 18;
/** The most faces in one line. */
const MAX_FACES = 12;
/** The most customers in one line whose names fit. */
const MAX_NAMED = 3;
/** Each row of three customers is farther from the front of the line, and less happy about it. */
const MOODS = ["slightly-smiling-face", "unamused-face", "pouting-face"];

/** Shows which servers the balancer looked at for its latest request, their counts at the time, and its pick. */
export const latestChoice = figureMetric("choice", (world) => {
  const choice = balancerOf(world)?.latestChoice;
  if (!choice || choice.counts.length > MAX_SHOWN) return null;
  const { id, index, compared, counts } = choice;
  const cards = counts.map((count, i): Card => ({
    title: `s${i + 1}`,
    tone: "follower",
    ...(compared.includes(i)
      ? { value: String(count), tokens: [{ emblem: "eyes" }] }
      : { value: "?", state: "idle" }),
    ...(i === index && { state: "current", severity: "good", stamp: "picked" }),
  }));
  const looked = new Set(compared).size;
  return {
    type: "cards",
    title: `Where does ${customerOf(id)} go?`,
    rows: [{ cards }],
    below: `The balancer checked ${looked === 0 ? "no counts" : plural(looked, "{n} count", "{n} counts")}.`,
  };
});

/** Shows a face for each customer at each server. Without background traffic, short lines have names too. */
export const customerLines = figureMetric("customers", (world) => {
  const isQuiet = world.settings.parameters["workload"] === "off";
  const cards = serversIn(world)
    .slice(0, MAX_SHOWN)
    .map((node): Card => {
      const server = queueOf(node);
      const jobs = server ? [...server.served.flatMap((job) => job ?? []), ...server.queue] : [];
      const isNamed = isQuiet && jobs.length <= MAX_NAMED;
      const tokens = jobs.slice(0, MAX_FACES).map(({ id }, place): Token => {
        const emblem = MOODS[Math.min(2, isNamed ? 2 * place : Math.floor(place / 3))]!;
        const epoch = valueColor(queueView.shortId(id));
        return isNamed ? { emblem, epoch, text: customerOf(id) } : { emblem };
      });
      return {
        title: node.spec.id,
        tone: "follower",
        value: server ? String(jobs.length) : "down",
        tokens,
        tokensPerLine: isNamed ? 1 : 3,
        ...(jobs.length === 0 && { state: "idle" }),
        ...(jobs.length > FULL_QUEUE + 1 && { severity: "bad" }),
      };
    });
  return { type: "cards", title: "Customers at each server", rows: [{ cards }] };
});

/** Shows the number of requests at each server, on a fixed scale. */
export const queueBars = figureMetric("lines", (world) => ({
  type: "bars",
  title: "Customers at each server",
  direction: "columns",
  max: LONG_QUEUE,
  bars: serversIn(world)
    .slice(0, MAX_SHOWN)
    .map(queueAt)
    .map((value, i) => ({
      label: `s${i + 1}`,
      value,
      text: String(value),
      severity: value > FULL_QUEUE + 1 ? "bad" : "good",
    })),
}));

/** Charts the formula W = S / (1 − ρ) for the servers' service time. */
export const timeAtServer = figureMetric("wait", (world) => {
  const work = (serversIn(world)[0]!.spec.config as QueueConfig).service / SECOND;
  const bars = [10, 30, 50, 70, 90].map((load) => {
    const value = Number((work / (1 - load / 100)).toFixed(1));
    const severity = load > 80 ? ("bad" as const) : ("good" as const);
    return { label: `${load}% load`, value, text: `${value} s`, severity };
  });
  const title = "Average time at a server";
  return { type: "bars", title, direction: "columns", max: 10 * work, bars };
});

/** Shows the checks that each server has failed in a row, and the customer whose request a crash has stranded. */
export const healthChecks = figureMetric("health", (world) => {
  const balancer = balancerOf(world);
  if (!balancer || balancer.servers.length > MAX_SHOWN) return null;
  const lostAt = (id: NodeId): Card => {
    const lost = balancer.requests.find(({ server }) => server === id);
    return lost && !queueOf(world.node(id))
      ? { stamp: `${customerOf(lost.id)} lost`, severity: "bad" }
      : {};
  };
  const cards = balancer.servers.map((server): Card => ({
    title: server.id,
    tone: "follower",
    emblem: server.fails > 0 ? "broken-heart" : "green-heart",
    tokens: Array.from({ length: balancer.config.fall }, (_, i) =>
      i < server.fails ? { text: "✗", severity: "bad" } : { state: "open" },
    ),
    ...(server.fails > 0 && { severity: "warning" }),
    ...lostAt(server.id),
    ...(!isUp(balancer, server) && { severity: "bad", stamp: "out" }),
  }));
  return { type: "cards", title: "Failed checks in a row", rows: [{ cards }] };
});

/** The latest request, and the servers that received it and that finished it. */
interface Payment {
  readonly id: string;
  readonly received: readonly NodeId[];
  readonly finished: readonly NodeId[];
}

/** What every payment costs, in dollars. */
const PRICE = 20;

/** Treats the latest request as a payment, and adds up a charge for each server that finishes it. */
export const bill = defineChecks<typeof logEvents, BalancerMessage>().defineMetric<Payment | null>({
  id: "bill",
  current: true,
  start: () => null,
  on: {
    call: (_, { node, data }) => ({ id: `${node}.${data.op}`, received: [], finished: [] }),
    deliver: {
      Request: (before, { id }, { node }, world) =>
        before?.id === id && isServer(world.node(node))
          ? { ...before, received: [...before.received, node] }
          : before,
    },
    send: {
      Response: (before, { id }, { node }) =>
        before?.id === id && before.received.includes(node)
          ? { ...before, finished: [...before.finished, node] }
          : before,
    },
  },
  read: () => [],
  figure(payment) {
    const { received = [], finished = [] } = payment ?? {};
    const charges = [...new Set(received)].map((id, i): Card => ({
      title: id,
      tone: "follower",
      emblem: "credit-card",
      ...(finished.includes(id) ? { value: `$${PRICE}` } : { value: "$0", state: "open" }),
      ...(i > 0 && { link: { sign: "+" } }),
    }));
    const total: Card = {
      title: "Total",
      emblem: "receipt",
      value: `$${PRICE * finished.length}`,
      ...(charges.length > 0 && { link: { sign: "=" } }),
      ...(finished.length === 1 && { severity: "good", stamp: "paid" }),
      ...(finished.length > 1 && { severity: "bad", stamp: "overcharged" }),
    };
    const title = payment ? `${customerOf(payment.id)}’s bill` : "The bill";
    return { type: "cards", title, rows: [{ cards: [...charges, total] }] };
  },
});
