/** A line of requests, with one bar for each. The bars get thinner when the line runs out of room. */
import { color, Explained } from "../../kit/index.ts";
import { hueAt } from "./props.tsx";

interface Props {
  /** Each entry says whether that request is an order instead of a page view. */
  readonly areOrders: readonly boolean[];
  readonly width: number;
}

export function Requests({ areOrders, width }: Props) {
  const pitch = width / Math.max(areOrders.length, width > 150 ? 18 : 14);
  return areOrders.map((isOrder, i) => (
    <Explained
      key={i}
      as={isOrder ? "Blue: an order" : "Purple: a page view"}
      forChild={isOrder ? "Blue: someone wants lunch" : "Purple: someone wants a balloon"}
    >
      <rect
        x={i * pitch}
        width={0.75 * pitch}
        height={16}
        rx={2}
        style={{ fill: color(hueAt(isOrder ? "pay" : "recs")) }}
      />
    </Explained>
  ));
}
