import type { Desk, Room } from "../../../../protocols/peer-to-peer/pictures.ts";
import {
  At,
  Chip,
  Clickable,
  color,
  EDGE,
  Emblem,
  Head,
  Mark,
  Person,
  SCENERY,
  SURFACE,
  useEnvironment,
  type Mood,
} from "../../kit/index.ts";
import { Chunk } from "./Chunk.tsx";
import { isStranded, isWithheld, numbersTo, stockOf, type Layout } from "./layout.ts";

/** Draws a server's case, centered on the origin. */
export function Rack({
  size,
  isDown = false,
}: {
  readonly size: number;
  readonly isDown?: boolean;
}) {
  return (
    <At scale={size / 76}>
      {[-34, -11, 12].map((y) => (
        <g key={y} strokeWidth={2} style={{ stroke: EDGE, fill: SCENERY.metal }}>
          <rect x={-36} y={y} width={72} height={23} rx={5} />
          <path d={`M-26 ${y + 8} h30 m-30 7 h30`} />
          <circle cx={22} cy={y + 11} r={4} style={{ fill: color(isDown ? "gray" : "good") }} />
        </g>
      ))}
    </At>
  );
}

interface StationProps {
  readonly room: Room;
  readonly desk: Desk;
  readonly x: number;
  readonly layout: Layout;
  readonly isLate: boolean;
}

/** Draws one node: a screen with its chunks (a book for a child), and the person in front of it. */
export function Station({ room, desk, x, layout, isLate }: StationProps) {
  const { isChallenge, isForChild, nodeOf, you } = useEnvironment();
  const { id, chunks, isDown, isServer } = desk;
  // A peer knows only what it has received, so its ledger never labels a free rider.
  const isRider = desk.isRider && !room.ledger;
  const { screen, tile, columns, top, person, pitch, isShort, isWide } = layout;
  const isWhole = chunks.length === room.size;
  const isChosen =
    !you && room.uploads.some(({ from, to }) => from === room.ledger?.owner && to === id);
  const waiting: Mood = isStranded(room, desk) || isLate ? "sad" : isChosen ? "happy" : "neutral";
  const mood: Mood = isDown ? "asleep" : isWhole ? "happy" : waiting;
  const nameY = isShort ? layout.desk + 27 : layout.desk + person + (isWide ? 20 : 12);
  const isReady = isWhole && !isServer && !isDown;
  const isPaused = nodeOf(id)?.status === "paused";
  const frame = isReady ? color("good") : isForChild ? color("brown") : EDGE;
  const role = isWide && !isShort && !isForChild && (isRider ? "free rider" : isReady && "seed");
  // A plan’s sticker goes in the corner of the clickable area, where it mustn’t cover a chunk.
  const reach = isChallenge ? layout.desk : top - 6;
  const hasHead = isShort && isWide && (!isServer || isForChild);
  function slotFor(chunk: number) {
    if (stockOf(room, chunk).isLost) return "lost";
    return !room.ledger && isWithheld(room, chunk) ? "withheld" : "missing";
  }
  return (
    <At x={x}>
      <Clickable
        subject={{ type: "node", id }}
        x={2 - pitch / 2}
        y={reach}
        width={pitch - 4}
        height={nameY - reach + 12}
      >
        <At opacity={isDown ? 0.35 : 1}>
          {!isForChild && (
            <path
              d={`M-7 ${top + screen.height} h14 L16 ${layout.desk} h-32 Z`}
              style={{ fill: EDGE }}
            />
          )}
          <rect
            x={-screen.width / 2}
            y={top}
            {...screen}
            rx={7}
            strokeWidth={isWide ? 5 : 3}
            style={{ fill: isForChild ? SCENERY.paper : SURFACE, stroke: frame }}
          />
          {numbersTo(room.size).map((n, i) => (
            <Chunk
              key={n}
              number={n}
              x={((i % columns) - (columns - 1) / 2) * tile - 1.5}
              y={top + 6 + (Math.floor(i / columns) + 0.5) * tile}
              size={tile}
              look={chunks.includes(n) ? "held" : slotFor(n)}
            />
          ))}
          {!isShort && (
            <At y={layout.desk + person / 2 + (isWide ? 6 : 2)}>
              {isServer && !isForChild ? (
                <Rack size={person} isDown={isDown} />
              ) : (
                <>
                  <Person id={id} size={person} mood={mood} />
                  {isReady && !isForChild && (
                    <Emblem name="video-game" y={0.34 * person} size={0.5 * person} />
                  )}
                </>
              )}
            </At>
          )}
          {hasHead && <Head id={id} x={-42} y={nameY} size={30} mood={mood} />}
        </At>
        <Chip
          x={hasHead ? 12 : 0}
          y={nameY}
          text={you === id ? "You" : role ? `${id}: ${role}` : id}
          size={isWide ? 15 : 13}
          hue={you === id ? "blue" : isRider ? "purple" : isReady ? "good" : "gray"}
          look={you === id ? "solid" : "soft"}
        />
        {(isDown || isPaused || isReady) && (
          <Mark
            kind={isDown ? "cross" : isPaused ? "waiting" : "check"}
            x={screen.width / 2 - 7}
            y={top - 3}
            size={isWide ? 24 : 17}
          />
        )}
      </Clickable>
    </At>
  );
}
