/** Close-ups of the wall clocks, of two writes' timestamps being compared, and of a hybrid clock choosing among three times. */
import {
  defineChecks,
  figureMetric,
  readClock,
  SECOND,
  valueColor,
  type Card,
  type Micros,
  type NodeId,
  type NodeState,
} from "#sdk";
import { compare, describeHLC, unpack, type HLC } from "./clock.ts";
import type { StoreMessage } from "./messages.ts";
import { contextOrDisk } from "./selectors.ts";
import type { Compared, logEvents, Receipt } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents>();

const VERSUS = { sign: "vs." } as const;

const secondsOf = (time: Micros): string => `${(time / SECOND).toFixed(1)} s`;

/** Rounds down, which keeps two clocks that are a whole number of seconds apart in step. */
const readout = (at: Micros): string => secondsOf(at - (at % (SECOND / 10)));

function clockCard({ spec, clock }: NodeState, time: Micros): Card {
  const reading = readClock(clock, time);
  const card = { title: `${spec.id}’s clock`, emblem: "alarm-clock", value: readout(reading) };
  const error = secondsOf(Math.abs(reading - time));
  return error === secondsOf(0)
    ? { ...card, severity: "good", stamp: "right" }
    : { ...card, severity: "bad", stamp: `${error} ${reading > time ? "fast" : "slow"}` };
}

/** Shows the wall clocks of the first two replicas. */
export const wallClocks = figureMetric("walls", ({ nodes, time }) => {
  const cards = [clockCard(nodes[0]!, time), { ...clockCard(nodes[1]!, time), link: VERSUS }];
  return { type: "cards", title: `The true time is ${readout(time)}`, rows: [{ cards }] };
});

/** Compares the first replica's wall clock with the timestamp of the value that it stores. */
export const storedStamp = figureMetric("stored", ({ nodes: [replica], time }) => {
  const [version] = Object.values(contextOrDisk(replica!).registers ?? {});
  const stored: Card = version
    ? {
        title: `Stamp on ${version.value}`,
        emblem: "label",
        value: describeHLC(unpack(version.stamp.counter)),
        epoch: valueColor(version.value),
      }
    : { title: "Stamp", value: "?", state: "open" };
  const cards = [clockCard(replica!, time), { ...stored, link: VERSUS }];
  return { type: "cards", title: `The true time is ${readout(time)}`, rows: [{ cards }] };
});

/** The replica whose memory the close-up shows, and the number of its events that fit. */
const [OWNER, MAX_TICKS] = ["n2", 4];

type Ticks = readonly { readonly label: string; readonly clock: HLC }[];

/** Adds an event. Messages that are sent together share a timestamp, so they count once. */
function addTick(ticks: Ticks, label: string, clock: HLC): Ticks {
  const last = ticks.at(-1);
  return last && compare(last.clock, clock) === 0
    ? ticks
    : [...ticks.slice(1 - MAX_TICKS), { label, clock }];
}

/** Compares one replica's wall clock with its hybrid clock, and lists the messages that last advanced the counter. */
export const memory = defineChecks<typeof logEvents, StoreMessage>().defineMetric<Ticks>({
  id: "memory",
  current: true,
  start: () => [],
  on: {
    send(ticks, { node, peer, data }) {
      const { at } = data.message as StoreMessage;
      return node === OWNER && at ? addTick(ticks, `to ${peer}`, at) : ticks;
    },
    log: {
      received: (ticks, { from, l, c }, { node }) =>
        node === OWNER ? addTick(ticks, `from ${from}`, { l, c }) : ticks,
    },
  },
  read: () => [],
  figure(ticks, world) {
    const replica = world.node(OWNER);
    const { clock } = contextOrDisk(replica);
    if (!clock) return null;
    const fields = ticks.map(({ label, clock: { c } }) => ({ label, text: `#${c}` }));
    const cards: Card[] = [
      clockCard(replica, world.time),
      { title: `${OWNER}’s memory`, emblem: "brain", tokens: [{ text: describeHLC(clock) }] },
      {
        title: "Messages",
        ...(fields.length > 0 ? { fields } : { value: "?", state: "open" }),
      },
    ];
    return { type: "cards", title: "Every message counts", rows: [{ cards }] };
  },
});

