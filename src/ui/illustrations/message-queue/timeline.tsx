/** One job's deliveries over time. The broker's line has its timeouts, and each worker's line has its work. */
import type { Deliveries, Round } from "../../../protocols/message-queue/deliveries.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  color,
  Emblem,
  Explained,
  FAINT,
  Handle,
  Mark,
  Person,
  SCENERY,
  Scenery,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Inbox } from "./parts/Inbox.tsx";
import { Robot } from "./parts/Staff.tsx";
import { lookOfFan } from "./parts/Theater.tsx";

const seconds = (span: number): string => `${(span / 1e6).toFixed(1)} s`;

interface RoundProps {
  readonly round: Round;
  readonly time: number;
  readonly xAt: (time: number) => number;
  /** The lines of the broker and of the worker, and half of a bar's height. */
  readonly top: number;
  readonly y: number;
  readonly half: number;
  /** Whether to write how long each leg takes. */
  readonly isDetailed: boolean;
}

/** Draws a delivery, the work, and the ack, below the timeout that has to cover all three. */
function Trip({ round, time, xAt, top, y, half, isDetailed }: RoundProps) {
  const { sent, due, arrives, received, done, crashed, ackDue, ackLost, acked } = round;
  const isInTime = acked !== undefined && acked <= due;
  const bar = (from: number, to: number, middle: number) => ({
    x: xAt(from),
    y: middle - half,
    width: Math.max(0, xAt(to) - xAt(from)),
    height: 2 * half,
    rx: 4,
  });
  const stop = done ?? crashed ?? time;
  const size = half > 15 ? 17 : 13;
  const share = done && ackDue ? Math.min(1, (time - done) / (ackDue - done)) : 0;
  const ackHue = ackLost || (time >= due && !isInTime) ? "bad" : "good";
  const { dialFor, isForChild } = useEnvironment();
  const hasHandle = dialFor("set visibility") !== null;
  const isCutOff = xAt(due) >= xAt(Infinity);
  const wait = xAt(due) - xAt(sent);
  const timeout = isForChild ? "timer" : `${wait > 100 ? "timeout " : ""}${seconds(due - sent)}`;
  const isSilent = time >= due && acked === undefined && !isDetailed && !hasHandle && wait > 130;
  const doubt = wait > 260 ? "No ack came. Did the worker crash?" : "No ack. A crash?";
  return (
    <>
      <rect
        {...bar(sent, due, top)}
        strokeWidth={1.5}
        style={{ fill: tint("orange", 0.06), stroke: color("orange") }}
      />
      <rect
        {...bar(sent, Math.min(time, due, acked ?? due), top)}
        style={{ fill: tint("orange", 0.4) }}
      />
      {wait > (isCutOff ? 100 : 34) && (
        <Text
          x={xAt(sent) + (isCutOff ? 6 : wait / 2)}
          anchor={isCutOff ? "start" : "middle"}
          y={top}
          size={size}
          text={isCutOff ? "new timeout" : isSilent ? doubt : timeout}
        />
      )}
      {!received && time > sent && time < arrives && (
        <Arrow
          from={[xAt(sent), top + half]}
          to={[xAt(arrives), y - half]}
          hue="blue"
          progress={(time - sent) / (arrives - sent)}
        />
      )}
      {received && (
        <>
          <Arrow from={[xAt(sent), top + half]} to={[xAt(received), y - half]} hue="blue" />
          <rect
            {...bar(received, stop, y)}
            strokeWidth={1.5}
            style={{ fill: tint("blue", 0.3), stroke: color("blue") }}
          />
          {isDetailed && done && (
            <Text
              x={(xAt(received) + xAt(stop)) / 2 - 1.3 * half}
              y={y}
              size={size}
              text={`work ${seconds(stop - received)}`}
            />
          )}
          {isDetailed && done && (
            <Chip
              x={xAt(sent) + 0.5 * (xAt(received) - xAt(sent))}
              y={(top + y) / 2}
              size={size}
              hue="blue"
              text={`deliver\n${seconds(received - sent)}`}
            />
          )}
        </>
      )}
      {done && ackDue && (
        <Arrow
          from={[xAt(done), y - half]}
          to={[xAt(ackDue), top + half]}
          hue={ackHue}
          progress={ackLost ? 0.55 : share}
          isLost={ackLost !== undefined}
        />
      )}
      {done && ackDue && isDetailed && (
        <Chip
          x={xAt(done) - 8}
          y={(top + y) / 2}
          size={size}
          hue={ackHue}
          text={`ack\n${seconds(ackDue - done)}`}
        />
      )}
      {(done ?? crashed) !== undefined && (
        <Explained
          as={done ? "Ticket: the worker finished the job" : "Crash: the worker stopped partway"}
        >
          <Emblem
            name={done ? "ticket" : "collision"}
            x={xAt(stop) + (done ? -1.4 : 1.3) * half}
            y={y}
            size={2.6 * half}
          />
        </Explained>
      )}
      {ackLost && (
        <Chip x={xAt(stop) + half} y={y} text="ack lost" anchor="start" hue="bad" size={13} />
      )}
      {time >= due && !isInTime && !hasHandle && (
        <Explained
          as="Timeout expired: no ack arrived in time"
          forChild="Ring: the egg timer ran out"
        >
          <Mark kind="waiting" x={xAt(due)} y={top - 1.75 * half} size={1.5 * half} />
        </Explained>
      )}
      {isInTime && <Mark kind="check" x={xAt(acked)} y={top - half - 3} size={1.5 * half} />}
    </>
  );
}

