import type { Street } from "../../../../protocols/two-phase-commit/street.ts";
import { Arrow, At, Chip, useEnvironment, type PictureProps } from "../../kit/index.ts";
import { useBorder } from "./Sides.tsx";

const PHASES = ["Phase 1: vote", "Phase 2: decide"];

/** Shows the running coordinator's phase on the road, unless something else needs that space. */
export function PhaseSigns(props: PictureProps<Street>) {
  const { facts, width, height, deciding } = props;
  const isSplit = useBorder(props) !== null;
  const { isForChild, nodeOf } = useEnvironment();
  const { log, isDown, isLab, hasPeers, shops } = facts;
  const visitor = nodeOf("c2");
  if (isLab || isSplit || hasPeers || visitor?.outcomes || visitor?.waitingSince) return null;
  if (
    isForChild ||
    isDown ||
    deciding !== null ||
    log.length === 0 ||
    shops.some(({ isMissing }) => isMissing)
  )
    return null;
  const current = log.at(-1) === "started" ? 0 : 1;
  return (
    <At x={width / 2} y={height - 28}>
      <Arrow from={[-16, 0]} to={[16, 0]} />
      {PHASES.map((text, i) => (
        <Chip
          key={text}
          x={i === 0 ? -24 : 24}
          anchor={i === 0 ? "end" : "start"}
          text={text}
          width={0.3 * width}
          hue={i === current ? "indigo" : "gray"}
          look={i === current ? "solid" : "open"}
          size={width > 500 ? 18 : 13}
        />
      ))}
    </At>
  );
}
