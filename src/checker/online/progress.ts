/**
 * The liveness check that every lesson with clients shares: while the faults are within the protocol's model, each
 * client is served within a stated time. It's a bounded form of termination under partial synchrony (Dwork, Lynch, and
 * Stockmeyer 1988), in which the clock restarts at every fault or repair.
 */
import { isDisturbance, isIdle, nodeFault } from "../../sim/active-fault.ts";
import type { NodeId } from "../../sim/behavior.ts";
import { notChecked, type CheckResult, type Monitor } from "../../sim/monitor.ts";
import type { Settings } from "../../sim/settings.ts";
import { formatSeconds, formatSpan, type Micros } from "../../sim/time.ts";
import type { EventId, TraceData, TraceEventOf } from "../../sim/trace.ts";
import type { NodeState, World } from "../../sim/world.ts";

/** The ID of the monitor that {@link clientsServed} creates. */
export const CLIENTS_SERVED = "clients-served";

export interface ProgressOptions {
  /** How long a client may go without being served, in simulated µs. It includes the time to detect a fault. */
  readonly within: Micros | ((settings: Settings) => Micros);
  /**
   * Describes the fault that puts this client outside the protocol's model, as a clause such as `db is down`. Returns
   * null if the protocol has to serve the client. Build it from the functions in `active-fault.ts`.
   */
  blockedBy(world: World, client: NodeId): string | null;
  /** Returns whether a result counts as service, as a valid rejection does. By default, only a success counts. */
  served?(result: TraceData["return"]): boolean;
  /** Returns whether these settings guarantee progress. By default, they do. */
  guaranteed?(settings: Settings): boolean;
  /** The kind of node that issues operations. Defaults to `client`. */
  readonly kind?: string;
}

/** Consecutive failures of one kind of operation at one client. `first` and `last` are when they began. */
interface Streak {
  readonly client: NodeId;
  readonly first: Micros;
  readonly last: Micros;
  readonly ended: Micros;
  readonly event: EventId;
}

interface Progress {
  /** The streaks that no success has ended yet. Reads and writes have separate streaks, so one can't hide the other. */
  readonly streaks: ReadonlyMap<string, Streak>;
  /** For each client that is within the model, the time of the last fault or repair. */
  readonly stableSince: ReadonlyMap<NodeId, Micros>;
  readonly nextReview: Micros;
  readonly result: CheckResult;
}

/** Reviewing the clients means examining links, so it happens only this many times per time limit. */
const REVIEWS_PER_LIMIT = 20;
const NO_REQUESTS = notChecked("no client has sent a request yet");

/** Creates the shared liveness check. A violation ends when the client is served again. */
export function clientsServed(options: ProgressOptions): Monitor<Progress> {
  return {
    id: CLIENTS_SERVED,
    title: "Progress: clients are served in time",
    eli5: "As long as enough of the system works, nobody has to wait too long.",
    source: "Dwork, Lynch, and Stockmeyer 1988",
    guaranteed: (settings) => options.guaranteed?.(settings) ?? true,
    start: () => ({
      streaks: new Map(),
      stableSince: new Map(),
      nextReview: 1,
      result: NO_REQUESTS,
    }),
    observe(state, { events }, world) {
      let { streaks } = state;
      let disturbed = false;
      let due = world.time >= state.nextReview;
      for (const event of events) {
        if (event.type === "return") {
          streaks = afterResult(streaks, event, options);
          due ||= state.result.verdict === "violated";
        } else if (event.type === "call") due ||= state.result === NO_REQUESTS;
        else if (event.type === "intervention" && event.data.what.type === "client") {
          streaks = endedSince(
            streaks,
            event.data.what.client,
            world.time - limitOf(options, world),
          );
          // The server that the user picked may be down, which isn't the protocol's fault.
          disturbed ||= event.data.what.operation.via !== undefined;
        } else disturbed ||= isDisturbance(event);
      }
      if (due || disturbed || isIdle(world))
        return review(options, streaks, disturbed ? new Map() : state.stableSince, world);
      return streaks === state.streaks ? state : { ...state, streaks };
    },
    check: (state) => state.result,
  };
}

