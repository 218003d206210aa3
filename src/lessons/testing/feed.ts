/** Feeds handwritten events to one monitor, to test situations that take a very long run to reach. */
import type { CheckResult, LessonScenario, NodeId } from "#sdk";
import type { Run } from "../../sim/run.ts";
import { TraceRecord, type TraceEvent, type TraceEventType } from "../../sim/trace.ts";

/** Creates a trace event that happens at `node`, which is also its peer. */
export function traceEvent(type: TraceEventType, node: NodeId, data: unknown): TraceEvent {
  return new TraceRecord(1, 0, type, node, node, 0, 0, data) as TraceEvent;
}

/** Creates the trace event for a log event of `node`. */
export function logEvent(node: NodeId, name: string, data: unknown): TraceEvent {
  return traceEvent("log", node, { name, data });
}

/**
 * Starts a new instance of the monitor with this ID, feeds it one event per step, and returns its result. The world
 * stays as it is at the run's current time.
 */
export function resultAfter(
  { scenario, world }: Run<LessonScenario>,
  id: string,
  events: readonly TraceEvent[],
): CheckResult {
  const monitor = scenario.monitors.find((one) => one.id === id);
  if (!monitor) throw new Error(`there is no monitor “${id}”`);
  let state = monitor.start(world);
  for (const event of events) {
    const step = {
      node: world.node(event.node!),
      before: undefined,
      events: [event],
      replay: null,
    };
    state = monitor.observe(state, step, world);
  }
  return monitor.check(state, world);
}
