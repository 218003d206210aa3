import { EDGE, Emblem } from "../../kit/index.ts";

const HALO = `drop-shadow(0 0 0.7px light-dark(transparent, ${EDGE}))`;

/** Draws a recipe's picture. The grapes get a pale outline in the dark theme, where they would otherwise vanish. */
export function Food(props: Parameters<typeof Emblem>[0]) {
  if (props.name !== "grapes") return <Emblem {...props} />;
  return (
    <g style={{ filter: `${HALO} ${HALO} ${HALO}` }}>
      <Emblem {...props} />
    </g>
  );
}
