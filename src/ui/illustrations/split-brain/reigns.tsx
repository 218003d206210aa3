/** A timeline with a row for each server. A gap between crowns is an outage, and an overlap is a split brain. */
import type { Reigns } from "../../../protocols/fenced-failover/pictures.ts";
import {
  At,
  Chip,
  color,
  Crown,
  Explained,
  FAINT,
  Handle,
  Person,
  SCENERY,
  Scenery,
  Text,
  tint,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";

/** The timeline covers at least this much of a run, in simulated µs. */
const MIN_SPAN = 6e6;
/** The left edge of the rows, and the space above and below them. */
const [LEFT, TOP, BOTTOM] = [34, 30, 46];
/** The longest outage that the toy's caption allows, in simulated µs. */
const MAX_OUTAGE = 3e6;

/** Returns how the run has gone so far for the person who is using it. */
function reactionTo({ periods, fault }: Pick<Reigns, "periods" | "fault">, time: number) {
  if (fault?.type !== "crash") {
    const isHappy = periods.every(({ primaries }) => primaries.length < 2);
    return { id: "c2", isHappy, text: isHappy ? "Just one\ncrown" : "Two\ncrowns!" };
  }
  const outage = (periods.find(({ from }) => from > fault.from)?.from ?? time) - fault.from;
  return {
    id: "c1",
    isHappy: outage < MAX_OUTAGE,
    text: `Down for\n${(outage / 1e6).toFixed(2)} s`,
  };
}

function Picture({
  facts: { servers, periods, fault, heard, fired, timeout },
  width,
  height,
  time,
}: PictureProps<Reigns>) {
  const aside = width > 500 ? 150 : 76;
  const span = Math.max(MIN_SPAN, time);
  const xOf = (at: number) => LEFT + ((width - LEFT - 16 - aside) * at) / span;
  const row = (height - TOP - BOTTOM) / (servers.length + 1);
  const foot = height - BOTTOM;
  const spans = periods.map(({ from, primaries }, i) => {
    const x = xOf(from);
    return {
      x,
      length: Math.max(0, xOf(periods[i + 1]?.from ?? time) - x),
      primaries,
      before: periods[i - 1]?.primaries ?? [],
    };
  });
  const problems = spans.filter(({ primaries }) => primaries.length !== 1);
  const worst = problems.toSorted((a, b) => b.length - a.length)[0];
  const [isWide, waitY] = [width > 500, foot - row / 2 - 2];
  const won = fired && periods.find(({ from }) => from >= fired)?.from;
  const { id: client, isHappy, text } = reactionTo({ periods, fault }, time);
  const waits: { name: string; hue: Hue; from: number; to: number }[] = [];
  if (heard) waits.push({ name: "timeout", hue: "blue", from: heard, to: heard + timeout });
  // An election's bar includes its random wait, and grows until someone wins or the fault is over.
  const until = won ?? fault?.to ?? time;
  const election = heard && until > heard + timeout ? { from: heard + timeout, to: until } : null;
  if (election) waits.push({ name: "election", hue: "purple", ...election });
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      {fault && (
        <At x={width - aside / 2 - 2}>
          <Person
            id={client}
            y={0.33 * height}
            size={isWide ? 104 : 64}
            mood={!isHappy ? "sad" : periods.at(-1)?.primaries.length === 0 ? "worried" : "happy"}
          />
          <Chip
            y={0.72 * height}
            text={text}
            hue={isHappy ? "good" : "bad"}
            look="solid"
            size={isWide ? 17 : 13}
          />
        </At>
      )}
      {problems.map(({ x, length }) => (
        <rect
          key={x}
          x={x}
          y={TOP - 8}
          width={length}
          height={foot - TOP + 8}
          style={{ fill: tint("bad", 0.25) }}
        />
      ))}
      {servers.map((id, i) => {
        const y = TOP + (i + 0.5) * row;
        const own = spans.filter(({ primaries }) => primaries.includes(id));
        return (
          <g key={id}>
            <Text x={LEFT / 2} y={y} text={id} size={16} />
            <path d={`M${LEFT} ${y} H${xOf(span)}`} strokeWidth={2} style={{ stroke: FAINT }} />
            {own.map(({ x, length }) => (
              <rect
                key={x}
                x={x}
                y={y - 0.36 * row}
                width={length + 0.5}
                height={0.72 * row}
                style={{ fill: tint("orange", 0.6) }}
              />
            ))}
            {own
              .filter(({ before }) => !before.includes(id))
              .map(({ x }) => (
                <Explained key={x} as="Primary: its bar lasts as long as it thinks it’s in charge">
                  <Crown x={x + 0.45 * row} y={y} size={0.7 * row} />
                </Explained>
              ))}
          </g>
        );
      })}
      {heard && (
        <Text
          x={xOf(heard) - 6}
          y={waitY}
          anchor="end"
          text={isWide ? `timeout: ${(timeout / 1e6).toFixed(1)} s` : "timeout"}
          hue="blue"
          size={isWide ? 15 : 13}
        />
      )}
      {waits.map(({ name, hue, from, to }) => (
        <rect
          key={name}
          x={xOf(from)}
          y={waitY - 7}
          width={Math.max(0, xOf(to) - xOf(from))}
          height={14}
          style={{ fill: tint(hue, 0.6), stroke: color(hue) }}
        />
      ))}
      {worst && (
        <Chip
          x={worst.x + worst.length / 2}
          y={14}
          text={worst.primaries.length === 0 ? "Outage" : "Split brain"}
          hue="bad"
          look="solid"
          size={14}
        />
      )}
      {fault && (
        <>
          <rect
            x={xOf(fault.from)}
            y={TOP + 0.1 * row}
            width={Math.max(0, xOf(fault.to ?? time) - xOf(fault.from))}
            height={0.8 * row}
            strokeWidth={1.5}
            strokeDasharray="5 4"
            style={{ fill: fault.type === "crash" ? SCENERY.stone : "none", stroke: color("ink") }}
          />
          {xOf(time) - xOf(fault.from) > 70 && (
            <Text
              x={xOf(fault.from) + 8}
              y={TOP + row / 2}
              anchor="start"
              text={fault.type === "crash" ? "crashed" : "cut off"}
              size={isWide ? 15 : 13}
            />
          )}
        </>
      )}
      {election && (
        <Text
          x={Math.min(width - 60, xOf((election.from + election.to) / 2))}
          y={foot + 10}
          text={!isWide ? "election" : fired ? "random wait + vote" : "random wait"}
          hue="purple"
          size={isWide ? 15 : 13}
        />
      )}
      {[0, 1, 2, 3].map((third) => (
        <Text
          key={third}
          x={xOf((span * third) / 3)}
          y={height - 11}
          text={`${Math.round((span * third) / 3e6)} s`}
          size={13}
          hue="gray"
        />
      ))}
      {heard && <Handle setting="set silence" at={(wait) => [xOf(heard + wait), waitY]} isBare />}
    </>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts }) =>
    `The primaries, in order: ${facts.periods.map(({ primaries }) => primaries.join(" and ") || "no one").join(", then ")}.`,
  Picture,
} satisfies Drawing<Reigns>;
