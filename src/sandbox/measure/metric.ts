/** Connects the tally to the simulator. The metric's values cover the whole run, and the terminal reports them. */
import type { MetricValue, VisualMetric } from "#sdk";
import { ANOMALIES, type Anomaly } from "./anomalies.ts";
import { statusOf } from "./status.ts";
import { Tally } from "./tally.ts";

const ANOMALY_LABELS: Readonly<Record<Anomaly, string>> = {
  "lost-writes": "Lost writes",
  "stale-reads": "Stale reads",
  "double-charges": "Double charges",
  oversold: "Oversold",
};

function value(
  id: string,
  label: string,
  measured: number | null,
  unit: MetricValue["unit"] = "",
): MetricValue {
  return { id, label, value: measured, unit, tone: "plain" };
}

export const measurements: VisualMetric<Tally> = {
  id: "sandbox",
  current: true,
  start: () => new Tally(),
  observe(tally, step, world) {
    tally.observe(step, world);
    return tally;
  },
  read(tally, world) {
    const { total, anomalies, messages } = statusOf(world);
    const wrongAnswers = tally.wrongAnswers.map((answer) => ({ ...answer, note: "wrong" }));
    return [
      { ...value("goodput", "Goodput (per second)", total.goodput), wrongAnswers },
      value("latency-mean", "Mean latency", total.mean, "ms"),
      value("latency-p50", "p50 latency", total.p50, "ms"),
      value("latency-p99", "p99 latency", total.p99, "ms"),
      value("error-rate", "Error rate (0 to 1)", total.errorRate),
      value("cost", "Cost (dollars per hour)", total.cost),
      ...ANOMALIES.map((id): MetricValue => ({
        ...value(id, ANOMALY_LABELS[id], anomalies[id].count),
        tone: anomalies[id].count > 0 ? "bad" : "plain",
      })),
      ...(messages === null
        ? []
        : [
            value("messages-processed", "Messages processed", messages.processed),
            value("processed-twice", "Messages processed twice", messages.twice),
            value("out-of-order", "Messages processed out of order", messages.outOfOrder),
            value("dead-letters", "Dead letters", messages.deadLetters),
            value("delivery-p99", "p99 delivery delay", messages.p99Delay, "ms"),
          ]),
      ...Object.entries(total.components).flatMap(([name, { calls, hitRate, utilization }]) => [
        value(`${name}.calls`, `Calls at ${name}`, calls),
        ...(hitRate === null
          ? []
          : [value(`${name}.hit-rate`, `Hit rate of ${name} (0 to 1)`, hitRate)]),
        ...(utilization === null
          ? []
          : [value(`${name}.utilization`, `Utilization of ${name} (0 to 1)`, utilization)]),
      ]),
    ];
  },
};
