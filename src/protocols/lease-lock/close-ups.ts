/** Close-ups of who sits where on the bus, of two countdowns for one lease, and of the storage checking a token. */
import {
  defineChecks,
  figureMetric,
  nodeSelectors,
  parseDuration,
  readMonotonic,
  SECOND,
  valueColor,
  type Bar,
  type Card,
  type Micros,
  type NodeState,
} from "#sdk";
import type { HolderContext } from "./holder-state.ts";
import { HOLDER, lockNode, serviceOf, STORAGE } from "./selectors.ts";
import type { StorageContext } from "./storage-state.ts";
import type { logEvents, Served } from "./text.ts";

const storages = nodeSelectors<StorageContext>(STORAGE);
const holders = nodeSelectors<HolderContext>(HOLDER);

/** Shows who has a ticket for the latest seats. A write of n takes seat n. */
export const seats = figureMetric("seats", (world) => {
  const storage = storages.one(world);
  const { value: sold = 0, writes = [] } = storages.contextOrDisk(storage);
  // The first seat is the last one that was sold before the run, until the count outgrows the figure.
  const first = Math.max(Number(storage.spec.disk?.["value"] ?? 0), sold - 2);
  const cards = [first, first + 1, first + 2].map((seat): Card => {
    const riders = writes.filter(({ value }) => value === seat).map(({ client }) => client);
    const card = { title: `Seat ${seat}`, emblem: "seat" };
    if (riders.length === 0)
      return seat <= sold
        ? { ...card, state: "idle", tokens: [{ text: "taken" }] }
        : { ...card, state: "open", tokens: [{ text: "free", state: "open" }] };
    const severity = riders.length > 1 ? "bad" : "good";
    const tokens = riders.map((text) => ({ text, severity }) as const);
    return { ...card, tokens, severity, ...(riders.length > 1 && { stamp: "sold twice" }) };
  });
  return { type: "cards", title: "The night bus", rows: [{ cards }] };
});

/** Compares the time left on the oldest lease that a client believes in, by its own clock and by the service's. */
export const countdowns = figureMetric("countdowns", (world) => {
  const [holder] = holders
    .contexts(world)
    .filter(({ until }) => until !== null)
    .toSorted((a, b) => a.token! - b.token!);
  const service = serviceOf(world);
  if (!holder || !service) return null;
  const barOf = (node: NodeState, until: Micros): Bar => {
    const value = Math.max(0, until - readMonotonic(node.clock, world.time));
    const text = value > 0 ? `${(value / SECOND).toFixed(1)} s left` : "expired";
    return { label: node.spec.id, value, text, tone: "leader" };
  };
  const isExpired = service.lease?.token !== holder.token;
  const own = barOf(world.node(holder.id), holder.until!);
  const isWrong = isExpired && own.value > 0;
  return {
    type: "bars",
    title: `${holder.id}’s lease on two clocks`,
    direction: "rows",
    max: parseDuration(world.settings.parameters["lease"]!)!,
    bars: [
      barOf(lockNode(world), isExpired ? 0 : service.lease!.expires),
      { ...own, ...(isWrong && { severity: "bad" }) },
    ],
    below: isWrong ? `${holder.id} doesn’t know that it’s over.` : "",
    severity: "bad",
  };
});

type Check = Served & { readonly isAccepted: boolean };

const accept = (_: unknown, served: Served): Check => ({ ...served, isAccepted: true });

/** Compares the token of the latest request with the highest one that the storage had seen. */
export const fence = defineChecks<typeof logEvents>().defineMetric<Check | null>({
  id: "fence",
  current: true,
  start: () => null,
  on: {
    log: {
      read: accept,
      wrote: accept,
      refused: (_, served) => ({ ...served, isAccepted: false }),
    },
  },
  read: () => [],
  figure(check) {
    if (!check) return null;
    const { client, token, newest, value, isAccepted } = check;
    const isRaised = token > newest;
    const cards: Card[] = [
      {
        title: `${client}’s ${value === undefined ? "read" : "write"}`,
        emblem: "locked",
        value: `#${token}`,
        epoch: valueColor(String(token)),
        severity: isAccepted ? "good" : "bad",
        stamp: isAccepted ? "accepted" : "rejected",
      },
      {
        title: isRaised ? "Old fence" : "The fence",
        ...(isRaised && { stamp: `now #${token}` }),
        emblem: "construction",
        value: newest > 0 ? `#${newest}` : "none",
        epoch: valueColor(String(newest)),
        link: { sign: (["<", "=", ">"] as const)[Math.sign(token - newest) + 1]! },
      },
    ];
    return {
      type: "cards",
      title: "The fence is the highest token seen before",
      rows: [{ cards }],
    };
  },
});
