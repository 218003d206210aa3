/** The learner tries one timeout on two links' past gaps, and then gives each link its own. */
import { useState } from "react";
import type { Gaps } from "../../../protocols/failure-detection/club.ts";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import {
  At,
  Chip,
  color,
  ExampleTag,
  Explained,
  SCENERY,
  Scenery,
  Text,
  tint,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { fitOf, TIMEOUTS } from "./parts/fit.ts";
import { LONGEST, Pile } from "./parts/Pile.tsx";
import { Climber, dollars, Helicopter, seconds } from "./parts/Scenery.tsx";

const [START, FLIGHT, MAX_HELICOPTERS] = [1.8e6, 5_000, 4];

interface RowProps {
  readonly peer: Gaps["peers"][number];
  readonly label: string;
  readonly timeout: number;
  readonly onChange: (timeout: number) => void;
  readonly width: number;
  readonly height: number;
}

function verdictOn({ alarms, wasted }: ReturnType<typeof fitOf>): { text: string; hue: Hue } {
  if (alarms > 0) return { text: `False alarms: −${dollars(FLIGHT * alarms)}`, hue: "bad" };
  return wasted > 0
    ? { text: `A rescue would be ${seconds(wasted)} late`, hue: "warning" }
    : { text: "Quick, with no false alarms", hue: "good" };
}

function Row({ peer: { id, gaps }, label, timeout, onChange, width, height }: RowProps) {
  const [left, size, figure] = width < 500 ? [56, 13, 42] : [116, 16, 80];
  const ground = height - 2 * size;
  const xOf = (gap: number) => left + (width - left - 10) * Math.min(1, gap / LONGEST);
  const fit = fitOf(gaps, timeout);
  const [line, top] = [xOf(timeout), 2.6 * size];
  const [labelX, needed] = [Math.min(line, width - 3.6 * size), xOf(timeout - fit.wasted)];
  const flights = Math.min(fit.alarms, MAX_HELICOPTERS, Math.floor((width - line - 20) / figure));
  return (
    <>
      <rect width={width} height={ground} style={{ fill: SCENERY.sky }} />
      <rect
        x={line}
        y={top}
        width={width - line}
        height={ground - top}
        style={{ fill: tint("orange", 0.16) }}
      />
      <Scenery y={ground} width={width} height={height - ground} fill={SCENERY.grass} />
      <At x={left / 2} y={ground - figure / 2}>
        <Climber id={id} mood={fit.isBest ? "happy" : "worried"} size={figure} />
        <Text y={figure / 2 + size} text={id} size={size} />
      </At>
      <Pile gaps={gaps} xOf={xOf} ground={ground} room={ground - top - 6} timeout={timeout} />
      {fit.wasted > 0 && (
        <Explained as="Extra wait: a shorter timeout would have been just as safe">
          <path
            d={`M${needed} ${ground - 24} v16 m0 -8 H${line}`}
            strokeWidth={5}
            style={{ fill: "none", stroke: color("orange") }}
          />
        </Explained>
      )}
      {Array.from({ length: flights }, (_, i) => (
        <At key={i} x={width - (i + 0.6) * figure} y={top + 0.36 * figure}>
          <Helicopter size={0.88 * figure} />
        </At>
      ))}
      <path d={`M${line} ${ground} V${top}`} strokeWidth={3} style={{ stroke: color("orange") }} />
      <Text x={labelX} y={ground + size} text={`timeout ${seconds(timeout)}`} size={size} />
      {[1e6, 2e6, 3e6]
        .filter((gap) => Math.abs(xOf(gap) - labelX) > 5.2 * size)
        .map((gap) => (
          <Text key={gap} x={xOf(gap)} y={ground + size} text={`${gap / 1e6} s gap`} size={size} />
        ))}
      <Chip x={width - 8} y={1.3 * size} anchor="end" size={1.1 * size} {...verdictOn(fit)} />
      <Thumb
        isBare
        at={(value) => [xOf(value), top + 0.3 * (ground - top)]}
        dial={createDial(label, TIMEOUTS, [timeout, onChange], seconds)}
      />
    </>
  );
}

function Picture({ facts: { peers }, width, height }: PictureProps<Gaps>) {
  const [timeouts, setTimeouts] = useState<readonly number[]>([START, START]);
  const [isSplit, setSplit] = useState(false);
  const [hasTried, setTried] = useState(false);
  const [footer, font] = width < 500 ? [46, 13] : [56, 17];
  const row = (height - footer) / peers.length;
  const isSolved = peers.every(({ gaps }, i) => fitOf(gaps, timeouts[i]!).isBest);
  const change = (index: number, value: number) => {
    setTried(true);
    setTimeouts(timeouts.map((old, i) => (isSplit && i !== index ? old : value)));
  };
  return (
    <>
      {peers.map((peer, i) => (
        <At key={peer.id} y={i * row}>
          <Row
            peer={peer}
            label={i === 0 ? "Upper timeout" : "Lower timeout"}
            timeout={timeouts[i]!}
            onChange={(value) => change(i, value)}
            width={width}
            height={row}
          />
        </At>
      ))}
      <ExampleTag x={8} y={18} anchor="start" size={13} />
      <rect y={height - footer} width={width} height={footer} style={{ fill: SCENERY.paper }} />
      <At x={width / 2} y={height - footer / 2}>
        {isSplit ? (
          <Text
            text={
              isSolved ? "Each link needed its own timeout!" : "Now set each timeout by itself."
            }
            hue={isSolved ? "good" : "ink"}
            size={1.15 * font}
          />
        ) : !hasTried ? (
          <Text text="Both links share one timeout." size={1.15 * font} />
        ) : (
          <Button
            label="Unlink the timeouts"
            width={14 * font}
            height={footer - 12}
            onPress={() => setSplit(true)}
          >
            <Text text="Unlink the timeouts" size={font} />
          </Button>
        )}
      </At>
      <Cheer when={isSolved} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    facts.peers
      .map(({ id, gaps }) => `${id}’s longest recent gap is ${seconds(Math.max(0, ...gaps))}.`)
      .join(" "),
  Picture,
} satisfies Drawing<Gaps>;
