/** The props of the street: a calendar page, a cake, and a vector's row of cells. Each is centered on the origin. */
import {
  At,
  color,
  EDGE,
  hueOf,
  SCENERY,
  shade,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Hue,
} from "../../kit/index.ts";

interface Dated {
  readonly value: string;
  /** The number of the write. */
  readonly number?: number | undefined;
}

/** Draws a page of a calendar, 46 units square, with the write's number at the top. */
export function Page({ value, number }: Dated) {
  const hue = value === "?" ? "gray" : hueOf(value);
  return (
    <>
      <g strokeWidth={1.3} style={{ stroke: EDGE }}>
        <rect x={-23} y={-23} width={46} height={46} rx={4} style={{ fill: tint(hue, 0.14) }} />
        <path d="M-23 -6 V-19 q0 -4 4 -4 H19 q4 0 4 4 V-6 Z" style={{ fill: shade(hue) }} />
        <path d="M-16 -26 v7 M16 -26 v7" strokeWidth={2.4} />
      </g>
      {number !== undefined && <Text y={-14} text={`#${number}`} size={13} fill={SURFACE} />}
      <Text y={9} text={value} size={value.length > 3 ? 13 : 17} weight={800} />
    </>
  );
}

/** Draws a cake with its delivery day on its side. */
export function Cake({ value, number }: Dated) {
  return (
    <>
      <g strokeWidth={1.3} style={{ stroke: EDGE }}>
        <rect
          x={-20}
          y={-6}
          width={40}
          height={28}
          rx={4}
          style={{ fill: tint(hueOf(value), 0.35) }}
        />
        <path
          d="M-20 1 v-4 q0 -4 4 -4 h32 q4 0 4 4 v4 q-5 5 -10 0 q-5 5 -10 0 q-5 5 -10 0 q-5 5 -10 0 M-14 -7 v-8 M14 -7 v-8"
          style={{ fill: SURFACE }}
        />
        {[-14, 14].map((x) => (
          <circle key={x} cx={x} cy={-18} r={2.6} style={{ fill: SCENERY.sun }} />
        ))}
        <path d="M-23 23 h46" strokeWidth={2.4} />
      </g>
      {number !== undefined && <Text y={-16} text={`#${number}`} size={13} />}
      <Text y={13} text={value} size={13} />
    </>
  );
}

/** Draws the ticket that a session's vector is written on. */
export function Ticket() {
  return (
    <path
      d="M-58 -15 H58 v10 a5 5 0 0 0 0 10 v10 H-58 v-10 a5 5 0 0 0 0 -10 Z"
      strokeWidth={1.3}
      style={{ fill: SCENERY.sun, stroke: EDGE }}
    />
  );
}

interface VectorProps {
  readonly ids: readonly string[];
  /** Null if the learner can't know it. */
  readonly vector: Readonly<Record<string, number>> | null;
  /** The colors of the entries that are being compared. */
  readonly hues: Readonly<Record<string, Hue>>;
}

const VECTOR_WIDTH = 102;

/** Draws a cell for each server, so that a token lines up under a version vector. A child sees the highest number. */
export function Vector({ ids, vector, hues }: VectorProps) {
  const { isForChild } = useEnvironment();
  const cells = isForChild
    ? [
        {
          text: `note ${Math.max(0, ...Object.values(vector ?? {}))}`,
          hue: Object.values(hues)[0],
          isSet: true,
        },
      ]
    : ids.map((id) => ({
        // Three digits leave no room for the server's name.
        text: `${(vector?.[id] ?? 0) > 99 ? "" : `${id} `}${vector ? (vector[id] ?? 0) : "?"}`,
        hue: hues[id],
        isSet: Boolean(vector?.[id]),
      }));
  const step = VECTOR_WIDTH / cells.length;
  return cells.map(({ text, hue, isSet }, i) => (
    <At key={i} x={step * (i + 0.5) - VECTOR_WIDTH / 2}>
      <rect
        x={1.5 - step / 2}
        y={-9.5}
        width={step - 3}
        height={19}
        rx={3}
        style={{ fill: hue ? shade(hue) : SURFACE, stroke: color(isSet ? "ink" : "gray") }}
      />
      <Text text={text} size={13} weight={isSet ? 800 : 450} {...(hue && { fill: SURFACE })} />
    </At>
  ));
}
