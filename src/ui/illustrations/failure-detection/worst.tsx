/** Examples of the worst that the network can do to a timeout. Time runs to the right, in seconds. */
import { useState } from "react";
import type { WorstCase } from "../../../lessons/failure-detection/notebook.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  color,
  Emblem,
  ExampleTag,
  FAINT,
  Text,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Climber, Heart, Helicopter, Peak } from "./parts/Scenery.tsx";

type Props = PictureProps<WorstCase>;

const [INTERVAL, MAX_DELAY] = [1, 2];
const SAFE = INTERVAL + MAX_DELAY;
const TIMEOUTS = [1.5, 2, 2.5, 3, 3.5, 4, 4.5];
const TEST = "Test this timeout";

function layoutOf({ width, height }: Props) {
  const xOf = (second: number) => width * (0.2 + 0.145 * second);
  return { xOf, bo: 0.4 * height, amy: 0.7 * height, font: width > 500 ? 19 : 13 };
}

interface SpanProps {
  readonly from: number;
  readonly to: number;
  readonly climber: "bo" | "amy";
  readonly text: string;
  readonly hue: Hue;
}

/** Draws a stretch of time, on the outer side of a climber's line. */
function Span({ from, to, climber, text, hue, ...props }: Props & SpanProps) {
  const { xOf, font, ...lines } = layoutOf(props);
  const side = climber === "bo" ? -1 : 1;
  const y = lines[climber] + side * 1.6 * font;
  return (
    <>
      <rect
        x={xOf(from) + 1}
        y={y - 6}
        width={xOf(to) - xOf(from) - 2}
        height={12}
        rx={6}
        style={{ fill: color(hue) }}
      />
      <Text x={xOf((from + to) / 2)} y={y + side * (font + 8)} text={text} hue={hue} size={font} />
    </>
  );
}

function Heartbeat({
  sent,
  delay,
  ...props
}: Props & { readonly sent: number; readonly delay: number }) {
  const { xOf, bo, amy, font } = layoutOf(props);
  return (
    <>
      <Arrow
        from={[xOf(sent), bo]}
        to={[xOf(sent + delay), amy]}
        gap={font}
        hue="purple"
        width={3}
      />
      <At x={xOf(sent)} y={bo}>
        <Heart size={1.3 * font} />
      </At>
      <At x={xOf(sent + delay)} y={amy}>
        <Heart size={2 * font} />
      </At>
      {delay > 0 && (
        <g transform="scale(-1 1)">
          <Emblem
            name="snail"
            x={-xOf(sent + 0.5 * delay) - 0.6 * font}
            y={(bo + amy) / 2 - 0.9 * font}
            size={3.4 * font}
          />
        </g>
      )}
    </>
  );
}

function Backdrop({
  verdict,
  hue,
  ...props
}: Props & { readonly verdict: string | null; readonly hue: Hue }) {
  const { width, height } = props;
  const { xOf, bo, amy, font } = layoutOf(props);
  return (
    <>
      <Peak width={width} height={height} isPale />
      <ExampleTag x={8} y={height - 16} anchor="start" size={13} />
      <Text x={width - 12} y={height - 16} anchor="end" text="time →" size={font} />
      {verdict && (
        <Chip x={width / 2} y={0.11 * height} text={verdict} hue={hue} size={1.1 * font} />
      )}
      {[bo, amy].map((y) => (
        <g key={y}>
          <path d={`M${xOf(-0.2)} ${y} H${width - 8}`} strokeWidth={3} style={{ stroke: FAINT }} />
          <At x={0.08 * width} y={y}>
            <At rotate={y === bo && props.facts.kind === "rescue" ? -78 : 0}>
              <Climber
                id={y === bo ? "n2" : "n1"}
                size={width / 9}
                mood={
                  hue === "good" || (y === bo && props.facts.kind !== "rescue")
                    ? "happy"
                    : "worried"
                }
              />
            </At>
            <Text y={width / 18 + font} text={y === bo ? "n2" : "n1"} size={font} />
          </At>
        </g>
      ))}
    </>
  );
}

function verdictOn(timeout: number, gap: number): { verdict: string; hue: Hue } {
  if (timeout < gap)
    return { verdict: "False alarm: −$5,000\nThe next heartbeat was only slow.", hue: "bad" };
  if (timeout > gap)
    return {
      verdict: `Safe, but a real rescue would come\n${timeout - gap} s later than it has to.`,
      hue: "warning",
    };
  return {
    verdict: "Just right! Timeout = interval +\nlongest delay − shortest delay",
    hue: "good",
  };
}

const tauntAt = (timeout: number): string =>
  `${timeout === TIMEOUTS.at(-1) ? "Try a year!" : `Only ${timeout} s?`}\nI’m slower!`;

