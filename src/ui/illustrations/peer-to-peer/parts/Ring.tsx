/** The DHT's ring, which looks the same in every picture of it. */
import {
  At,
  color,
  Emblem,
  Head,
  SCENERY,
  Mark,
  SURFACE,
  Text,
  tint,
  type Hue,
  type Mood,
  type Point,
} from "../../kit/index.ts";

/** Lays out a ring with this many numbers. `column` is the center of the space beside it. */
export function ringOf(size: number, width: number, height: number) {
  const [cx, radius, disc, font] = width > 500 ? [270, 170, 24, 20] : [138, 100, 14, 13];
  const cy = height / 2;
  const placeOf = (number: number, r = radius): Point => {
    const angle = (2 * Math.PI * number) / size;
    return [cx + r * Math.sin(angle), cy - r * Math.cos(angle)];
  };
  const column = (cx + radius + 2.2 * disc + width) / 2;
  return { width, height, cx, cy, radius, disc, font, placeOf, column };
}

interface PartProps {
  readonly ring: ReturnType<typeof ringOf>;
}

export function Track({ ring: { width, height, cx, cy, radius } }: PartProps) {
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sky }} />
      <circle
        cx={cx}
        cy={cy}
        r={radius}
        strokeWidth={8}
        style={{ fill: SURFACE, stroke: SCENERY.wood }}
      />
    </>
  );
}

interface PeerProps extends PartProps {
  readonly number: number;
  readonly hue: Hue;
  /** The name to show, if this peer starts the lookup. */
  readonly name?: string | undefined;
  readonly isGone?: boolean;
  /** The player to draw, if it isn't the one who always has this number. */
  readonly id?: string;
}

const TAP_RADIUS = 18;

/** The looks that none of the story's players has. */
const STRANGERS = [5, 4, 6, 7];
/** The story's players keep their faces in every picture of the ring. */
const PLAYERS: Readonly<Record<number, string>> = { 8: "Alice", 56: "Dave" };

interface FaceProps {
  readonly number: number;
  readonly id?: string | undefined;
  readonly y?: number;
  readonly size: number;
  readonly mood: Mood;
}

/** Draws the head of the peer with this number. */
export function Face({ number, id, ...rest }: FaceProps) {
  return (
    <Head
      id={id ?? PLAYERS[number] ?? ""}
      look={STRANGERS[Math.floor(number / 5) % STRANGERS.length]!}
      {...rest}
    />
  );
}

/** Colors the ring clockwise from one number to another, which must be less than halfway around. */
export function Arc({
  ring,
  from,
  to,
  hue,
}: PartProps & { readonly from: number; readonly to: number; readonly hue: Hue }) {
  const { placeOf, radius, disc } = ring;
  return (
    <path
      d={`M${placeOf(from).join(" ")} A${radius} ${radius} 0 0 1 ${placeOf(to).join(" ")}`}
      strokeWidth={0.6 * disc}
      style={{ fill: "none", stroke: tint(hue, 0.6) }}
    />
  );
}

/** Draws a player on the ring, with their number outside it. */
export function Peer({ ring, number, hue, name, isGone = false, id }: PeerProps) {
  const { placeOf, radius, disc, font } = ring;
  const [x, y] = placeOf(number);
  const [labelX, labelY] = placeOf(number, radius + disc + (name ? 1.6 : 0.8) * font);
  const isIdle = hue === "gray";
  return (
    <>
      <At x={x} y={y}>
        {/* A phone's disc is too small for a finger, so this invisible one takes the tap. */}
        <circle r={TAP_RADIUS} style={{ fill: "transparent" }} />
        <circle
          r={disc}
          strokeWidth={isIdle ? 1.5 : disc / 6}
          style={{ fill: isIdle ? SURFACE : tint(hue, 0.35), stroke: color(hue) }}
        />
        {isGone ? (
          <Mark kind="cross" size={1.2 * disc} />
        ) : (
          <Face
            id={id}
            number={number}
            y={0.08 * disc}
            size={1.4 * disc}
            mood={isIdle ? "neutral" : hue === "bad" || hue === "warning" ? "worried" : "happy"}
          />
        )}
      </At>
      <Text
        x={labelX}
        y={labelY}
        text={name ? `${name}: ${number}` : `${number}`}
        size={font}
        hue={isIdle ? "ink" : hue}
      />
    </>
  );
}

/** Pins a file to its number on the ring. A phone has no room to name it. */
export function FileMarker({ ring, number }: PartProps & { readonly number: number }) {
  const { placeOf, radius, disc, width, cy } = ring;
  const isWide = width > 500;
  const [dotX, dotY] = placeOf(number);
  const [x, y] = placeOf(number, radius + (isWide ? 3 : 2.1) * disc);
  return (
    <>
      <path d={`M${x} ${y} L${dotX} ${dotY}`} strokeWidth={2} style={{ stroke: color("good") }} />
      <circle cx={dotX} cy={dotY} r={radius / 24} style={{ fill: color("good") }} />
      <At x={x} y={y}>
        <Emblem name="video-game" size={1.6 * disc} />
        {isWide && <Text y={30 * Math.sign(y - cy)} text={`file ${number}`} hue="good" size={17} />}
      </At>
    </>
  );
}
