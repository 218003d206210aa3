import type { SharedObject } from "../sim/scenario.ts";
import type { Recording } from "./recording.ts";

/** Returns the initial values of a recording's registers, expressed as write operations. */
export function initialOf({ header, entries }: Recording): NonNullable<SharedObject["initially"]> {
  if (header.initial === undefined) return [];
  const keys = new Set(
    entries.flatMap((entry) => (entry.kind === "operation" ? [entry.operation.key] : [])),
  );
  return [...keys].map((key) => ({
    operation: { f: "write", ...(key !== undefined && { key }), value: header.initial },
  }));
}
