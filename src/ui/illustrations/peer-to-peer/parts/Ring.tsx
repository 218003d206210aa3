/** The DHT's ring, which looks the same in every picture of it. */
import {
  At,
  Chip,
  color,
  Emblem,
  FAINT,
  Head,
  SCENERY,
  shade,
  SURFACE,
  Text,
  type Hue,
  type Point,
} from "../../kit/index.ts";

/** Lays out a ring with this many numbers. `column` is the center of the space beside it. */
export function ringOf(size: number, width: number, height: number) {
  const [cx, radius, disc, font] = width > 500 ? [280, 180, 25, 20] : [150, 106, 15, 13];
  const cy = height / 2;
  const placeOf = (number: number, r = radius): Point => {
    const angle = (2 * Math.PI * number) / size;
    return [cx + r * Math.sin(angle), cy - r * Math.cos(angle)];
  };
  const column = (cx + radius + disc + width) / 2;
  return { width, height, cx, cy, radius, disc, font, placeOf, column };
}

interface PartProps {
  readonly ring: ReturnType<typeof ringOf>;
}

export function Track({ ring: { width, height, cx, cy, radius } }: PartProps) {
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sky }} />
      <circle cx={cx} cy={cy} r={radius} strokeWidth={8} style={{ fill: SURFACE, stroke: FAINT }} />
    </>
  );
}

export function Peer({
  ring,
  number,
  hue,
}: PartProps & { readonly number: number; readonly hue: Hue }) {
  return (
    <g transform={`translate(${ring.placeOf(number).join(" ")})`}>
      <circle
        r={ring.disc}
        strokeWidth={2}
        style={{ fill: hue === "gray" ? SCENERY.stone : shade(hue), stroke: color(hue) }}
      />
      <Text text={`${number}`} size={ring.font} fill={hue === "gray" ? color("ink") : SURFACE} />
    </g>
  );
}

/** Draws the player who starts the lookup, outside the ring next to their number. */
export function Asker({
  ring,
  number,
  name,
}: PartProps & { readonly number: number; readonly name: string }) {
  const [x, y] = ring.placeOf(number, ring.radius + 2.25 * ring.disc);
  return <Head id={name} x={x} y={y} size={1.9 * ring.disc} mood="happy" />;
}

/** Marks a file's number on the ring. */
export function FileMarker({ ring, number }: PartProps & { readonly number: number }) {
  const { placeOf, radius, disc, font } = ring;
  const [dotX, dotY] = placeOf(number);
  const [x, y] = [2.3 * font, dotY - 1.6 * disc];
  return (
    <>
      <path d={`M${x} ${y} L${dotX} ${dotY}`} strokeWidth={2} style={{ stroke: color("good") }} />
      <circle cx={dotX} cy={dotY} r={radius / 30} style={{ fill: color("good") }} />
      <At x={x} y={y}>
        <Emblem name="video-game" size={2 * disc} />
        <Chip y={-1.5 * disc} text={`file ${number}`} hue="good" size={Math.max(13, font - 4)} />
      </At>
    </>
  );
}
