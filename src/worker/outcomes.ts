/** Derives from the trace how each node's recent requests turned out, so that the canvas can show it at the user. */
import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import type { Answer } from "../sdk/view/parts.ts";
import type { NodeId } from "../sim/behavior.ts";
import { describeOperation, formatValue } from "../sim/operation.ts";
import type { Micros } from "../sim/time.ts";
import type { EventId, TraceData, TraceEvent } from "../sim/trace.ts";
import type { World } from "../sim/world.ts";
import type { Outcomes } from "./messages/frame.ts";

/** The number of outcomes kept for each node, which fills a crowd's grid. */
const KEPT = 40;
/** After a jump in time, this many events are read again to rebuild the outcomes. */
const REACH = 20_000;

export class OutcomeTracker {
  private readonly byNode = new Map<NodeId, Outcomes>();
  private readonly kinds: ReadonlyMap<NodeId, string>;
  private last: EventId = 0;

  constructor(private readonly scenario: LessonScenario) {
    this.kinds = new Map(scenario.nodes.map(({ id, kind }) => [id, kind]));
  }

  /** Returns a node's outcomes. The same object is returned until they change. */
  of(node: NodeId): Outcomes | undefined {
    return this.byNode.get(node);
  }

  /** Reads the trace up to the event `last`. If the playhead `jumped`, the outcomes are rebuilt. */
  advance(trace: { get(id: EventId): TraceEvent | null }, last: EventId, jumped: boolean): void {
    if (jumped || last < this.last) {
      this.byNode.clear();
      this.last = 0;
    }
    for (let id = Math.max(this.last, last - REACH) + 1; id <= last; id++) {
      const event = trace.get(id);
      if (event?.type === "return")
        this.add(
          event.node!,
          event.data.op,
          this.answerOf(event.node!, event.data, event.time - event.data.began),
        );
      else if (event?.type === "remark") this.degrade(event.node!, event.data.word);
    }
    this.last = last;
  }

  /** Takes the outcomes from the nodes themselves, for a run with heavy traffic, which stores no trace. */
  replace({ nodes }: World): void {
    this.byNode.clear();
    for (const { spec, results } of nodes) {
      if (results === null) continue;
      const kept = results.slice(-KEPT);
      const answers = kept.map((result) => this.answerOf(spec.id, result));
      this.byNode.set(spec.id, {
        latest: answers.at(-1)!,
        recent: answers.map(({ service }) => service),
        ops: kept.map(({ op }) => op),
      });
    }
  }

  private add(node: NodeId, op: number, latest: Answer): void {
    const { recent = [], ops = [] } = this.byNode.get(node) ?? {};
    this.byNode.set(node, {
      latest,
      recent: [...recent.slice(1 - KEPT), latest.service],
      ops: [...ops.slice(1 - KEPT), op],
    });
  }

  /** Applies a metric's remark, such as `stale`, to the node's latest answer. */
  private degrade(node: NodeId, note: string): void {
    const known = this.byNode.get(node);
    if (!known) return;
    const service = known.latest.service === "failed" ? "failed" : "degraded";
    this.byNode.set(node, {
      ...known,
      latest: { ...known.latest, service, note },
      recent: known.recent.with(-1, service),
    });
  }

  private answerOf(node: NodeId, result: TraceData["return"], took?: Micros): Answer {
    const renderer = this.scenario.renderers[this.kinds.get(node)!];
    const request = renderer?.request?.(result.operation) ?? describeOperation(result.operation);
    return {
      ...defaultAnswer(result, request, this.scenario.keys.length > 1),
      ...renderer?.answer?.(result, took),
    };
  }
}

function defaultAnswer(result: TraceData["return"], request: string, namesKey: boolean): Answer {
  const { operation, outcome, value, data } = result;
  if (outcome !== "ok") {
    const silent = data?.["answered"] === false;
    const text = silent ? "No answer" : outcome === "fail" ? "Refused" : "Outcome unknown";
    return { service: "failed", text, note: request };
  }
  const subject = namesKey && operation.key !== undefined ? ` ${operation.key} = ` : ": ";
  if (operation.f === "read")
    return { service: "served", text: `Read${subject}${formatValue(value)}` };
  if (operation.f === "write")
    return { service: "served", text: `Saved${subject}${formatValue(operation.value)}` };
  const returned = value === undefined || value === null || value === operation.value;
  const note = `${request}${returned ? "" : `: ${formatValue(value)}`}`;
  return { service: "served", text: "Done", note };
}
