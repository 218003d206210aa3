import type { SharedObject } from "../sim/scenario.ts";
import type { Recording } from "./recording.ts";

/** What a recording's registers held at first, as the writes that would have made it so. */
export function initialOf({ header, entries }: Recording): NonNullable<SharedObject["initially"]> {
  if (header.initial === undefined) return [];
  const keys = new Set(
    entries.flatMap((entry) => (entry.kind === "operation" ? [entry.operation.key] : [])),
  );
  return [...keys].map((key) => ({
    operation: { f: "write", ...(key !== undefined && { key }), value: header.initial },
  }));
}
