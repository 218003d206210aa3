/** The workers at their desks, and the websites that produce the jobs. */
import type { Desk, Parcel } from "../../../../protocols/message-queue/mailroom.ts";
import {
  At,
  Chip,
  Clickable,
  color,
  EDGE,
  Emblem,
  Envelope,
  Explained,
  Head,
  Mark,
  Person,
  SCENERY,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  WHITE,
} from "../../kit/index.ts";
import { Box, TornBox } from "./Box.tsx";

const FACES = {
  up: "M-9 -7 v4 M9 -7 v4 M-7 4 q7 6 14 0",
  idle: "M-9 -7 v4 M9 -7 v4 M-6 6 h12",
  sad: "M-9 -7 v4 M9 -7 v4 M-8 9 q8 -10 16 0",
  stuck: "M-12 -8 l6 3 l-6 3 M12 -8 l-6 3 l6 3 M-9 7 q3 -4 6 0 t6 0 t6 0",
  paused: "M-13 -4 h8 M5 -4 h8 M-4 6 h8",
  crashed: "M-12 -8 l6 6 m0 -6 l-6 6 M6 -8 l6 6 m0 -6 l-6 6 M-6 7 h12",
};

/** The cooks’ looks differ from those of the first three customers. */
const COOKS: Readonly<Record<string, number>> = { w1: 5, w2: 4, w3: 7 };

/** Draws a bell that is 36 units wide. */
function Bell() {
  return (
    <path
      d="M-15 8 a15 16 0 0 1 30 0 Z M-18 12 H18 M0 -8 v-5 m-4 0 h8"
      strokeWidth={2.5}
      style={{ fill: color("orange"), stroke: EDGE }}
    />
  );
}

/** Draws a robot that is 70 units tall and stands on y = 0. */
export function Robot({ face }: { readonly face: keyof typeof FACES }) {
  const hue =
    face === "crashed" ? "gray" : face === "stuck" || face === "paused" ? "warning" : "blue";
  return (
    <g strokeWidth={2} style={{ stroke: EDGE, fill: tint(hue, 0.4) }}>
      <path d="M-24 0 v-8 q0 -12 12 -12 h24 q12 0 12 12 v8 Z" />
      <At y={-39} rotate={face === "crashed" ? -16 : 0}>
        <path d="M0 -20 v-7" />
        <circle cy={-28} r={3.5} style={{ fill: color(hue) }} />
        <rect x={-25} y={-20} width={50} height={38} rx={10} />
        <rect x={-19} y={-14} width={38} height={27} rx={7} style={{ fill: SURFACE }} />
        <path d={FACES[face]} strokeWidth={2.6} fill="none" />
      </At>
    </g>
  );
}

interface WorkerProps {
  readonly desk: Desk;
  readonly hasTimer: boolean;
  readonly time: number;
  readonly isWide: boolean;
  /** Whether the learner plays the broker, which can't see the workers. */
  readonly isUnseen: boolean;
  /** Whether the broker has stopped handing out jobs. */
  readonly isStranded: boolean;
  /** Whether its job has been done more than once. */
  readonly isDuplicate: boolean;
  /** Whether no copy of its job is left anywhere. */
  readonly isJobLost: boolean;
}

