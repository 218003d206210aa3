/** Follows each client's latest call. */
import {
  defineChecks,
  type Micros,
  type NodeId,
  type Request,
  type Response,
  type VisualMetric,
} from "#sdk";
import { idOf, loadIn } from "./machine.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents, Request | Response>();

type TripKind = "request" | "retry" | "response";

/** One of a call's messages, with the times when it left and when it arrived or was lost. */
export interface Trip {
  readonly kind: TripKind;
  readonly left: Micros;
  readonly ended?: Micros;
  readonly isLost?: boolean;
}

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
  readonly trips: readonly Trip[];
}

/** A period in which the server does no work. Its end is missing while it lasts. */
export interface Outage {
  readonly kind: "paused" | "down";
  readonly from: Micros;
  readonly to?: Micros;
}

interface Journeys {
  /** The server's latest outage. */
  readonly outage?: Outage;
  readonly latest: Readonly<Record<NodeId, Journey>>;
  /** When the server last finished a sale, which is when it starts on the next one in its queue. */
  readonly freed: Micros;
  /** All the tickets sold, including those from before a crash. */
  readonly sales: number;
  /** The calls that got a ticket in time, and the tickets that were lost or arrived after their call had ended. */
  readonly delivered: number;
  readonly wasted: number;
  /** The highest load at which a call has begun. */
  readonly peak: number;
}

function update(all: Journeys, id: string, change: (old: Journey) => Partial<Journey>): Journeys {
  const client = id.split(".")[0]!;
  const old = all.latest[client];
  if (old?.id !== id) return all;
  return { ...all, latest: { ...all.latest, [client]: { ...old, ...change(old) } } };
}

const kindOf = (attempt: number): TripKind => (attempt > 1 ? "retry" : "request");

/** Ends the oldest trip of this kind that is still in flight. */
const land = (all: Journeys, id: string, end: Omit<Trip, "left">): Journeys =>
  update(all, id, ({ trips }) => {
    const open = trips.find(({ kind, ended }) => kind === end.kind && ended === undefined);
    return { trips: trips.map((trip) => (trip === open ? { ...trip, ...end } : trip)) };
  });

const beginOutage = (all: Journeys, node: NodeId, outage: Outage): Journeys =>
  node === "s1" ? { ...all, outage } : all;

const endOutage = (all: Journeys, node: NodeId, to: Micros): Journeys =>
  node === "s1" && all.outage ? { ...all, outage: { ...all.outage, to } } : all;

/** Creates a metric that follows each client's latest call. */
export const following = (id: string, figure: NonNullable<VisualMetric<Journeys>["figure"]>) =>
  defineMetric<Journeys>({
    id,
    figure,
    current: true,
    read: () => [],
    start: () => ({ latest: {}, freed: 0, sales: 0, delivered: 0, wasted: 0, peak: 0 }),
    on: {
      call(all, { node, time, data }, { settings }) {
        const peak = Math.max(all.peak, loadIn(settings.parameters));
        const journey = { id: idOf(node, data.op), began: time, sent: time, sold: 0, trips: [] };
        return { ...all, peak, latest: { ...all.latest, [node]: journey } };
      },
      send: {
        Request: (all, { id, attempt }, { time }) =>
          update(all, id, ({ trips }) => ({
            sent: time,
            trips: [...trips, { kind: kindOf(attempt), left: time }],
          })),
        Response: (all, { id }, { time }) =>
          update(
            { ...all, freed: time, sales: all.sales + 1 },
            id,
            ({ sold, trips, arrived = time }) => ({
              sold: sold + 1,
              started: Math.max(arrived, all.freed),
              finished: time,
              trips: [...trips, { kind: "response", left: time }],
            }),
          ),
      },
      drop: {
        Request: (all, { id, attempt }, { time }) =>
          land(all, id, { kind: kindOf(attempt), ended: time, isLost: true }),
        Response: (all, { id }, { time }) =>
          land({ ...all, wasted: all.wasted + 1 }, id, {
            kind: "response",
            ended: time,
            isLost: true,
          }),
      },
      deliver: {
        Request: (all, { id, attempt }, { time }) =>
          update(land(all, id, { kind: kindOf(attempt), ended: time }), id, () => ({
            arrived: time,
          })),
        Response: (all, { id }, { time }) => land(all, id, { kind: "response", ended: time }),
      },
      pause: (all, { node, time }) => beginOutage(all, node, { kind: "paused", from: time }),
      crash: (all, { node, time }) => beginOutage(all, node, { kind: "down", from: time }),
      resume: (all, { node, time }) => endOutage(all, node, time),
      restart: (all, { node, time }) => endOutage(all, node, time),
      log: { "came-too-late": (all) => ({ ...all, wasted: all.wasted + 1 }) },
      return(all, { node, time, data: { op, outcome } }) {
        const answered = outcome === "ok";
        const delivered = all.delivered + Number(answered);
        return update({ ...all, delivered }, idOf(node, op), () => ({ ended: time, answered }));
      },
    },
  });
