import type { Run } from "../sim/run.ts";
import type { TraceEvent } from "../sim/trace.ts";
import { valueIn } from "./online/history.ts";
import type { ClientOperation } from "./formats/client-operations.ts";

/**
 * Returns a run's client operations so far, translated for the checker's models and preceded by the operations that set
 * up the initial state.
 */
export function historyIn(run: Run): ClientOperation[] {
  const { initially = [], asModeled } = run.scenario.object ?? {};
  const before = initially.map((item): ClientOperation => ({
    client: null,
    ...item,
    called: 0,
    returned: 0,
    outcome: "ok",
  }));
  const requested = operationsIn(run.history());
  return [
    ...before,
    ...(asModeled
      ? requested.map((op) => ({ ...op, operation: asModeled(op.operation, op.client!) }))
      : requested),
  ];
}

/** Extracts the client operations from trace events, in call order, including those that are still pending. */
export function operationsIn(events: Iterable<TraceEvent>): ClientOperation[] {
  const found = new Map<number, ClientOperation>();
  for (const event of events) {
    if (event.type === "call" && event.node !== null) {
      found.set(event.id, {
        client: event.node,
        operation: event.data.operation,
        called: event.time,
        returned: null,
        outcome: null,
        events: [event.id, null],
      });
    } else if (event.type === "return") {
      const { call, outcome } = event.data;
      const value = valueIn(event.data);
      const open = found.get(call);
      if (!open) continue;
      const answer = value === undefined ? {} : { value };
      const events = [call, event.id] as const;
      found.set(call, { ...open, returned: event.time, outcome, ...answer, events });
    }
  }
  return [...found.values()];
}
