/** The textbook's sequence diagram of a commit protocol, with a bar for as long as each lock is held. */
import type { Hop, Period, Sequence } from "../../../../protocols/two-phase-commit/timeline.ts";
import {
  Arrow,
  At,
  Chip,
  color,
  EDGE,
  FAINT,
  Handle,
  Head,
  SCENERY,
  SURFACE,
  Text,
  tint,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../../kit/index.ts";
import { Good, hueOfWord } from "./Goods.tsx";
import { Verdict } from "./Verdict.tsx";

type Props = PictureProps<Sequence>;

/** The label and the color of each kind of message that the diagram shows. */
const KINDS: Readonly<Record<string, readonly [string, Hue]>> = {
  VoteReq: ["prepare", "indigo"],
  Yes: ["yes", "indigo"],
  PreCommit: ["pre-commit", "purple"],
  PreAck: ["got it", "purple"],
  Commit: ["commit", "good"],
  Abort: ["abort", "blue"],
  Ack: ["ack", "good"],
};
/** The message that starts each phase. */
const OPENERS = ["VoteReq", "PreCommit", "Commit"];
/** A diagram that covers more time than this, in µs, is about the locks and has no room to label messages. */
const DETAILED = 1_000_000;
/** A diagram in which the learner adds participants keeps a row for this many. */
const ROSTER = 5;
/** The least distance between two stops of the handle that adds them. */
const MIN_STEP = 27;

/** A timeout meets the toy's goal if the last vote beats it by at most this many µs. */
const SNUG = 100_000;

function scalesOf({ facts: { hops, tracks, span }, width, height, time }: Props) {
  const [isTall, isNarrow] = [height > 250, width < 500];
  const start = hops[0]?.sent ?? time;
  const isDetailed = span < DETAILED;
  const isRoster = isDetailed && !isTall;
  const left = isNarrow ? (isRoster ? 60 : 44) : 132;
  const [top, bottom] = isTall
    ? [0.24 * height, height - 52]
    : isRoster
      ? [32, height - 14]
      : [38, height - 20];
  // The coordinator's track gets extra room below it, where the arrows fan out.
  const fan = isRoster ? 0 : 0.4;
  const gap = (bottom - top) / (isRoster ? ROSTER : tracks.length - 1 + fan);
  const rowAt = (i: number) => (i === 0 ? top : top + gap * (i + fan));
  return {
    isTall,
    isNarrow,
    left,
    gap,
    isDetailed,
    isRoster,
    start,
    rowAt,
    xOf: (at: number) => left + (width - left - 16) * Math.max(0, Math.min(1, (at - start) / span)),
    yOf: (id: string) => rowAt(tracks.indexOf(id)),
  };
}

/** Shades each round trip, and labels it with its messages so far. */
function Phases(props: Props) {
  const { facts, height, time } = props;
  const { xOf, isTall, isNarrow } = scalesOf(props);
  const openers = OPENERS.flatMap((type) => facts.hops.find((hop) => hop.type === type) ?? []);
  return openers.map(({ type, sent }, i) => {
    const [label, hue] = KINDS[type]!;
    const own = facts.hops.filter((hop) => KINDS[hop.type]?.[1] === hue);
    const [from, to] = [xOf(sent), xOf(Math.max(...own.map(({ ended }) => ended ?? time)))];
    const count =
      isTall && !isNarrow
        ? `${own.length} messages`
        : `${label}${isNarrow && !isTall ? "" : ":"} ${own.length}`;
    return (
      <g key={type}>
        <rect
          x={from}
          y={4}
          width={to - from}
          height={height - 8}
          style={{ fill: tint(hue, 0.12) }}
        />
        {isTall && (
          <Text
            x={from + 10}
            y={22}
            anchor="start"
            text={`Phase ${i + 1}`}
            hue={hue}
            size={isNarrow ? 15 : 20}
          />
        )}
        <Text
          x={from + (isTall ? 10 : 2)}
          y={isTall ? height - 18 : 15}
          anchor="start"
          text={count}
          hue={hue}
          size={isNarrow ? 13 : 15}
        />
      </g>
    );
  });
}

/** Draws a lock or an outage on its node's track. */
function Bar({ period: { node, kind, from, to }, ...props }: Props & { readonly period: Period }) {
  const { xOf, yOf, gap, isTall, isDetailed } = scalesOf(props);
  const end = to ?? props.time;
  const [x, width] = [xOf(from), Math.max(0, xOf(end) - xOf(from))];
  const height = Math.min(isTall ? 26 : 19, gap - 4);
  const seconds = `${((end - from) / 1_000_000).toFixed(2)} s`;
  const text = kind === "down" ? "down" : width > 110 ? `locked ${seconds}` : seconds;
  return (
    <At x={x} y={yOf(node)}>
      <rect
        y={-height / 2}
        width={width}
        height={height}
        rx={5}
        strokeWidth={1.5}
        style={
          kind === "lock"
            ? { fill: SCENERY.sun, stroke: EDGE }
            : { fill: tint("bad", 0.25), stroke: color("bad") }
        }
      />
      {width > (kind === "down" ? 50 : isDetailed ? 46 : 36) && height > 14 && (
        <Text x={width / 2} text={isDetailed && width < 110 ? "locked" : text} size={13} />
      )}
    </At>
  );
}

/** Draws the time that the coordinator spends waiting for votes. */
function Wait(props: Props) {
  const { hops, decision, tracks } = props.facts;
  const { xOf, yOf } = scalesOf(props);
  const [from, to] = [hops[0]?.sent ?? props.time, decision?.at ?? props.time];
  const width = xOf(to) - xOf(from);
  const verb = decision?.text === "abort" ? "timed out after" : "waited";
  const seconds = `${((to - from) / 1_000_000).toFixed(2)} s`;
  return (
    <At x={xOf(from)} y={yOf(tracks[0]!)}>
      <rect
        y={-9}
        width={width}
        height={18}
        rx={5}
        strokeWidth={1.5}
        style={{ fill: tint("orange", 0.25), stroke: color("orange") }}
      />
      {width > 56 && (
        <Text x={width / 2} text={width > 170 ? `${verb} ${seconds}` : seconds} size={13} />
      )}
    </At>
  );
}

/** Outlines all the time that the coordinator is willing to wait for votes. */
function Timeout({ timeout, ...props }: Props & { readonly timeout: number }) {
  const { xOf, rowAt, start, left, isNarrow } = scalesOf(props);
  const end = xOf(start + timeout);
  const { decision } = props.facts;
  const isSnug = decision?.text === "commit" && start + timeout - decision.at <= SNUG;
  return (
    <>
      <rect
        x={left}
        y={rowAt(0) - 9}
        width={end - left}
        height={18}
        rx={5}
        strokeWidth={1.5}
        strokeDasharray="5 4"
        style={{ fill: SURFACE, stroke: color("orange") }}
      />
      {isSnug && isNarrow && (
        <Chip
          x={props.width - 8}
          y={rowAt(1)}
          anchor="end"
          text="★ Just in time!"
          hue="good"
          look="solid"
          size={13}
        />
      )}
      {(!decision || end - xOf(decision.at) > 66) && (
        <Chip x={end} y={rowAt(0) - 24} text="timeout" hue="orange" size={13} />
      )}
    </>
  );
}

/** Draws an empty row for each participant that could still join, and a handle on the last one that has. */
function Roster(props: Props) {
  const { rowAt, left, gap } = scalesOf(props);
  const { length } = props.facts.tracks;
  return (
    <>
      {Array.from({ length: ROSTER + 1 - length }, (_, i) => (
        <At key={length + i} y={rowAt(length + i)}>
          <path
            d={`M${left} 0 H${props.width - 8}`}
            strokeWidth={2}
            strokeDasharray="2 7"
            style={{ stroke: FAINT }}
          />
          <Good index={length + i - 1} x={22} size={gap - 3} isFaded />
        </At>
      ))}
      <Handle
        setting="set participants"
        at={(count) => [left - 14, rowAt(ROSTER) - (ROSTER - count) * Math.max(gap, MIN_STEP)]}
      />
    </>
  );
}

function Message({ hop, ...props }: Props & { readonly hop: Hop }) {
  const { xOf, yOf, isTall, isDetailed, isRoster } = scalesOf(props);
  const kind = KINDS[hop.type];
  if (!kind || !props.facts.tracks.includes(hop.from) || !props.facts.tracks.includes(hop.to))
    return null;
  const share =
    hop.ended === null
      ? (props.messages.find(({ id }) => id === hop.id)?.progress ?? 0)
      : (hop.lostAt ?? 1);
  // An arrow stops at the edge of a bar, which would otherwise hide its head.
  const inset = Math.sign(yOf(hop.to) - yOf(hop.from)) * (isRoster ? 0 : isTall ? 13 : 9);
  const insetAt = (id: string) => (isDetailed && id === props.facts.tracks[0] ? inset / 4 : inset);
  const from = yOf(hop.from) + insetAt(hop.from);
  const to = yOf(hop.to) - (hop.lostAt === null ? 1 : 2) * insetAt(hop.to);
  const rank =
    [...new Set(props.facts.hops.map(({ type }) => type))]
      .filter((type) => type in KINDS)
      .indexOf(hop.type) + 1;
  const isLabeled =
    isTall && isDetailed && share === 1 && [hop.from, hop.to].includes(props.facts.tracks[1]!);
  return (
    share > 0 && (
      <Arrow
        from={[xOf(hop.sent), from]}
        to={[xOf(hop.ended ?? props.time), from + share * (to - from)]}
        hue={kind[1]}
        width={isTall ? 2.5 : 1.5}
        isLost={hop.lostAt !== null}
        labelAt={from < to ? 0.66 : 0.34}
        label={isLabeled && props.width >= 500 ? `${rank}. ${kind[0]}` : undefined}
      />
    )
  );
}

/** Returns whether a message is neither an acknowledgment nor a retry. */
const isEssential = (hop: Hop, hops: readonly Hop[]): boolean =>
  hop.type !== "Ack" &&
  hop ===
    hops.find(({ type, from, to }) => type === hop.type && from === hop.from && to === hop.to);

function Picture(props: Props) {
  const { facts, width } = props;
  const { tracks, decision, timeout } = facts;
  const { xOf, yOf, start, left, gap, isTall, isNarrow, isDetailed, isRoster } = scalesOf(props);
  const size = Math.min(30, gap - 3);
  const isAllUp = facts.periods.every(({ kind }) => kind !== "down");
  return (
    <>
      {isDetailed && <Phases {...props} />}
      {tracks.map((id, i) => (
        <At key={id} y={yOf(id)}>
          <path d={`M${left} 0 H${width - 8}`} strokeWidth={3} style={{ stroke: FAINT }} />
          {i === 0 && <Head id={id} look={3} mood="neutral" x={22} size={size} />}
          {i > 0 && <Good index={i - 1} x={22} size={size} />}
          {!isNarrow && <Text x={46} anchor="start" text={id} size={13} />}
        </At>
      ))}
      {timeout !== undefined && <Timeout timeout={timeout} {...props} />}
      {facts.hops
        .filter((hop) => isDetailed || isEssential(hop, facts.hops))
        // The first participant's arrows have the labels, so they go on top.
        .toReversed()
        .map((hop) => (
          <g key={hop.id} opacity={isTall && ![hop.from, hop.to].includes(tracks[1]!) ? 0.25 : 1}>
            <Message hop={hop} {...props} />
          </g>
        ))}
      {facts.periods.map(
        (period, i) => tracks.includes(period.node) && <Bar key={i} period={period} {...props} />,
      )}
      {!isDetailed && <Wait {...props} />}
      {decision && (
        <At x={xOf(decision.at)} y={yOf(tracks[0]!)}>
          <circle
            r={isTall ? 10 : 6}
            strokeWidth={2}
            style={{ fill: color(hueOfWord(decision.text)), stroke: SURFACE }}
          />
          {(isTall || !isDetailed) && (
            <Chip
              y={isTall ? -28 : -24}
              text={isDetailed && decision.text === "commit" ? "commit point" : decision.text}
              hue={hueOfWord(decision.text)}
              look="solid"
              size={isTall ? 16 : 13}
            />
          )}
        </At>
      )}
      {timeout !== undefined && decision && isAllUp && !isNarrow && (
        <Verdict
          x={width - 54}
          y={props.height - 38}
          isCommitted={decision.text === "commit"}
          isSnug={start + timeout - decision.at <= SNUG}
        />
      )}
      {isRoster && <Roster {...props} />}
      <Handle
        setting="set vote-timeout"
        at={(ms) => [xOf(start + 1000 * ms), yOf(tracks[0]!)]}
        isBare
      />
    </>
  );
}

export const sequenceDrawing: Drawing<Sequence> = {
  sizes: [
    [720, 450],
    [720, 190],
    [370, 330],
    [360, 170],
  ],
  describe: ({ facts: { hops, periods, decision } }) =>
    `Messages sent: ${hops.length}. Locks held: ${periods.filter(({ kind, to }) => kind === "lock" && to === null).length}. Decision: ${decision?.text ?? "none yet"}.`,
  Picture,
};
