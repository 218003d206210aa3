/** An agent, drawn as a robot, with the tickets for its tasks. */
import type { TaskState } from "../../../../protocols/agents/messages.ts";
import type { Contractor, Ticket } from "../../../../protocols/agents/restaurant.ts";
import {
  At,
  Chip,
  Clickable,
  color,
  EDGE,
  Emblem,
  Explained,
  Head,
  Mark,
  SCENERY,
  Text,
  tint,
  useEnvironment,
  type Hue,
} from "../../kit/index.ts";

export const STATE_HUES: Readonly<Record<TaskState, Hue>> = {
  submitted: "indigo",
  working: "blue",
  "input-required": "orange",
  completed: "good",
  canceled: "purple",
  failed: "bad",
};
export const AGENT_HUES: Readonly<Record<string, Hue>> = {
  a1: "purple",
  a2: "cyan",
  b1: "orange",
  b2: "lime",
};

const FACES = {
  idle: "M-9 -14 v3 M9 -14 v3 M-5 -4 q5 3 10 0",
  busy: "M-5 -13 v3 M12 -13 v3 M1 -4 h6",
  puzzled: "M-9 -12 v2 M9 -13 v3 M5 -17 l8 -1 M-7 -3 q3 -4 7 0 t7 0",
  proud: "M-13 -11 q4 -7 8 0 M5 -11 q4 -7 8 0 M-7 -5 q7 7 14 0",
  glum: "M-9 -13 v3 M9 -13 v3 M-6 -2 q6 -5 12 0",
  crashed: "M-12 -16 l6 6 m0 -6 l-6 6 M6 -16 l6 6 m0 -6 l-6 6 M-5 -3 h10",
};
const STATE_FACES: Readonly<Record<TaskState, keyof typeof FACES>> = {
  submitted: "idle",
  working: "busy",
  "input-required": "puzzled",
  completed: "proud",
  canceled: "idle",
  failed: "glum",
};

/** Draws a robot that is 80 units high. */
export function Robot({ hue, face }: { readonly hue: Hue; readonly face: keyof typeof FACES }) {
  const arms =
    face === "proud" ? "M-22 20 l-13 -12 M22 20 l13 -12" : "M-22 18 l-11 14 M22 18 l11 14";
  return (
    <g strokeWidth={2} style={{ stroke: EDGE, fill: tint(face === "crashed" ? "gray" : hue, 0.5) }}>
      <path d={`M0 -28 V-36 ${arms}`} />
      <circle cy={-38} r={4} />
      <rect x={-22} y={12} width={44} height={28} rx={8} />
      <rect x={-31} y={-16} width={62} height={14} rx={4} style={{ fill: SCENERY.metal }} />
      <rect x={-26} y={-28} width={52} height={38} rx={11} />
      <rect x={-19} y={-21} width={38} height={24} rx={7} style={{ fill: SCENERY.paper }} />
      <path d={FACES[face]} strokeWidth={2.5} style={{ fill: "none", stroke: color("ink") }} />
    </g>
  );
}

interface StubProps {
  readonly hasId: boolean;
  readonly ticket: Ticket;
  readonly width: number;
  readonly size: number;
  /** Whether a crash has stopped the work, although the record still says that it's in progress. */
  readonly isInterrupted: boolean;
  /** Whether it completed a job that an earlier task had already completed. */
  readonly isDuplicate: boolean;
}

const OPEN_STATES: readonly TaskState[] = ["submitted", "working", "input-required"];

/** Draws a task's record, from the middle of its left edge. */
function Stub({
  ticket: { number, job, state },
  width,
  size,
  hasId,
  isInterrupted,
  isDuplicate,
}: StubProps) {
  const hue = isInterrupted ? "gray" : isDuplicate ? "bad" : STATE_HUES[state];
  const { isForChild } = useEnvironment();
  const half = 1.35 * size;
  const isRoomy = width > 140;
  const suffix = hasId ? `, ${isRoomy ? "message ID" : "ID"} ${job}` : "";
  return (
    <>
      <path
        d={`M0 ${-half} H${width} V-5 a5 5 0 0 0 0 10 V${half} H0 V5 a5 5 0 0 0 0 -10 Z`}
        strokeWidth={2}
        style={{ fill: tint(hue), stroke: color(hue) }}
      />
      <Explained
        as={hasId && !isRoomy && "Task record: the agent’s task ID, followed by Alice’s message ID"}
      >
        <Text
          x={width / 2}
          y={-0.6 * size}
          text={isForChild ? `order ${job}` : `task ${number}${suffix}`}
          size={Math.max(13, size - (hasId ? 3 : 2))}
          weight={500}
        />
      </Explained>
      <Text
        x={width / 2}
        y={0.55 * size}
        text={isInterrupted ? "stopped" : state}
        size={size}
        hue={hue}
      />
    </>
  );
}

