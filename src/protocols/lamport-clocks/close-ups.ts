/** Close-ups of the order of each process's updates, of the receive rule, and of the wait before applying an update. */
import { defineChecks, figureMetric, valueColor, type Card, type NodeId } from "#sdk";
import { compare } from "./clock.ts";
import { formatDollars, inkOf, operationOf, valueAfter } from "./operations.ts";
import { contextOrDisk, processesOf } from "./selectors.ts";
import { WAIT_FOR_ALL } from "./state.ts";
import type { logEvents, Receipt } from "./text.ts";

/** The most updates that are listed for one process. */
const MAX_SHOWN = 3;
const PER_ROW = 3;

/** Shows each process's balance and its latest updates in order. Those that it hasn't applied yet are dashed. */
export const updateLists = figureMetric("lists", (world) => {
  const isSorted = world.settings.rules[WAIT_FOR_ALL] !== false;
  const cards = processesOf(world).map((node): Card => {
    const { applied = 0, log = [], queue = [] } = contextOrDisk(node);
    // A long run keeps only its latest updates, which don't add up to the balance.
    const isWhole = applied === log.length;
    const balance = valueAfter(log);
    const fields = [...log, ...queue.slice(0, MAX_SHOWN - 1)].map((update, i) => ({
      label: isSorted ? `${update.ts}, ${update.origin}` : i === 0 && isWhole ? "first" : "then",
      text: operationOf(update),
      epoch: valueColor(inkOf(update)),
      ...(i >= log.length && { state: "open" as const }),
    }));
    return {
      title: node.spec.id,
      value: isWhole ? formatDollars(balance) : `#${applied}`,
      fields: fields.slice(-MAX_SHOWN),
      ...(isWhole && balance !== valueAfter(log.toSorted(compare)) && { severity: "bad" }),
    };
  });
  const isWaiting = processesOf(world).some((node) => contextOrDisk(node).queue?.length);
  return {
    type: "cards",
    title: isSorted
      ? `Updates in order${isWaiting ? " (dashed: not applied yet)" : ""}`
      : "Updates as they arrive",
    rows: Array.from({ length: Math.ceil(cards.length / PER_ROW) }, (_, i) => ({
      cards: cards.slice(i * PER_ROW, (i + 1) * PER_ROW),
    })),
  };
});

const remember = (_: unknown, receipt: Receipt, { node }: { readonly node: NodeId }) => ({
  ...receipt,
  node,
});

/** Shows how the latest receive event got its timestamp. */
export const receiveRule = defineChecks<typeof logEvents>().defineMetric<
  (Receipt & { readonly node: NodeId }) | null
>({
  id: "receive",
  current: true,
  start: () => null,
  on: { log: { merged: remember, ticked: remember } },
  read: () => [],
  figure(receipt) {
    if (!receipt) return null;
    const { node, own, stamp, clock } = receipt;
    const isLarger = (value: number) => value === clock - 1 && value === Math.max(own, stamp);
    const cardOf = (title: string, emblem: string, value: number): Card => ({
      title,
      emblem,
      value: String(value),
      ...(isLarger(value) ? { severity: "good", stamp: "larger" } : { state: "idle" }),
    });
    const cards: Card[] = [
      cardOf("Own counter", "abacus", own),
      { ...cardOf("Message", "envelope", stamp), link: { sign: "vs." } },
      {
        title: "New counter",
        emblem: "abacus",
        value: String(clock),
        epoch: valueColor("counter"),
        link: { sign: "to", text: "+ 1" },
      },
    ];
    return { type: "cards", title: `${node} gets a message`, rows: [{ cards }] };
  },
});

/** Shows whether a process has heard enough from each peer to apply its first queued update, or else its last one. */
export const safeToApplyAt = (id: NodeId) =>
  figureMetric("safe", (world) => {
    const { queue = [], log = [], heard = {} } = contextOrDisk(world.node(id));
    const update = queue[0] ?? log.at(-1);
    if (!update || world.nodes.length > PER_ROW) return null;
    const peers = processesOf(world)
      .filter(({ spec }) => spec.id !== id)
      .map(({ spec: { id: origin } }): Card => {
        const ts = heard[origin] ?? 0;
        const isClear = origin === update.origin || compare({ ts, origin }, update) > 0;
        return {
          title: `From ${origin}`,
          emblem: isClear ? "envelope" : "hourglass-not-done",
          tokens: [{ text: `${ts}, ${origin}` }],
          severity: isClear ? "good" : "warning",
          stamp: isClear ? "all clear" : "too early",
        };
      });
    const next: Card = {
      title: queue[0] ? "Waiting" : "Done",
      value: operationOf(update),
      epoch: valueColor(inkOf(update)),
      tokens: [{ text: `${update.ts}, ${update.origin}` }],
      link: { sign: queue[0] ? "vs." : "to" },
      ...(queue[0] && { state: "open" }),
    };
    return {
      type: "cards",
      title: `The latest that ${id} has heard`,
      rows: [{ cards: [...peers, next] }],
    };
  });
