/** The airport, above the race between the last server's lease and the master's timeout, each on its own clock. */
import type { Airport } from "../../../protocols/chain-replication/airport.ts";
import {
  At,
  color,
  FAINT,
  Handle,
  SCENERY,
  Scenery,
  Text,
  Timer,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import airport from "./airport.tsx";
import { answeringAt } from "./parts/answering.ts";
import { Booth } from "./parts/Booth.tsx";

const RATES = [0.25, 0.5, 0.75, 1, 1.5, 2, 4];
/** `hall` is the airport's height, `arc` is the radius of a handle's track, and `middle` and `side` place a stopwatch. */
const WIDE = { hall: 190, middle: 300, side: 130, arc: 86, size: 18 };
const NARROW = { hall: 170, middle: 234, side: 88, arc: 47, size: 13 };

function watchesOf({ facts: { boards, now }, time }: PictureProps<Airport>, isForChild = false) {
  const { id, lease, timeout } = boards.at(-1)!;
  const watches = [
    {
      owner: id,
      name: `${id}’s lease`,
      countdown: lease,
      over: "expired",
      effect: `At zero, ${id} goes quiet`,
    },
    {
      owner: "master",
      name: "master’s timeout",
      countdown: timeout,
      over: `${id} removed`,
      effect: `At zero, ${id} is replaced`,
    },
  ];
  return watches.map(({ owner, name, countdown, over, effect }) => {
    const left = countdown ? countdown.left - (time - now) * countdown.rate : 0;
    const remaining = isForChild ? "still ticking" : `${(left / 1e6).toFixed(1)} s left`;
    return {
      owner,
      name,
      effect,
      share: left / (countdown?.span ?? 1),
      text: left > 0 ? remaining : over,
    };
  });
}

function Picture(props: PictureProps<Airport>) {
  const { nodeOf, dialFor, isForChild } = useEnvironment();
  const { width, height } = props;
  const { hall, middle, side, arc, size } = width > 500 ? WIDE : NARROW;
  const watches = watchesOf(props, isForChild);
  const hue = watches[0]!.share > 0 && watches[1]!.share <= 0 ? "bad" : "orange";
  const rateOf = (id: string) => (nodeOf(id)?.clock?.rate ?? 1e6) / 1e6;
  const hasSpeeds = watches.some(
    ({ owner }) => rateOf(owner) !== 1 || dialFor(`drift ${owner}`, RATES),
  );
  /** The normal speed is at the top of the arc, and each doubling is an eighth of a turn. */
  const onArc = (rate: number): Point => {
    const angle = (Math.log2(rate) * Math.PI) / 4;
    return [arc * Math.sin(angle), -arc * Math.cos(angle)];
  };
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      <airport.Picture {...props} height={hall} />
      <At x={width / 2} y={width > 500 ? 310 : 232}>
        <Booth servers={answeringAt(props.facts, props.time)} isWide={width > 500} />
      </At>
      {watches.map(({ owner, name, share, text, effect }, i) => (
        <At key={name} x={i === 0 ? side : width - side} y={middle - (hasSpeeds ? 0 : 0.6 * size)}>
          {hasSpeeds && (
            <>
              <path
                d={`M${-arc} 0 A${arc} ${arc} 0 0 1 ${arc} 0`}
                strokeWidth={6}
                style={{ fill: "none", stroke: FAINT }}
              />
              <circle
                cx={onArc(rateOf(owner))[0]}
                cy={onArc(rateOf(owner))[1]}
                r={7}
                style={{ fill: color("blue") }}
              />
              <Text x={4 - arc} y={size + 8} text="slow" size={size} hue="gray" />
              <Text x={arc - 4} y={size + 8} text="fast" size={size} hue="gray" />
            </>
          )}
          <Timer left={share} size={1.1 * arc} hue={hue} />

          <At y={0.55 * arc + 1.1 * size}>
            <Text text={name} size={size} />
            <Text y={1.5 * size} text={text} size={1.4 * size} hue={hue} weight={800} />
            <Text
              y={3 * size}
              text={hasSpeeds ? `clock speed × ${rateOf(owner)}` : effect}
              size={size}
              hue="gray"
            />
          </At>
          <Handle setting={`drift ${owner}`} stops={RATES} at={onArc} isBare />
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
    [
      airport.describe(props),
      ...watchesOf(props).map(({ name, text }) => `${name}: ${text}.`),
      `Servers that answer reads: ${answeringAt(props.facts, props.time).length}.`,
    ].join(" "),
  Picture,
} satisfies Drawing<Airport>;
