/** While the learner plans the final challenge, each server wears its daily price. */
import { Chip, useEnvironment } from "../../kit/index.ts";

/** For each option of two questions in final-challenge.md, the servers that it adds, and those that it shuts down. */
const ADDED = [["n4"], ["n4"], ["n4", "n5"], ["n4"], ["n4", "n5"]];
const STOPPED = [[], ["n1", "n2"], ["n2"], ["n1", "n2"]];
const OLD = ["n1", "n2"];

export function Prices({ ids, width, y }: { ids: readonly string[]; width: number; y: number }) {
  const [list = 0, , shutdown = 0] = useEnvironment().plan ?? [];
  const paid = [...OLD, "n3", ...ADDED[list]!].filter((id) => !STOPPED[shutdown]!.includes(id));
  return ids.map((id, i) => (
    <Chip
      key={id}
      x={((i + 0.5) * width) / ids.length}
      y={y}
      text={`$${OLD.includes(id) ? 3 : 1}${width > 500 ? " a day" : ""}`}
      hue={paid.includes(id) ? "warning" : "gray"}
      look={paid.includes(id) ? "solid" : "gone"}
      size={width > 500 ? 19 : 14}
    />
  ));
}
