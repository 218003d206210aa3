/** Follows each client's latest call, and shows the layers that it goes through. */
import {
  defineChecks,
  valueColor,
  type Card,
  type Micros,
  type NodeId,
  type Request,
  type Response,
  type VisualMetric,
} from "#sdk";
import { idOf } from "./machine.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents, Request | Response>();

/** A client's latest call. Each time is in simulated µs, and is missing until that step happens. */
export interface Journey {
  readonly id: string;
  readonly began: Micros;
  /** When its latest request was sent. */
  readonly sent: Micros;
  readonly arrived?: Micros;
  readonly started?: Micros;
  readonly finished?: Micros;
  readonly ended?: Micros;
  readonly answered?: boolean;
  readonly sold: number;
}

interface Journeys {
  readonly latest: Readonly<Record<NodeId, Journey>>;
  /** When the server last finished a sale, which is when it starts on the next one in its queue. */
  readonly freed: Micros;
  /** All the tickets sold, including those from before a crash. */
  readonly sales: number;
}

function update(all: Journeys, id: string, change: (old: Journey) => Partial<Journey>): Journeys {
  const client = id.split(".")[0]!;
  const old = all.latest[client];
  if (old?.id !== id) return all;
  return { ...all, latest: { ...all.latest, [client]: { ...old, ...change(old) } } };
}

/** Creates a metric that follows each client's latest call. */
export const following = (id: string, figure: NonNullable<VisualMetric<Journeys>["figure"]>) =>
  defineMetric<Journeys>({
    id,
    figure,
    current: true,
    read: () => [],
    start: () => ({ latest: {}, freed: 0, sales: 0 }),
    on: {
      call(all, { node, time, data }) {
        const journey = { id: idOf(node, data.op), began: time, sent: time, sold: 0 };
        return { ...all, latest: { ...all.latest, [node]: journey } };
      },
      send: {
        Request: (all, { id }, { time }) => update(all, id, () => ({ sent: time })),
        Response: (all, { id }, { time }) =>
          update({ ...all, freed: time, sales: all.sales + 1 }, id, ({ sold, arrived = time }) => ({
            sold: sold + 1,
            started: Math.max(arrived, all.freed),
            finished: time,
          })),
      },
      deliver: { Request: (all, { id }, { time }) => update(all, id, () => ({ arrived: time })) },
      return: (all, { node, time, data: { op, outcome } }) =>
        update(all, idOf(node, op), () => ({ ended: time, answered: outcome === "ok" })),
    },
  });

/** Shows the layers that Alice's call goes through and back, with the step that is active lit up. */
export const layers = following("layers", ({ latest: { c1: call } }) => {
  const { arrived, finished, ended } = call ?? {};
  // The cards for the way back are numbered from the server to the app.
  const active = !call ? 0 : ended ? 5 : finished ? 4 : arrived ? 2 : 1;
  const card = (step: number, emblem: string, text: string): Card => {
    const epoch = valueColor(step < 3 ? "request" : "ticket");
    return {
      ...(step < 3 && { title: ["App", "Stub", "Server"][step]! }),
      epoch,
      tokens: [{ emblem, text, epoch }],
      ...(step >= active && { state: step === active ? "current" : "idle" }),
      ...(step % 5 > 0 && { link: { sign: step < 3 ? "to" : "from" } }),
    };
  };
  const there = [
    card(0, "mobile-phone", "calls"),
    card(1, "envelope", "packs"),
    card(2, "gear", "sells"),
  ];
  const back = [
    card(5, "ticket", "Seat F7"),
    card(4, "envelope", "unpacks"),
    card(3, "envelope", "replies"),
  ];
  return {
    type: "cards",
    title: "Behind the Buy button",
    rows: [{ cards: there }, { cards: back }],
  };
});
