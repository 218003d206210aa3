import { numeral } from "../../../sim/text/plural.ts";
import type { Status } from "../../../worker/messages/frame.ts";
import type { Run } from "../../store/run.ts";
import { formatCost, formatLatency, formatRate, formatShare } from "./format.ts";

function measure(label: string, of: (status: Status) => string) {
  return {
    label,
    help: "Over the whole run so far.",
    of: ({ status }: Run) => (status ? of(status) : "–"),
  };
}

/** The whole-run figures by which two designs are compared. */
export const DESIGN_MEASURES = [
  measure("goodput", ({ total }) => formatRate(total.goodput)),
  measure("p50", ({ total }) => formatLatency(total.p50)),
  measure("p99", ({ total }) => formatLatency(total.p99)),
  measure("errors", ({ total }) => formatShare(total.errorRate)),
  measure("cost per hour", ({ total }) => formatCost(total.cost)),
  ...(["lost-writes", "stale-reads", "double-charges", "oversold"] as const).map((id) =>
    measure(id.replace("-", " "), ({ anomalies }) => numeral(anomalies[id].count)),
  ),
];
