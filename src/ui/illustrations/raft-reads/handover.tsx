/** The toy's timeline. Alice needs the old leader's lease to last, and Bob needs the next leader to come soon. */
import type { Airport, Handover } from "../../../lessons/raft-reads/illustrations.ts";
import {
  Arrow,
  At,
  color,
  Emblem,
  EDGE,
  Mark,
  Handle,
  SCENERY,
  Scenery,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";
import { Bandmate, describeTour, Skyline } from "../raft-replication/parts/Skyline.tsx";

type Facts = Airport & Handover;

/** The picture's height before scaling, and the times at the ends of its timeline, in simulated µs. */
const [HEIGHT, START, END] = [330, 1e6, 6e6];
/** The top of the timeline, and the middle of each of its rows. */
const [GROUND, SERVING, VOTING, AXIS] = [146, 214, 264, 298];
/** When each client sends its request in 9-toy.txt, and its deadline. A leader elected after Bob’s deadline can’t answer before he gives up. */
const REQUESTS = [
  { sent: 2.1e6, due: 2.13e6, text: "needs n1’s lease" },
  { sent: 3.4e6, due: 3.85e6, text: "needs a new leader" },
];

interface BarProps {
  readonly from: number;
  readonly to: number;
  readonly y: number;
  readonly hue: Hue;
  readonly text: string;
  /** The label to use if `text` doesn't fit. */
  readonly brief?: string;
}

function Bar({ from, to, y, hue, text, brief }: BarProps) {
  const { measure } = useEnvironment();
  const label = [text, brief].find((one) =>
    one?.split("\n").every((line) => measure(line, 14) < to - from - 4),
  );
  return (
    <>
      <rect
        x={from}
        y={y - 20}
        width={Math.max(0, to - from)}
        height={40}
        rx={6}
        strokeWidth={1.5}
        style={{ fill: tint(hue, 0.35), stroke: color(hue) }}
      />
      {label && <Text x={(from + to) / 2} y={y} text={label} size={14} />}
    </>
  );
}

function Picture({ facts, width: fullWidth, height, time }: PictureProps<Facts>) {
  const { lease, promise, successor, clients } = facts;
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
      <Scenery width={width} height={HEIGHT} rx={8} fill={isWon ? tint("good") : SCENERY.wall} />
      <Skyline tour={facts} width={width} height={GROUND} from={0} isHidden />
      {clients.map(
        ({ id, state }, i) =>
          state === "served" &&
          time > REQUESTS[i]!.sent && (
            <Emblem
              key={id}
              name={isForChild ? "minibus" : "airplane-departure"}
              x={xOf(REQUESTS[i]!.due) + 58}
              y={104}
              size={42}
            />
          ),
      )}
      {clients.map((client, i) => {
        const { sent, due, text } = REQUESTS[i]!;
        const shown = time < sent ? ({ ...client, says: null, state: "idle" } as const) : client;
        return (
          <At key={client.id} x={xOf(due)}>
            <Bandmate client={shown} x={0} y={96} size={84} side="above" />
            <Text
              y={GROUND + 15}
              text={isForChild ? ["calls n1", "needs a captain"][i]! : text}
              size={13}
            />
            <Arrow from={[0, GROUND + 25]} to={[0, SERVING - 22]} hue="ink" />
            {(shown.state === "served" || shown.state === "failed") && (
              <Mark
                kind={shown.state === "served" ? "check" : "cross"}
                x={18}
                y={GROUND + 35}
                size={18}
              />
            )}
          </At>
        );
      })}
      {isWon && <Emblem name="party-popper" x={width - 44} y={SERVING + 46} size={48} />}
      <Bar
        from={xOf(origin)}
        to={xOf(lease.ends)}
        y={SERVING}
        hue="orange"
        text={isForChild ? "n1\nanswers" : "n1’s\nlease"}
      />
      <Bar
        from={xOf(lease.ends)}
        to={xOf(successor?.elected ?? Math.max(time, promise.ends))}
        y={SERVING}
        hue="gray"
        text={isForChild ? "no one\nanswers" : "no server\ncan answer"}
        brief={isForChild ? "wait" : "outage"}
      />
      {successor && (
        <Bar
          from={xOf(successor.elected)}
          to={xOf(END)}
          y={SERVING}
          hue="green"
          text={`${successor.id}\nleads`}
        />
      )}
      <Bar
        from={xOf(origin)}
        to={xOf(promise.ends)}
        y={VOTING}
        hue="blue"
        text={isForChild ? "promise" : `promise\n${(promise.length / 1e6).toFixed(1)} s`}
      />
      <path
        d={`M${xOf(origin)} ${SERVING - 26} V${AXIS + 8}`}
        strokeWidth={2.5}
        style={{ stroke: EDGE }}
      />
      <Arrow from={[xOf(origin), AXIS]} to={[xOf(END), AXIS]} />
      <circle cx={xOf(time)} cy={AXIS} r={6} style={{ fill: color("ink") }} />
      <Text
        x={10}
        y={AXIS + 18}
        anchor="start"
        text={isForChild ? "n1’s last call to the team" : "last heartbeat before n1 is cut off"}
        size={13}
      />
      <Text x={width - 12} y={AXIS + 18} anchor="end" text="time" hue="gray" size={13} />
      <Handle
        setting="set election-timeout"
        at={(timeout) => [xOf(origin + timeout) + 8, VOTING]}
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