interface AgentProps {
  readonly agent: Contractor;
  readonly size: number;
  /** The height of its row, and the width that is left for its tickets. */
  readonly row: number;
  readonly room: number;
  /** What it's doing that its ticket doesn't show. */
  readonly note: string | null;
  /** Whether the work that it calls completed has a mistake. */
  readonly isWrong: boolean;
  /** Whether to show its card and bid instead of its tickets. */
  readonly isBidding: boolean;
  /** Whether the learner can't know its state. */
  readonly isHidden: boolean;
  /** Whether a crash shows on its open tickets too. */
  readonly showsInterruption: boolean;
  /** Whether its tickets show message IDs, which matter only if a job might be repeated. */
  readonly hasIds: boolean;
}

export function Agent({
  agent: { id, skill, bid, isHired, tickets },
  size,
  row,
  room,
  note,
  isWrong,
  isBidding,
  isHidden,
  showsInterruption,
  hasIds,
}: AgentProps) {
  const { nodeOf, isForChild, you } = useEnvironment();
  const isDown = !isHidden && nodeOf(id)?.status === "crashed";
  const text = room > 140 ? 17 : 13;
  const step = 2.7 * text + 6;
  const shown = isHidden || isBidding ? [] : tickets.slice(-Math.max(1, Math.floor(row / step)));
  const completed = tickets.filter((one) => one.state === "completed");
  const duplicates = new Set(
    completed.filter((one) => completed.find(({ job }) => job === one.job) !== one),
  );
  const left = size / 2 + 8;
  const state = shown.at(-1)?.state;
  const face = state
    ? STATE_FACES[state]
    : isHired && tickets.length > 0 && !isHidden
      ? "proud"
      : "idle";
  return (
    <>
      <Clickable
        subject={{ type: "node", id }}
        x={-size / 2 - 4}
        y={-size / 2 - 8}
        width={size + 8}
        height={size + 16}
      >
        <At y={-4} scale={size / 80}>
          {isForChild ? (
            <Head id={id} y={-6} size={60} />
          ) : (
            <Robot
              hue={AGENT_HUES[id]!}
              face={isDown ? "crashed" : duplicates.size > 0 ? "idle" : face}
            />
          )}
        </At>
        <Chip
          y={size / 2 - 6}
          text={you !== id ? id : room > 140 ? `${id} (you)` : "You"}
          hue={AGENT_HUES[id]}
          look="solid"
          size={size > 60 ? 15 : 13}
        />
        {isDown && <Mark kind="cross" x={size / 3} y={-size / 2.4} />}
      </Clickable>
      {shown.map((ticket, i) => (
        <At key={ticket.number} x={left} y={step * (i - (shown.length - 1) / 2)}>
          <Stub
            ticket={ticket}
            hasId={hasIds || you !== null}
            width={room}
            size={text}
            isInterrupted={showsInterruption && isDown && OPEN_STATES.includes(ticket.state)}
            isDuplicate={duplicates.has(ticket)}
          />
        </At>
      ))}
      {tickets.length === 0 && !isBidding && !isHidden && !isDown && (
        <At x={left + room / 2}>
          <Emblem name="hot-beverage" x={-2.1 * text} y={-2} size={1.7 * text} />
          <Text x={-text} anchor="start" text="no task" size={text} hue="gray" weight={500} />
        </At>
      )}
      {note && !isDown && shown.length === 1 && (
        <Chip x={left + room / 2} y={-2.7 * text} text={note} hue="blue" look="solid" size={text} />
      )}
      {isWrong && (
        <Chip
          x={left + room / 2}
          y={2.35 * text}
          text="but wrong"
          hue="bad"
          look="solid"
          size={text}
        />
      )}
      {(isBidding || isHidden) && (
        <At x={left}>
          <rect
            y={-1.7 * text}
            width={room}
            height={3.4 * text}
            rx={5}
            strokeWidth={2}
            strokeDasharray={skill ? undefined : "5 4"}
            style={{
              fill: isHired ? tint("good") : SCENERY.paper,
              stroke: isHired ? color("good") : EDGE,
            }}
          />
          <Explained
            as={Boolean(skill) && !isHidden && "Agent card: the skill that an agent advertises"}
          >
            <Text
              x={room / 2}
              y={bid === null ? 0 : -0.7 * text}
              text={skill ? (isForChild ? skill : `can ${skill}`) : "?"}
              size={text}
              weight={500}
            />
          </Explained>
          {bid !== null && (
            <Text
              x={room / 2}
              y={0.7 * text}
              text={`$${bid}${isHired ? ", hired" : ""}`}
              size={text + 2}
            />
          )}
        </At>
      )}
    </>
  );
}
