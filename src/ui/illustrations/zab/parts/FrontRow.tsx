/** The concert's front row, with the ticket holders in their seats. */
import type { Seat } from "../../../../protocols/zab/box-office.ts";
import {
  At,
  Chip,
  color,
  EDGE,
  Emblem,
  Mark,
  Person,
  SCENERY,
  Scenery,
  Text,
  tint,
  useEnvironment,
  type Mood,
} from "../../kit/index.ts";
import { Coat } from "./Coat.tsx";

/** Draws a theater seat, or a toy block for a child, with the origin at the middle of its cushion. */
function Chair({
  seat: { owners, isSkipped },
  mood,
  seated,
}: {
  readonly seat: Seat;
  readonly mood: Mood;
  /** The customers who already sit in an earlier seat. */
  readonly seated: readonly string[];
}) {
  const { isForChild } = useEnvironment();
  const isWrong = isSkipped || owners.length > 1;
  const paint = isWrong
    ? { fill: tint("bad", 0.3), stroke: color("bad") }
    : { fill: isForChild ? SCENERY.wood : SCENERY.velvet, stroke: EDGE };
  return (
    <g strokeWidth={2}>
      <rect x={-29} y={-54} width={58} height={58} rx={isForChild ? 4 : 18} style={paint} />
      {!isForChild && (
        <>
          <rect x={-30} y={-4} width={60} height={14} rx={5} style={paint} />
          {[-38, 28].map((x) => (
            <rect
              key={x}
              x={x}
              y={-18}
              width={10}
              height={32}
              rx={5}
              style={{ ...paint, fill: SCENERY.wood }}
            />
          ))}
        </>
      )}
      {isSkipped && owners.length === 0 && <Emblem name="ghost" y={-25} size={42} />}
      {owners.map((id, i) => {
        const x = 32 * (i - (owners.length - 1) / 2);
        return seated.includes(id) && !isForChild ? (
          <Coat key={id} owner={id} x={x} />
        ) : (
          <Person
            key={id}
            id={id}
            x={x}
            y={-29}
            size={isWrong ? 52 : 60}
            mood={isWrong ? "sad" : mood}
          />
        );
      })}
    </g>
  );
}

interface FrontRowProps {
  readonly seats: readonly Seat[];
  /** The number of the first seat. */
  readonly first: number;
  readonly width: number;
  readonly height: number;
  /** The seats hide their owners if the viewer can't know them. */
  readonly isSecret: boolean;
  /** The seats that some server's history skips. */
  readonly gaps?: readonly number[];
}

/** Draws the seats in front of the curtain, with the origin at the top center. */
export function FrontRow({ seats, first, width, height, isSecret, gaps }: FrontRowProps) {
  const { isForChild } = useEnvironment();
  const scale = height / 124;
  const pitch = width / (seats.length + (width > 300 ? 0.7 : 0));
  const isHaunted = seats.some(({ isSkipped, owners }) => isSkipped && owners.length === 0);
  // In a low hall, the curtain would look like a second row of seats.
  const folds = scale < 0.8 ? 0 : Math.round(width / 30);
  return (
    <>
      <Scenery
        x={-width / 2}
        width={width}
        height={height}
        rx={8}
        fill={isForChild ? SCENERY.sky : SCENERY.night}
      />
      {Array.from({ length: folds }, (_, i) => (
        <path
          key={i}
          d={`M${(i / folds - 0.5) * width} 0 v6 a${width / folds / 2} 11 0 0 0 ${width / folds} 0 v-6 Z`}
          strokeWidth={1.2}
          style={{ fill: SCENERY.velvet, stroke: EDGE }}
        />
      ))}
      {width > 300 &&
        ["guitar", "drum"].map((name, i) => (
          <Emblem key={name} name={name} x={(i - 0.5) * (width - 48)} y={56 * scale} size={40} />
        ))}
      {seats.map((seat, i) => {
        const missing = seat.owners.length > 0 ? "erased" : "skipped";
        const problem = seat.isSkipped ? missing : seat.owners.length > 1 ? "sold twice" : null;
        return (
          <At key={i} x={(i - (seats.length - 1) / 2) * pitch}>
            <At y={84 * scale} scale={scale}>
              {width > 300 && !isSecret && !problem && seat.owners.length > 0 && (
                <path d="M-22 -66 H22 L46 14 Q0 24 -46 14 Z" style={{ fill: SCENERY.sun }} />
              )}
              <Chair
                seat={isSecret ? { owners: [], isSkipped: false } : seat}
                seated={seats.slice(0, i).flatMap(({ owners }) => owners)}
                mood={isHaunted || gaps?.includes(first + i) ? "worried" : "happy"}
              />
              {isSecret && <Mark kind="unknown" y={-27} size={30} />}
            </At>
            {problem ? (
              <Chip y={height - 12} text={problem} hue="bad" look="solid" size={13} />
            ) : (
              <Text y={height - 12} text={`Seat ${first + i}`} size={13} />
            )}
          </At>
        );
      })}
    </>
  );
}
