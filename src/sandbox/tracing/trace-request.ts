/** Builds a request's trace on demand, by replaying from a checkpoint. The run and its playhead stay as they are. */
import { SECOND, type Micros, type TraceEvent, type World } from "#sdk";
import type { Run } from "../../sim/run.ts";
import type { Users } from "../components/users.ts";
import { ID_RANGE } from "../nodes.ts";
import { memoryOf } from "../parts/component.ts";
import { withProbe } from "../parts/probe.ts";
import { Recorder } from "./recorder.ts";
import type { RequestTrace, TraceQuery } from "./spans.ts";

/** A recent request or message is one among this many trace events before the playhead. */
const RECENT_EVENTS = 30_000;
/** A typical or slow request ended at most this long before the latest served one, like the live figures. */
const RECENT_TIME = 2 * SECOND;
/** How long a trace goes on after the user's answer, or past the playhead while a caller is still waiting. */
const HORIZON = 10 * SECOND;

/**
 * Traces a request. If a caller is still waiting at the playhead, the trace shows how the request ends if nobody
 * intervenes. The generator yields its progress in simulated µs after each slice, and returns null if no request fits.
 *
 * @param startSlice - Starts a time slice and returns a function that reports whether the slice is over.
 */
export function* traceRequest(
  run: Run,
  query: TraceQuery,
  startSlice: () => () => boolean = () => () => false,
): Generator<{ readonly at: Micros; readonly to: Micros }, RequestTrace | null> {
  const request = requestFor(run, query);
  if (request === null) return null;
  const recorder: Recorder = new Recorder(request, () => replay.world.time);
  const replay = run.replay((world) => isBefore(world, request), recorder.observe);
  const until = query.type === "request" ? query.until : run.time;
  const limit = (): Micros =>
    recorder.isAwaited
      ? run.time + HORIZON
      : Math.min(run.time, Math.max(until, recorder.answeredAt! + HORIZON));
  const runSlice = (): boolean => {
    const isSliceOver = startSlice();
    while (replay.step(limit()))
      if (replay.world.steps % 64 === 0 && (recorder.isOver || isSliceOver()))
        return recorder.isOver;
    return true;
  };
  while (!withProbe(recorder, runSlice))
    yield { at: replay.world.time, to: Math.max(replay.world.time, until) };
  return recorder.result(replay.world.time);
}

function requestFor(run: Run, query: TraceQuery): number | null {
  if (query.type === "request") return query.id;
  const { lastEvent, packets } = run.world;
  const recent = () => run.events(Math.max(1, lastEvent - RECENT_EVENTS), lastEvent);
  if (query.type !== "message") return servedAt(recent(), query.type === "typical" ? 0.5 : 0.99);
  const sent = () => recent().find((event) => event.type === "send" && event.message === query.id);
  const carrier = packets.get(query.id) ?? sent()?.data;
  // Heartbeats and replication have no request, and a routine question to a registry has request 0.
  return (carrier as { message: { request?: number } } | undefined)?.message.request || null;
}

/** Returns the served request at a percentile of latency, from 0 to 1. */
function servedAt(events: readonly TraceEvent[], percentile: number): number | null {
  const served = events.flatMap((event) =>
    event.type === "return" && event.data.outcome === "ok" ? event : [],
  );
  const byLatency = served
    .filter(({ time }) => time >= served.at(-1)!.time - RECENT_TIME)
    .map(({ time, data }) => ({ request: data.op, latency: time - data.began }))
    .sort((a, b) => a.latency - b.latency);
  return byLatency[Math.floor(percentile * byLatency.length)]?.request ?? null;
}

/** Returns whether a request is certain not to have begun yet. Its ID says which node sent it. */
function isBefore({ nodes }: World, request: number): boolean {
  const node = nodes[Math.floor(request / ID_RANGE)];
  if (node === undefined) return true;
  return ((memoryOf(node) as Users | null)?.lastRequest ?? Infinity) < request;
}
