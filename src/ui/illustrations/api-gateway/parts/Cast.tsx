/** The theater's callers, entrances, and booths. Each is centered on the origin. */
import type { Booth, Gate, Theater } from "../../../../protocols/api-gateway/theater.ts";
import {
  At,
  Chip,
  Clickable,
  color,
  EDGE,
  Emblem,
  Explained,
  Head,
  hueOf,
  Machine,
  Mark,
  Person,
  SCENERY,
  SURFACE,
  Text,
  Timer,
  useEnvironment,
  type Hue,
  type Mood,
} from "../../kit/index.ts";

/** Each status has a label, a label for a child, a color, and the caller's mood. */
type News = Readonly<Record<string, readonly [string, string, Hue, Mood]>>;

const NEWS: News = {
  "200": ["200 OK", "Yay!", "good", "happy"],
  "404": ["404", "Not here!", "bad", "sad"],
  "429": ["429", "Wait!", "warning", "worried"],
  "504": ["504", "Sorry!", "bad", "sad"],
  silence: ["no reply", "no reply", "bad", "sad"],
};

/** Eve is an intruder, so serving her is the failure and rejecting her is the success. */
const EVE_NEWS: News = {
  ...NEWS,
  "200": ["stolen", "Oops!", "bad", "happy"],
  "401": ["401", "Stop!", "good", "sad"],
};

/** What each error means, for a picture that has room to say it. */
const MEANINGS: Readonly<Record<string, string>> = {
  stolen: "200: stolen!",
  "401": "401 blocked",
  "429": "429 too many",
  "504": "504 timeout",
};

/** Draws a caller with the answer to its latest request. */
export function Caller({ id, facts, size }: { id: string; facts: Theater; size: number }) {
  const { isForChild, nodeOf } = useEnvironment();
  const status = nodeOf(id)?.status ?? "up";
  const visit = status === "up" ? facts.visits[id] : undefined;
  const [text, simple, hue, mood = "neutral"] =
    (id === "eve" ? EVE_NEWS : NEWS)[visit?.status ?? ""] ?? [];
  const top = -0.25 * size;
  return (
    <>
      <At y={top} opacity={status === "up" ? 1 : 0.45}>
        {id === "bot" ? (
          <Emblem name="robot" y={0.02 * size} size={0.82 * size} />
        ) : (
          <Person id={id} size={size} mood={status === "up" ? mood : "asleep"} />
        )}
      </At>
      {status === "crashed" && <Mark kind="cross" x={0.5 * size} y={top} />}
      {visit?.status === "200" && (
        <Emblem
          name={visit.path === "tickets" ? "admission-tickets" : "clapper-board"}
          x={0.5 * size}
          y={top + 0.25 * size}
          size={0.5 * size}
        />
      )}
      {id === "eve" && visit?.status === "200" && (
        <Mark kind="cross" x={0.72 * size} y={top + 0.42 * size} size={0.32 * size} />
      )}
      {id === "eve" && visit?.status === "401" && (
        <Emblem name="shield" x={0.55 * size} y={top + 0.25 * size} size={0.5 * size} />
      )}
      <Text y={0.25 * size + 8} text={id} size={size > 45 ? 15 : 13} />
      {text && (
        <Explained
          as={
            visit?.status !== "silence" &&
            "Status code: 200 is success, and 400 or higher is an error. Green is good for the theater."
          }
        >
          <Chip
            y={0.25 * size + (size > 47 ? 29 : 26)}
            text={isForChild ? simple! : ((size > 47 ? MEANINGS[text] : undefined) ?? text)}
            hue={hue}
            look="solid"
            size={13}
          />
        </Explained>
      )}
      {facts.isLab && (
        <Clickable
          subject={{ type: "node", id }}
          x={-size / 2 - 6}
          y={top - size / 2}
          width={size + 12}
          height={size}
        />
      )}
    </>
  );
}

interface EntranceProps {
  readonly gate: Gate;
  readonly width: number;
  readonly height: number;
  /** Hides the count from a learner who plays the other gateway. */
  readonly isHidden: boolean;
  /** A question mark replaces the barrier while the learner decides. */
  readonly isUndecided: boolean;
  /** Whether an intruder or a flood got through, or a customer went unserved. */
  readonly isBreached?: boolean;
}