type Write = Compared & { readonly at: Micros };

const keepTwo = (
  writes: readonly Write[],
  write: Compared,
  { time }: { readonly time: Micros },
): readonly Write[] => [...writes.slice(-1), { ...write, at: time }];

const writeCard = ({ client, value, stamp, at }: Write): Card => ({
  title: `${client}: ${value}`,
  epoch: valueColor(value),
  emblem: "alarm-clock",
  value: describeHLC(stamp),
  fields: [{ label: "true time", text: secondsOf(at) }],
});

const FIRST_WRITE: Card = { title: "First write", value: "?", state: "open" };
const NEXT_WRITE: Card = { title: "Next write", value: "?", state: "open", link: VERSUS };

/** Compares the timestamps of the latest two writes. */
export const duel = defineMetric<readonly Write[]>({
  id: "duel",
  current: true,
  start: () => [],
  on: { log: { written: keepTwo, overruled: keepTwo } },
  read: () => [],
  figure([older, newer]) {
    const title = "The later timestamp wins";
    if (!older || !newer) {
      const cards = [older ? writeCard(older) : FIRST_WRITE, NEXT_WRITE];
      return { type: "cards", title, rows: [{ cards }], below: "" };
    }
    const order = Math.sign(compare(older.stamp, newer.stamp));
    // The replica with the higher ID wins a tie.
    const isLost = order === 0 ? older.by > newer.by : order > 0;
    const severity = isLost ? "bad" : "good";
    const resultOf = (wins: boolean) =>
      wins ? ({ severity, stamp: "wins" } as const) : ({ state: "idle", stamp: "loses" } as const);
    const sign = (["<", "=", ">"] as const)[order + 1]!;
    const cards = [
      { ...writeCard(older), ...resultOf(isLost) },
      { ...writeCard(newer), ...resultOf(!isLost), link: { sign } },
    ];
    const below = isLost ? "The older write wins!" : "The newer write wins.";
    return { type: "cards", title, rows: [{ cards }], below, severity };
  },
});

interface Stamping {
  /** Each replica's latest receive event. */
  readonly receipts: Readonly<Record<NodeId, Receipt>>;
  /** The latest write that a hybrid clock stamped, and the receive event of its request. */
  readonly latest: { readonly write: Compared; readonly receipt: Receipt } | null;
}

function afterWrite(state: Stamping, write: Compared): Stamping {
  const receipt = state.receipts[write.by];
  return { ...state, latest: receipt ? { write, receipt } : null };
}

/** Shows which of three times the latest write's timestamp came from. */
export const threeTimes = defineMetric<Stamping>({
  id: "times",
  current: true,
  start: () => ({ receipts: {}, latest: null }),
  on: {
    log: {
      received: (state, receipt, { node }) => ({
        ...state,
        receipts: { ...state.receipts, [node]: receipt },
      }),
      "read-the-clock": (state) =>
        Object.keys(state.receipts).length === 0 ? state : { ...state, receipts: {} },
      written: afterWrite,
      overruled: afterWrite,
    },
  },
  read: () => [],
  figure({ latest }) {
    if (!latest) return null;
    const { write, receipt } = latest;
    const cardOf = (title: string, emblem: string, time: HLC | null): Card => ({
      title,
      emblem,
      tokens: [time ? { text: describeHLC(time) } : { text: "none", state: "open" }],
      ...(time?.l === receipt.l ? { severity: "good", stamp: "latest" } : { state: "idle" }),
    });
    const cards: Card[] = [
      cardOf("Wall clock", "alarm-clock", { l: receipt.pt, c: 0 }),
      cardOf("Memory", "brain", receipt.own),
      cardOf("Request", "envelope", receipt.at),
    ];
    const below = `Receiving makes #${receipt.c}; sending makes #${write.stamp.c}.`;
    return {
      type: "cards",
      title: `${write.by} counts up from the latest`,
      rows: [{ cards }],
      below,
    };
  },
});
