import type { Parcel } from "../../../../protocols/message-queue/mailroom.ts";
import {
  At,
  Clickable,
  color,
  EDGE,
  FAINT,
  hueOf,
  SCENERY,
  SURFACE,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";

interface BoxProps {
  readonly parcel: Parcel;
  readonly width: number;
  /** Whether this is the broker's copy of a job that a worker has. */
  readonly isHidden?: boolean;
  /** Whether the learner plays the broker, which can't recognize poison. It also makes the job a choice. */
  readonly isDeciding?: boolean;
}

/** A parcel's height, as a fraction of its width. */
export const BOX_HEIGHT = 0.72;
/** A narrower parcel has room for only an initial. */
const NAME_WIDTH = 32;

/** Returns the area by which the learner can grab a parcel of this width. */
export function gripOf(width: number) {
  const height = BOX_HEIGHT * width;
  return { x: -width / 2 - 4, y: -height / 2 - 4, width: width + 8, height: height + 8 };
}

/** Draws a job as a taped parcel, or as an order slip in the child's story. */
export function Box({ parcel, width, isHidden = false, isDeciding = false }: BoxProps) {
  const { isForChild } = useEnvironment();
  const isPoison = parcel.isPoison && !isDeciding;
  const hue = hueOf(parcel.isPoison && isDeciding ? parcel.name : parcel.ink);
  const height = BOX_HEIGHT * width;
  const area = { x: -width / 2, y: -height / 2, width, height };
  const fill = isPoison ? tint(hue, 0.45) : isForChild ? SCENERY.paper : SCENERY.sand;
  const shape = (
    <>
      <rect
        {...area}
        rx={3}
        strokeWidth={1.8}
        strokeDasharray={isHidden ? "5 4" : undefined}
        style={{
          fill: isHidden ? (isPoison ? tint(hue) : SURFACE) : fill,
          stroke: isHidden ? color(hue) : EDGE,
        }}
      />
      {isForChild ? (
        <circle cy={area.y} r={0.1 * width} style={{ fill: color(hue) }} />
      ) : (
        <rect
          x={-0.12 * width}
          y={area.y}
          width={0.24 * width}
          height={0.25 * height}
          opacity={isHidden ? 0.4 : 1}
          style={{ fill: color(hue) }}
        />
      )}
      <Text
        y={0.12 * height}
        text={`${width < NAME_WIDTH ? parcel.name[0] : parcel.name}${isPoison ? "!" : ""}`}
        size={Math.max(13, 0.3 * width)}
        weight={800}
      />
    </>
  );
  if (!isDeciding) return shape;
  return (
    <Clickable subject={{ type: "choice", label: `${parcel.name}’s job` }} {...gripOf(width)}>
      {shape}
    </Clickable>
  );
}

/** Draws a copy of a job that no longer exists, as a torn gray parcel. */
export function TornBox({ name, width }: { readonly name: string; readonly width: number }) {
  return (
    <>
      <At scale={width / 60}>
        <path
          d="M-31 -18 L-9 -22 l5 6 l-2 3 l6 5 l4 -6 l-2 -3 l6 -5 L31 -18 L26 22 H6 l-5 -7 l-6 7 H-26 Z"
          strokeWidth={1.6}
          style={{ fill: tint("gray", 0.2), stroke: FAINT }}
        />
      </At>
      <Text y={0.06 * width} text={name} size={Math.max(13, 0.3 * width)} hue="gray" isStruck />
    </>
  );
}
