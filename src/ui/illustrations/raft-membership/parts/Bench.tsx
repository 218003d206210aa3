/** A council's bench, with a seat for each voter on a list. */
import type { Council } from "../../../../lessons/raft-membership/illustrations.ts";
import {
  At,
  Chip,
  color,
  EDGE,
  Emblem,
  Explained,
  Head,
  Mark,
  SCENERY,
  SURFACE,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";
import { hueOfList } from "./Clipboard.tsx";

interface BenchProps {
  readonly council: Council;
  /** The voters that are down. They keep their seats. */
  readonly down: readonly string[];
  readonly width: number;
  readonly isLarge: boolean;
  /** Whether the voters that count are marked, and whether the table adds them up. */
  readonly marksBackers: boolean;
  readonly isCounted: boolean;
  /** Whether to say that there's no leader, without which a majority can't commit anything. */
  readonly isLeaderless: boolean;
  /** The confirmed city that this council's leader doesn't have, which replaces the count. */
  readonly lost: string | null;
}

/** Draws the seats behind a table. A voter that counts raises its hand. The origin is the middle of the table's top. */
export function Bench({
  council,
  down,
  width,
  isLarge,
  marksBackers,
  isCounted,
  isLeaderless,
  lost,
}: BenchProps) {
  const { isForChild, isCut } = useEnvironment();
  const { owner, age, voters, subject, backers } = council;
  const hue = hueOfList(voters);
  const pitch = Math.min(isLarge ? 66 : 44, (width - 16) / voters.length);
  const half = Math.min(
    width / 2 - 3,
    Math.max((pitch * voters.length) / 2 + 8, isLarge || width > 400 ? 135 : 88),
  );
  const [seat, front] = isLarge ? [46, 52] : [29, 40];
  const hasMajority = 2 * backers.length > voters.length;
  const canCommit = hasMajority && !isLeaderless;
  const isRoomy = half > 120;
  const name = age === null ? `${owner}’s list` : `${age} list`;
  const count = `${backers.length} of ${voters.length}`;
  const deed = isForChild ? "say yes" : subject;
  return (
    <>
      {voters.map((id, i) => {
        const isBacker = marksBackers && lost === null && backers.includes(id);
        const isAway = !isBacker && id !== owner && isCut(owner, id);
        const side = Math.min(pitch - 5, seat + 2);
        return (
          <At key={id} x={(i - (voters.length - 1) / 2) * pitch}>
            <Explained as={isAway && "Dashed seat: a voter that’s cut off"}>
              <rect
                x={-side / 2}
                y={-seat}
                width={side}
                height={seat + 8}
                rx={0.3 * side}
                strokeDasharray={isAway ? "4 5" : undefined}
                strokeWidth={2}
                style={{
                  fill: isBacker ? tint("good", 0.4) : isAway ? "none" : SURFACE,
                  stroke: isBacker ? color("good") : EDGE,
                }}
              />
            </Explained>
            {isForChild ? (
              <At opacity={isAway ? 0.35 : 1}>
                <Head
                  id={id}
                  mood={down.includes(id) ? "asleep" : "happy"}
                  y={-0.46 * seat}
                  size={0.7 * side}
                />
              </At>
            ) : (
              <>
                {isLarge && !isAway && (
                  <path
                    d={
                      down.includes(id)
                        ? "M-11 -35 h6 M5 -35 h6"
                        : `M-8 -38 v3 M8 -38 v3 M-4 -30 q4 ${isBacker ? 5 : lost === null ? 0 : -5} 8 0`
                    }
                    strokeWidth={2.4}
                    style={{ fill: "none", stroke: EDGE }}
                  />
                )}
                <Text
                  y={-14}
                  text={id}
                  size={isLarge ? 19 : 15}
                  hue={isBacker ? undefined : "gray"}
                />
              </>
            )}
            {isBacker && (
              <Emblem name="raised-hand" x={0.46 * side} y={-seat - 1} size={0.62 * seat} />
            )}
            {down.includes(id) && isForChild && (
              <Emblem name="zzz" x={0.4 * side} y={-seat} size={0.6 * seat} />
            )}
            {down.includes(id) && !isForChild && (
              <Mark kind="cross" x={0.36 * side} y={-seat} size={0.4 * seat} />
            )}
          </At>
        );
      })}
      <g strokeWidth={2} style={{ stroke: EDGE }}>
        <rect
          x={3 - half}
          width={2 * half - 6}
          height={front}
          rx={4}
          style={{ fill: tint(hue, 0.3) }}
        />
        <rect x={-half} y={-3} width={2 * half} height={7} rx={3} style={{ fill: SCENERY.wood }} />
      </g>
      {lost !== null ? (
        <Chip
          y={front / 2 + 2}
          text={isRoomy && !isForChild ? `${lost}? Not in our logs.` : `${lost} is lost`}
          hue="bad"
          look="solid"
          size={isLarge ? 17 : 13}
        />
      ) : isCounted ? (
        <>
          <Text
            y={isLarge ? 16 : 13}
            text={isRoomy ? `${name}: ${count} ${deed}` : `${name}: ${count}`}
            size={isLarge ? 14 : 13}
          />
          <Chip
            y={front - (isLarge ? 13 : 7)}
            text={
              canCommit
                ? "majority"
                : hasMajority
                  ? "no leader"
                  : `needs ${Math.floor(voters.length / 2) + 1 - backers.length} more`
            }
            hue={canCommit ? "good" : "warning"}
            look={canCommit ? "solid" : "open"}
            size={13}
          />
        </>
      ) : (
        <Text y={front / 2 + 2} text={name} size={isLarge ? 17 : 13} />
      )}
    </>
  );
}
