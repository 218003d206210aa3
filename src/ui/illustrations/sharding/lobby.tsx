/** The lab's depot: the counters with their crowds, and in front of them the clients, the website, and the directory. */
import type { Lobby } from "../../../protocols/sharding/crowds.ts";
import {
  along,
  Arrow,
  At,
  Chip,
  Clickable,
  Emblem,
  Envelope,
  FAINT,
  Link,
  Machine,
  Mark,
  Person,
  Speech,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Booth, hueOfShard, Ranges, Room } from "./parts/Booth.tsx";
import { Chart, Visitors } from "./parts/Reads.tsx";

type Props = PictureProps<Lobby>;

/** A booth lists up to `lines` ranges. Links run from `aisle` to the row whose middle is at `front`. */
const WIDE = {
  chart: 96,
  booth: 116,
  lines: 3,
  step: 22,
  aisle: 314,
  front: 402,
  person: 60,
};
const NARROW = {
  chart: 72,
  booth: 92,
  lines: 2,
  step: 13.5,
  aisle: 236,
  front: 293,
  person: 38,
};

/** The percentage of the reads that one visitor stands for. */
const PER_VISITOR = 4;
const CLIENTS = ["c1", "c2"];
const MACHINES = [
  ["web", "globe-with-meridians"],
  ["dir", "card-index"],
] as const;

function layOut({ facts, width }: Props) {
  const sizes = width > 500 ? WIDE : NARROW;
  const pitch = width / facts.counters.length;
  const margin = 0.75 * sizes.person;
  const others: Record<string, number> = {
    c1: margin,
    web: width / 2 - 52,
    dir: width / 2 + 52,
    c2: width - margin,
  };
  const xOf = (id: string) =>
    others[id] ?? pitch * (facts.counters.findIndex((one) => one.id === id) + 0.5);
  return { ...sizes, top: sizes.chart + 16, pitch, xOf, isShard: (id: string) => !(id in others) };
}

function Counters(props: Props) {
  const { facts, width } = props;
  const { isCutEitherWay, nodeOf } = useEnvironment();
  const { top, booth, lines, step, aisle, pitch, xOf } = layOut(props);
  const isWide = width > 500;
  const boothWidth = pitch - (isWide ? 20 : 8);
  return facts.counters.map((counter) => {
    const { id, percent, isHot, ranges } = counter;
    const status = nodeOf(id)?.status ?? "up";
    const isDown = status === "crashed";
    const isStuck = status !== "up" || isCutEitherWay("web", id);
    const listed = ranges.slice(0, ranges.length > lines ? lines - 1 : lines);
    return (
      <At key={id} x={xOf(id)} y={top}>
        <path d={`M0 ${booth} V${aisle - top}`} strokeWidth={2} style={{ stroke: FAINT }} />
        <Clickable
          subject={{ type: "node", id }}
          x={-boothWidth / 2 - 3}
          y={-8}
          width={boothWidth + 6}
          height={booth + 11}
        >
          <At opacity={isDown ? 0.4 : 1}>
            <Booth
              id={id}
              x={0}
              y={0}
              width={boothWidth}
              height={booth}
              mood={isDown ? "asleep" : isHot ? "sad" : "happy"}
            >
              <Ranges counter={{ ...counter, ranges: listed }} size={13} step={23} />
              {listed.length < ranges.length && (
                <Text
                  y={23 * (lines - 0.5)}
                  text={`+${ranges.length - listed.length} more`}
                  size={13}
                />
              )}
            </Booth>
          </At>
          {status !== "up" && (
            <Mark kind={isDown ? "cross" : "waiting"} x={boothWidth / 2 - 11} y={8} size={24} />
          )}
        </Clickable>
        <At y={booth + (isWide ? 28 : 20)}>
          <Visitors
            shard={id}
            count={percent / PER_VISITOR}
            mood={isHot || isStuck ? "sad" : facts.isFailing ? "neutral" : "happy"}
            rows={3}
            step={step}
          />
        </At>
        <Chip
          y={booth}
          text={`${percent}%`}
          hue={isHot || isDown ? "bad" : hueOfShard(id)}
          look="solid"
          size={isWide ? 19 : 14}
        />
      </At>
    );
  });
}

/** Draws the clients' links to the shards, any other link that's cut, and the messages in flight. The crowds stand for the website's messages. */
function Network(props: Props) {
  const { facts, messages } = props;
  const { isCutEitherWay } = useEnvironment();
  const { aisle, front, person, xOf, isShard } = layOut(props);
  const endOf = (id: string): Point => [xOf(id), isShard(id) ? aisle : front - person / 2 - 6];
  const pathOf = (a: string, b: string) => {
    // A link within one row curves into the aisle.
    const side = isShard(a) === isShard(b) ? Math.sign(xOf(b) - xOf(a)) : 0;
    return { from: endOf(a), to: endOf(b), bend: side * (isShard(a) ? -12 : 12) };
  };
  const ids = [...facts.counters.map(({ id }) => id), ...MACHINES.map(([id]) => id), ...CLIENTS];
  return (
    <>
      {ids.flatMap((a, i) =>
        ids
          .slice(i + 1)
          .filter((b) => (isShard(a) && CLIENTS.includes(b)) || isCutEitherWay(a, b))
          .map((b) => <Link key={a + b} a={a} b={b} {...pathOf(a, b)} />),
      )}
      {messages
        .filter(({ fate, from, to }) => fate === "flying" && from !== "web" && to !== "web")
        .map(({ id, from, to, progress }) => {
          const path = pathOf(from, to);
          const [x, y] = along(path.from, path.to, progress, path.bend);
          const hue = CLIENTS.includes(from) || CLIENTS.includes(to) ? "blue" : "gray";
          return (
            <g key={id}>
              <Arrow {...path} hue={hue} width={1.5} isDashed />
              <Envelope x={x} y={y} hue={hue} size={person / 3 + 2} />
            </g>
          );
        })}
    </>
  );
}

function Picture(props: Props) {
  const { facts, width, height } = props;
  const { nodeOf } = useEnvironment();
  const { chart, top, booth, front, person, xOf } = layOut(props);
  const isWide = width > 500;
  return (
    <>
      <Room width={width} height={height} floor={top + booth - 12} />
      <At x={16} y={4}>
        <Chart facts={facts} width={width - 32} height={chart} headroom={18} />
      </At>
      <Counters {...props} />
      <Network {...props} />
      {MACHINES.map(([id, emblem]) => (
        <Machine key={id} id={id} x={xOf(id)} y={front + 7} width={84} height={person + 10}>
          <Emblem name={emblem} size={0.55 * person} />
        </Machine>
      ))}
      {CLIENTS.map((id, i) => {
        const inward = 1 - 2 * i;
        return (
          <At key={id} x={xOf(id)} y={front}>
            <Clickable
              subject={{ type: "node", id }}
              x={-person / 2 - 3}
              y={-person / 2 - 4}
              width={person + 6}
              height={person + 21}
            >
              <Person id={id} size={person} />
              <Text y={person / 2 + 8} text={id} size={13} />
            </Clickable>
            {nodeOf(id)?.status === "crashed" && <Mark kind="cross" x={person / 2} />}
            <Speech
              id={id}
              size={13}
              {...(isWide
                ? { x: inward * (person / 2 + 3), side: i === 0 ? "right" : "left", max: 150 }
                : { y: -person / 2 - 2, shift: inward * 34, max: 104 })}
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
  describe: ({ facts }) =>
    `Shares of the reads: ${facts.counters.map(({ id, percent }) => `${id} ${percent}%`).join(", ")}.`,
  Picture,
} satisfies Drawing<Lobby>;
