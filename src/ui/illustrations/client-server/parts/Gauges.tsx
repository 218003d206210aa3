/** The timeout and the load, each as a tray that overflows when it's too short for what's in it. */
import type { ReactNode } from "react";
import type { Office } from "../../../../protocols/client-server/pictures.ts";
import { At, color, EDGE, FAINT, Handle, hueOf, SURFACE, Text, type Hue } from "../../kit/index.ts";

/** The height of the strip that holds both gauges. */
export const GAUGES = 44;
/** The time, in simulated µs, and the load, in percent, at a gauge's right end. */
const FULL = { time: 30e6, load: 200 };
const BAR = { y: 24, height: 12, rx: 3 };
const THUMB_Y = BAR.y + BAR.height / 2;

interface GaugeProps {
  readonly title: string;
  readonly note: string;
  readonly length: number;
  /** The lengths of the tray and of its contents. */
  readonly tray: number;
  readonly fill: number;
  readonly hue: Hue;
  readonly children: ReactNode;
}

function Gauge({ title, note, length, tray, fill, hue, children }: GaugeProps) {
  const size = length > 200 ? 15 : 13;
  const isOver = fill > tray;
  return (
    <>
      <Text x={-6} y={10} anchor="start" text={title} size={size} />
      <Text
        x={length + 8}
        y={10}
        anchor="end"
        text={note}
        size={size}
        hue={isOver ? "bad" : "gray"}
      />
      <path d={`M0 ${THUMB_Y} H${length}`} strokeWidth={3} style={{ stroke: FAINT }} />
      <rect {...BAR} width={Math.min(length, fill)} style={{ fill: color("bad") }} />
      <rect {...BAR} width={tray} style={{ fill: SURFACE }} />
      <rect {...BAR} width={Math.min(tray, fill)} style={{ fill: color(hue) }} />
      <rect {...BAR} width={tray} strokeWidth={2} style={{ fill: "none", stroke: EDGE }} />
      {children}
    </>
  );
}

/** Draws the queue's wait against the timeout, and the load against the server's capacity, below the origin. */
export function Gauges({ facts, width }: { readonly facts: Office; readonly width: number }) {
  const { wait, requests, load } = facts;
  const timeout = facts.timeout ?? FULL.time;
  const length = width / 2 - (width > 500 ? 50 : 28);
  const xOfTime = (time: number) => (length * time) / FULL.time;
  const xOfLoad = (percent: number) => (length * percent) / FULL.load;
  return (
    <>
      <At x={12}>
        <Gauge
          title={`Timeout ${timeout / 1e6} s`}
          note={`wait ${Math.round(wait / 1e6)} s`}
          length={length}
          tray={xOfTime(timeout)}
          fill={xOfTime(wait)}
          hue="good"
        >
          <Handle setting="set timeout" at={(time) => [xOfTime(time), THUMB_Y]} isBare />
        </Gauge>
      </At>
      <At x={width - length - 12}>
        <Gauge
          title={`Load ${load}%`}
          note={requests > 1 ? `× ${requests} = ${requests * load}%` : "of 100%"}
          length={length}
          tray={xOfLoad(100)}
          fill={xOfLoad(requests * load)}
          hue={hueOf("retry")}
        >
          <rect
            x={1}
            y={BAR.y + 1}
            width={xOfLoad(Math.min(99, load))}
            height={BAR.height - 2}
            style={{ fill: color(hueOf("request")) }}
          />
          <Handle setting="set load" at={(share) => [xOfLoad(100 * share), THUMB_Y]} isBare />
        </Gauge>
      </At>
    </>
  );
}
