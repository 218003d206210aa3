import type { Member } from "../../../../protocols/leader-election/pictures.ts";
import {
  At,
  Chip,
  Clickable,
  color,
  Crown,
  Emblem,
  Explained,
  Mark,
  Text,
  tint,
  useEnvironment,
  type Point,
} from "../../kit/index.ts";
import { hueOfRank, mascotOf } from "./members.ts";

interface SeatProps {
  readonly member: Member;
  readonly radius: number;
  /** The seat's marks go on this side, away from the trails. */
  readonly side: -1 | 1;
  /** Whether a participant gets an hourglass. */
  readonly marksParticipant?: boolean;
  /** Where a leader's crown goes, if not on top of the seat. */
  readonly crownAt?: Point | undefined;
  /** Hides the node from the learner, who plays another one. */
  readonly isHidden: boolean;
}

/** Draws a node of the ring at the origin. A large one has its mascot, and a tiny one is only a dot. */
export function Seat({
  member: { id, rank, state },
  radius,
  side,
  marksParticipant = false,
  crownAt = [0, -radius - 4],
  isHidden,
}: SeatProps) {
  const { you, isForChild, nodeOf } = useEnvironment();
  if (isHidden)
    return (
      <>
        <circle
          r={radius}
          strokeWidth={3}
          style={{ fill: tint("gray", 0.25), stroke: color("gray") }}
        />
        <Text text="?" size={Math.max(13, radius)} hue="gray" />
      </>
    );
  const isDown = state === "down";
  const hue = isDown ? "gray" : hueOfRank(rank);
  const mascot = radius > 20 || isForChild ? mascotOf(rank) : undefined;
  const hasTag = radius > 20;
  return (
    <Clickable
      subject={{ type: "node", id }}
      x={-radius - 5}
      y={-radius - 5}
      width={2 * radius + 10}
      height={2 * radius + 20}
    >
      <circle
        r={radius}
        strokeWidth={Math.min(3, radius / 4)}
        style={{ fill: tint(hue, 0.25), stroke: color(hue) }}
      />
      {mascot && (
        <At
          y={hasTag ? -4 : 0}
          opacity={isDown ? 0.55 : 1}
          rotate={isDown && !isForChild ? 180 : 0}
        >
          <Emblem name={mascot} size={1.4 * radius} />
        </At>
      )}
      {hasTag && (
        <Chip
          y={radius - 2}
          text={you === id ? `You: ${id}` : id}
          hue={you === id ? "blue" : hue}
          look={you === id ? "solid" : "soft"}
          size={radius > 30 ? 17 : 13}
        />
      )}
      {!mascot && !hasTag && radius > 10 && <Text text={String(rank)} size={14} />}
      {hasTag &&
        marksParticipant &&
        !isForChild &&
        (state === "candidate" || state === "relaying") && (
          <Explained as="Participant: has sent or forwarded an ID, and is waiting for the result">
            <Emblem
              name="hourglass-not-done"
              x={side * 0.85 * radius}
              y={-0.85 * radius}
              size={0.8 * radius}
            />
          </Explained>
        )}
      {state === "leader" && (
        <Crown x={crownAt[0]} y={crownAt[1]} size={Math.max(22, 1.15 * radius)} />
      )}
      {nodeOf(id)?.status === "paused" && (
        <Mark kind="waiting" x={0.7 * radius} y={-0.7 * radius} size={0.8 * radius} />
      )}
      {isDown &&
        (isForChild ? (
          <Emblem name="zzz" x={0.8 * radius} y={-0.8 * radius} size={radius} />
        ) : (
          <Mark kind="cross" x={side * 0.7 * radius} y={-0.7 * radius} size={0.8 * radius} />
        ))}
    </Clickable>
  );
}
