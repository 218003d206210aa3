/** An outage on a timeline. The learner stretches the breaker's open time, and sees what each shopper gets. */
import type { Outage } from "../../../protocols/circuit-breaker/outage.ts";
import {
  At,
  color,
  EDGE,
  Emblem,
  Explained,
  Handle,
  Head,
  Mark,
  SCENERY,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { SECOND } from "./parts/Charts.tsx";
import { Switch } from "./parts/Floor.tsx";
import { STATES } from "./parts/States.tsx";

/** The length of the toy's run, and the time between two of its shoppers. */
const [LENGTH, GAP] = [24 * SECOND, 0.6 * SECOND];

/** Each result has its own row. */
const ROWS = [
  { result: "served", label: "Got the page", mood: "happy", fill: SCENERY.grass },
  { result: "rejected", label: "Got a quick no", mood: "neutral", fill: SCENERY.sand },
  { result: "timedOut", label: "Waited for an error", mood: "sad", fill: SCENERY.velvet },
] as const;

function Picture({ facts, width, height, time }: PictureProps<Outage>) {
  const { phases, shoppers, froze, resumed, openTime, failedTrials, needless } = facts;
  const { isForChild, you } = useEnvironment();
  const isWide = width > 500;
  const [size, head, margin] = isWide ? [17, 24, 18] : [13, 20, 10];
  // A phone shows only the shoppers who miss out, so that their faces can be larger.
  const [rows, stagger] = isWide ? [ROWS, 2] : [ROWS.slice(1), 3];
  const row = (0.51 * height) / rows.length;
  const topOf = (result: string) =>
    0.49 * height + row * rows.findIndex((one) => one.result === result);
  const xOf = (t: number) => margin + ((width - 2 * margin) * Math.min(t, LENGTH)) / LENGTH;
  const band = (from: number, to: number) => ({
    x: xOf(from),
    y: -0.045 * height,
    width: Math.max(0, xOf(to) - xOf(from)),
    height: 0.09 * height,
    rx: 5,
    strokeWidth: 2,
  });
  const opened = phases.find(({ state }) => state === "open")?.from;
  const title = { x: margin, y: -0.08 * height, anchor: "start", size } as const;
  const thaw = resumed ?? time;
  return (
    <>
      <rect width={width} height={height} style={{ fill: SCENERY.paper }} />
      {rows.map(({ result, label, mood, fill }) => (
        <At key={result} y={topOf(result)}>
          <rect width={width} height={row} style={{ fill }} />
          <Text x={margin} y={0.8 * size} anchor="start" text={label} size={size} />
          {shoppers
            .filter((one) => one.result === result)
            .map(({ arrived }) => {
              const place = Math.floor(arrived / GAP);
              const isNeedless = result === "rejected" && arrived > (resumed ?? Infinity);
              return (
                <At
                  key={arrived}
                  x={xOf(arrived)}
                  y={0.095 * height + (isWide ? 17 : 20) * (place % stagger)}
                >
                  {isNeedless && <circle r={0.66 * head} style={{ fill: color("bad") }} />}
                  <Head look={place} size={head} mood={isNeedless ? "sad" : mood} />
                </At>
              );
            })}
        </At>
      ))}
      <At y={0.125 * height}>
        <Text {...title} text="s1" />
        <rect {...band(0, time)} style={{ fill: tint("good", 0.3), stroke: color("good") }} />
        {froze !== null && (
          <>
            <rect {...band(froze, thaw)} style={{ fill: SCENERY.stone, stroke: EDGE }} />
            {thaw - froze > 7 * SECOND && (
              <At x={xOf(froze + 3.5 * SECOND)}>
                <Emblem name="sleeping-face" x={-1.2 * size} size={0.075 * height} />
                <Text anchor="start" text={isForChild ? "asleep" : "frozen"} size={size} />
              </At>
            )}
          </>
        )}
        {time - thaw > 5 * SECOND && (
          <Text x={xOf(thaw) + 10} anchor="start" text="back up" size={size} />
        )}
      </At>
      <At y={0.335 * height}>
        <Text {...title} text={isForChild ? "c1’s switch" : "c1’s breaker"} />
        {phases.map(({ state, from }, i) => {
          const area = band(from, phases[i + 1]?.from ?? time);
          const { hue, name } = STATES[state];
          const hasName = area.width > 8 * size;
          return (
            <g key={i}>
              <rect {...area} style={{ fill: tint(hue, 0.3), stroke: color(hue) }} />
              {!isWide && state !== "halfOpen" && area.width > 4 * size && (
                <Text x={area.x + area.width / 2} text={name} size={size} />
              )}
              {isWide && state !== "halfOpen" && area.width > 2.1 * size && (
                <At x={area.x + area.width / 2}>
                  <At
                    x={(hasName ? -3.1 : -0.7) * size}
                    y={state === "open" ? 0.4 * size : 0}
                    scale={size / 28}
                  >
                    <Switch state={state} length={40} />
                  </At>
                  {hasName && <Text x={size} text={name} size={size} />}
                </At>
              )}
            </g>
          );
        })}
        {phases.map(({ state, from }, i) => {
          const trial = phases[i - 1];
          const hasFailed = state === "open";
          return (
            trial?.state === "halfOpen" && (
              <Explained
                key={i}
                as={
                  hasFailed
                    ? "Failed trial: the breaker opens again"
                    : "Successful trial: the breaker closes"
                }
                forChild={hasFailed && "Red X: a test note that didn’t work"}
              >
                <Mark
                  kind={hasFailed ? "cross" : "check"}
                  x={xOf((trial.from + from) / 2)}
                  size={isWide ? head : 15}
                />
              </Explained>
            )
          );
        })}
        {/* A learner who plays the breaker has no open time to set. */}
        {opened !== undefined && you === null && (
          <At y={0.095 * height}>
            <path
              d={`M${xOf(opened)} ${-0.05 * height} V0 H${xOf(opened + openTime)}`}
              strokeWidth={4}
              style={{ fill: "none", stroke: color("blue") }}
            />
            <Text
              x={xOf(opened) - 8}
              anchor="end"
              text={isForChild ? "Break" : `Open for ${(openTime / SECOND).toFixed(1)} s`}
              hue="blue"
              size={size}
            />
            <Handle setting="set open-time" at={(length) => [xOf(opened + length), 0]} />
          </At>
        )}
      </At>
      {needless > 0 && (
        <Text
          x={width - margin}
          y={topOf("rejected") + 0.8 * size}
          anchor="end"
          text={
            isForChild
              ? `${needless} turned away for no reason`
              : `${needless} needless rejection${needless > 1 ? "s" : ""}`
          }
          hue="bad"
          size={size}
        />
      )}
      {failedTrials > 0 && (
        <Text
          x={width - margin}
          y={topOf("timedOut") + 0.8 * size}
          anchor="end"
          text={`${failedTrials} failed ${isForChild ? "test" : "trial"}${failedTrials > 1 ? "s" : ""}`}
          hue="bad"
          size={size}
        />
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 410],
    [370, 330],
  ],
  describe: ({ facts: { openTime, failedTrials, needless } }) =>
    `The breaker stays open for ${openTime / SECOND} s at a time. Failed trials: ${failedTrials}. Shoppers rejected after s1 resumed: ${needless}.`,
  Picture,
} satisfies Drawing<Outage>;
