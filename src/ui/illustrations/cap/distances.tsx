/** Latency as distance: the whole cluster stretches in a pair of runs, and each road from Bob's replica in a single run. */
import type { Copy, Count, Distances } from "../../../protocols/replicated-store/pictures.ts";
import {
  along,
  At,
  Chip,
  color,
  Emblem,
  Explained,
  FAINT,
  Handle,
  hueOf,
  Machine,
  Mark,
  Person,
  SCENERY,
  SURFACE,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Letter } from "./parts/Letter.tsx";
import { FRIENDS } from "./parts/Stakes.tsx";
import { Note, Thing } from "./parts/Things.tsx";

type Props = PictureProps<Distances>;

/** The longest delay that the stretched cluster has room for, in simulated µs. */
const MAX_DELAY = 150_000;
const LATENCIES = [50, 100, 200, 300, 500, 1000, 2000].map((ms) => 1000 * ms);
/** Each replica's place in the stretched cluster, as fractions of its width and of the picture's height. */
const SPOTS: readonly Point[] = [
  [0, 0.33],
  [0.26, 0.64],
  [0.5, 0.17],
  [0.74, 0.64],
  [1, 0.33],
];

const formatLatency = (latency: number) =>
  latency < 1e6 ? `${Math.round(latency / 1000)} ms` : `${latency / 1e6} s`;

function Replica({ copy: { id, values }, isWide }: { copy: Copy; isWide: boolean }) {
  return (
    <Machine id={id} kind="database" width={isWide ? 84 : 50} height={56}>
      {values[0] &&
        (isWide ? <Note value={values[0]} size={13} /> : <Thing value={values[0]} size={22} />)}
    </Machine>
  );
}

/** Says where a client is headed, and how long that answer took or what was wrong with it. */
function Result({ id, facts, size }: { id: string; facts: Distances; size: number }) {
  const { isForChild } = useEnvironment();
  const [result, place] = [facts.results[id], facts.places[id]];
  if (result === undefined) return null;
  if (result === "waiting") return <Mark kind="waiting" size={1.6 * size} />;
  const isGood = result.startsWith("took");
  const text = isForChild && !isGood ? "old!" : result.replace("took ", "");
  return (
    <>
      {place && <Chip text={place} hue={hueOf(place)} look="solid" size={size} />}
      <Text y={place ? size + 7 : 0} text={text} hue={isGood ? undefined : "bad"} size={size} />
    </>
  );
}

const moodOf = (result = "waiting") =>
  result === "waiting" ? "neutral" : result.startsWith("took") ? "happy" : "sad";

function Stretch({ facts, width, height, messages }: Props) {
  const { isForChild } = useEnvironment();
  const isWide = width > 500;
  const [left, least, reach, person] = isWide ? [128, 180, 86, 64] : [76, 104, 50, 40];
  const endOf = (delay: number) =>
    left + least + (width - 2 * left - least) * Math.min(1, delay / MAX_DELAY);
  const delay = facts.roads[1]!.latency;
  const [right, ruler] = [endOf(delay), height - 16];
  const copies = facts.copies.slice(0, SPOTS.length);
  const his = copies.at(-1)!;
  const isLate = facts.results["c2"] === "stale" && his.values[0] !== facts.places["c2"];
  const at = (id: string): Point => {
    const spot = SPOTS[copies.findIndex((copy) => copy.id === id)];
    // An animal's head sticks out above its note.
    return spot
      ? [left + spot[0] * (right - left), Math.max(isForChild ? 45 : 0, spot[1] * height)]
      : [id === "c1" ? left - reach : right + reach, 0.27 * height];
  };
  return (
    <>
      {copies.flatMap((a, i) =>
        copies
          .slice(i + 1)
          .map((b) => (
            <path
              key={a.id + b.id}
              d={`M${at(a.id).join(" ")} L${at(b.id).join(" ")}`}
              strokeWidth={2}
              style={{ stroke: FAINT }}
            />
          )),
      )}
      <path
        d={[left, right]
          .map((x) => `M${x} ${at("n1")[1]} V${ruler} H${endOf(MAX_DELAY)}`)
          .join(" ")}
        strokeDasharray="3 5"
        style={{ fill: "none", stroke: color("blue") }}
      />
      <path d={`M${left} ${ruler} H${right}`} strokeWidth={6} style={{ stroke: color("blue") }} />
      <Chip
        x={(left + right) / 2 - 4}
        y={ruler}
        text={
          isForChild ? "flying time" : `${formatLatency(delay)}${isWide ? " between replicas" : ""}`
        }
        hue="blue"
        size={13}
      />
      {messages
        .filter(({ fate }) => fate === "flying")
        .map((message) => {
          const [x, y] = along(at(message.from), at(message.to), message.progress);
          return (
            <At key={message.id} x={x} y={y}>
              <Letter message={message} size={isWide ? 30 : 22} />
            </At>
          );
        })}
      {copies.map((copy) => (
        <At key={copy.id} x={at(copy.id)[0]} y={at(copy.id)[1]}>
          <Replica copy={copy} isWide={isWide} />
        </At>
      ))}
      {FRIENDS.map((id) => (
        <At key={id} x={at(id)[0]} y={at(id)[1]}>
          <Person id={id} size={person} mood={moodOf(facts.results[id])} />
          <Text y={person / 2 + 9} text={id} size={13} />
          <At y={person / 2 + 32}>
            <Result id={id} facts={facts} size={isWide ? 16 : 13} />
          </At>
        </At>
      ))}
      {isLate && !isForChild && (
        <Chip
          x={right}
          y={at(his.id)[1] - 42}
          text={`${his.values[0]} was late`}
          hue="bad"
          size={13}
        />
      )}
      <Handle setting="set delay" at={(value) => [endOf(value), ruler]} isBare />
    </>
  );
}

