/** Keeps the clients' latest requests, for the lesson's pictures. */
import { formatValue, type Micros, type NodeId, type Operation } from "#sdk";

export interface Request {
  readonly client: NodeId;
  readonly f: string;
  readonly key: string;
  /** The value that was written or read. It's null until a read succeeds. */
  readonly value: string | null;
  /** The positions of the call and of its successful return, among all calls and returns. */
  readonly from: number;
  readonly to: number | null;
  readonly hasFailed?: boolean;
  /** The times of the call and of its successful return. */
  readonly sentAt?: Micros;
  readonly answeredAt?: Micros;
}

export interface Requests {
  readonly requests: readonly Request[];
  /** How many calls and returns there have been. */
  readonly count: number;
}

interface ClientEvent {
  readonly time: Micros;
  readonly node: NodeId | null;
  readonly data: {
    readonly operation: Operation;
    readonly outcome?: string;
    readonly value?: unknown;
  };
}

export const NO_REQUESTS: Requests = { requests: [], count: 0 };
const MAX_REQUESTS = 9;

export function afterCall<S extends Requests>(state: S, { time, node, data }: ClientEvent): S {
  const { f, key = "x", value } = data.operation;
  const written = f === "read" ? null : formatValue(value);
  const request = {
    client: node!,
    f,
    key,
    value: written,
    from: state.count,
    to: null,
    sentAt: time,
  };
  return {
    ...state,
    count: state.count + 1,
    requests: [...state.requests, request].slice(-MAX_REQUESTS),
  };
}

export function afterReturn<S extends Requests>(state: S, { time, node, data }: ClientEvent): S {
  const last = state.requests.findLast(({ client }) => client === node);
  const end =
    data.outcome === "ok"
      ? { to: state.count, answeredAt: time, value: last?.value ?? formatValue(data.value ?? null) }
      : { hasFailed: true };
  return {
    ...state,
    count: state.count + 1,
    requests: state.requests.map((one) => (one === last ? { ...one, ...end } : one)),
  };
}
