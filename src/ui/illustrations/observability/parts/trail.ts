/** The rules of the case board, which leads from a metric to a trace and then to a log line. */
import type { Order } from "../../../../protocols/observability/rooms.ts";

/** The seconds that each of the metric's columns covers. */
export const PERIOD = 3;
const COLUMNS = 5;

export const periodsOf = (orders: readonly Order[]): Order[][] =>
  Array.from({ length: COLUMNS }, (_, i) =>
    orders.filter(({ second }) => Math.floor(second / PERIOD) === i),
  );

/** Returns the order that a column opens, which is a failed one if it has any. */
export const exampleOf = (orders: readonly Order[]): Order | undefined =>
  orders.findLast(({ outcome }) => outcome === "failed") ?? orders[0];

/** Returns the detective's remark on the order and the span that the learner picked. */
export function adviceOn(order: Order | undefined, service: string | undefined): string {
  if (!order) return "When did orders fail? Click that column.";
  if (order.outcome !== "failed") return "This order went through. Find one that failed.";
  if (!service) return "Where does the error start? Click that span.";
  if (order.lines.some((line) => line.service === service && line.isCause)) return "Case closed!";
  return order.tracks.some((track) => track.service === service && track.failed)
    ? "It blames the service that it called. Go deeper!"
    : "That span didn’t fail. Try a red one.";
}
