/** A channel, drawn as a one-way glass pipe through which coins and markers roll. */
import type { Inlet } from "../../../../protocols/global-snapshot/town.ts";
import {
  along,
  At,
  Chip,
  color,
  EDGE,
  SCENERY,
  shade,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Point,
  type Traveler,
} from "../../kit/index.ts";

const HUES = { idle: "gray", recording: "orange", closed: "good" } as const;

function Coin({ text, radius }: { readonly text: string; readonly radius: number }) {
  return (
    <>
      <circle
        r={radius}
        strokeWidth={2.5}
        style={{ fill: SCENERY.sun, stroke: color("warning") }}
      />
      <Text text={text} size={Math.max(13, radius)} weight={800} />
    </>
  );
}

/** Draws a marker as a purple camera, which tells its receiver to take a photo. For a child, it's a note. */
function Marker({ radius }: { readonly radius: number }) {
  const { isForChild } = useEnvironment();
  return (
    <At scale={radius / 16}>
      <path
        d={isForChild ? "M-17 -13 H17 V13 H-17 Z" : "M-18 -10 H-8 L-5 -15 H5 L8 -10 H18 V14 H-18 Z"}
        strokeWidth={2}
        style={{ fill: shade("purple"), stroke: SURFACE }}
      />
      <path
        d={isForChild ? "M-13 -9 L0 3 L13 -9" : "M-7 2 a7 7 0 1 0 14 0 a7 7 0 1 0 -14 0"}
        strokeWidth={2.5}
        style={{ fill: "none", stroke: SURFACE }}
      />
    </At>
  );
}

interface PipeProps {
  readonly from: Point;
  readonly to: Point;
  readonly inlet: Inlet;
  readonly radius: number;
}

/** Draws an empty pipe, in the color of its state. */
export function Pipe({ from, to, inlet, radius }: PipeProps) {
  const angle = (180 / Math.PI) * Math.atan2(to[1] - from[1], to[0] - from[0]);
  const d = `M${from.join(" ")} L${to.join(" ")}`;
  const isIdle = inlet.state === "idle";
  return (
    <>
      <path
        d={d}
        strokeWidth={1.7 * radius + 4}
        style={{ stroke: isIdle ? EDGE : color(HUES[inlet.state]) }}
      />
      <path
        d={d}
        strokeWidth={1.7 * radius}
        style={{ stroke: isIdle ? SURFACE : tint(HUES[inlet.state], 0.2) }}
      />
      {[0.12, 0.31, 0.5, 0.69, 0.88].map((t) => (
        <path
          key={t}
          d="M-3 -5 L3 0 L-3 5"
          transform={`translate(${along(from, to, t).join(" ")}) rotate(${angle})`}
          strokeWidth={2.5}
          style={{ fill: "none", stroke: color(isIdle ? "gray" : HUES[inlet.state]), opacity: 0.6 }}
        />
      ))}
    </>
  );
}

interface ContentsProps extends PipeProps {
  readonly messages: readonly Traveler[];
  readonly isBrief: boolean;
  /** Leaves out the count, which a role-play may be asking for. */
  readonly isAsking: boolean;
}

/** Draws what's in a pipe, and beside its mouth, what the receiver has recorded for it. */
export function Contents({ from, to, inlet, radius, messages, isBrief, isAsking }: ContentsProps) {
  const length = Math.hypot(to[0] - from[0], to[1] - from[1]);
  const edge = (0.5 * radius) / length;
  const { state, coins, waiting } = inlet;
  const isLevel = from[1] === to[1];
  const t = 1 - (isLevel ? (isBrief ? 50 : 90) / length : 0.3);
  const [x, y] = along(
    from,
    to,
    t,
    (radius + (isLevel ? 12 : isBrief ? 20 : 36)) / (4 * t * (1 - t)),
  );
  const word = state === "closed" ? "closed" : "recording";
  return (
    <>
      {waiting > 0 && (
        <At x={to[0]} y={to[1]}>
          <Coin text="10" radius={radius} />
          <Chip
            x={from[0] < to[0] ? -12 : 12}
            y={-radius - 12}
            text="waits"
            hue="warning"
            look="solid"
            size={13}
          />
        </At>
      )}
      {messages.map(({ id, label, progress }) => {
        const [left, top] = along(from, to, edge + (1 - 2 * edge) * progress);
        return (
          <At key={id} x={left} y={top}>
            {label.startsWith("pay") ? (
              <Coin text={label.replace("pay ", "")} radius={radius} />
            ) : (
              <Marker radius={radius} />
            )}
          </At>
        );
      })}
      {state !== "idle" && waiting === 0 && (
        <Chip
          x={x}
          y={y}
          text={
            isAsking && !isBrief
              ? word
              : isBrief
                ? `${isAsking ? "" : coins}${state === "closed" ? " ✓" : "…"}`
                : `${word}: ${coins}`
          }
          hue={HUES[state]}
          look={coins > 0 ? "solid" : "soft"}
          size={isBrief ? 13 : 14}
        />
      )}
    </>
  );
}
