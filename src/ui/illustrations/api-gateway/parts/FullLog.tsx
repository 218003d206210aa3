/** A sliding log that one flood has filled. The origin is the panel's top left corner. */
import type { Theater } from "../../../../protocols/api-gateway/theater.ts";
import {
  At,
  Chip,
  color,
  Explained,
  FAINT,
  hueOf,
  Mark,
  Text,
  tint,
  type PictureProps,
} from "../../kit/index.ts";

const SECOND = 1e6;
/** The axis ends at this time, in seconds. */
const END = 120;
/** The distance between the crosses that stand for a run of rejected requests. */
const CROSS_PITCH = 24;

/** Draws the window as it slides past the flood, and the rejections that follow the flood. */
export function FullLog({
  facts: { bursts, gates, limit },
  width,
  height,
  time,
}: PictureProps<Theater>) {
  const now = time / SECOND;
  const size = width > 500 ? 17 : 13;
  const xOf = (t: number) => 22 + (width - 48) * Math.max(0, Math.min(1, t / END));
  const [top, axis] = [26, height - 22];
  const yOf = (fraction: number) => top + fraction * (axis - top);
  const flood = bursts.find(({ client }) => client === "bot");
  const floodX = xOf((flood?.last ?? time) / SECOND);
  const room = gates[0]!.isShut ? xOf(now) - floodX - 18 : 0;
  const used = limit - (gates[0]!.left["bot"] ?? limit);
  return (
    <>
      <rect
        x={xOf(now - 60)}
        y={top}
        width={xOf(now) - xOf(now - 60)}
        height={axis - top}
        rx={6}
        strokeWidth={3}
        style={{ fill: tint("blue", 0.12), stroke: color("blue") }}
      />
      <Text
        x={xOf(now - 30)}
        y={14}
        text={`Last 60 s: ${used} of ${limit}`}
        hue="blue"
        size={size}
      />
      <path d={`M${xOf(0)} ${axis} H${xOf(END)}`} strokeWidth={2} style={{ stroke: FAINT }} />
      {[0, 60, END].map((t) => (
        <Text key={t} x={xOf(t)} y={axis + 12} text={`${t} s`} size={13} hue="gray" />
      ))}
      {flood && (
        <>
          <rect
            x={floodX}
            y={top + 6}
            width={10}
            height={axis - top - 8}
            rx={2}
            style={{ fill: color(hueOf("bot")) }}
          />
          <Chip
            x={floodX - 10}
            y={yOf(0.5)}
            anchor="end"
            text={`bot’s flood:\n${flood.count} got in`}
            hue={hueOf("bot")}
            size={size}
          />
        </>
      )}
      {room > 7 * size && (
        <Text x={floodX + 20} y={yOf(0.28)} anchor="start" text="Then all 429s" size={size} />
      )}
      {Array.from({ length: Math.max(0, Math.floor(room / CROSS_PITCH)) }, (_, i) => (
        <At key={i} x={floodX + 29 + CROSS_PITCH * i} y={yOf(0.7)}>
          <Explained as="Cross: Bot tried again and got a 429">
            <Mark kind="cross" size={19} />
          </Explained>
        </At>
      ))}
    </>
  );
}
