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

interface StampedEvent {
  readonly value: string;
  /** The number of the write, and the server that gave it that number. */
  readonly number?: number;
  readonly by?: string;
}

/** Returns a function that names a write, such as A2. A child sees only its number. */
export function useWriteName(): (by: string | undefined, number: number) => string {
  const { isForChild, nameOf } = useEnvironment();
  return (by, number) =>
    `${isForChild || by === undefined || number > 99 ? "#" : nameOf(by)}${number}`;
}

/** The color of the ground, which is a lawn in the dark theme because dark sand looks like mud. */
export const GROUND = `light-dark(${SCENERY.sand}, ${SCENERY.hill})`;

/** The emblems of the write vector and the read vector. */
export const ICONS = { write: "fountain-pen", read: "eyes" };

/** Draws a page of a calendar, 46 units square, with the write's number at the top. */
export function Page({ value, number, by }: StampedEvent) {
  const nameWrite = useWriteName();
  const hue = value === "?" ? "gray" : hueOf(value);
  return (
    <>
      <g strokeWidth={1.3} style={{ stroke: EDGE }}>
        <rect x={-23} y={-23} width={46} height={46} rx={4} style={{ fill: tint(hue, 0.14) }} />
        <path d="M-23 -6 V-19 q0 -4 4 -4 H19 q4 0 4 4 V-6 Z" style={{ fill: shade(hue) }} />
        <path d="M-16 -26 v7 M16 -26 v7" strokeWidth={2.4} />
      </g>
      {number !== undefined && (
        <Text y={-14} text={nameWrite(by, number)} size={13} fill={SURFACE} />
      )}
      <Text y={9} text={value} size={value.length > 3 ? 13 : 17} weight={800} />
    </>
  );
}

/** Draws a calendar page that is 34 units wide, with its key at the top. */
export function NarrowPage({ name, value }: { name: string; value: string | undefined }) {
  const hue = value === undefined ? "gray" : hueOf(value);
  return (
    <>
      <g style={{ stroke: EDGE }}>
        <rect x={-17} y={-28} width={34} height={55} rx={3} style={{ fill: tint(hue, 0.14) }} />
        <path d="M-17 -10 V-25 q0 -3 3 -3 H14 q3 0 3 3 V-10 Z" style={{ fill: shade(hue) }} />
      </g>
      <Text y={-19} text={name} size={13} weight={500} fill={SURFACE} />
      <Text y={9} text={value?.replace(" ", "\n") ?? "–"} size={13} weight={800} />
    </>
  );
}

/** Draws a cake with its delivery day on its side. */
export function Cake({ value, number, by }: StampedEvent) {
  const nameWrite = useWriteName();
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
          d="M-20 1 v-4 q0 -4 4 -4 h32 q4 0 4 4 v4 q-5 5 -10 0 q-5 5 -10 0 q-5 5 -10 0 q-5 5 -10 0"
          style={{ fill: SURFACE }}
        />
        {[-14, 14].map((x) => (
          <At key={x} x={x}>
            <rect x={-1.8} y={-16} width={3.6} height={9} style={{ fill: SCENERY.velvet }} />
            <path
              d="M0 -26 q6 9 0 9 q-6 0 0 -9"
              style={{ fill: color("orange"), stroke: "none" }}
            />
          </At>
        ))}
        <path d="M-23 23 h46" strokeWidth={2.4} />
      </g>
      {number !== undefined && <Text y={-16} text={nameWrite(by, number)} size={13} />}
      <Text y={13} text={value} size={13} />
    </>
  );
}

/** Draws the ticket that a session's vector is written on. */
export function Ticket({ isRead = false }: { readonly isRead?: boolean }) {
  return (
    <path
      d="M-58 -12 H58 v8 a4 4 0 0 0 0 8 v8 H-58 v-8 a4 4 0 0 0 0 -8 Z"
      strokeWidth={1.3}
      style={{ fill: isRead ? tint("cyan", 0.55) : SCENERY.sun, stroke: EDGE }}
    />
  );
}

/** Draws the stick that a client holds its tokens up on. */
export function Stick({ x, top, bottom }: { x: number; top: number; bottom: number }) {
  return (
    <rect
      x={x - 3}
      y={top}
      width={6}
      height={bottom - top}
      rx={3}
      strokeWidth={1.5}
      style={{ fill: SCENERY.wood, stroke: EDGE }}
    />
  );
}

interface VectorProps {
  readonly ids: readonly string[];
  readonly vector: Readonly<Record<string, number>>;
  /** The colors of the entries that are being compared. */
  readonly hues: Readonly<Record<string, Hue>>;
}

const VECTOR_WIDTH = 102;

/** Draws a cell for each server, so that a token lines up under a version vector. A child sees the highest number. */
export function Vector({ ids, vector, hues }: VectorProps) {
  const { isForChild, nameOf } = useEnvironment();
  const cells = isForChild
    ? [
        {
          text: `note ${Math.max(0, ...Object.values(vector))}`,
          hue: Object.values(hues)[0],
          isSet: true,
        },
      ]
    : ids.map((id) => ({
        // Three digits leave no room for the server's name.
        text: `${(vector[id] ?? 0) > 99 ? "" : nameOf(id)}${vector[id] ?? 0}`,
        hue: hues[id],
        isSet: Boolean(vector[id]),
      }));
  const step = VECTOR_WIDTH / cells.length;
  return cells.map(({ text, hue, isSet }, i) => (
    <At key={i} x={step * (i + 0.5) - VECTOR_WIDTH / 2} opacity={isSet || hue ? 1 : 0.6}>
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
