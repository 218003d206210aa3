/** The timeout, drawn as a tray that the longest-waiting thread fills. */
import type { Store } from "../../../../protocols/microservices/pictures.ts";
import { color, EDGE, Handle, SURFACE, Text } from "../../kit/index.ts";
import { hueAt } from "./props.tsx";

/** The timeout that fills the whole width, in simulated µs. */
const LONGEST = 10e6;
const BAR = { y: -6, height: 12, rx: 3 };

interface Props {
  readonly facts: Store;
  readonly width: number;
  readonly time: number;
}

/** Draws the tray in a width that is centered on the origin. */
export function Timeout({ facts: { threads, timeout }, width, time }: Props) {
  const lengthOf = (duration: number) => (width * Math.min(duration, LONGEST)) / LONGEST;
  const [oldest] = threads.filter((one) => one !== null).toSorted((a, b) => a.began - b.began);
  const tray = { ...BAR, x: -width / 2, width: lengthOf(timeout) };
  return (
    <>
      <Text y={-23} text={`Timeout: ${timeout / 1e6} s`} size={width > 100 ? 15 : 13} />
      <rect {...tray} style={{ fill: SURFACE }} />
      {oldest && (
        <rect
          {...tray}
          width={lengthOf(Math.max(0, Math.min(timeout, time - oldest.began)))}
          style={{ fill: color(hueAt(oldest.service)) }}
        />
      )}
      <rect {...tray} strokeWidth={2} style={{ fill: "none", stroke: EDGE }} />
      <Handle setting="set timeout" at={(duration) => [lengthOf(duration) - width / 2, 0]} isBare />
    </>
  );
}
