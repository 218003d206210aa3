import type { Screen } from "../../../../lessons/primary-backup/illustrations.ts";
import {
  At,
  Chip,
  color,
  EDGE,
  Emblem,
  Explained,
  LabNode,
  Mark,
  Person,
  SCENERY,
  shareLeft,
  SURFACE,
  Text,
  Timer,
  tint,
  useEnvironment,
  type Mood,
} from "../../kit/index.ts";
import { Photo } from "./Photo.tsx";

type Shown = Omit<Screen, "began" | "ended">;

interface ClientProps {
  readonly id: string;
  readonly screen: Shown | undefined;
  /** Whether the album has lost this client's acknowledged photo. */
  readonly isRobbed: boolean;
  /** Whether the phone says “Saved” about a lost photo. The client might not know yet. */
  readonly isMisled?: boolean;
  /** The height of the phone. The origin is its center. */
  readonly size: number;
  readonly isLab: boolean;
  /** What the story calls the photo that a read returns. */
  readonly readName?: string;
  /** Whether the client has deleted the uploaded photo, in the belief that it's safe. */
  readonly isDeleted?: boolean;
  readonly isWorried?: boolean;
}

function wordsOn({ isUpload, isCover, photo, outcome }: Shown, isLab: boolean, readName: string) {
  if (outcome === null) return { text: isUpload ? "Saving…" : "Wait…", hue: "gray" } as const;
  if (outcome === "unknown") return { text: "Gave up", hue: "warning" } as const;
  if (outcome !== "ok") return { text: "Failed", hue: "bad" } as const;
  if (isUpload) return { text: "Saved", hue: "good" } as const;
  // Only the lesson explains that x is the album's cover.
  if (isLab) return { text: isCover || photo ? "Read" : "Done", hue: "blue" } as const;
  return { text: isCover ? readName : "Done", hue: "blue" } as const;
}

/** Draws a client beside a phone that shows their latest request. */
export function Client({
  id,
  isRobbed,
  isMisled,
  size,
  isLab,
  readName = "Cover",
  isDeleted,
  isWorried,
  ...props
}: ClientProps) {
  const node = useEnvironment().nodeOf(id);
  const isDown = node?.status === "crashed";
  const screen = isDown ? undefined : props.screen;
  const width = size > 90 ? 74 : 54;
  const waitingMood = isWorried ? "worried" : "neutral";
  const mood: Mood | undefined =
    isRobbed && !isDown
      ? "sad"
      : screen?.outcome === null && !(isLab && node?.overdue)
        ? waitingMood
        : !isLab && screen?.isUpload && screen.outcome === "ok"
          ? isMisled
            ? "neutral"
            : "happy"
          : undefined;
  const left = -width / 2 - 0.34 * size;
  return (
    <LabNode
      id={id}
      x={left - 0.32 * size}
      y={-size / 2 - 5}
      width={width + 0.66 * size + 5}
      height={size + 10}
    >
      <Person id={id} x={left} y={-4} size={0.76 * size} mood={mood} />
      <Text x={left} y={0.36 * size + 6} text={id} size={size > 90 ? 15 : 13} />
      <rect
        x={-width / 2}
        y={-size / 2}
        width={width}
        height={size}
        rx={10}
        strokeWidth={3.5}
        style={{ fill: SURFACE, stroke: EDGE }}
      />
      <path d={`M-7 ${5 - size / 2} h14`} strokeWidth={2.5} style={{ stroke: EDGE }} />
      {!screen && !isDown && (
        <At opacity={0.45}>
          <Emblem name="camera" size={0.36 * size} />
        </At>
      )}
      {screen?.photo && !isDeleted && (
        <Photo y={-0.11 * size} photo={screen.photo} size={0.52 * size} />
      )}
      {screen?.photo && isDeleted && (
        <At y={-0.11 * size} scale={size > 90 ? 1 : 0.72}>
          <Explained
            as="Cloud: the phone deleted this photo and trusts the servers to keep it"
            forChild="Cloud: this photo isn’t on the phone anymore"
          >
            <path
              d="M-19 22 a13 13 0 0 1 -3 -25.5 a22 22 0 1 1 44 0 a13 13 0 0 1 -3 25.5 Z"
              strokeWidth={2}
              style={{ fill: tint("blue", 0.25), stroke: color("blue") }}
            />
            <Photo y={3} photo={screen.photo} size={30} />
          </Explained>
        </At>
      )}
      {screen && !screen.photo && screen.outcome === null && (
        <Mark kind="waiting" y={-0.11 * size} size={0.3 * size} />
      )}
      {screen && (
        <Explained
          as={isMisled === true && "False “Saved”: the phone still says so, but the photo is lost"}
          forChild={isMisled === true && "Red “Saved”: this photo isn’t really safe"}
        >
          <Chip
            y={size / 2 - 0.17 * size}
            {...wordsOn(screen, isLab, readName)}
            {...(isMisled && { hue: "bad" as const })}
            look={screen.outcome ? "solid" : "open"}
            size={13}
          />
        </Explained>
      )}
      {(isRobbed || isMisled) && <Mark kind="alert" x={width / 2 - 3} y={4 - size / 2} size={24} />}
      {isDown && <Mark kind="cross" size={0.3 * size} />}
    </LabNode>
  );
}

interface OperatorProps {
  readonly size: number;
  readonly time: number;
}

/** Draws the operator at a desk, with the timer that runs out if the primary stays silent. */
export function Operator({ size, time }: OperatorProps) {
  const { nodeOf, you, isForChild, isLab } = useEnvironment();
  const timer = nodeOf("op")?.timers.find(({ label }) => label === "suspicion");
  const isDown = nodeOf("op")?.status === "crashed";
  return (
    <At x={-0.3 * size}>
      <LabNode
        id="op"
        x={-0.68 * size - 4}
        y={-0.46 * size}
        width={1.34 * size + 8}
        height={0.68 * size + 26}
      >
        <At opacity={isDown ? 0.45 : 1}>
          {isForChild ? (
            <Person
              id="op"
              x={-0.3 * size}
              y={-0.1 * size}
              size={0.66 * size}
              mood={isDown ? "asleep" : "neutral"}
            />
          ) : (
            <Emblem name="robot" x={-0.3 * size} y={-0.05 * size} size={0.56 * size} />
          )}
        </At>
        {timer &&
          size > 100 &&
          !isForChild &&
          !isLab &&
          time - timer.set > 2 * (timer.due - time) && (
            <Chip
              y={-0.47 * size}
              text={`No reply for ${((time - timer.set) / 1e6).toFixed(1)} s`}
              hue="warning"
              look="solid"
              size={15}
            />
          )}
        {isDown && <Mark kind="cross" x={0.33 * size} size={0.3 * size} />}
        {(timer || !(isDown || isLab)) && (
          <Explained
            as="Timeout: how much longer the operator will wait for the primary"
            forChild="Timer: how long the ranger waits for an answer"
          >
            <Timer
              x={0.33 * size}
              y={0.02 * size}
              size={0.38 * size}
              left={timer ? shareLeft(timer, time) : 0}
            />
          </Explained>
        )}
        <rect
          x={-0.68 * size}
          y={0.22 * size}
          width={1.34 * size}
          height={22}
          rx={4}
          strokeWidth={2}
          style={{ fill: isDown ? SCENERY.stone : SCENERY.wood, stroke: EDGE }}
        />
        <Text y={0.22 * size + 11} text={you === "op" ? "You" : "op"} />
      </LabNode>
    </At>
  );
}
