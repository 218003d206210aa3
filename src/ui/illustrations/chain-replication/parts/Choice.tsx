import { Chip, useEnvironment } from "../../kit/index.ts";

/** These match the options of the third question in final-challenge.md. */
const SERVERS = ["n1, 20 ms away", "n2, 40 ms away", "n3, 90 ms away", "random"];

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
