/** Says in plain sentences what a fault does, and picks the lesson that teaches it. */
import { MILLISECOND, SECOND, type Micros } from "#sdk";
import type { Measure } from "../content/goals.ts";
import { componentNamed, labelOf, type Design } from "../design/design.ts";
import { isBroker, isStore, KINDS } from "../design/kinds.ts";
import { DOWNTIME, OUTAGE, SLOWDOWN, type AimedFault } from "./aim.ts";
import { componentOf, type Fault } from "./faults.ts";

const seconds = (time: Micros): string =>
  `${Math.round(time / MILLISECOND) / (SECOND / MILLISECOND)} s`;

/** Returns a sentence such as “At 2.004 s, the primary (db.1) crashes and stays down.” It names nodes by their IDs. */
export function describeFault(design: Design, { fault, at, nodes }: AimedFault): string {
  const component = componentNamed(design, componentOf(fault))!;
  const label = labelOf(component);
  const node = nodes.at(-1)!;
  const role = "target" in fault ? fault.target.role : "instance";
  const titles =
    component.kind === "sql"
      ? { leader: "the primary", follower: "a replica" }
      : { leader: "the leader", follower: "a follower" };
  const subject = role === "instance" ? node : `${titles[role]} (${node})`;
  const span = `for ${seconds(OUTAGE)}`;
  const events: Record<Fault["type"], string> = {
    crash: `${subject} crashes and stays down`,
    restart: `${subject} crashes, and it restarts ${seconds(DOWNTIME)} later`,
    pause: `${subject} freezes ${span}`,
    isolate: `${subject} is cut off from the rest of its cluster ${span}`,
    cut: `the link between ${nodes[0]} and ${subject} is cut ${span}`,
    slow: `${label} becomes ${SLOWDOWN} times slower ${span}`,
    region: `the region ${label} is cut off from everything else ${span}`,
  };
  return `At ${seconds(at)}, ${events[fault.type]}.`;
}

/** Returns the ID of the lesson that explains how these faults can violate a goal with this measure, or null. */
export function lessonFor(
  design: Design,
  faults: readonly Fault[],
  measure: Measure,
): string | null {
  if (measure === "double-charges") return "exactly-once";
  const fault = faults.at(-1);
  if (fault === undefined) return measure === "oversold" ? "isolation" : null;
  const { kind } = componentNamed(design, componentOf(fault))!;
  const isPartition = fault.type === "isolate" || fault.type === "region";
  if (measure === "lost-writes" || measure === "oversold") {
    if (isPartition) return "split-brain";
    if (kind === "worker" || isBroker(kind)) return "message-queue";
    return measure === "oversold" && !isStore(kind) ? "isolation" : "primary-backup";
  }
  if (isPartition) return "cap";
  if (fault.type === "slow") return "circuit-breaker";
  if (fault.type === "pause" || fault.type === "cut") return "failure-detection";
  if (kind === "raft") return "raft-election";
  if (kind === "external") return "circuit-breaker";
  return kind === "service" ? "load-balancing" : KINDS[kind].lesson;
}
