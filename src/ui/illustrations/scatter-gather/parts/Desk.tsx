/** What the root tracks for each shard, and what the client finally gets. */
import type { Library } from "../../../../protocols/scatter-gather/library.ts";
import {
  At,
  Chip,
  color,
  EDGE,
  Emblem,
  Explained,
  FAINT,
  Handle,
  Mark,
  SCENERY,
  SURFACE,
  Text,
  Timer,
  tint,
  useEnvironment,
  type Mood,
} from "../../kit/index.ts";
import { GOAL, LATE, LONG_WAIT, seconds, shardHue } from "./props.tsx";

interface Props {
  readonly facts: Library;
  readonly time: number;
  readonly width: number;
  readonly height: number;
}

/** The time that the board covers at first, in simulated µs. */
const MIN_SPAN = 1_300_000;

/** Returns round times from zero to the span, with at most this many steps between them. */
function ticksUpTo(span: number, steps: number): number[] {
  let step = 500_000;
  while (Math.floor(span / step) > steps) step *= 2;
  return Array.from({ length: Math.floor(span / step) + 1 }, (_, i) => i * step);
}

export function Frame(size: Pick<Props, "width" | "height">) {
  return (
    <rect {...size} rx={6} strokeWidth={4} style={{ fill: SCENERY.paper, stroke: SCENERY.wood }} />
  );
}

/** Draws the root's board, from its top left corner. Each shard has a bar, and a hedge races it on a second one. */
export function Board({
  facts,
  time,
  width,
  height,
  isPaired,
}: Props & { readonly isPaired: boolean }) {
  const { waits, began, hedged, ended, hedgeDelay } = facts;
  const { dialFor, nodeOf, isForChild, isChallenge } = useEnvironment();
  const hasGoal = isChallenge && facts.leaves.some(({ id }) => nodeOf(id)?.status === "paused");
  const hasDelay = dialFor("set hedge-after") !== null;
  const top = hasDelay ? 32 : 5;
  const axis = height - (isForChild ? 5 : 20);
  const now = ended ?? time;
  // A root that gave up on a shard keeps the same scale as the one beside it, which may still be waiting.
  const edge = isPaired && waits.some(({ answered }) => answered === null) ? time : now;
  const span = Math.max(MIN_SPAN, edge - (began ?? edge));
  const isRoomy = width > 250;
  const [left, row] = [isRoomy ? 68 : 20, (axis - top) / waits.length];
  const xAfter = (delay: number) => left + ((width - left - (isRoomy ? 80 : 62)) * delay) / span;
  const xOf = (at: number) => xAfter(Math.max(0, at - (began ?? at)));
  const mark = xAfter(hedgeDelay);
  const check = isRoomy ? 20 : 14;
  const isEarly = mark < width / 2;
  const label = isForChild ? "Help!" : "Hedge";
  return (
    <>
      <Frame width={width} height={height} />
      {!isForChild &&
        ticksUpTo(span, isRoomy ? 3 : 1).map((tick) => (
          <g key={tick}>
            <path d={`M${xAfter(tick)} ${top} V${axis}`} style={{ stroke: FAINT }} />
            <Text
              x={xAfter(tick)}
              y={axis + 9}
              text={tick === 0 ? "0" : seconds(tick)}
              size={13}
              weight={500}
              hue="gray"
            />
          </g>
        ))}
      {hasGoal && (
        <Explained as={`Green line: the goal of ${seconds(GOAL)}`}>
          <rect
            x={xAfter(GOAL) - 1}
            y={top}
            width={2.5}
            height={axis - top}
            style={{ fill: color("good") }}
          />
        </Explained>
      )}
      {waits.map(({ shard, answered, isCountedTwice }, i) => {
        const isHedged = hedged !== null && (answered === null || answered > hedged);
        const end = xOf(answered ?? now);
        const isLate = answered !== null && answered - (began ?? 0) > (isChallenge ? GOAL : LATE);
        // A check mark moves past the hedge's line if the line would cross it.
        const tip = hasDelay && mark > end && mark < end + 1.1 * check ? mark : end;
        const isMissing = answered === null && ended !== null;
        const [hue, bar] = [shardHue(shard), (isHedged ? 0.38 : 0.6) * row];
        const verdict = isCountedTwice
          ? "twice!"
          : isMissing
            ? "missing"
            : answered === null
              ? "waiting"
              : isForChild
                ? isLate
                  ? "late"
                  : "back"
                : seconds(answered - (began ?? 0));
        return (
          <At key={shard} y={top + (i + 0.5) * row}>
            {(isCountedTwice || isMissing) && (
              <rect
                x={4}
                y={1 - row / 2}
                width={width - 8}
                height={row - 2}
                rx={4}
                style={{ fill: tint("bad") }}
              />
            )}
            <Text
              x={8}
              anchor="start"
              text={isRoomy ? `Shard ${shard}` : String(shard)}
              hue={hue}
              size={14}
            />
            <path d={`M${left} 0 H${xAfter(span)}`} style={{ stroke: FAINT }} />
            {began !== null && (
              <>
                <Explained
                  as="Bar: how long the root has waited for a shard"
                  forChild="Bar: how long the librarian waits for a shelf"
                >
                  <rect
                    x={left}
                    y={isHedged ? -bar - 0.5 : -bar / 2}
                    width={end - left}
                    height={bar}
                    rx={3}
                    style={{ fill: color(hue) }}
                  />
                </Explained>
                {isHedged && (
                  <Explained
                    as="Lower bar: how long the root has waited since it hedged"
                    forChild="Lower bar: she asked a friend too"
                  >
                    <rect
                      x={xOf(hedged)}
                      y={1}
                      width={Math.max(0, end - xOf(hedged))}
                      height={bar}
                      rx={3}
                      strokeWidth={1.2}
                      style={{ fill: SCENERY.sun, stroke: EDGE }}
                    />
                  </Explained>
                )}
                {answered !== null && (
                  <Mark kind={isLate ? "waiting" : "check"} x={tip + 0.6 * check} size={check} />
                )}
                {isCountedTwice && <Mark kind="check" x={end + 1.7 * check} size={check} />}
                <Text
                  x={width - 8}
                  anchor="end"
                  text={verdict}
                  size={isRoomy ? 15 : 13}
                  hue={
                    isCountedTwice || isMissing || isLate
                      ? "bad"
                      : answered === null
                        ? "gray"
                        : "good"
                  }
                />
              </>
            )}
          </At>
        );
      })}
      {hasDelay && (
        <>
          <path
            d={`M${mark} 18 V${hedgeDelay < span ? axis : top}`}
            strokeWidth={2.5}
            strokeDasharray="4 5"
            style={{ stroke: EDGE }}
          />
          <path
            d={`M${left} 18 H${Math.max(mark, xAfter(span))}`}
            strokeWidth={3}
            style={{ stroke: FAINT }}
          />
          {isRoomy ? (
            <Text x={8} y={18} anchor="start" text={label} size={14} />
          ) : (
            <Chip
              size={13}
              x={mark + (isEarly ? 16 : -16)}
              y={18}
              anchor={isEarly ? "start" : "end"}
              text={label}
            />
          )}
          {isRoomy && !isForChild && hedgeDelay < span && (
            <Text x={width - 8} y={18} anchor="end" text={`${hedgeDelay / 1e3} ms`} size={14} />
          )}
          <Handle setting="set hedge-after" at={(delay) => [xAfter(delay), 18]} isBare />
        </>
      )}
    </>
  );
}

