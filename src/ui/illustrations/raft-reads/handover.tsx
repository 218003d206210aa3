/** The toy's timeline. Alice needs the old leader's lease to last, and Bob needs the next leader to come soon. */
import type { Airport, Handover } from "../../../lessons/raft-reads/illustrations.ts";
import {
  Arrow,
  At,
  Chip,
  color,
  Emblem,
  Handle,
  SCENERY,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";
import { Bandmate, describeTour } from "../raft-replication/parts/Skyline.tsx";

type Facts = Airport & Handover;

/** The picture's height before scaling, and the times at the ends of its timeline, in simulated µs. */
const [HEIGHT, START, END] = [330, 1e6, 6e6];
/** When each client sends its request in 9-toy.txt, and when it needs a server to answer. */
const REQUESTS = [
  { sent: 2.1e6, due: 2.13e6, text: "asks n1" },
  { sent: 3.4e6, due: 4.1e6, text: "can wait until here" },
];

interface BarProps {
  readonly from: number;
  readonly to: number;
  readonly y: number;
  readonly hue: Hue;
  readonly text: string;
}

function Bar({ from, to, y, hue, text }: BarProps) {
  const { measure } = useEnvironment();
  const fits = text.split("\n").every((line) => measure(line, 14) < to - from - 4);
  return (
    <>
      <rect
        x={from}
        y={y - 22}
        width={Math.max(0, to - from)}
        height={44}
        rx={6}
        strokeWidth={1.5}
        style={{ fill: tint(hue, 0.35), stroke: color(hue) }}
      />
      {fits && <Text x={(from + to) / 2} y={y} text={text} size={14} />}
    </>
  );
}

function Picture({
  facts: { lease, promise, successor, clients },
  width: fullWidth,
  height,
  time,
}: PictureProps<Facts>) {
  const { isForChild } = useEnvironment();
  if (!lease || !promise) return null;
  const scale = height / HEIGHT;
  const width = fullWidth / scale;
  const xOf = (at: number) =>
    10 + (width - 20) * Math.max(0, Math.min(1, (at - START) / (END - START)));
  const origin = promise.ends - promise.length;
  const isWon = clients.every(({ state }) => state === "served");
  return (
    <g transform={`scale(${scale})`}>
      <rect
        width={width}
        height={HEIGHT}
        rx={8}
        style={{ fill: isWon ? tint("good") : SCENERY.wall }}
      />
      {clients.map((client, i) => {
        const { sent, due, text } = REQUESTS[i]!;
        return (
          <At key={client.id} x={xOf(due)}>
            <Bandmate
              client={time < sent ? { ...client, says: null, state: "idle" } : client}
              x={0}
              y={84}
              size={64}
              side="above"
            />
            <Text y={134} text={text} />
            <Arrow from={[0, 145]} to={[0, 168]} hue="ink" />
          </At>
        );
      })}
      {isWon && <Emblem name="party-popper" x={width - 50} y={76} size={64} />}
      <Bar
        from={xOf(origin)}
        to={xOf(lease.ends)}
        y={192}
        hue="orange"
        text={isForChild ? "n1\nanswers" : "n1’s\nlease"}
      />
      <Bar
        from={xOf(lease.ends)}
        to={xOf(successor?.elected ?? time)}
        y={192}
        hue="gray"
        text="outage"
      />
      {successor && (
        <Bar
          from={xOf(successor.elected)}
          to={xOf(time)}
          y={192}
          hue="green"
          text={`${successor.id}\nleads`}
        />
      )}
      <Bar
        from={xOf(origin)}
        to={xOf(promise.ends)}
        y={248}
        hue="blue"
        text={isForChild ? "promise" : `promise\n${(promise.length / 1e6).toFixed(1)} s`}
      />
      <Arrow from={[xOf(START), 288]} to={[xOf(time) + 6, 288]} />
      <Chip x={10} y={310} anchor="start" text="n1 is cut off" size={13} />
      <Text x={width - 12} y={308} anchor="end" text="time" hue="gray" />
      <Handle
        setting="set election-timeout"
        at={(timeout) => [xOf(origin + timeout) + 8, 248]}
        isBare
      />
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `The lease lasts ${((facts.lease?.length ?? 0) / 1e6).toFixed(1)} seconds. New leader: ${facts.successor?.id ?? "none yet"}. ${describeTour(facts)}`,
  Picture,
} satisfies Drawing<Facts>;