function verdictOf({ heard, isRefused }: Count, total: number) {
  const text = `${heard.length} of ${total}`;
  if (isRefused) return { text: `${text}\ntime’s up`, hue: "bad" } as const;
  return 2 * heard.length > total
    ? ({ text: `${text}\nmajority`, hue: "good" } as const)
    : ({ text, hue: "blue" } as const);
}

function Roads({ facts, width, height, messages }: Props) {
  const { copies, counts, roads } = facts;
  const isWide = width > 500;
  const [start, near, far, size] = isWide ? [130, 230, 560, 16] : [76, 150, 256, 13];
  const hub = copies.at(-1)!;
  const count = counts["c2"];
  const verdict = count && verdictOf(count, copies.length);
  const pitch = (height - 8) / roads.length;
  // The scale is logarithmic, so that both fast and slow links fit.
  const endOf = (latency: number) =>
    near +
    ((far - near) * Math.log(Math.max(1, latency / LATENCIES[0]!))) /
      Math.log(LATENCIES.at(-1)! / LATENCIES[0]!);
  return (
    <>
      {roads.map(({ peer, latency }, i) => {
        const [y, end] = [4 + (i + 0.55) * pitch, endOf(latency)];
        const copy = copies.find(({ id }) => id === peer);
        const half = isWide ? 42 : 25;
        return (
          <At key={peer} y={y}>
            <path
              d={`M${start} 0 H${end + 14}`}
              strokeWidth={16}
              style={{ stroke: SCENERY.metal }}
            />
            <path
              d={`M${start} 0 H${end + 14}`}
              strokeWidth={2}
              strokeDasharray="8 10"
              style={{ stroke: SURFACE }}
            />
            {latency >= 1e6 && (
              <Emblem name="snail" x={(start + end) / 2} y={-20} size={2 * size} />
            )}
            <Text x={start + 8} y={-22} anchor="start" text={formatLatency(latency)} size={size} />
            {messages
              .filter(
                ({ fate, from, to }) =>
                  fate === "flying" && [from, to].includes(peer) && [from, to].includes(hub.id),
              )
              .map((message) => (
                <At
                  key={message.id}
                  x={
                    start +
                    (end - start) * (message.to === peer ? message.progress : 1 - message.progress)
                  }
                >
                  <Letter message={message} size={isWide ? 32 : 24} />
                </At>
              ))}
            <At x={end + 14 + half}>
              {copy ? (
                <>
                  <Replica copy={copy} isWide={isWide} />
                  {count?.heard.includes(peer) && (
                    <Explained as="Answered: this replica counts toward the majority">
                      <Mark kind="check" x={half + 16} size={22} />
                    </Explained>
                  )}
                </>
              ) : (
                <>
                  <Person
                    id={peer}
                    y={-8}
                    size={isWide ? 60 : 42}
                    mood={moodOf(facts.results[peer])}
                  />
                  <Text y={isWide ? 30 : 21} text={peer} size={13} />
                  <At x={half + 20} y={-10}>
                    <Result id={peer} facts={facts} size={size} />
                  </At>
                </>
              )}
            </At>
            <Handle
              setting={`latency ${copy ? `${hub.id}-${peer}` : `${peer}-${hub.id}`}`}
              stops={LATENCIES}
              at={(value) => [endOf(value), 0]}
              isBare
            />
          </At>
        );
      })}
      <Machine
        id={hub.id}
        kind="database"
        x={start / 2 + 4}
        y={height / 2}
        width={start - 8}
        height={height - 20}
      >
        {hub.values[0] && (
          <>
            <Thing value={hub.values[0]} y={-70} size={0.4 * start} />
            <Chip
              y={-28}
              text={hub.values[0]}
              hue={hueOf(hub.values[0])}
              look="solid"
              size={size}
            />
          </>
        )}
        {verdict && <Chip y={30} {...verdict} look="solid" size={size} />}
      </Machine>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts: { copies, roads, results } }) =>
    [
      ...roads.map(
        ({ peer, latency }) => `${peer} is ${formatLatency(latency)} from ${copies.at(-1)!.id}.`,
      ),
      ...FRIENDS.flatMap((id) => (results[id] ? `${id}: ${results[id]}.` : [])),
    ].join(" "),
  Picture: (props) => (
    <>
      <rect width={props.width} height={props.height} rx={12} style={{ fill: SCENERY.paper }} />
      {props.height < 200 ? <Stretch {...props} /> : <Roads {...props} />}
    </>
  ),
} satisfies Drawing<Distances>;
