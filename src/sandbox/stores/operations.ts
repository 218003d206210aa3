/** What the contract's operations mean to a store. */
import type { Micros, NodeId } from "#sdk";
import { SOLD_OUT, success, type Operation, type Result } from "../parts/contract.ts";

/** The value of one key. */
export interface Row {
  readonly value: number;
  readonly version: number;
}

/** A write that a store has confirmed to its caller. */
export interface ConfirmedWrite {
  readonly request: number;
  readonly key: string;
  readonly version: number;
  /** The node that accepted it. */
  readonly by: NodeId;
  /** The number of the inner request that carried it. A node's numbers only go up. */
  readonly serial: number;
}

/** Returns the key of the row that an operation uses. Each appended record has its own, such as `topic1/123`. */
export function rowKey({ f, key, value }: Operation): string {
  return f === "append" ? `${key}/${value}` : key;
}

/** Returns whether a row's key belongs to an appended record. */
export function isRecord(key: string): boolean {
  return key.includes("/");
}

/**
 * Runs an operation on its row. Returns the result, and the new row if the operation changed it.
 *
 * @param row - Undefined if the key was never written.
 * @param now - When the store accepted the operation, in simulated µs on its wall clock.
 */
export function execute(
  row: Row | undefined,
  { f, value }: Operation,
  now: Micros,
): { readonly result: Result; readonly written: Row | null } {
  const version = row?.version ?? 0;
  if (f === "read") return { result: success(row?.value ?? null, version), written: null };
  const next = f === "take" ? (row?.value ?? value) - 1 : value;
  if (f === "take" && next < 0) return { result: success(SOLD_OUT, version), written: null };
  const written = { value: next, version: Math.max(now, version + 1) };
  return { result: success(next, written.version), written };
}
