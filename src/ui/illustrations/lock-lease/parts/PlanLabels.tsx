import { Chip, useEnvironment } from "../../kit/index.ts";

/** Names the final challenge's choices, above the booth and the bus. The options match final-challenge.md. */
export function PlanLabels({ width }: { readonly width: number }) {
  const { isPlanning, plan } = useEnvironment();
  if (!isPlanning || !plan) return null;
  return (
    <>
      <Chip
        x={10}
        y={64}
        anchor="start"
        text={`Leases kept:\n${plan[2] === 0 ? "in memory" : "on disk"}`}
        hue="blue"
        size={17}
      />
      <Chip
        x={width - 10}
        y={64}
        anchor="end"
        text={`Who checks a write:\n${plan[1] === 0 ? "only the client" : "the storage too"}`}
        hue="blue"
        size={17}
      />
    </>
  );
}
