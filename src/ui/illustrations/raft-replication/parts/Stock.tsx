/** The rolling stock: a locomotive for a server, and a car for each entry. In the child's story, they're a notebook. */
import type { TourEntry, TourServer } from "../../../../protocols/raft/tour.ts";
import {
  At,
  Chip,
  Clickable,
  color,
  Crown,
  EDGE,
  Head,
  hueOf,
  Mark,
  SCENERY,
  Scenery,
  shade,
  SURFACE,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";

interface Box {
  readonly width: number;
  readonly height: number;
}

function Wheels({ xs, y, r }: { xs: readonly number[]; y: number; r: number }) {
  return xs.map((x) => (
    <circle
      key={x}
      cx={x}
      cy={y}
      r={r}
      strokeWidth={2}
      style={{ fill: SCENERY.metal, stroke: EDGE }}
    />
  ));
}

/** Draws a server, with its name on the cab and its term on the boiler, which has that term’s color. */
export function Engine({
  server: { id, role, term },
  width,
  height,
}: Box & { server: TourServer }) {
  const { isForChild, you } = useEnvironment();
  const [right, low, hue] = [
    width / 2,
    height / 2,
    role === "down" ? "gray" : hueOf(term),
  ] as const;
  const isWide = width > 80;
  const cab = isWide ? 34 : 22;
  const crownX = isForChild ? (isWide ? 20 - right : 0) : right - cab / 2;
  return (
    <Clickable
      subject={{ type: "node", id }}
      x={-right - 3}
      y={-low - 4}
      width={width + 6}
      height={height + 11}
    >
      {isForChild ? (
        <>
          <Head
            id={id}
            x={crownX}
            mood={role === "down" ? "asleep" : "happy"}
            size={0.85 * height}
          />
          {isWide && <Text x={22} text={id} size={15} />}
        </>
      ) : (
        <>
          <g strokeWidth={2} style={{ stroke: EDGE, fill: tint(hue, 0.45) }}>
            {isWide && (
              <path
                d={`M${16 - right} 0 l-4 ${-low} h16 l-4 ${low} M${6 - right} ${low - 10} l-9 13 h18`}
              />
            )}
            <rect
              x={-right + 2}
              y={8 - low}
              width={width - 6}
              height={height - 10}
              rx={isWide ? 12 : 7}
              style={{ fill: tint(hue, 0.2) }}
            />
            <Scenery
              x={right - cab}
              y={-low}
              width={cab}
              height={height - 2}
              rx={4}
              fill={role === "leader" ? SURFACE : SCENERY.stone}
            />
          </g>
          <Wheels xs={[-0.28 * width, 0, 0.3 * width]} y={low + 2} r={isWide ? 5 : 4} />
          <Text x={crownX} y={-1} text={id} size={isWide ? 22 : 16} />
          <Text x={1 - cab / 2} y={2} text={isWide ? `term ${term}` : `t${term}`} size={13} />
        </>
      )}
      {role === "leader" && <Crown x={crownX} y={-low - 4} size={isWide ? 22 : 18} />}
      {role === "down" && !isForChild && <Mark kind="cross" x={right - 2} y={-low} size={17} />}
      {you === id && (
        <Chip x={-cab / 2} y={-low - 8} text="You" hue="blue" look="solid" size={13} />
      )}
    </Clickable>
  );
}

interface CarProps extends Box {
  readonly entry: Pick<TourEntry, "term" | "text">;
  readonly isCommitted: boolean;
  /** Whether the newest leader has a different entry at this index. */
  readonly conflicts: boolean;
  /** Whether losing this entry would be a failure, which makes a conflict red. */
  readonly isPromised?: boolean;
  /** Whether the entry is old news, which keeps its words dark and its body light. */
  readonly isPale?: boolean;
}

/** Draws an entry in its term's color, dashed until the server knows that it's committed. An entry without a booking is a flatcar. */
export function Car({
  entry,
  isCommitted,
  conflicts,
  isPromised,
  isPale,
  width,
  height,
}: CarProps) {
  const { term, text } = entry;
  const { isForChild, measure } = useEnvironment();
  const [right, low, hue] = [width / 2, height / 2, hueOf(term)];
  const isFilled = isCommitted && !isPale;
  const ink = isFilled ? SURFACE : "var(--ink)";
  const isWide = width > 50;
  const isFlat = !isForChild && (text === "no-op" || text === "read");
  const roof = isFlat ? -2 : -low;
  // Only the lab has names that are too long for a car.
  const fits = (size: number) => text.length < 6 || measure(text, size) <= width;
  return (
    <>
      {!isForChild && (
        <>
          <path d={`M${-right} ${low - 2} h-7`} strokeWidth={3} style={{ stroke: EDGE }} />
          <Wheels xs={[-0.3 * width, 0.3 * width]} y={low + 2} r={4.5} />
        </>
      )}
      <rect
        x={-right}
        y={roof}
        width={width}
        height={low - roof}
        rx={5}
        strokeWidth={conflicts ? 3.5 : isPale ? 1.25 : 2}
        strokeDasharray={isCommitted ? undefined : "5 4"}
        style={{
          fill: isFilled ? shade(hue) : tint(hue, isCommitted ? 0.38 : isPale ? 0.06 : 0.2),
          stroke: conflicts ? color(isPromised ? "bad" : "ink") : shade(hue),
        }}
      />
      <Text
        y={isForChild ? 0 : (isWide ? -9 : -7.5) - (isFlat ? 3 : 0)}
        text={fits(13) ? text : `${text.slice(0, 4)}…`}
        size={isWide && !isFlat && !isPale && fits(16) ? 16 : 13}
        fill={isFlat ? "var(--ink)" : ink}
      />
      {!isForChild && (
        <Text y={7.5} text={`${isWide ? "term " : "t"}${term}`} size={13} weight={500} fill={ink} />
      )}
    </>
  );
}

/** Draws an erased booking as a derailed car with its wheels in the air. */
export function Wreck({ text, hue, size }: { text: string; hue: "bad" | "gray"; size: number }) {
  return (
    <At y={3} rotate={-12}>
      {!useEnvironment().isForChild && (
        <Wheels xs={[-16, 16]} y={text.includes("\n") ? -21 : -16} r={5} />
      )}
      <Chip text={text} hue={hue} look="solid" size={size} />
    </At>
  );
}

/** Draws a covered wagon, which hides a log that the learner can't know. */
export function Covered({ width, height }: Box) {
  return (
    <>
      <path
        d={`M${-width / 2} ${height / 2} v${14 - height} q0 -16 16 -16 h${width - 32} q16 0 16 16 v${height - 14} Z`}
        strokeWidth={2}
        style={{ fill: SCENERY.stone, stroke: EDGE }}
      />
      <Wheels xs={[14 - width / 2, width / 2 - 14]} y={height / 2 + 2} r={4} />
      <Text text={width > 90 ? "log unknown" : "?"} />
    </>
  );
}

/** Draws a server's state machine as a tear-off calendar. */
export function Calendar({ city }: { city: string | null }) {
  return (
    <>
      <g strokeWidth={1.5} style={{ stroke: EDGE }}>
        <rect x={-24} y={-17} width={48} height={36} rx={4} style={{ fill: SURFACE }} />
        <path d="M-24 -7 v-10 h48 v10 Z M-12 -21 v8 M12 -21 v8" style={{ fill: SCENERY.velvet }} />
      </g>
      <Text y={6} text={city ?? ""} />
    </>
  );
}

/** Draws a track from x = 0, or a page with a spiral binding. The origin is level with the middle of the cars. */
export function Track({ width, height }: Box) {
  const low = height / 2;
  if (useEnvironment().isForChild)
    return (
      <g strokeWidth={1.5} style={{ stroke: EDGE }}>
        <rect
          x={2}
          y={-low - 5}
          width={width - 2}
          height={height + 10}
          rx={6}
          fillOpacity={0.4}
          style={{ fill: SCENERY.paper }}
        />
        <path
          d={`M2 ${-low} v${height}`}
          strokeWidth={9}
          strokeLinecap="butt"
          strokeDasharray="2 6"
        />
      </g>
    );
  return (
    <>
      <path
        d={`M0 ${low + 9} H${width}`}
        strokeWidth={5}
        strokeLinecap="butt"
        strokeDasharray="7 9"
        style={{ stroke: SCENERY.wood }}
      />
      <path d={`M0 ${low + 6} H${width}`} strokeWidth={2.5} style={{ stroke: SCENERY.metal }} />
    </>
  );
}
