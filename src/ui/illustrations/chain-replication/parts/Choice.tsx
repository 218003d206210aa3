import { Chip, useEnvironment } from "../../kit/index.ts";

/** These match the options of the third question in final-challenge.md. */
const DISTANCES = [20, 40, 90];
const SERVERS = [...DISTANCES.map((ms, i) => `n${i + 1}, ${ms} ms away`), "random"];

/** Returns how far Bob is from the server at this position in the chain, in ms. */
export const distanceTo = (position: number) => DISTANCES[position] ?? 200;

/** Names Bob's server in the bottom right corner of a wide picture, while the learner can choose it. */
export function Choice({ width, height }: Record<"width" | "height", number>) {
  const { actionOn, isPlanning, plan } = useEnvironment();
  if (!isPlanning || !actionOn({ type: "node", id: "n1" }) || width < 500) return null;
  return (
    <Chip
      x={width - 14}
      y={height - 22}
      anchor="end"
      text={`c2’s server: ${SERVERS[plan?.[2] ?? 0]}`}
      hue="blue"
      size={18}
    />
  );
}
