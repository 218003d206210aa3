/** A server is a robot in the color of each of its lists, or an animal in the child's story. */
import type { Assembly, Member } from "../../../../lessons/raft-membership/illustrations.ts";
import {
  At,
  Chip,
  Clickable,
  Crown,
  EDGE,
  Emblem,
  Explained,
  Head,
  Mark,
  SCENERY,
  SHADOW,
  SURFACE,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";
import { hueOfList } from "./List.tsx";
import {
  expressionOf,
  hasLostShow,
  isBacker,
  isJoining,
  isPowerless,
  type Expression,
} from "./reactions.ts";

const EYES = "M-12 19 v5 M12 19 v5";
const SMILE = "M-9 32 q9 10 18 0";
const FACES: Readonly<Record<Expression, string>> = {
  calm: `${EYES} M-6 35 q6 2 12 0`,
  glad: `${EYES} ${SMILE}`,
  worried: "M-12 23 v3 M12 23 v3 M-20 18 l10 -4 M20 18 l-10 -4 M-9 37 q4.5 -5 9 0 t9 0",
  angry: "M-13 24 v3 M13 24 v3 M-20 14 l13 6 M20 14 l-13 6 M-8 39 q8 -8 16 0",
  retired: `M-27 17 H27 M-20 20 h15 l-3 6 h-9 z M20 20 h-15 l3 6 h9 z M-18 23 h11 M18 23 h-11 ${SMILE}`,
  down: "M-18 17 l10 10 m0 -10 l-10 10 M8 17 l10 10 m0 -10 l-10 10 M-7 37 h14",
};
/** The face of a removed server that is no longer running. */
const SWITCHED_OFF = "M-19 21 q6 7 12 0 M7 21 q6 7 12 0 M-6 35 q6 2 12 0";

interface BodyProps {
  readonly id: string;
  readonly fill: string;
  /** The color of the left half, if it differs. */
  readonly leftFill?: string | undefined;
  readonly expression: Expression;
  readonly isRaised: boolean;
  readonly isRemoved?: boolean;
}

/** Draws a robot that is 84 units tall, without its name. */
export function Body({ id, fill, leftFill, expression, isRaised, isRemoved = false }: BodyProps) {
  const { isForChild } = useEnvironment();
  const isDown = expression === "down";
  return (
    <>
      <ellipse cy={83} rx={42} ry={4} style={{ fill: SHADOW }} />
      <g strokeWidth={2.4} style={{ fill, stroke: EDGE }}>
        <path
          d={`M-38 56 q-9 4 -8 16 M38 56 ${isRaised ? "q11 -2 8 -28" : "q9 4 8 16"}`}
          strokeWidth={4}
          fill="none"
        />
        <path d="M-26 76 v7 h17 v-7 M9 76 v7 h17 v-7" />
        {isForChild ? (
          <>
            <rect x={-38} y={46} width={76} height={31} rx={12} />
            {leftFill && (
              <path
                d="M0 46 h-26 a12 12 0 0 0 -12 12 v7 a12 12 0 0 0 12 12 H0"
                style={{ fill: leftFill }}
              />
            )}
          </>
        ) : (
          <>
            <rect x={-39} width={78} height={77} rx={15} />
            {leftFill && (
              <path
                d="M0 0 h-24 a15 15 0 0 0 -15 15 v47 a15 15 0 0 0 15 15 H0"
                style={{ fill: leftFill }}
              />
            )}
            <rect
              x={-30}
              y={8}
              width={60}
              height={38}
              rx={10}
              style={{ fill: isDown ? SCENERY.metal : SURFACE }}
            />
            <path
              d={isDown && isRemoved ? SWITCHED_OFF : FACES[expression]}
              strokeWidth={3.4}
              fill="none"
            />
          </>
        )}
      </g>
      {isForChild && <Head id={id} mood={isDown ? "asleep" : "happy"} y={25} size={52} />}
      {isRaised && <Emblem name="raised-hand" x={46} y={15} size={32} />}
    </>
  );
}

interface RobotProps {
  readonly member: Member;
  readonly facts: Assembly;
  readonly size: number;
  /** Hides what a learner who plays another server can't see. */
  readonly isUnknown?: boolean;
  readonly hasTerm?: boolean;
}

/** Draws a server that raises its hand while a leader can count it. The origin is the top of its head. */
export function Robot({ member, facts, size, isUnknown = false, hasTerm = false }: RobotProps) {
  const { isForChild, you, nodeOf } = useEnvironment();
  const { id, role, term, lists } = member;
  const isDown = role === "down";
  const [fill = SCENERY.stone, leftFill] = (isDown || isJoining(member, facts) ? [] : lists)
    .map((list) => tint(hueOfList(list), 0.45))
    .toReversed();
  const [isRaised, isFaded] = [isBacker(member, facts), isPowerless(member, facts)];
  const showsTerm = hasTerm && !isForChild && !isUnknown;
  const expression = expressionOf(member, facts);
  // A worried face would give away the count in a role-play.
  const face = you === id && expression === "worried" ? "calm" : expression;
  const name = you === id ? "You" : id;
  const isTight = size <= 70 || id === you;
  return (
    <>
      <Clickable
        subject={{ type: "node", id }}
        x={-0.56 * size}
        y={-3}
        width={1.12 * size}
        height={size + 5}
      >
        <At scale={size / 84}>
          <Body
            id={id}
            fill={fill}
            leftFill={leftFill}
            expression={face}
            isRaised={isRaised}
            isRemoved={member.isRemoved}
          />
          {isDown &&
            (isForChild ? (
              <Emblem name="zzz" x={34} y={4} size={30} />
            ) : (
              !member.isRemoved && <Mark kind="cross" x={35} y={3} size={22} />
            ))}
          {!member.isRemoved && hasLostShow(member, facts) && (
            <Explained
              as="Trash can: a confirmed booking was erased"
              forChild="Trash can: a promised plan got erased"
            >
              <Emblem name="wastebasket" x={48} y={64} size={42} />
            </Explained>
          )}
          {member.isRemoved && (
            <Explained as="Suitcase: a removed server" forChild="Suitcase: left the team">
              <Emblem name="luggage" x={46} y={66} size={38} />
            </Explained>
          )}
        </At>
        <Explained as={showsTerm && isTight && "Term: the number after the t"}>
          <Text
            y={0.735 * size}
            text={showsTerm ? `${name} ${isTight ? "t" : "· term "}${term}` : name}
            size={Math.max(13, size * (showsTerm ? 0.16 : isForChild ? 0.2 : 0.27))}
          />
        </Explained>
      </Clickable>
      {role === "leader" && (
        <At y={-0.11 * size}>
          <Explained
            as={isFaded && "Faded crown: an outdated leader with no majority"}
            forChild={isFaded && "Faded crown: a captain without enough players"}
          >
            <g opacity={isFaded ? 0.4 : 1} transform={isFaded ? "rotate(-25)" : undefined}>
              <Crown size={0.46 * size} />
            </g>
          </Explained>
        </At>
      )}
      {nodeOf(id)?.status === "paused" && <Chip y={0.3 * size} text="paused" size={13} />}
    </>
  );
}
