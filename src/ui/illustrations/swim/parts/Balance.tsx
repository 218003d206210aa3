/** Two updates on a balance, on which the winner sinks. */
import type { Weighing } from "../../../../protocols/swim/close-ups.ts";
import { At, EDGE, Mark, Panel, SCENERY, Text } from "../../kit/index.ts";
import { HUES, STATUS_NAMES } from "./hues.ts";

const ARM = 105;
/** How far the winner sinks, and the matching angle of the beam, in degrees. */
const [DROP, TILT] = [16, 8.7];

export function Balance({ stories, winner }: Pick<Weighing, "stories" | "winner">) {
  const lean = winner === null ? 0 : 2 * winner - 1;
  const numbers = stories.map(({ incarnation }) => incarnation);
  const hasAges = winner !== null && numbers[0] !== numbers[1];
  return (
    <g>
      <g strokeWidth={2} style={{ fill: SCENERY.wood, stroke: EDGE }}>
        <path d="M0 0 L20 29 H-20 Z" />
        <At rotate={lean * TILT}>
          <rect x={-ARM - 40} y={-4} width={2 * ARM + 80} height={8} rx={4} />
        </At>
      </g>
      {stories.map(({ source, status, incarnation }, i) => (
        <At key={i} x={(2 * i - 1) * ARM} y={(2 * i - 1) * lean * DROP - 11}>
          <Text y={-68} text={source} />
          <Panel x={-48} y={-56} width={96} height={56} hue={HUES[status]} />
          <Text y={-43} text={STATUS_NAMES[status]} hue={HUES[status]} />
          <Text x={hasAges ? -26 : 0} y={-19} text={`#${incarnation}`} size={hasAges ? 24 : 26} />
          {hasAges && (
            <Text
              x={13}
              y={-18}
              text={incarnation === Math.max(...numbers) ? "newer" : "older"}
              size={13}
            />
          )}
          {winner !== null && <Mark x={48} y={-22} kind={winner === i ? "check" : "cross"} />}
        </At>
      ))}
    </g>
  );
}