/** Draws a gateway as a doorway with a doorkeeper, whose barrier drops to turn a request away. */
export function Entrance({
  gate,
  width,
  height,
  isHidden,
  isUndecided,
  isBreached = false,
}: EntranceProps) {
  const { isForChild, nodeOf, you } = useEnvironment();
  const isUp = (nodeOf(gate.id)?.status ?? "up") === "up";
  const [half, top, low] = [0.34 * width, 18 - height / 2, height / 2 - 37];
  const keeper = Math.min(0.88 * (low - top), 2 * half);
  const hasKeeper = !isUndecided && low - top > 40;
  const arm = `M0 0 H${Math.min(2 * half, gate.isShut ? Infinity : 0.75 * (low - top))}`;
  return (
    <Machine
      id={gate.id}
      width={width}
      height={height}
      hue={you === gate.id ? "blue" : "orange"}
      hasOwnFace={hasKeeper}
    >
      <path
        d={`M${-half} ${low} V${top + 16} Q${-half} ${top} 0 ${top} T${half} ${top + 16} V${low} Z`}
        strokeWidth={2}
        style={{ fill: gate.isShut || isUndecided ? SCENERY.stone : SCENERY.sun, stroke: EDGE }}
      />
      {hasKeeper && (
        <Person
          id={gate.id}
          look={gate.id.endsWith("2") ? 6 : 3}
          shirt="purple"
          x={0.2 * half}
          y={low - keeper / 2}
          size={keeper}
          mood={!isUp ? "asleep" : isBreached ? "worried" : gate.isShut ? "neutral" : "happy"}
        />
      )}
      {isUndecided ? (
        <Mark kind="unknown" y={(top + low) / 2} size={0.3 * width} />
      ) : (
        <At x={-half} y={low - 0.18 * (low - top)} rotate={gate.isShut ? 0 : -78}>
          <path d={arm} strokeWidth={10} style={{ stroke: EDGE }} />
          <path d={arm} strokeWidth={7} style={{ stroke: SURFACE }} />
          <path
            d={arm}
            strokeWidth={7}
            strokeLinecap="butt"
            strokeDasharray="8 8"
            style={{ stroke: color(gate.isShut ? "blue" : isBreached ? "bad" : "good") }}
          />
          <circle r={6} style={{ fill: EDGE }} />
        </At>
      )}
      <Text
        y={low + 11}
        text={isUp ? `${isHidden ? "?" : gate.forwarded} let in` : isForChild ? "closed" : "down"}
        size={width > 90 ? 16 : 13}
      />
    </Machine>
  );
}

const ROWS = 8;
const MOST_DRAWN = 256;

/** The gateway waits this long for a service, in simulated µs. */
const TIMEOUT = 1e6;

interface QueueProps {
  readonly booth: Booth;
  readonly isBuried: boolean;
  readonly length: number;
  /** How long ago the gateway forwarded Alice's request, in simulated µs. */
  readonly waited: number;
}

/** Draws a queue that grows to the left of the origin, with a dot for each request. */
export function Queue({ booth: { waiting, alice }, isBuried, length, waited }: QueueProps) {
  // The lab's queues are too close together for a timer.
  const hasTimer = !useEnvironment().isLab && waited < TIMEOUT;
  if (waiting < 2) return null;
  const dx = length / 26;
  const dy = Math.max(dx, 5.5);
  const spot = (i: number) => {
    const column = Math.min(26, Math.floor(i / ROWS));
    return [-dx * (column + 0.5), dy * ((i % ROWS) - (ROWS - 1) / 2)] as const;
  };
  const drawn = Math.min(waiting, MOST_DRAWN);
  const dots = Array.from({ length: drawn }, (_, i) => `M${spot(i).join(" ")}h0.01`).join("");
  return (
    <>
      <rect
        x={spot(drawn - 1)[0] - dx / 2 - 3}
        y={-4 * dy - 3}
        width={dx / 2 + 6 - spot(drawn - 1)[0]}
        height={ROWS * dy + 6}
        rx={5}
        style={{ fill: SURFACE, stroke: EDGE }}
      />
      <Explained
        as="Queue: each dot is a waiting request"
        forChild="Dots: questions that are waiting in line"
      >
        <path
          d={dots}
          strokeWidth={0.9 * dx}
          strokeLinecap="round"
          style={{ stroke: color(hueOf("bot")) }}
        />
      </Explained>
      {alice >= 0 && (
        <At x={Math.max(24 - length, spot(alice)[0] - 24)}>
          <Head id="alice" size={30} mood="worried" />
          {hasTimer && (
            <Explained
              as="Timeout: how much longer Gateway waits for the response"
              forChild="Timer: how much time is left for an answer"
            >
              <Timer y={-27} size={22} left={1 - waited / TIMEOUT} hue={hueOf("alice")} />
            </Explained>
          )}
        </At>
      )}
      <Chip
        x={6}
        y={4 * dy + 16}
        anchor="end"
        text={`${waiting} waiting`}
        hue={isBuried ? "bad" : "gray"}
        size={13}
      />
    </>
  );
}
