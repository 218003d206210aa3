/** The bus stop, above the first client's lease as the lock service counts it and as her own clock does. */
import type { Clocks } from "../../../protocols/lease-lock/depot.ts";
import {
  At,
  color,
  Emblem,
  FAINT,
  Handle,
  Mark,
  Text,
  Timer,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { leftOn, seconds } from "./parts/Props.tsx";
import { Stop, stripOf } from "./parts/Stop.tsx";

const RATES = [0.25, 0.3, 0.4, 0.5, 0.6, 0.8, 1, 1.2, 1.5, 2];
/** How far a speedometer reaches to each side of straight up, in radians. */
const SWEEP = 1.9;

/** Returns a rate's place on a speedometer. Each doubling takes a third of the arc. */
function onArc(rate: number, radius: number): Point {
  const share = Math.max(0, Math.min(1, Math.log2(rate / RATES[0]!) / 3));
  const angle = SWEEP * (2 * share - 1);
  return [radius * Math.sin(angle), -radius * Math.cos(angle)];
}

function arcTo(rate: number, radius: number): string {
  const [from, to] = [onArc(0, radius), onArc(rate, radius)];
  const isLong = from[0] * to[1] < from[1] * to[0];
  return `M${from.join(" ")} A${radius} ${radius} 0 ${Number(isLong)} 1 ${to.join(" ")}`;
}

function dialsOf({ facts: { service, riders, ending, rates }, time }: PictureProps<Clocks>) {
  const rider = riders[0]!;
  const dials = [
    { id: "lock", countdown: service.holder === rider.id ? service.countdown : null },
    rider,
  ];
  const endings = {
    lock: ending ?? "over",
    [rider.id]: ending === null ? "over" : ending === "released" ? "in time" : "too late",
  };
  return dials.map(({ id, countdown }, i) => ({
    id,
    share: countdown ? leftOn(countdown, time) / countdown.span : 0,
    text: countdown ? `${seconds(leftOn(countdown, time))} left` : endings[id]!,
    rate: rates[i]!,
  }));
}

function Picture(props: PictureProps<Clocks>) {
  const { facts, width } = props;
  const [radius, size] = width > 500 ? [92, 20] : [50, 13];
  const hue = facts.ending === "released" ? "good" : facts.ending === "expired" ? "bad" : "orange";
  return (
    <>
      <Stop {...props} />
      {dialsOf(props).map(({ id, share, text, rate }, i) => (
        <At key={id} x={((i + 0.5) * width) / 2} y={stripOf(width) + radius + 1.4 * size}>
          <g fill="none" strokeWidth={0.5 * size}>
            <path d={arcTo(RATES.at(-1)!, radius)} style={{ stroke: FAINT }} />
            <path d={arcTo(rate, radius)} style={{ stroke: color("blue") }} />
          </g>
          <Emblem name="snail" x={-radius - 14 - 0.8 * size} y={0.3 * radius} size={1.8 * size} />
          <Emblem name="rocket" x={radius + 14 + 0.8 * size} y={0.3 * radius} size={1.8 * size} />
          {width > 500 &&
            ["slow", "fast"].map((word, side) => (
              <Text
                key={word}
                x={(2 * side - 1) * (radius + 14 + size)}
                y={0.3 * radius - 1.5 * size}
                text={word}
                size={0.8 * size}
                hue="gray"
              />
            ))}
          <Timer left={share} size={1.1 * radius} hue={hue} />
          {facts.ending !== null && share === 0 && (
            <Mark kind={facts.ending === "released" ? "check" : "cross"} size={0.8 * radius} />
          )}
          <Text
            y={0.6 * radius + 1.3 * size}
            text={`${id}: ${text}`}
            size={1.1 * size}
            hue={hue}
            weight={800}
          />
          <Text
            y={0.6 * radius + 2.8 * size}
            text={`clock speed × ${Number(rate.toFixed(2))}`}
            size={size}
            hue="blue"
          />
          <Handle
            setting={`drift ${id}`}
            stops={RATES}
            at={(value) => onArc(value, radius)}
            isBare
          />
        </At>
      ))}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: (props) =>
    dialsOf(props)
      .map(({ id, text }) => `${id}: ${text}.`)
      .join(" "),
  Picture,
} satisfies Drawing<Clocks>;
