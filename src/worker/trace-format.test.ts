import { expect, test } from "vitest";
import type { TraceData, TraceEvent, TraceEventType } from "../sim/trace.ts";
import { toExportedEvent } from "./trace-format.ts";

function exported<K extends TraceEventType>(type: K, data: TraceData[K]): string {
  const event = { id: 2, time: 5, type, node: "n1", peer: null, message: 0, cause: 1, data };
  return JSON.stringify(toExportedEvent(event as TraceEvent));
}

/**
 * Builds one expected line of a version 1 trace file. The format is fixed, so never update these lines to match the
 * code.
 */
function line(kind: string, data: string): string {
  return `{"id":2,"time":5,"kind":"${kind}","node":"n1","peer":null,"message":0,"cause":1,"data":${data}}`;
}

test("event types keep their version 1 names", () => {
  expect(exported("stateName", { from: "a", to: "b" })).toBe(line("mode", '{"from":"a","to":"b"}'));
  expect(exported("error", { error: "oops" })).toBe(line("fault", '{"error":"oops"}'));
  expect(exported("crash", null)).toBe(line("crash", "null"));
});

test("a protocol's own fields are exported unchanged", () => {
  expect(exported("log", { name: "won", data: { name: "x", type: "y" } })).toBe(
    line("note", '{"note":"won","about":{"name":"x","type":"y"}}'),
  );
  expect(exported("deliver", { message: { type: "Ping" } })).toBe(
    line("deliver", '{"message":{"type":"Ping"}}'),
  );
});

test("results and annotations keep their version 1 fields", () => {
  const operation = { f: "read" };
  expect(exported("return", { op: 1, operation, outcome: "ok", data: {}, call: 1, began: 0 })).toBe(
    line(
      "return",
      '{"op":1,"operation":{"f":"read"},"outcome":"ok","about":{},"call":1,"began":0}',
    ),
  );
  const result = { verdict: "violated", eli5: "a", guaranteed: false } as const;
  expect(exported("verdict", { monitor: "m", result, guaranteed: false })).toBe(
    line(
      "verdict",
      '{"monitor":"m","finding":{"verdict":"violated","simple":"a","promised":false},"promised":false}',
    ),
  );
  expect(exported("remark", { word: "w", eli5: "a", expert: "b" })).toBe(
    line("remark", '{"word":"w","simple":"a","expert":"b"}'),
  );
});

test("interventions keep their version 1 fields", () => {
  expect(exported("intervention", { what: { type: "set", parameter: "n", value: "3" } })).toBe(
    line("intervention", '{"what":{"do":"set","knob":"n","value":"3"}}'),
  );
  const latency = { type: "fixed", value: 7 } as const;
  expect(exported("intervention", { what: { type: "latency", link: null, latency } })).toBe(
    line(
      "intervention",
      '{"what":{"do":"latency","link":null,"latency":{"kind":"fixed","value":7}}}',
    ),
  );
});
