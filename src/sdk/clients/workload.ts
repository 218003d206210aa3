/** What the clients of a key–value store think of asking, and what hands may ask of them. */
import type { NodeId, Operation } from "../../sim/behavior.ts";
import { drawAgain, happens, pick, type RandomValue } from "../../sim/random.ts";
import type { LinkConditions } from "../../sim/conditions.ts";
import type { NodeSpec, OperationSpec } from "../../sim/scenario.ts";
import type { Parameter } from "../../sim/settings.ts";
import type { LabGuide, Traffic } from "../teaching/lab-guide.ts";
import type { Micros } from "../../sim/time.ts";

/** Reads and writes of these keys. */
export interface DataWorkload {
  readonly type: "data";
  readonly keys: readonly string[];
  /** Share of reads, 0 to 1. */
  readonly reads: number;
}

/** The next read or write; `number` makes every written value another. */
export function nextDataOperation(
  { keys, reads }: DataWorkload,
  random: RandomValue,
  number: number,
  client: NodeId,
): Operation {
  const key = pick(drawAgain(random, 1), keys);
  return happens(drawAgain(random, 2), reads)
    ? { f: "read", key }
    : { f: "write", key, value: `${client}.${number}` };
}

export const dataOperations: readonly OperationSpec[] = [
  { f: "write", label: "write", arguments: ["key", "value"] },
  { f: "read", label: "read", arguments: ["key"] },
];

export const workloadParameter: Parameter = {
  id: "workload",
  label: "Automatic requests",
  help: "How often clients send requests on their own.",
  values: [
    { value: "on", label: "Normal" },
    { value: "off", label: "Off" },
    { value: "light", label: "Light" },
    { value: "busy", label: "Heavy" },
  ],
};

/** The lab's traffic slider for lessons that use {@link workloadParameter}. */
export const workloadTraffic: Traffic = {
  parameter: "workload",
  values: ["off", "light", "on", "busy"],
};

/** What clicks on a key-value client send: a write of this key, then a read. */
export function writeThenRead(key: string): NonNullable<LabGuide["requests"]> {
  return { "*": [`write ${key} {value}`, `read ${key}`] };
}

/** The labels of the timers of `defineClient`. */
export const clientTimers: readonly string[] = ["thinkTime", "attempt", "patience", "retryDelay"];

/** Even latencies, in simulated µs: from and to servers, and from and to clients. Clients do not talk to each other. */
export function serviceLinks(
  servers: readonly [low: Micros, high: Micros],
  clients: readonly [low: Micros, high: Micros],
): (from: NodeSpec, to: NodeSpec) => Partial<LinkConditions> | null {
  return (from, to) => {
    if (from.kind === "client" && to.kind === "client") return null;
    const [low, high] = from.kind === "client" || to.kind === "client" ? clients : servers;
    return { latency: { type: "uniform", low, high } };
  };
}

/** The series of a latency meter that measures reads and writes apart. */
export const readsAndWrites = ["read", "write"].map((f) => ({
  id: f,
  label: f,
  counts: (operation: Pick<Operation, "f">) => operation.f === f,
}));
