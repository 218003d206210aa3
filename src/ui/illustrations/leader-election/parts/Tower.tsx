import type { Member } from "../../../../protocols/leader-election/pictures.ts";
import {
  At,
  Chip,
  Clickable,
  color,
  Crown,
  EDGE,
  Emblem,
  Explained,
  Mark,
  shareLeft,
  SURFACE,
  Text,
  Timer,
  tint,
  useEnvironment,
} from "../../kit/index.ts";
import { headroomOf, hueOfRank, mascotOf, rankIn, statusOf } from "./members.ts";

interface TowerProps {
  readonly member: Member;
  readonly width: number;
  readonly height: number;
  readonly time: number;
  /** Hides the node's state from the learner, who plays another one. */
  readonly isHidden: boolean;
}

/** The timers that decide an election. */
const TIMEOUTS = ["answerTimeout", "coordinatorTimeout"];

/** Draws a server that stands on the origin, with one shelf for each step of its rank and its mascot on top. */
export function Tower({ member, width, height, time, isHidden }: TowerProps) {
  const { nodeOf, you, isForChild } = useEnvironment();
  const { id, rank, state } = member;
  const isWide = width > 70;
  const isDown = state === "down" && !isHidden;
  const isUpsideDown = isDown && !isForChild;
  const hue = isDown ? "gray" : hueOfRank(rank);
  const [base, mascot] = isWide ? [54, 50] : [50, 30];
  // The base has the color of the leader that this node follows.
  const leader = isHidden || isDown ? null : state === "leader" ? id : member.leader;
  const shelf = (height - base) / rank;
  const timer = nodeOf(id)?.timers.find(({ label }) => TIMEOUTS.includes(label));
  const belief = isForChild && leader && leader !== id ? `follows ${leader}` : statusOf(member);
  const status = isHidden ? "?" : nodeOf(id)?.status === "paused" ? "paused" : belief;
  return (
    <Clickable
      subject={{ type: "node", id }}
      x={-width / 2 - 3}
      y={-height - mascot}
      width={width + 6}
      height={height + mascot + 3}
    >
      <g
        strokeWidth={2}
        strokeDasharray={isHidden ? "4 6" : undefined}
        style={{
          stroke: isDown ? color("gray") : EDGE,
          fill: tint(hue, isDown || isHidden ? 0.15 : 0.4),
        }}
      >
        {Array.from({ length: rank }, (_, i) => (
          <g key={i}>
            <rect
              x={-width / 2 + 4}
              y={-base - (i + 1) * shelf}
              width={width - 8}
              height={shelf}
              rx={3}
            />
            {!isForChild && !isHidden && (
              <circle
                cx={width / 2 - 15}
                cy={-base - (i + 0.5) * shelf}
                r={shelf / 5}
                stroke="none"
                style={{ fill: isDown ? color("gray") : SURFACE }}
              />
            )}
          </g>
        ))}
        <rect
          x={-width / 2}
          y={-base}
          width={width}
          height={base}
          rx={5}
          style={{ fill: leader ? tint(hueOfRank(rankIn(leader)), 0.25) : SURFACE }}
        />
      </g>
      {you === id ? (
        <Chip
          y={-base + 15}
          text={isWide ? `You: ${id}` : id}
          hue="blue"
          look="solid"
          size={isWide ? 16 : 13}
        />
      ) : (
        <Text
          y={-base + (isWide ? 16 : 10)}
          text={id}
          size={isWide ? 20 : 14}
          hue={isDown ? "gray" : undefined}
        />
      )}
      <Text
        y={isWide ? -14 : -16}
        text={isWide || status !== "candidate" ? status : "asking"}
        size={isWide && !isForChild ? 15 : 13}
        max={width}
        weight={560}
      />
      <At
        y={-height - (0.46 - (isUpsideDown ? headroomOf(rank) : 0)) * mascot}
        opacity={isDown ? 0.55 : 1}
        rotate={isUpsideDown ? 180 : 0}
      >
        <Emblem name={mascotOf(rank) ?? "robot"} size={mascot} />
      </At>
      {state === "leader" && !isHidden && (
        <Crown y={-height - (1.15 - headroomOf(rank)) * mascot} size={0.85 * mascot} />
      )}
      {isDown &&
        (isForChild ? (
          <Emblem name="zzz" x={0.55 * mascot} y={-height - 0.8 * mascot} size={0.6 * mascot} />
        ) : (
          <Mark kind="cross" y={-(height + base) / 2} size={0.7 * mascot} />
        ))}
      {timer && !isHidden && (
        <Explained
          as="Timeout: how much longer this node will wait to hear back"
          forChild="Timer: how much longer this friend will wait"
        >
          <Timer
            x={0.85 * mascot}
            y={-height - 0.4 * mascot}
            left={shareLeft(timer, time)}
            size={0.55 * mascot}
          />
        </Explained>
      )}
    </Clickable>
  );
}