function Picture({
  facts: { broker, fan, rounds, span, workers: staff },
  width,
  height: fullHeight,
  time,
}: PictureProps<Deliveries>) {
  const { isForChild, dialFor } = useEnvironment();
  const [isWide, isTall] = [width > 500, fullHeight > 250];
  const strip = isTall ? (isWide ? 92 : 68) : 0;
  const height = fullHeight - strip;
  const [left, right] = [
    isWide ? (isTall ? 92 : 126) : 66,
    width - (isTall ? 16 : isWide ? 118 : 74),
  ];
  const start = rounds[0]?.sent ?? time;
  const xAt = (at: number): number => left + (right - left) * Math.min(1, (at - start) / span);
  const half = isTall && isWide ? 20 : 11;
  const top = 2.6 * half + 4;
  const busy = new Set(rounds.map(({ worker }) => worker));
  // The backup has a line from the start, so that its idle time is visible.
  const workers = [...new Set([...busy, ...staff])].slice(0, Math.max(2, busy.size));
  const first = top + (isTall ? 0.42 * height : 56);
  const pitch = (height - first - 2 * half) / Math.max(isTall ? 1.1 : 1, workers.length - 1);
  const yOf = (worker: string): number => first + pitch * workers.indexOf(worker);
  const tickets = rounds.flatMap(({ done }) => done ?? []);
  const isTuning = dialFor("set visibility") !== null;
  const waited = Math.min(time, ...tickets) - start;
  const hue = tickets.length > 1 ? "bad" : tickets.length === 1 ? "good" : "gray";
  const verdict =
    tickets.length === 0 ? "waiting" : `${tickets.length} ticket${tickets.length > 1 ? "s" : ""}`;
  const [original, repeat] = rounds;
  const late = original?.acked === undefined ? 0 : original.acked - original.due;
  const size = isWide ? 17 : 13;
  return (
    <>
      <Scenery width={width} height={fullHeight} rx={10} fill={SCENERY.wall} />
      <rect
        x={2}
        y={2}
        width={right + 4}
        height={top + half + 6}
        rx={8}
        style={{ fill: SCENERY.sky }}
      />
      {[broker, ...workers].map((id) => (
        <At key={id} y={id === broker ? top : yOf(id)}>
          {isTall && id !== broker && (
            <At x={left / 2 + 4} y={-12} scale={isWide ? 0.85 : 0.6}>
              <Robot face="up" />
            </At>
          )}
          {!isTall && isWide && !isForChild && id !== broker && (
            <At x={26} y={17} scale={0.56}>
              <Robot face="up" />
            </At>
          )}
          <Text x={left - 6} text={id} anchor="end" size={isWide ? 16 : 13} />
          <path d={`M${left} 0 H${right}`} strokeWidth={2} style={{ stroke: FAINT }} />
        </At>
      ))}
      {rounds.map((round, i) => (
        <Trip
          key={round.sent}
          {...{ round, time, xAt, top, half }}
          y={yOf(round.worker)}
          isDetailed={isTall && i === 0}
        />
      ))}
      {isTall && original?.acked !== undefined && late > 0 && (
        <Bubble
          x={xAt(original.acked)}
          y={top + half + size}
          shift={0.7 * size}
          side="right"
          text={`${seconds(late)}\nlate`}
          hue="bad"
          size={size}
        />
      )}
      {!isTall && isWide && original?.acked !== undefined && late > 0 && (
        <Chip
          x={xAt(original.acked) + 4}
          y={first - 22}
          text="too late"
          anchor="start"
          hue="bad"
          size={13}
        />
      )}
      {repeat?.received !== undefined && (isTall || xAt(repeat.received) - left > 12.5 * size) && (
        <Bubble
          x={xAt(repeat.received) - 4}
          y={yOf(repeat.worker)}
          side="left"
          text={isTall && !isWide ? "Starts over" : `Starts ${fan}’s job again`}
          hue="warning"
          size={size}
        />
      )}
      <Handle setting="set visibility" at={(timeout) => [xAt(start + timeout), top - half - 6]} />
      {isTall && (
        <At y={height}>
          <Inbox fan={fan} tickets={tickets.length} width={width} height={strip} />
        </At>
      )}
      {!isTall && (
        <At x={(right + width) / 2 + 3} y={height / 2}>
          <Person
            id={fan}
            look={lookOfFan(fan)}
            y={-38}
            size={isWide ? 84 : 64}
            mood={(["neutral", "happy"] as const)[tickets.length] ?? "worried"}
          />
          <Chip y={14} text={verdict} hue={hue} look="solid" size={13} />
          {/* The wait matters only while the learner is tuning the timeout. */}
          <Text
            y={isTuning ? 48 : 40}
            text={isTuning ? `${isForChild ? "" : `${fan} `}waits\n${seconds(waited)}` : fan}
            size={isWide ? 16 : 13}
          />
        </At>
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 170],
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { fan, rounds } }) =>
    `Deliveries of ${fan}’s job: ${rounds.length}. Tickets sent: ${rounds.filter(({ done }) => done).length}. ` +
    `Acks that arrived in time: ${rounds.filter(({ acked, due }) => acked && acked <= due).length}.`,
  Picture,
} satisfies Drawing<Deliveries>;
