/** The final challenge's plan: three payments that the learner drags across the cut that an audit will make. */
import type { Town } from "../../../../protocols/global-snapshot/town.ts";
import {
  along,
  Arrow,
  At,
  Chip,
  color,
  FAINT,
  Handle,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type PictureProps,
  type Point,
} from "../../kit/index.ts";
import { scaleOf } from "./Ledger.tsx";
import { Coin } from "./Pipe.tsx";

/** The handle of a payment that is never sent waits at this time, in simulated µs. */
const PARKED = 2_100_000;

interface PlannerProps extends PictureProps<Town> {
  readonly photoTimes: readonly number[];
}

export function Planner({ facts: { banks, diagram }, photoTimes, width, height }: PlannerProps) {
  const { dialFor } = useEnvironment();
  const zoom = width < 500 ? 1 : 1.4;
  const axis = 22;
  const [w, h, band] = [width / zoom, height / zoom - axis, 32];
  const { left, right, xOf } = scaleOf(diagram, w, h);
  const yOf = (i: number) => band + 40 + (i * (h - band - 80)) / (banks.length - 1);
  const cut = photoTimes.map((at, i): Point => [xOf(at), yOf(i)]);
  const edge = `${cut[0]![0]},${band} ${cut.join(" ")} ${cut.at(-1)![0]},${h}`;
  const payments = banks.flatMap(({ id }, sender) => {
    const setting = `pay ${id}`;
    const dial = dialFor(setting);
    if (!dial) return [];
    // Each bank pays the next one, and each option's label is its time in seconds, or “Never.”
    const receiver = (sender + 1) % banks.length;
    const timeOf = (option: number) => 1e6 * Number.parseFloat(dial.format(option)) || PARKED;
    const { delay } = banks[receiver]!.inlets.find(({ from }) => from === id)!;
    const at = (option: number): Point => [xOf(timeOf(option)), yOf(sender)];
    const to: Point = [xOf(timeOf(dial.value) + delay), yOf(receiver)];
    const ticks = dial.stops.map((option) => ({ x: at(option)[0], text: dial.format(option) }));
    const isSent = timeOf(dial.value) !== PARKED;
    return [{ setting, isSent, at, from: at(dial.value), to, stops: dial.stops.map(at), ticks }];
  });
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.sky} />
      <At scale={zoom}>
        <Text x={9} y={band / 2} anchor="start" text="← in the snapshot" size={15} />
        <Text x={w - 9} y={band / 2} anchor="end" text="after it →" size={15} />
        <rect y={band} width={w} height={h - band} style={{ fill: SCENERY.paper }} />
        <polygon points={`0,${band} ${edge} 0,${h}`} style={{ fill: tint("purple", 0.26) }} />
        {payments[0]?.ticks.map(({ x, text }) => (
          <At key={text} x={x}>
            <path d={`M0 ${yOf(0)} V${h}`} strokeDasharray="2 5" style={{ stroke: FAINT }} />
            <Text y={h + axis / 2} text={text} size={13} />
          </At>
        ))}
        <polyline
          points={edge}
          strokeWidth={2.5}
          style={{ fill: "none", stroke: color("purple") }}
        />
        {banks.map(({ id }, i) => (
          <At key={id} y={yOf(i)}>
            <Text x={left - 8} anchor="end" text={id} size={width < 500 ? 13 : 14} />
            <path d={`M${left} 0 H${right}`} strokeWidth={3} style={{ stroke: FAINT }} />
            <circle cx={cut[i]![0]} r={6} style={{ fill: color("purple") }} />
          </At>
        ))}
        <Chip x={cut[0]![0]} y={yOf(0) - 25} text="photo" hue="purple" size={13} />
        <Chip x={cut.at(-1)![0]} y={h - 15} text="photo" hue="purple" size={13} />
        {payments.map(({ setting, isSent, from, to, stops }) => (
          <g key={setting}>
            {stops.map(([cx, cy]) => (
              <circle
                key={cx}
                cx={cx}
                cy={cy}
                r={3.5}
                strokeWidth={2}
                style={{ fill: SURFACE, stroke: color("blue") }}
              />
            ))}
            {isSent && <Arrow from={from} to={to} gap={3} hue="warning" width={3.5} />}
          </g>
        ))}
        {payments.map(({ setting, isSent, from, to }) => {
          const [x, y] = isSent
            ? along(from, to, from[1] < to[1] ? 0.58 : 0.14)
            : [from[0], from[1] + 26];
          return (
            <At key={setting} x={x} y={y}>
              <Coin text="10" radius={12} />
            </At>
          );
        })}
        {payments.map(({ setting, at }) => (
          <Handle key={setting} setting={setting} at={at} isBare />
        ))}
      </At>
    </>
  );
}
