/**
 * A replica's state. The pure functions that change it are in `requests.ts`, `merging.ts`, `settings.ts`, and one
 * file per mode: `register.ts` for CP, `local-copy.ts` for AP, and `primary.ts` for CA.
 */
import type { Boot, Micros, NodeId, Settings, Siblings, VersionVector } from "#sdk";
import type { Copies, Mode, Result } from "./messages.ts";

/** A replica's timeouts and intervals, in µs on its own clock. */
export interface StoreTimes {
  /** How long a coordinator waits for enough replicas before it refuses. */
  readonly timeout: Micros;
  /** How long a replica waits for the primary's response. It must be longer than `timeout`. */
  readonly forwardTimeout: Micros;
  /** How long a replica waits before it resends a request to another replica. */
  readonly resend: Micros;
  /** The interval between attempts to deliver hints. */
  readonly hint: Micros;
  /** The interval between heartbeats in CA mode. */
  readonly heartbeat: Micros;
  /** How long a replica can go unheard in CA mode before it counts as silent. */
  readonly silence: Micros;
  /** How long a replica shows that it refused a request. */
  readonly refusalNotice: Micros;
}

/** A client's request, as a replica stores it. */
export interface Request {
  readonly client: NodeId;
  readonly op: number;
  readonly f: "read" | "write";
  readonly key: string;
  readonly value: unknown;
  /** What the client has read of this key. */
  readonly context: VersionVector;
  /** The node that gets the response: the client, or the replica that forwarded the request. */
  readonly replyTo: NodeId;
}

/** The operation that a replica is coordinating. */
export interface Coordination {
  readonly request: Request;
  /** Each replica's answer to the query, including the coordinator's. */
  readonly copies: Copies;
  /** The versions that are being stored, or null before that phase begins. */
  readonly versions: Siblings | null;
  /** The replicas that have those versions on disk. */
  readonly stored: readonly NodeId[];
  /** In CA mode, the primary that got the request. It never changes, so the request can't run twice. */
  readonly primary: NodeId | null;
}

export interface ReplicaContext {
  readonly id: NodeId;
  readonly peers: readonly NodeId[];
  readonly times: StoreTimes;
  readonly mode: Mode;
  readonly conflicts: "last-write-wins" | "keep-both";
  readonly silencePolicy: "stop" | "carry-on";
  readonly rules: Readonly<Record<string, boolean>>;

  // On disk.
  /** This replica's copy of every key. */
  readonly copies: Copies;
  /** The highest counter that this replica has put in a tag. It never reuses one. */
  readonly issued: number;
  /** The latest operation number from each client. A request without a higher one is a duplicate. */
  readonly asked: Readonly<Record<NodeId, number>>;
  /** In AP mode, the keys whose current versions each peer hasn't acknowledged. */
  readonly hints: Readonly<Record<NodeId, readonly string[]>>;

  // In memory.
  readonly current: Coordination | null;
  readonly queue: readonly Request[];
  /** The last response to each client, kept in case it has to be resent. */
  readonly answers: Readonly<Record<NodeId, { readonly op: number; readonly result: Result }>>;
  /** The reason for the latest refusal. */
  readonly refusal: string | null;

  // CA, in memory.
  /** Monotonic local time at which each peer was last heard. */
  readonly heard: Readonly<Record<NodeId, Micros>>;
  readonly silent: readonly NodeId[];
  /** The replicas that this one believes are running, including itself, sorted by ID. */
  readonly view: readonly NodeId[];
  /** Whether this replica, as primary, has compared its data with the whole view. */
  readonly synced: boolean;
  readonly sync: {
    readonly round: number;
    readonly sent: Copies;
    readonly answered: readonly NodeId[];
  } | null;
}

export type Change = Partial<ReplicaContext>;

export function settingsOf(
  settings: Settings,
): Pick<ReplicaContext, "mode" | "conflicts" | "silencePolicy" | "rules"> {
  const { parameters, rules } = settings;
  return {
    mode: parameters["mode"] === "AP" || parameters["mode"] === "CA" ? parameters["mode"] : "CP",
    conflicts: parameters["conflicts"] === "keep-both" ? "keep-both" : "last-write-wins",
    silencePolicy: parameters["silence"] === "carry-on" ? "carry-on" : "stop",
    rules,
  };
}

/** Returns the state of a replica with an empty disk. */
export function startState(boot: Boot): ReplicaContext {
  return {
    id: boot.id,
    peers: boot.peers,
    times: boot.config as StoreTimes,
    ...settingsOf(boot.settings),
    copies: {},
    issued: 0,
    asked: {},
    hints: {},
    current: null,
    queue: [],
    answers: {},
    refusal: null,
    heard: {},
    silent: [],
    view: [],
    synced: false,
    sync: null,
  };
}
