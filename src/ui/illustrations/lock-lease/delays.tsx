/** The bus stop, above a timeline of Alice's lease and the race between her write and Bob's read. */
import type { Delays } from "../../../protocols/lease-lock/depot.ts";
import {
  Arrow,
  At,
  color,
  Handle,
  Head,
  SURFACE,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Padlock, seconds } from "./parts/Props.tsx";
import { raceOf } from "./parts/race.ts";
import { Stop, stripOf } from "./parts/Stop.tsx";

/** The latencies that the learner can choose, in simulated µs. */
const LATENCIES = [0.1, 0.5, 1, 1.5, 2, 2.5, 3, 3.5, 4, 4.5, 5, 5.5, 6].map((s) => s * 1e6);
/** The timeline covers these simulated µs. */
const [START, END] = [2_200_000, 11_200_000];

/** Says what became of the first client's write, once her lease has ended. */
function outcomeOf({ firstWrite, ending }: Delays) {
  if (!firstWrite || !ending) return null;
  const { client, token, newest, isAccepted } = firstWrite;
  if (!isAccepted)
    return { text: `${client} was late, and ${token} < ${newest}: rejected.`, hue: "bad" } as const;
  return ending === "expired"
    ? ({ text: `${client} was late, but ahead of token ${token + 1}.`, hue: "good" } as const)
    : ({ text: `${client} wrote before her lease expired.`, hue: "warning" } as const);
}

function Picture(props: PictureProps<Delays>) {
  const { facts, width, height, time } = props;
  const [left, size] = width > 500 ? [84, 18] : [52, 13];
  const top = stripOf(width);
  const row = (height - top - 6) / 3;
  const yOf = (i: number) => top + (i + 0.7) * row;
  const xOf = (at: number) =>
    left + (width - left - 30) * Math.max(0, Math.min(1, (at - START) / (END - START)));
  const { end, departures } = raceOf(facts);
  const rest = Math.max(0, end - time);
  const rejected = facts.firstWrite?.isAccepted === false ? facts.firstWrite : null;
  const outcome = outcomeOf(facts);
  const caption = { x: left, y: -0.5 * size - 15, anchor: "start", size } as const;
  const bar = { y: -10, height: 20, rx: 5 };
  return (
    <>
      {/* The panel says what happened to the late write, so the strip leaves that out. */}
      <Stop {...props} facts={{ ...facts, firstWrite: null }} />
      <rect
        x={left}
        y={yOf(0)}
        width={xOf(end) - left}
        height={2 * row + 12}
        fillOpacity={0.12}
        style={{ fill: color("orange") }}
      />
      <At y={yOf(0)}>
        <Padlock
          x={0.45 * left}
          y={-6}
          size={0.5 * left}
          token={facts.ending ? (facts.firstWrite?.token ?? null) : facts.service.token}
          isOpen={facts.ending !== null}
        />
        <Text
          {...caption}
          text={
            outcome?.text ??
            `alice’s lease at the service: ${facts.ending ?? `${seconds(rest)} left`}`
          }
          hue={outcome?.hue ?? "orange"}
        />
        <rect
          {...bar}
          x={left}
          width={xOf(end) - left}
          strokeWidth={2}
          style={{ fill: SURFACE, stroke: color("orange") }}
        />
        <rect
          {...bar}
          x={xOf(end - rest)}
          width={xOf(end) - xOf(end - rest)}
          style={{ fill: tint("orange", 0.6) }}
        />
        <Text x={xOf(end) + 10} anchor="start" text="then bob’s turn →" size={size} hue="gray" />
      </At>
      {facts.riders.map(({ id, seat }, i) => {
        const [sent, latency] = [departures[i]!, facts.latencies[i]!];
        const isOutOfTime = seat === null && facts.failures[id] === "out of time";
        return (
          <At key={id} y={yOf(i + 1)}>
            <Head
              id={id}
              x={0.45 * left}
              y={-8}
              size={0.55 * left}
              mood={
                seat !== null ? "happy" : id === rejected?.client || isOutOfTime ? "sad" : "neutral"
              }
            />
            <Text
              {...caption}
              text={`${id}’s ${i === 0 ? "write" : "read"} takes ${seconds(latency)}${
                isOutOfTime ? `, so ${i === 0 ? "her" : "his"} lease ran out` : ""
              }`}
            />
            <Arrow
              from={[xOf(sent), 0]}
              to={[Math.max(xOf(sent) + 14, xOf(sent + latency)), 0]}
              hue="blue"
              width={4}
            />
            <circle
              cx={xOf(Math.max(sent, Math.min(time, sent + latency)))}
              r={time < sent + latency ? 6 : 0}
              style={{ fill: color("blue") }}
            />
            <Handle
              setting={`latency ${id}>storage`}
              stops={LATENCIES}
              at={(value) => [xOf(sent + value), 0]}
            />
          </At>
        );
      })}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { riders, latencies, sold } }) =>
    `The count is ${sold}. ` +
    riders
      .map(({ id }, i) => `${id}’s messages reach the storage in ${seconds(latencies[i]!)}.`)
      .join(" "),
  Picture,
} satisfies Drawing<Delays>;
