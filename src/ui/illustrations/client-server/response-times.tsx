/** A bar for each call's wait, under a line for the timeout. The customer behind each late call stands above the chart. */
import type { ResponseTimes } from "../../../protocols/client-server/pictures.ts";
import { At, Chip, color, EDGE, Panel, Person, Text, tint } from "../kit/index.ts";
import type { Drawing, PictureProps } from "../kit/index.ts";
import { Awning, PRICE, SIGN, Street } from "./parts/props.tsx";

const SECOND = 1e6;
/** The chart has room for this many calls, so that its bars stay in place as it fills. */
const CALLS = 200;

function summaryOf({ calls }: ResponseTimes): string {
  const failed = calls.filter(({ ok }) => !ok);
  const isCharged = failed.length > 0 && failed.every(({ took }) => took !== null);
  return isCharged
    ? `All ${failed.length} late calls were charged`
    : `${failed.length} of ${calls.length} calls timed out`;
}

function Picture({ facts, width, height }: PictureProps<ResponseTimes>) {
  const { calls, timeout } = facts;
  const size = width > 500 ? 17 : 13;
  const [left, right, top, base] = [3.2 * size + 4, width - 24, 0.41 * height, height - 46];
  const longest = Math.max(1.5 * timeout, ...calls.map(({ took }) => took ?? 0));
  const step = (right - left) / Math.max(CALLS, calls.length);
  const xOf = (i: number) => left + step * (i + 0.5);
  const yOf = (wait: number) => base - ((base - top) * wait) / longest;
  const line = yOf(timeout);
  const failed = calls.filter(({ ok }) => !ok);
  const seat = (width - 48) / Math.max(10, failed.length);
  const row = 0.25 * height;
  const barsOf = (ok: boolean) =>
    calls
      .map((call, i) => (call.ok === ok ? `M${xOf(i)} ${base} V${yOf(call.took ?? timeout)}` : ""))
      .join("");
  return (
    <>
      <Street width={width} height={height} />
      <Panel x={12} y={0.12 * height} width={width - 24} height={0.88 * height - 12} />
      <At x={width / 2} y={0.12 * height}>
        <Awning width={width - 24} drop={0} stripes={21} />
      </At>
      <rect
        x={0.14 * width}
        y={8}
        width={0.72 * width}
        height={0.12 * height - 8}
        rx={9}
        strokeWidth={2}
        style={{ fill: SIGN, stroke: EDGE }}
      />
      <Text x={width / 2} y={0.06 * height + 4} text={summaryOf(facts)} size={1.3 * size - 1} />
      <g strokeWidth={1.15 * step} strokeLinecap="butt">
        <path d={barsOf(true)} style={{ stroke: tint("blue", 0.55) }} />
        <path d={barsOf(false)} style={{ stroke: color("bad") }} />
      </g>
      <path d={`M${left} ${base} H${right}`} strokeWidth={2} style={{ stroke: EDGE }} />
      <path
        d={`M${left} ${line} H${right}`}
        strokeWidth={2.5}
        strokeDasharray="7 6"
        style={{ stroke: color("bad") }}
      />
      {[0, timeout / 2, timeout].map((wait) => (
        <Text
          key={wait}
          x={left - 8}
          y={yOf(wait)}
          anchor="end"
          text={`${wait / SECOND} s`}
          size={size}
        />
      ))}
      <Chip x={left + 4} y={line - size - 2} anchor="start" text="timeout" hue="bad" size={size} />
      {failed.length > 0 && (
        <Panel
          x={20}
          y={row - 0.55 * seat}
          width={failed.length * seat + 8}
          height={(failed.some(({ took }) => took !== null) ? 1.55 : 1.15) * seat + 4}
          hue="bad"
        />
      )}
      {failed.map(({ id, took }, k) => {
        const x = 24 + (k + 0.5) * seat;
        const from = row + 0.76 * seat;
        return (
          <g key={id}>
            <Person id={id.split(".")[0]!} x={x} y={row} mood="sad" size={0.95 * seat} />
            {took !== null && (
              <Text x={x} y={from} text={`$${PRICE}`} hue="bad" size={width > 500 ? 22 : 13} />
            )}
          </g>
        );
      })}
      <Text
        x={width / 2}
        y={base + 17}
        text="One bar per call, in order. Red ones timed out."
        size={size}
      />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) => `${summaryOf(facts)}.`,
  Picture,
} satisfies Drawing<ResponseTimes>;
