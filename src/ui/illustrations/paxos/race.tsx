/** A timeline of two proposers' phases, with the acceptors between them. Alice has to finish phase 1 within her head start. */
import type { Arrival, Attempt, Race } from "../../../protocols/paxos/race.ts";
import {
  Arrow,
  At,
  Chip,
  color,
  Explained,
  Handle,
  Head,
  hueOf,
  Mark,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  tint,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";
import { Sign } from "./parts/Cast.tsx";
import { Fruit } from "./parts/Fruit.tsx";

/** Alice's start, her head start, a message's trip, and the axis's length, in simulated µs. They match the toy's run. */
const [START, HEAD_START, TRIP, LENGTH] = [350_000, 450_000, 100_000, 1_800_000];

/** `row` is the distance from the acceptors to each proposer's bars. `bar` and `band` are half heights. */
const WIDE = { left: 104, middle: 232, row: 130, bar: 20, band: 32, size: 17 };
const NARROW = { left: 44, middle: 172, row: 96, bar: 15, band: 27, size: 13 };

interface AttemptProps {
  readonly attempt: Attempt;
  readonly layout: typeof WIDE;
  readonly xOf: (time: number) => number;
  readonly now: number;
}

/** Draws one ballot's phases and requests. The acceptors are at y = 0. */
function Phases({ attempt, layout: { row, bar, band, size }, xOf, now }: AttemptProps) {
  const { id, ballot, start, prepare, proposal, accept, end } = attempt;
  const side = id === "p1" ? -1 : 1;
  const isWide = size > 13;
  const stop = Math.min(now, end?.time ?? now);
  const middle = Math.min(stop, proposal?.time ?? stop);
  const hue = proposal && !accept?.isRejected ? hueOf(proposal.value) : "gray";
  const phase = (from: number, to: number, paint: Hue, text: string) => (
    <>
      <rect
        x={xOf(from)}
        y={side * row - bar}
        width={Math.max(0, xOf(to) - xOf(from))}
        height={2 * bar}
        rx={5}
        strokeWidth={2}
        style={{ fill: tint(paint, 0.3), stroke: color(paint) }}
      />
      {xOf(to) - xOf(from) > (isWide ? 84 : 70) && (
        <Text
          x={xOf((from + to) / 2) + (from === start ? -5 : 5)}
          y={side * row}
          text={text}
          size={isWide ? 15 : 13}
        />
      )}
    </>
  );
  const request = (sent: number, paint: Hue, isInRace: boolean, text: string) =>
    sent + TRIP <= START + LENGTH && (
      <>
        <Arrow
          from={[xOf(sent), side * (row - bar)]}
          to={[xOf(sent + TRIP), side * band]}
          progress={Math.max(0, Math.min(1, (now - sent) / TRIP))}
          hue={paint}
          width={isInRace ? 4 : 2}
        />
        {isInRace && (
          <Chip
            x={xOf(sent + 0.4 * TRIP)}
            y={side * (row - bar - (isWide ? 28 : 18))}
            text={text}
            hue={paint}
            look="solid"
            size={isWide ? 15 : 13}
          />
        )}
      </>
    );
  const arrival = ({ time, isRejected }: Arrival, value?: string) =>
    time <= now && (
      <g transform={`translate(${xOf(time)} ${(side * band) / 2})`}>
        {isRejected ? (
          <Explained as="Rejected: a higher ballot got there first">
            <Mark kind="cross" size={24} />
          </Explained>
        ) : value ? (
          <Explained as="Accepted: the acceptors take this value">
            <Fruit value={value} size={band - 2} />
          </Explained>
        ) : (
          <Explained as="Promised: the acceptors’ highest ballot so far">
            <Sign ballot={ballot} radius={12} />
          </Explained>
        )}
      </g>
    );
  return (
    <>
      {phase(start, middle, "orange", "Phase 1")}
      {request(start, "orange", ballot === 2, "prepare")}
      {prepare && arrival(prepare)}
      {proposal && proposal.time <= now && (
        <>
          <Explained
            as={
              hue === "gray" &&
              end !== undefined &&
              "Failed phase 2: the proposer has to start over"
            }
          >
            {phase(proposal.time, stop, hue, "Phase 2")}
          </Explained>
          {request(proposal.time, hueOf(proposal.value), ballot === 1, "accept")}
          {accept && arrival(accept, proposal.value)}
          {end?.isChosen && end.time <= now && (
            <Chip
              x={xOf(end.time) + 6}
              y={side * row}
              anchor="start"
              text={`It’s ${proposal.value}!`}
              hue="good"
              size={size}
            />
          )}
        </>
      )}
    </>
  );
}

function verdictOn([first]: readonly Attempt[]): string | null {
  if (!first?.accept) return null;
  return first.accept.isRejected ? "Bob’s prepare wins: a duel!" : "Alice’s accept wins: no duel!";
}

function Picture({ facts: { attempts, write }, width, height, time }: PictureProps<Race>) {
  const layout = width > 500 ? WIDE : NARROW;
  const { left, middle, row, bar, band, size } = layout;
  const xOf = (moment: number) => left + ((width - left - 14) * (moment - START)) / LENGTH;
  const now = Math.min(time, START + LENGTH);
  const [finish, top] = [xOf(START + HEAD_START), middle - row - bar - 3 * size - 8];
  const verdict = verdictOn(attempts);
  const isDuel = attempts[0]?.accept?.isRejected === true;
  const zone = 2 * (row + bar) + 3 * size + 16;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <rect x={left} y={top} width={finish - left} height={zone} style={{ fill: SCENERY.grass }} />
      <rect
        x={4}
        y={middle - band}
        width={width - 8}
        height={2 * band}
        rx={8}
        style={{ fill: SURFACE }}
      />
      <path
        d={`M${finish} ${top} v${zone}`}
        strokeWidth={2}
        strokeDasharray="6 4"
        style={{ stroke: color("good") }}
      />
      <Text
        x={(left + finish) / 2}
        y={top + 1.5 * size + 2}
        text={`Head start\n${HEAD_START / 1000} ms`}
        size={size}
      />
      <Text
        x={finish + 14}
        y={top + 1.5 * size + 2}
        anchor="start"
        text={`Phase 1: ${(2 * TRIP + write) / 1000} ms\n${(2 * TRIP) / 1000} ms round trip + ${write / 1000} ms disk`}
        size={size}
      />
      <Text x={10} y={middle} anchor="start" text={width > 500 ? "Acceptors" : "A–C"} size={size} />
      {["p1", "p2"].map((id, i) => (
        <At key={id} x={left / 2} y={middle + (2 * i - 1) * row}>
          <Head
            id={id}
            y={-6}
            size={0.7 * Math.min(left, 84)}
            mood={isDuel ? "worried" : "happy"}
          />
          <Text y={2.1 * size} text={id} size={size} />
        </At>
      ))}
      <g transform={`translate(0 ${middle})`}>
        <rect
          x={left}
          y={-row - bar}
          width={xOf(START + 2 * TRIP + write) - left}
          height={2 * bar}
          rx={5}
          strokeDasharray="4 3"
          style={{ fill: "none", stroke: color("orange") }}
        />
        {attempts
          .filter(({ start }) => start <= now)
          .map((attempt) => (
            <Phases key={attempt.ballot} attempt={attempt} layout={layout} xOf={xOf} now={now} />
          ))}
      </g>
      {verdict && (
        <Chip
          x={width / 2}
          y={height - 1.4 * size}
          text={verdict}
          hue={isDuel ? "bad" : "good"}
          look="solid"
          size={size + 1}
        />
      )}
      <Handle
        setting="set disks"
        at={(value) => [xOf(START + 2 * TRIP + value), middle - row]}
        isBare
      />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { attempts, write } }) =>
    `Alice starts ${HEAD_START / 1000} ms before Bob, and phase 1 takes ${(2 * TRIP + write) / 1000} ms. ${verdictOn(attempts) ?? ""}`.trim(),
  Picture,
} satisfies Drawing<Race>;
