/** A caller's configuration and context, and the pure functions that read them. */
import {
  between,
  drawAgain,
  numberOf,
  type Boot,
  type Micros,
  type NodeId,
  type RandomValue,
  type Settings,
} from "#sdk";

/** After failures in a row nobody is called for a while. */
export const BREAKER = "breaker";
/** Who waits before a retry waits for a random time. */
export const JITTER = "jitter";
/** Retries are a small share of requests. */
export const RETRY_BUDGET = "retry-budget";

/** The kind of the nodes that call; clients, as nobody crashes them. */
export const CALLER = "client";
/** The kind of the node that is called. */
export const SERVER = "server";

/** Times in local µs. */
export interface CallerConfig {
  readonly server: NodeId;
  /** Mean time of service, and by how many: what the load is a share of. */
  readonly service: Micros;
  readonly workers: number;
  /** How long an attempt waits for its answer. */
  readonly timeout: Micros;
  /** The wait before the first retry; before each further one twice as long, up to `longest`. */
  readonly backoff: Micros;
  readonly longest: Micros;
  /** The breaker looks at so many of the last attempts and opens when this share of them has failed. */
  readonly window: number;
  readonly threshold: number;
  /** How long it stays open before it tries again. */
  readonly sleepWindow: Micros;
  /** Retries for each request, and how many may be saved up. */
  readonly ratio: number;
  readonly saved: number;
}

/** A request that is not answered yet. */
export interface Call {
  readonly op: number;
  readonly attempt: number;
  /** It is at the server, as far as its caller knows, or waits for its next attempt. */
  readonly phase: "sent" | "waiting";
}

export interface CallerContext extends Settings {
  readonly id: NodeId;
  readonly config: CallerConfig;
  /** How many callers share the load. */
  readonly callers: number;
  /** The last request; on disk, so that no number is used twice. */
  readonly op: number;
  readonly calls: readonly Call[];
  /** Whether the last attempts were answered in time, the latest last. */
  readonly outcomes: readonly boolean[];
  /** Retries that may be made now; a part of one counts. */
  readonly budget: number;
  /** The request by which a half-open breaker tries; 0: none. */
  readonly trial: number;
  readonly answered: number;
  readonly failed: number;
  /** Of the failed: how many were not even tried, because the breaker was open. */
  readonly rejected: number;
  /** Answers that came when nobody waited for them any more. */
  readonly wasted: number;
}

export function initialContext({ id, config, settings, members, monotonic }: Boot): CallerContext {
  const own = config as CallerConfig;
  return {
    id,
    config: own,
    parameters: settings.parameters,
    rules: settings.rules,
    callers: (members[CALLER] ?? []).length,
    // If the disk was wiped, numbering requests from the clock ensures that no number is used twice.
    op: monotonic,
    calls: [],
    outcomes: [],
    budget: own.saved,
    trial: 0,
    answered: 0,
    failed: 0,
    rejected: 0,
    wasted: 0,
  };
}

/** The offered load that a knob's value means: `60%` is 0.6 of what the server can do at full speed. */
export function loadIn(parameters: Readonly<Record<string, string>>): number {
  return numberOf(parameters["load"] ?? "0");
}

/** Mean time between two requests of this caller. */
export function meanGap({ parameters, callers, config }: CallerContext): Micros {
  return (config.service * callers) / (config.workers * loadIn(parameters));
}

/** How often a request is attempted at most. */
export function mostAttempts(parameters: Readonly<Record<string, string>>): number {
  return 1 + numberOf(parameters["retries"] ?? "0");
}

/** Whether so many of the last attempts have failed that the breaker opens. */
export function isFailing(caller: CallerContext): boolean {
  const { window, threshold } = caller.config;
  const { failures: failed, of } = failures(caller);
  return of >= window && failed >= threshold * window;
}

/** How many of the last attempts have failed. */
export function failures({ outcomes }: CallerContext) {
  return { failures: outcomes.filter((ok) => !ok).length, of: outcomes.length };
}

export function idOf({ id }: Pick<CallerContext, "id">, op: number): string {
  return `${id}.${op}`;
}

export function opOf(id: string): number {
  return Number(id.slice(id.lastIndexOf(".") + 1));
}

/** Why a request has failed that was not even tried. */
export const REJECTED = "the breaker is open";

/** Whether an answer belongs to the attempt that is under way. */
export function isAwaited(context: CallerContext, op: number, attempt: number): boolean {
  return context.calls.some(
    (call) => call.op === op && call.attempt === attempt && call.phase === "sent",
  );
}

/** How long to wait before the next attempt. With jitter any time up to that (“full jitter”). */
export function backoffAfter(
  { config, rules }: Pick<CallerContext, "config" | "rules">,
  op: number,
  attempt: number,
  random: RandomValue,
): Micros {
  const longest = Math.min(config.longest, config.backoff * 2 ** (attempt - 1));
  // What fails in one instant has the same luck, but for its number.
  return rules[JITTER] === false ? longest : between(drawAgain(random, op), 1, longest);
}
