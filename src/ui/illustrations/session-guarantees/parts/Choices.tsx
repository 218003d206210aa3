/** The places where the learner's server can send a visitor: its window, a bench to wait on, the exit, or an old calendar. */
import { At, Chip, Clickable, EDGE, SCENERY, useEnvironment, type Point } from "../../kit/index.ts";

const AT_WINDOW = ["Answer now", "Accept it now", "Say Sat"];
const ON_BENCH = ["Catch up first", "Wait for A"];
const [REJECT, REPEAT] = ["Reject it", "Say Fri again"];
export const CHOICES = [...AT_WINDOW, ...ON_BENCH, REJECT, REPEAT];

const BENCH = "M-36 -24 h72 v9 h-72 Z M-40 -10 h80 v7 h-80 Z M-32 -3 v9 h5 v-9 M27 -3 v9 h5 v-9";
const DOOR = "M-12 6 v-30 h24 v30 Z M5 -9 h2";
const CALENDAR = "M-15 6 v-28 h30 v28 Z M-15 -14 h30 M-8 -25 v6 M8 -25 v6";

interface ChoicesProps {
  readonly booth: Point;
  readonly bench: Point;
  readonly exit: Point;
  /** The scale of the booth. */
  readonly scale: number;
}

export function Choices({ booth, bench, exit, scale }: ChoicesProps) {
  const { actionOn } = useEnvironment();
  return CHOICES.filter((label) => actionOn({ type: "choice", label })).map((label) => {
    const isWindow = AT_WINDOW.includes(label);
    const isBench = ON_BENCH.includes(label);
    const [x, y] = isWindow ? booth : isBench ? bench : exit;
    return (
      <At key={label} x={x} y={y} scale={isWindow ? scale : Math.min(scale, 1.25)}>
        <Clickable
          subject={{ type: "choice", label }}
          {...(isWindow
            ? { x: -62, y: -95, width: 124, height: 157 }
            : { x: -55, y: -28, width: 110, height: 56 })}
        >
          {!isWindow && (
            <path
              d={isBench ? BENCH : label === REJECT ? DOOR : CALENDAR}
              strokeWidth={1.3}
              style={{ fill: SCENERY.wood, stroke: EDGE }}
            />
          )}
          <Chip y={isWindow ? -80 : 15} text={label} hue="blue" size={13} />
        </Clickable>
      </At>
    );
  });
}