/** The first heartbeat takes no time, and the second is as slow as the network's limit allows. */
function Duel(props: Props) {
  const isPuzzle = props.facts.kind === "synchronous";
  const [timeout, setTimeoutTo] = useState(isPuzzle ? 1.5 : SAFE);
  // The second heartbeat would give the answer away, so it waits until the learner commits.
  const [isSent, setSent] = useState(!isPuzzle);
  const { xOf, bo, amy, font } = layoutOf(props);
  const gap = isPuzzle ? SAFE : timeout + 0.7;
  const choose = (value: number) => {
    setTimeoutTo(value);
    setSent(!isPuzzle);
  };
  return (
    <>
      <Backdrop
        {...props}
        {...verdictOn(timeout, gap)}
        {...(!isSent && { verdict: null, hue: "gray" as const })}
      />
      <Span
        {...props}
        climber="bo"
        from={0}
        to={INTERVAL}
        text={`interval ${INTERVAL} s`}
        hue="gray"
      />
      <Span
        {...props}
        climber="amy"
        from={0}
        to={timeout}
        text={`timeout ${timeout} s`}
        hue="orange"
      />
      <Heartbeat {...props} sent={0} delay={0} />
      {isSent ? (
        <>
          <Span
            {...props}
            climber="bo"
            from={INTERVAL}
            to={gap}
            text={`${props.width > 500 || gap >= SAFE ? "delay " : ""}${Number((gap - INTERVAL).toFixed(1))} s`}
            hue="purple"
          />
          <Heartbeat {...props} sent={INTERVAL} delay={gap - INTERVAL} />
        </>
      ) : (
        <>
          <At x={xOf(INTERVAL)} y={bo}>
            <Heart size={1.3 * font} />
          </At>
          <Text
            x={xOf(INTERVAL) - 0.6 * font}
            y={bo + 1.6 * font}
            anchor="start"
            text={`takes 0 to ${MAX_DELAY} s`}
            hue="purple"
            size={font}
          />
          <At x={props.width / 2} y={0.11 * props.height}>
            <Button label={TEST} width={12 * font} height={44} onPress={() => setSent(true)}>
              <Text text={TEST} size={1.1 * font} />
            </Button>
          </At>
        </>
      )}
      {!isPuzzle && (
        <Bubble
          x={xOf((INTERVAL + gap) / 2) + 2.2 * font}
          y={(bo + amy) / 2 - 1.7 * font}
          side="right"
          text={tauntAt(timeout)}
          size={font}
        />
      )}
      {isSent && timeout < gap && (
        <At x={xOf(timeout) + 2 * font} y={amy + 3.8 * font}>
          <Helicopter size={4 * font} />
        </At>
      )}
      <Thumb
        at={(value) => [xOf(value), amy + 1.6 * font]}
        dial={createDial("Timeout", TIMEOUTS, [timeout, choose], (value) => `${value} s`)}
      />
      {/* Covers the handle's dotted track where it runs along the timeout's bar. */}
      <path
        d={`M${xOf(0) + 7} ${amy + 1.6 * font} H${xOf(timeout) - 13}`}
        strokeWidth={8}
        strokeLinecap="butt"
        pointerEvents="none"
        style={{ stroke: color("orange") }}
      />
      <Cheer when={isSent && timeout === gap} />
    </>
  );
}

function Rescue(props: Props) {
  const { xOf, bo, font } = layoutOf(props);
  const wait = MAX_DELAY + SAFE;
  return (
    <>
      <Backdrop
        {...props}
        verdict={"Worst-case detection time =\nlongest delay + timeout"}
        hue="warning"
      />
      <Span
        {...props}
        climber="bo"
        from={0}
        to={wait}
        text={`n2 falls, and lies there for ${wait} s`}
        hue="bad"
      />
      <Span
        {...props}
        climber="amy"
        from={0}
        to={MAX_DELAY}
        text={`delay ${MAX_DELAY} s`}
        hue="purple"
      />
      <Span
        {...props}
        climber="amy"
        from={MAX_DELAY}
        to={wait}
        text={`timeout ${SAFE} s`}
        hue="orange"
      />
      <Heartbeat {...props} sent={0} delay={MAX_DELAY} />
      <Emblem name="collision" x={xOf(0)} y={bo - 1.8 * font} size={2.6 * font} />
      <At x={xOf(wait) - font} y={bo + 1.6 * font}>
        <Helicopter size={props.width / 7.5} />
      </At>
    </>
  );
}

function Picture(props: Props) {
  return props.facts.kind === "rescue" ? (
    <Rescue {...props} />
  ) : (
    <Duel key={props.facts.kind} {...props} />
  );
}

const DESCRIPTIONS = {
  synchronous: "One heartbeat arrives instantly. The next leaves 1 s later and can take up to 2 s.",
  rescue:
    "Bo’s last heartbeat takes 2 s, and then Amy waits 3 s, so she notices his fall after 5 s.",
  asynchronous: "Whatever timeout Amy picks, the next heartbeat arrives just after it.",
};

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) => `An example. ${DESCRIPTIONS[facts.kind]}`,
  Picture,
} satisfies Drawing<WorstCase>;
