/** The learner's own screen up close, with one entry for each member. */
import type { Player } from "../../../../protocols/swim/table.ts";
import { At, EDGE, Explained, Head, Panel, SURFACE, Text, Timer } from "../../kit/index.ts";
import { HUES, STATUS_NAMES } from "./hues.ts";

const MOODS = { alive: "happy", suspect: "neutral", confirm: "asleep" } as const;

interface RosterProps {
  readonly player: Player;
  readonly isWide: boolean;
  readonly time: number;
  readonly timeout: number;
}

/** Draws a monitor on the left of a wide picture, or a strip along the top of a narrow one. */
export function Roster({ player, isWide, time, timeout }: RosterProps) {
  const [width, height] = isWide ? [196, 64] : [84, 56];
  return (
    <>
      {isWide && <path d="M108 340 h28 l6 36 h34 v8 h-108 v-8 h34 Z" style={{ fill: EDGE }} />}
      <rect
        {...(isWide
          ? { x: 14, y: 16, width: 216, height: 328 }
          : { x: 5, y: 5, width: 360, height: 84 })}
        rx={12}
        strokeWidth={isWide ? 6 : 3}
        style={{ fill: SURFACE, stroke: EDGE }}
      />
      <Text
        x={isWide ? 122 : 185}
        y={isWide ? 39 : 17}
        text="Your membership list"
        size={isWide ? 17 : 13}
      />
      {player.list.map(({ member, status, incarnation, due }, i) => {
        const isOwn = member === player.id;
        return (
          <At key={member} x={isWide ? 24 : 11 + 88 * i} y={isWide ? 60 + 70 * i : 28}>
            <Panel x={0} y={0} width={width} height={height} hue={HUES[status]} />
            {isWide && <Head id={member} x={30} y={33} size={38} mood={MOODS[status]} />}
            <Text
              x={isWide ? 60 : 7}
              y={0.3 * height}
              anchor="start"
              text={`${isOwn ? "You" : member} #${isOwn ? player.incarnation : incarnation}`}
              size={isWide ? 21 : 13}
            />
            <Text
              x={isWide ? 60 : 7}
              y={0.72 * height}
              anchor="start"
              text={STATUS_NAMES[status]}
              hue={HUES[status]}
              size={isWide ? 17 : 13}
            />
            {due !== null && (
              <Explained as="Suspicion timeout: time left for the suspect to object">
                <Timer
                  x={0.87 * width}
                  y={isWide ? 34 : 19}
                  size={isWide ? 32 : 16}
                  left={(due - time) / timeout}
                />
              </Explained>
            )}
          </At>
        );
      })}
    </>
  );
}
