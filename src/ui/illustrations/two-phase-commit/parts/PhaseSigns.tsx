import type { Street } from "../../../../protocols/two-phase-commit/street.ts";
import { Arrow, At, Chip, Panel, type PictureProps } from "../../kit/index.ts";

/** Shows the coordinator's phase on the road. Later phases have no names yet, because questions ask about them. */
export function PhaseSigns({ facts: { log, hasPreCommit }, width, height }: PictureProps<Street>) {
  const phases = hasPreCommit ? ["vote", "pre-commit", "decide"] : ["vote", "decide"];
  const current = log.length === 1 ? "vote" : log.at(-1) === "pre-commit" ? "pre-commit" : "decide";
  const [step, isWide] = [0.28 * width, width > 500];
  const gap = isWide ? 40 : 16;
  const span = step * phases.length - gap + 14;
  const signs = phases.map((phase, i) => (
    <At key={phase} x={width / 2 + step * (i - (phases.length - 1) / 2)} y={height - 28}>
      {i > 0 && isWide && <Arrow from={[-step / 2 - 14, 0]} to={[-step / 2 + 14, 0]} />}
      <Chip
        text={`Phase ${i + 1}${isWide && i <= phases.indexOf(current) ? `: ${phase}` : ""}`}
        width={step - gap}
        hue={phase === current ? "indigo" : "gray"}
        look={phase === current ? "solid" : "open"}
        size={isWide ? 15 : 13}
      />
    </At>
  ));
  return (
    <>
      <Panel x={(width - span) / 2} y={height - 46} width={span} height={36} />
      {signs}
    </>
  );
}