/** Draws the root's board for many shards, from its top left corner. It shows how many have responded. */
export function Tally({ facts: { waits }, width, height }: Omit<Props, "time">) {
  const answered = waits.filter((wait) => wait.answered !== null).length;
  const bar = { x: 14, y: 0.68 * height, height: 0.16 * height, rx: 3 };
  return (
    <>
      <Frame width={width} height={height} />
      <Text
        x={width / 2}
        y={0.34 * height}
        text={`${answered} of ${waits.length}\nhave responded`}
        size={width > 250 ? 26 : 16}
      />
      <rect
        {...bar}
        width={((width - 28) * answered) / Math.max(1, waits.length)}
        style={{ fill: color(answered < waits.length ? "warning" : "good") }}
      />
      <rect {...bar} width={width - 28} style={{ fill: "none", stroke: EDGE }} />
    </>
  );
}

/** Draws the client's screen, from its top left corner: a stopwatch until the results arrive, and then the color of her reaction. */
export function Screen({
  facts: { asked, waited, isAnswered: hasResults, hits, searched, waits },
  time,
  width,
  height,
  mood,
}: Props & { readonly mood: Mood }) {
  const { isForChild, isChallenge } = useEnvironment();
  const verdict = waited === null || mood === "neutral" ? null : mood === "happy" ? "good" : "bad";
  const wait = waited ?? time - (asked ?? time);
  const cell = (width - 10) / 3;
  const hasUnit = width > 120 && !isForChild && hasResults && waits.length < 10;
  const coverage = `${searched} of ${waits.length}${hasUnit ? " shards" : ""}`;
  const story =
    searched < waits.length ? "Good enough!" : wait > LONG_WAIT ? "Finally!" : "So quick!";
  const measured = waits.length < 10 ? `${seconds(wait)}, ${coverage}` : seconds(wait);
  const [success, failure] = isForChild ? [story, "No books!"] : [measured, "No results"];
  return (
    <>
      <rect
        width={width}
        height={height}
        rx={9}
        strokeWidth={isForChild ? 2 : 3.5}
        style={
          verdict
            ? { fill: tint(verdict, 0.15), stroke: color(verdict) }
            : { fill: SURFACE, stroke: EDGE }
        }
      />
      {waited === null &&
        (asked === null ? (
          <Emblem
            name="magnifying-glass-tilted-left"
            x={width / 2}
            y={0.42 * height}
            size={0.4 * height}
          />
        ) : (
          <Timer
            x={width / 2}
            y={0.42 * height}
            size={0.4 * height}
            left={Math.min(1, wait / 2e6)}
          />
        ))}
      {!hasResults && waited !== null && (
        <Mark kind="cross" x={width / 2} y={0.4 * height} size={0.4 * height} />
      )}
      {hasResults &&
        hits.map(({ shard, score, emblem }, i) => {
          const isTwin = hits.some(
            (other, k) => k !== i && other.shard === shard && other.score === score,
          );
          return (
            <At key={i} x={5 + (i + 0.5) * cell}>
              <Emblem name={emblem} y={0.26 * height} size={Math.min(0.9 * cell, 0.4 * height)} />
              <Explained
                as={!isTwin && "Score: how well a page matches, in its shard’s color"}
                forChild={!isTwin && "Number: how good the book is"}
              >
                <Chip
                  y={0.57 * height}
                  text={String(score)}
                  size={14}
                  hue={isTwin ? "bad" : shardHue(shard)}
                  look={isTwin ? "solid" : "soft"}
                />
              </Explained>
            </At>
          );
        })}
      <Text
        x={width / 2}
        y={height - 14}
        text={
          asked === null ? "cats" : waited === null ? "Searching…" : hasResults ? success : failure
        }
        size={width > 120 && !hasUnit ? 16 : 13}
        hue={
          hasResults && searched < waits.length
            ? "warning"
            : wait > LONG_WAIT && !isChallenge
              ? "bad"
              : undefined
        }
      />
    </>
  );
}