/** Draws a worker whose desk is centered on x = 0 and stands on y = 0. */
export function Worker({
  desk: { id, job, work, isAckLost },
  time,
  isWide,
  isUnseen,
  hasTimer,
  isStranded,
  isDuplicate,
  isJobLost,
}: WorkerProps) {
  const { nodeOf, isForChild, isLab } = useEnvironment();
  const node = nodeOf(id);
  const status = node?.status ?? "up";
  const [half, zoom, top] = isWide ? [100, 1, -24] : [57, 0.68, -19];
  const timer = node?.timers.find(({ label }) => label === "workTime");
  const share =
    timer && status === "up" ? Math.min(1, (time - timer.set) / (timer.due - timer.set)) : null;
  const [seat, item] = [-0.46 * half, 0.44 * half];
  const note = status === "up" ? work === "stuck" && work : isForChild ? "asleep" : status;
  const label = isWide && note && !isUnseen ? `${id}: ${note}` : id;
  const isDown = status === "crashed" && !isUnseen;
  const sentHue = isDuplicate ? "bad" : "good";
  return (
    <Clickable
      subject={{ type: "node", id }}
      x={-half - 3}
      y={top - 72 * zoom}
      width={2 * half + 6}
      height={72 * zoom - top + 3}
    >
      {isUnseen ? (
        <>
          <rect
            x={4 - half}
            y={top - 68 * zoom}
            width={2 * half - 8}
            height={68 * zoom}
            rx={6}
            style={{ fill: SCENERY.stone }}
          />
          <Mark kind="unknown" y={top - 34 * zoom} size={38 * zoom} />
        </>
      ) : (
        <At x={seat} y={top} scale={zoom}>
          {isForChild ? (
            <>
              <Person
                look={COOKS[id] ?? 0}
                shirt="gray"
                y={-28}
                size={62}
                mood={status !== "up" ? "asleep" : isStranded ? "worried" : "happy"}
              />
              <path
                d="M-13 -52 v-7 a8 8 0 0 1 3 -14 a11 8 0 0 1 20 0 a8 8 0 0 1 3 14 v7 Z"
                strokeWidth={1.8}
                style={{ fill: WHITE, stroke: EDGE }}
              />
            </>
          ) : (
            <Robot
              face={status !== "up" ? status : work === "stuck" ? work : isStranded ? "sad" : "up"}
            />
          )}
          {isDown && <Emblem name="collision" x={32} y={-56} size={30} />}
        </At>
      )}
      {job && !isUnseen && !isStranded && work === "sent" && (
        <At x={item} y={top}>
          <At y={isWide ? -38 : -30} scale={zoom}>
            {isForChild ? <Bell /> : <Envelope hue={sentHue} size={36} />}
          </At>
          <Text
            y={-10}
            text={isWide ? `${isForChild ? "for" : "sent to"} ${job.name}` : job.name}
            size={isWide ? 14 : 13}
            hue={sentHue}
          />
        </At>
      )}
      {isAckLost && !isUnseen && !isForChild && status === "up" && (isWide || !isLab) && (
        <Chip
          x={item + (isWide ? 12 : 10)}
          y={top - (isWide ? 76 : 63)}
          text={isWide ? "ack lost" : "ack\nlost"}
          hue="bad"
          look="solid"
          size={13}
        />
      )}
      {job && !isUnseen && work !== "sent" && (
        <At x={item} y={top - 23 * zoom}>
          {work === "dropped" ? (
            <TornBox name={job.name} width={60 * zoom} />
          ) : (
            <Explained as={job.isPoison && "Poison message: a job that fails every time"}>
              <Box parcel={job} width={60 * zoom} />
            </Explained>
          )}
          {work === "stuck" && job.name === "Ann" && !isLab && (
            <Emblem name="cat" x={6 * zoom} y={-41 * zoom} size={42 * zoom} />
          )}
          {work === "dropped" && isJobLost && (
            <Mark kind="cross" x={30 * zoom} y={-22 * zoom} size={22 * zoom} />
          )}
          {share !== null && (
            <At x={-30 * zoom} y={-22 * zoom - 12}>
              {timer && hasTimer && isWide && !isLab && !isAckLost && !isForChild && (
                <Text
                  x={34}
                  y={-10}
                  text={`${Math.max(0.1, (timer.due - time) / 1e6).toFixed(1)} s left`}
                  size={13}
                  hue="blue"
                />
              )}
              <rect width={60 * zoom} height={7} rx={3.5} style={{ fill: SCENERY.stone }} />
              <rect
                width={60 * zoom * Math.max(0, share)}
                height={7}
                rx={3.5}
                style={{ fill: color("blue") }}
              />
            </At>
          )}
        </At>
      )}
      <rect
        x={-half}
        y={top}
        width={2 * half}
        height={-top}
        rx={3}
        strokeWidth={2}
        style={{ fill: isDown ? SCENERY.stone : SCENERY.wood, stroke: EDGE }}
      />
      <Text y={top / 2} text={label} size={isWide ? 15 : 13} hue={isDown ? "bad" : undefined} />
    </Clickable>
  );
}

interface WebsiteProps {
  /** The job that the broker rejected, which the website keeps for another try. */
  readonly held?: Parcel | undefined;
  readonly id: string;
  readonly isWide: boolean;
  /** Whether the broker just rejected its job. */
  readonly isRejected: boolean;
}

/** Draws a producer as a browser window, or as a waiter in the child's story. */
export function Website({ id, isWide, isRejected, held }: WebsiteProps) {
  const { nodeOf, isForChild } = useEnvironment();
  const isDown = nodeOf(id)?.status === "crashed";
  const [width, height] = isWide ? [112, 48] : [58, 30];
  const area = { x: -width / 2, y: -height / 2, width, height };
  return (
    <Clickable
      subject={{ type: "node", id }}
      x={area.x - 3}
      y={area.y - 3}
      width={width + 6}
      height={height + 6}
    >
      {isForChild ? (
        <>
          <Head
            id={id}
            {...(isWide ? { x: -30, size: 42 } : { y: -13, size: 23 })}
            mood={isDown ? "asleep" : "happy"}
          />
          <Text {...(isWide ? { x: 24, size: 16 } : { y: 6, size: 13 })} text={id} />
        </>
      ) : (
        <>
          <rect
            {...area}
            rx={5}
            strokeWidth={2}
            style={{
              fill: isDown ? SCENERY.stone : isRejected ? SCENERY.sun : SURFACE,
              stroke: EDGE,
            }}
          />
          <rect
            {...area}
            height={height / 4}
            rx={4}
            style={{ fill: color(isDown ? "gray" : isRejected ? "warning" : "blue") }}
          />
          {isWide && !held && <Emblem name="shopping-cart" x={-34} y={6} size={26} />}
          {isWide && held && (
            <At x={-32} y={6}>
              <Box parcel={held} width={40} />
            </At>
          )}
          <Text
            x={isWide ? 21 : 0}
            y={height / 8}
            text={id}
            size={isWide ? 16 : 13}
            hue={isDown ? "gray" : undefined}
          />
          {isDown && <Mark kind="cross" x={width / 2} y={8 - height / 2} />}
        </>
      )}
    </Clickable>
  );
}
