/** Says in plain sentences what a fault does, and picks the lesson that teaches it. */
import { MILLISECOND, SECOND, type Micros } from "#sdk";
import type { Measure } from "../content/goals.ts";
import { componentNamed, labelOf, sizeOf, type Design } from "../design/design.ts";
import { isBroker, KINDS } from "../design/kinds.ts";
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
  const component = componentNamed(design, componentOf(fault))!;
  const { kind } = component;
  const isPartition = fault.type === "isolate" || fault.type === "region";
  if (measure === "lost-writes" || measure === "oversold") {
    const hitsPrimary = (kind === "region" ? design.components : [component]).some(
      (one) => one.kind === "sql" && sizeOf(one) > 1,
    );
    if (hitsPrimary) return isPartition ? "split-brain" : "primary-backup";
    if (measure === "oversold") return "isolation";
    // Without a failover, it's a queue or a log that loses confirmed writes.
    return KINDS[design.components.find((one) => isBroker(one.kind))?.kind ?? kind].lesson;
  }
  if (isPartition) return "cap";
  if (fault.type === "slow") return "circuit-breaker";
  if (fault.type === "pause" || fault.type === "cut") return "failure-detection";
  if (kind === "raft") return "raft-election";
  if (kind === "external") return "circuit-breaker";
  return kind === "service" ? "load-balancing" : KINDS[kind].lesson;
}