/** Drops a client's streaks that ended before `time`. A client that was waiting for the user wasn't being starved. */
function endedSince(
  streaks: Progress["streaks"],
  client: NodeId,
  time: Micros,
): Progress["streaks"] {
  return new Map(
    [...streaks].filter(([, streak]) => streak.client !== client || streak.ended >= time),
  );
}

function limitOf({ within }: ProgressOptions, { settings }: World): Micros {
  return typeof within === "number" ? within : within(settings);
}

function afterResult(
  streaks: Progress["streaks"],
  { id, node, time, data }: TraceEventOf<"return">,
  options: ProgressOptions,
): Progress["streaks"] {
  const served = options.served?.(data) ?? data.outcome === "ok";
  if (served && streaks.size === 0) return streaks;
  const key = `${node} ${data.operation.f}`;
  const streak = streaks.get(key);
  if (served && !streak) return streaks;
  const next = new Map(streaks);
  const first = streak?.first ?? data.began;
  if (served) next.delete(key);
  else next.set(key, { client: node!, first, last: data.began, ended: time, event: id });
  return next;
}

function review(
  options: ProgressOptions,
  streaks: Progress["streaks"],
  known: Progress["stableSince"],
  world: World,
): Progress {
  const { kind = "client" } = options;
  const limit = limitOf(options, world);
  const stableSince = new Map<NodeId, Micros>();
  let violation: CheckResult | undefined;
  let unserved: CheckResult | undefined;
  let skipped: CheckResult | undefined;
  for (const node of world.nodes) {
    if (node.spec.kind !== kind) continue;
    const { id } = node.spec;
    const fault = nodeFault(world, id) ?? options.blockedBy(world, id);
    const since = known.get(id) ?? world.time;
    const overdue = overdueRequest(node, streaks, 0, limit, world);
    if (fault === null) stableSince.set(id, since);
    if (fault === null && overdue && overdueRequest(node, streaks, since, limit, world))
      violation ??= starved(id, overdue, limit);
    else if (overdue) unserved ??= excused(id, overdue, fault ?? recovering(since, limit));
    else if (fault !== null) skipped ??= notChecked(fault);
  }
  const result =
    violation ?? unserved ?? skipped ?? (world.counters.calls === 0 ? NO_REQUESTS : served(limit));
  const nextReview = world.time + Math.ceil(limit / REVIEWS_PER_LIMIT);
  return { streaks, stableSince, nextReview, result };
}

interface Overdue {
  readonly began: Micros;
  readonly event: EventId;
}

/** Finds a request that shows that the client has gone unserved for longer than `limit`, counting from `since`. */
function overdueRequest(
  { spec, calls }: NodeState,
  streaks: Progress["streaks"],
  since: Micros,
  limit: Micros,
  world: World,
): Overdue | null {
  for (const { client, first, last, event } of streaks.values())
    if (client === spec.id && last - Math.max(first, since) > limit) return { began: first, event };
  const [oldest] = calls;
  if (!oldest) return null;
  const isLate = world.time - Math.max(oldest.began, since) > limit || isIdle(world);
  return isLate ? { began: oldest.began, event: oldest.call } : null;
}

function recovering(since: Micros, limit: Micros): string {
  return `the system has until ${formatSeconds(since + limit)} to recover`;
}

function served(limit: Micros): CheckResult {
  return {
    verdict: "holds",
    eli5: `Nobody has been left waiting for more than ${formatSpan(limit)}.`,
    expert: `No client has gone unserved for more than ${formatSpan(limit)}.`,
  };
}

function starved(client: NodeId, { began, event }: Overdue, limit: Micros): CheckResult {
  return {
    verdict: "violated",
    eli5: `${client} keeps waiting for help, even though enough of the system works.`,
    expert: `${client} hasn’t been served since its request at ${formatSeconds(began)}. The faults are within the protocol’s model, so it should be served within ${formatSpan(limit)}.`,
    nodes: [client],
    events: [event],
  };
}

function excused(client: NodeId, { began }: Overdue, reason: string): CheckResult {
  const seen = `${client} hasn’t been served since its request at ${formatSeconds(began)}.`;
  return { ...notChecked(reason, seen), nodes: [client] };
}
