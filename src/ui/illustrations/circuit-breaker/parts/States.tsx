/** The first client's breaker: its latest attempts, and its state machine. */
import type { Store } from "../../../../protocols/circuit-breaker/store.ts";
import {
  Arrow,
  At,
  Clickable,
  color,
  Envelope,
  FAINT,
  Mark,
  SURFACE,
  Text,
  Timer,
  tint,
  useEnvironment,
  type PictureProps,
} from "../../kit/index.ts";
import { SECOND } from "./Charts.tsx";

export const STATES = {
  closed: { name: "Closed", effect: "calls flow", hue: "good" },
  open: { name: "Open", effect: "no calls", hue: "blue" },
  halfOpen: { name: "Half-open", effect: "testing", hue: "warning" },
} as const;

/** The labels of the choices that lead to each state. */
const MOVES = ["Close", "Open", "Try another now"];

/** Draws the attempts that the first client's breaker remembers, oldest first, and how close it is to opening. */
export function Tally({
  facts: { clients, config, record },
  width,
  height,
  time,
}: PictureProps<Store>) {
  const { isForChild, you } = useEnvironment();
  const { breaker, timeouts } = clients[0]!;
  const recorded = breaker === "closed" ? clients[0]!.outcomes : record;
  // The role-play has to stop just before the timeout that opens the breaker, so that failure is drawn early.
  const isTimingOut = you !== null && timeouts.some((due) => due - time <= SECOND / 50);
  const outcomes = isTimingOut ? [...recorded, false].slice(-config.window) : recorded;
  const failed = outcomes.filter((isOk) => !isOk).length;
  const [pitch, size] = width > 500 ? [52, 17] : [33, 13];
  const limit = config.threshold * config.window;
  const rule =
    breaker === "open"
      ? "That opens the breaker!"
      : outcomes.length < config.window
        ? `It can’t open until it has ${config.window} attempts.`
        : `The breaker opens at ${limit} of ${config.window}.`;
  return (
    <At x={width / 2}>
      <Text
        y={0.17 * height}
        text={`c1’s last ${config.window} ${isForChild ? "notes" : "attempts"}`}
        size={size}
      />
      {Array.from({ length: config.window }, (_, i) => (
        <At key={i} x={pitch * (i + 0.5 - config.window / 2)} y={0.5 * height}>
          {i < outcomes.length ? (
            <Mark kind={outcomes[i] ? "check" : "cross"} size={0.8 * pitch} />
          ) : (
            <circle r={0.36 * pitch} strokeWidth={2} style={{ fill: "none", stroke: FAINT }} />
          )}
        </At>
      ))}
      <Text
        y={0.83 * height}
        text={
          isForChild
            ? `${failed} didn’t work. She stops at ${limit} out of ${config.window}.`
            : `${failed} failed.${you ? "" : ` ${rule}`}`
        }
        size={size}
        hue={failed > 0 ? "bad" : undefined}
      />
    </At>
  );
}

/** Draws the first client's breaker as a state machine. */
export function States({ facts, width, height, time }: PictureProps<Store>) {
  const { clients, trip, config } = facts;
  const { breaker, outcomes } = clients[0]!;
  const { isForChild, you } = useEnvironment();
  const isWide = width > 500;
  // The transitions are the role-play's answers, so they appear only once the learner has closed the breaker again.
  const hasArrows = you === null || breaker === "closed";
  const half = hasArrows ? (isWide ? 64 : 37) : 0.145 * width;
  const [closed, open, halfOpen] = [half + 10, width / 2, width - half - 10];
  const [top, low] = [isWide ? 26 : 22, height - (hasArrows ? (isWide ? 34 : 30) : 20)];
  const [upper, lower] = [top + 0.42 * (low - top), low - 7];
  const trips = isWide ? upper : lower - 6;
  const size = isWide ? 15 : 13;
  const pitch = isWide ? 20 : 13;
  // An open breaker has cleared its outcomes, so the dots keep showing the count that opened it.
  const dots = Array.from({ length: config.window }, (_, i) =>
    breaker === "closed" ? outcomes[i] : i < config.window - trip.failures,
  );
  const space = isWide ? " " : "\n";
  const label = (x: number, y: number, text: string) => (
    <Text x={x} y={y} text={text} size={size} />
  );
  return (
    <>
      <Text
        x={10}
        y={12}
        anchor="start"
        size={13}
        text={isForChild ? "c1’s switch" : "c1’s breaker"}
      />
      {Object.entries(STATES).map(([state, { name, effect, hue }], i) => (
        <At key={state} x={[closed, open, halfOpen][i]!} y={top}>
          <rect
            x={-half}
            width={2 * half}
            height={low - top}
            rx={14}
            strokeWidth={state === breaker ? 4 : 2}
            style={
              state === breaker
                ? { fill: tint(hue, 0.25), stroke: color(hue) }
                : { fill: SURFACE, stroke: FAINT }
            }
          />
          <Clickable
            subject={{
              type: "choice",
              label: state === breaker && state !== "halfOpen" ? `Stay ${state}` : MOVES[i]!,
            }}
            x={-half - 4}
            y={-4}
            width={2 * half + 8}
            height={low - top + 8}
          />
          <Text
            y={size}
            text={name}
            size={isWide ? 18 : 13}
            hue={state === breaker ? undefined : "gray"}
          />
          {state !== breaker && state !== "closed" && !isForChild && isWide && (
            <Text y={0.66 * (low - top)} text={effect} size={size} hue="gray" weight={500} />
          )}
        </At>
      ))}
      <At x={closed} y={low - 1.9 * pitch} opacity={breaker === "closed" ? 1 : 0.45}>
        {dots.map((isOk, i) => (
          <circle
            key={i}
            cx={pitch * ((i % 5) - 2)}
            cy={pitch * Math.floor(i / 5)}
            r={0.4 * pitch}
            style={{ fill: isOk === undefined ? FAINT : color(isOk ? "good" : "bad") }}
          />
        ))}
      </At>
      {breaker === "open" && (
        <Timer
          x={open}
          y={low - 1.15 * pitch}
          size={1.5 * pitch}
          hue={STATES.open.hue}
          left={1 - (time - trip.at) / config.sleepWindow}
        />
      )}
      {breaker === "halfOpen" && (
        <Envelope x={halfOpen} y={low - 1.3 * pitch} size={1.8 * pitch} hue="warning" />
      )}
      {hasArrows && (
        <>
          <Arrow from={[closed + half, trips]} to={[open - half, trips]} gap={4} hue="bad" />
          {label(
            (closed + open) / 2,
            trips - (isWide ? 13 : 21),
            `${config.threshold * config.window} of ${config.window}${space}fail`,
          )}
          <Arrow
            from={[open + half, upper - 6]}
            to={[halfOpen - half, upper - 6]}
            gap={4}
            hue="warning"
          />
          {label(
            (open + halfOpen) / 2,
            upper - 19,
            isForChild ? "rest" : `after ${config.sleepWindow / SECOND} s`,
          )}
          <Arrow from={[halfOpen - half, lower]} to={[open + half, lower]} gap={4} hue="bad" />
          {label((open + halfOpen) / 2, lower - 13, "trial fails")}
          <path
            d={`M${halfOpen} ${low} v22 H${closed}`}
            strokeWidth={2.5}
            style={{ fill: "none", stroke: color("good") }}
          />
          <Arrow from={[closed, low + 22]} to={[closed, low + 2]} hue="good" />
          {label(isWide ? (closed + open) / 2 : open, low + 11, "trial succeeds")}
        </>
      )}
    </>
  );
}
