import {
  At,
  color,
  SURFACE,
  EDGE,
  Envelope,
  Head,
  Mark,
  SCENERY,
  tint,
  useEnvironment,
  type Hue,
} from "../../kit/index.ts";
import { Tree } from "./Playground.tsx";

interface MessengerProps {
  readonly hue: Hue;
  /** 1 to run to the right, and -1 to run to the left. */
  readonly direction: number;
  readonly isCaptured?: boolean;
  readonly hasArrived?: boolean;
  /** Whether he's waiting with a note for a general who has crashed. */
  readonly isUnread?: boolean;
}

/** Draws a runner with a note, standing on the origin. In the child's story, it's a paper airplane. */
export function Messenger({ hue, direction, isCaptured, hasArrived, isUnread }: MessengerProps) {
  const { isForChild } = useEnvironment();
  const outline = { stroke: EDGE, strokeWidth: 2 };
  return (
    <g transform={`scale(${direction} 1)`}>
      {isForChild ? (
        <path
          d="M-18 -32 L20 -22 L-14 -10 L-9 -21 Z M-9 -21 L20 -22"
          {...outline}
          style={{ fill: `light-dark(${tint(hue, 0.4)}, ${color(hue)})` }}
        />
      ) : (
        <>
          <path
            d={
              isCaptured || hasArrived || isUnread
                ? "M-3 0 V-14 M3 0 V-14"
                : "M-12 -5 L-5 -4 L-1 -14 L8 -9 L7 0"
            }
            fill="none"
            {...outline}
          />
          <rect
            x={-6}
            y={-27}
            width={13}
            height={16}
            rx={5}
            {...outline}
            style={{ fill: tint(hue, 0.75) }}
          />
          <Head
            x={1}
            y={-35}
            size={19}
            look={5}
            mood={isCaptured ? "sad" : hasArrived ? "happy" : isUnread ? "worried" : "neutral"}
          />
          {!isCaptured && <Envelope x={17} y={-22} size={18} hue={hue} />}
        </>
      )}
    </g>
  );
}

/** Draws the captured copies of one message in rows, in one cage. Paper airplanes are stuck in a tree. */
export function Captives({ count, ...messenger }: MessengerProps & { readonly count: number }) {
  const { isForChild } = useEnvironment();
  const [perRow, across, up] = isForChild ? [3, 34, 15] : [5, 23, 50];
  const [columns, rows] = [Math.min(count, perRow), Math.ceil(count / perRow)];
  const half = (columns * across) / 2;
  const bars = (gaps: number, reach: number) =>
    Array.from(
      { length: gaps + 1 },
      (_, i) => `M${reach * ((2 * i) / gaps - 1)} 0 V${-rows * up}`,
    ).join(" ");
  const wall = half + 7;
  return (
    <>
      {isForChild ? (
        <Tree half={half} height={rows * up + 6} />
      ) : (
        <g stroke={EDGE} strokeWidth={1.2}>
          <rect
            x={-wall}
            y={-rows * up}
            width={2 * wall}
            height={rows * up}
            style={{ fill: tint("gray", 0.25) }}
          />
          <path d={bars(3 * columns + 2, wall)} opacity={0.6} />
        </g>
      )}
      {Array.from({ length: count }, (_, i) => (
        <At
          key={i}
          x={((i % perRow) + 0.5) * across - half}
          y={-Math.floor(i / perRow) * up - (isForChild ? 8 : 0)}
        >
          <Messenger {...messenger} isCaptured />
        </At>
      ))}
      {!isForChild && (
        <g stroke={EDGE} strokeWidth={1.6} style={{ fill: SCENERY.wood }}>
          <path d={bars(columns, half)} />
          {Array.from({ length: rows + 1 }, (_, i) => (
            <rect key={i} x={-wall - 2} y={-i * up - 2} width={2 * wall + 4} height={5} />
          ))}
        </g>
      )}
      {!isForChild && <Mark kind="cross" x={wall} y={-rows * up} size={17} />}
    </>
  );
}

/** Draws the barrier on a cut road, standing on the origin. */
export function Roadblock() {
  return (
    <g stroke={EDGE} strokeWidth={1.8}>
      <path d="M-20 0 L-14 -30 L-8 0 M8 0 L14 -30 L20 0" fill="none" />
      <rect x={-28} y={-30} width={56} height={13} rx={2} style={{ fill: SURFACE }} />
      <path
        d="M-22 -17 l8 -13 h9 l-8 13 Z M-3 -17 l8 -13 h9 l-8 13 Z"
        style={{ fill: color("bad") }}
      />
    </g>
  );
}
