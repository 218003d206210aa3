/** Latency as distance: a cluster that stretches, the race to Bob's replica in AP mode, and each road from that replica. */
import type { Copy, Count, Distances } from "../../../protocols/replicated-store/pictures.ts";
import {
  along,
  At,
  Bubble,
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
import { PhotoFinish } from "./parts/PhotoFinish.tsx";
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
function Result({
  id,
  facts,
  size,
  wait,
}: {
  id: string;
  facts: Distances;
  size: number;
  wait?: string;
}) {
  const { isForChild } = useEnvironment();
  const [result, place] = [facts.results[id], facts.places[id]];
  if (result === undefined) return null;
  if (result === "waiting") return <Mark kind="waiting" size={1.6 * size} />;
  const isGood = result.startsWith("took");
  const plain = result.replace("took ", "");
  const text = isForChild ? (isGood ? plain : "old!") : isGood && wait ? wait : plain;
  const y = (place ? size + 7 : 0) + (text.includes("\n") ? 0.6 * size : 0);
  return (
    <>
      {place && <Chip text={place} hue={hueOf(place)} look="solid" size={size} />}
      <Text y={y} text={text} hue={isGood ? undefined : "bad"} size={size} />
    </>
  );
}

const moodOf = (result = "waiting") =>
  result === "waiting" ? "neutral" : result.startsWith("took") ? "happy" : "sad";

function Client({ id, facts, isWide }: { id: string; facts: Distances; isWide: boolean }) {
  const size = isWide ? 64 : 40;
  return (
    <>
      <Person id={id} size={size} mood={moodOf(facts.results[id])} />
      <Text y={size / 2 + 9} text={id} size={13} />
      <At y={size / 2 + 32}>
        <Result
          id={id}
          facts={facts}
          size={isWide ? 16 : 13}
          // Alice's wait is already in the run's heading.
          wait={id === "c1" ? "saved" : `waited\n${facts.millis[id]} ms`}
        />
      </At>
    </>
  );
}

function describeLead(value: string, lead: number, isForChild = false): string {
  if (lead === 0) return "A photo finish!";
  const result = `${value} ${lead > 0 ? "won" : "lost"}`;
  return isForChild ? `${result} the race!` : `${result} by ${Math.abs(lead)} ms`;
}

/** Draws the two clients' replicas above the finish of the race between the write and the read. */
function Race({ facts, width, height, messages }: Props) {
  const { isForChild } = useEnvironment();
  const { copies } = facts;
  const isWide = width > 500;
  const [left, reach, icon] = isWide ? [128, 86, 30] : [76, 50, 22];
  const [hers, his] = [copies[0]!, copies.at(-1)!];
  const places: Readonly<Record<string, Point>> = {
    c1: [left - reach, 0.27 * height],
    [hers.id]: [left, 45],
    [his.id]: [width - left, 45],
    c2: [width - left + reach, 0.27 * height],
  };
  // The write that stored the first value happened before the story began.
  const lead = hers.version > 1 ? facts.lead : null;
  const value = hers.version > 1 ? hers.values[0]! : "Park";
  return (
    <>
      <path d={`M${left} 45 H${width - left}`} strokeWidth={2} style={{ stroke: FAINT }} />
      {messages
        .filter(({ fate, from, to }) => fate === "flying" && from in places && to in places)
        .filter(({ label }) => !/^ack/i.test(label))
        .map((message) => {
          const [x, y] = along(places[message.from]!, places[message.to]!, message.progress);
          return (
            <At key={message.id} x={x} y={y}>
              <Letter message={message} size={icon} />
            </At>
          );
        })}
      {[hers, his].map((copy) => (
        <At key={copy.id} x={places[copy.id]![0]} y={places[copy.id]![1]}>
          <Replica copy={copy} isWide={isWide} />
        </At>
      ))}
      {lead !== null && lead < 0 && facts.places["c2"] && (
        <Explained
          as="Had: the replica’s copy when it answered the read"
          forChild="Had: what the note said before"
        >
          <Chip
            x={width - left}
            y={81}
            text={`had ${facts.places["c2"]}`}
            hue={hueOf(facts.places["c2"])}
            size={13}
          />
        </Explained>
      )}
      {FRIENDS.map((id) => (
        <At key={id} x={places[id]![0]} y={places[id]![1]}>
          <Client id={id} facts={facts} isWide={isWide} />
        </At>
      ))}
      <At x={left - 14} y={height - (isWide ? 52 : 44)}>
        <PhotoFinish
          value={value}
          lead={lead}
          length={width - 2 * left + 14}
          isWide={isWide}
          mood={moodOf(facts.results["c2"])}
        />
      </At>
      {lead !== null && (
        <Chip
          x={width / 2}
          y={isWide ? 22 : 24}
          text={describeLead(value, lead, isForChild)}
          hue={lead < 0 ? "bad" : "good"}
          look="solid"
          size={isWide ? 18 : 13}
        />
      )}
    </>
  );
}

function Stretch({ facts, width, height, messages }: Props) {
  const { isForChild } = useEnvironment();
  const isWide = width > 500;
  const [left, least, reach] = isWide ? [128, 180, 86] : [76, 104, 50];
  const endOf = (delay: number) =>
    left + least + (width - 2 * left - least) * Math.min(1, delay / MAX_DELAY);
  const delay = facts.roads[1]!.latency;
  const [right, ruler] = [endOf(delay), height - 16];
  const copies = facts.copies.slice(0, SPOTS.length);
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
          isForChild
            ? "flying time"
            : `${isWide ? "about " : ""}${formatLatency(delay)}${isWide ? " apart" : ""}`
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
          <Client id={id} facts={facts} isWide={isWide} />
        </At>
      ))}
      <Handle setting="set delay" at={(value) => [endOf(value), ruler]} isBare />
    </>
  );
}

export function verdictOf({ heard, isRefused }: Count, total: number) {
  const text = `${heard.length} of ${total}`;
  const hasMajority = 2 * heard.length > total;
  // A read that heard from a majority can still run out of time on its second round trip.
  if (isRefused)
    return { text: hasMajority ? "2nd trip\ntoo slow" : `${text}\ntime’s up`, hue: "bad" } as const;
  return hasMajority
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
                  {facts.results[peer] === "error" && width - end > 15 * size ? (
                    <Bubble
                      x={half - 12}
                      y={-12}
                      side="right"
                      text="I got an error!"
                      hue="bad"
                      size={size}
                    />
                  ) : (
                    <At x={half + 20} y={-10}>
                      <Result id={peer} facts={facts} size={size} />
                    </At>
                  )}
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

function Picture(props: Props) {
  const View = props.height >= 200 ? Roads : props.facts.mode === "AP" ? Race : Stretch;
  return (
    <>
      <rect width={props.width} height={props.height} rx={12} style={{ fill: SCENERY.paper }} />
      <View {...props} />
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
  describe: ({ facts: { copies, roads, results, lead } }) =>
    [
      ...roads.map(
        ({ peer, latency }) => `${peer} is ${formatLatency(latency)} from ${copies.at(-1)!.id}.`,
      ),
      ...FRIENDS.flatMap((id) => (results[id] ? `${id}: ${results[id]}.` : [])),
      ...(lead === null ? [] : [`${describeLead("The write", lead)}.`]),
    ].join(" "),
  Picture,
} satisfies Drawing<Distances>;
