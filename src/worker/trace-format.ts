/**
 * Converts trace events to version 1 of the exported trace format. Other programs read these files, so the format keeps its own
 * field names and event types, whatever the simulator calls them.
 */
import type { TraceEvent, TraceEventType } from "../sim/trace.ts";

type Fields = Readonly<Record<string, unknown>>;

const EXPORTED_TYPES: Readonly<Partial<Record<TraceEventType, string>>> = {
  log: "note",
  stateName: "mode",
  error: "fault",
};

/** Returns the object to write for one trace event. Messages, operations, and log data are exported unchanged. */
export function toExportedEvent(event: TraceEvent): Fields {
  return {
    ...renameKeys(event, { type: "kind" }),
    kind: EXPORTED_TYPES[event.type] ?? event.type,
    data: exportedData(event),
  };
}

function exportedData({ type, data }: TraceEvent): unknown {
  switch (type) {
    case "log":
      return renameKeys(data, { name: "note", data: "about" });
    case "return":
      return renameKeys(data, { data: "about" });
    case "remark":
      return renameKeys(data, { eli5: "simple" });
    case "verdict":
      return {
        ...renameKeys(data, { result: "finding", guaranteed: "promised" }),
        finding: renameKeys(data.result, { eli5: "simple", guaranteed: "promised" }),
      };
    case "intervention": {
      const what = renameKeys(data.what, { type: "do", parameter: "knob" });
      if (data.what.type !== "latency") return { ...data, what };
      const latency = renameKeys(data.what.latency, { type: "kind" });
      return { ...data, what: { ...what, latency } };
    }
    default:
      return data;
  }
}

/** Returns a shallow copy with some keys renamed, in the same order. */
function renameKeys(fields: object, names: Readonly<Record<string, string>>): Fields {
  return Object.fromEntries(
    Object.entries(fields).map(([key, value]) => [names[key] ?? key, value]),
  );
}
