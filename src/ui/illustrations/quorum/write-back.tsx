/** Two timelines of the same two reads: as they happened, and as they would if the first one wrote its value back. */
import type { Round, Store } from "../../../protocols/dynamo/pictures.ts";
import {
  Arrow,
  At,
  Chip,
  color,
  Explained,
  hueOf,
  Mark,
  Panel,
  Person,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Postcard } from "./parts/City.tsx";

/** When things happen, as fractions of a timeline. Only their order is to scale. */
const WHEN = { firstRead: 0.19, earlyRead: 0.43, repair: 0.54, lateRead: 0.82 };

interface TimelineProps {
  readonly ids: readonly string[];
  readonly reads: readonly [Round, Round];
  readonly writesBack: boolean;
  readonly width: number;
  readonly height: number;
}

function Timeline({ ids, reads: [first, second], writesBack, width, height }: TimelineProps) {
  const isWide = width > 500;
  const track = (isWide ? 108 : 78) / ids.length;
  const xOf = (when: number): number => 30 + when * (width - 42);
  const yOf = (id: string): number => (isWide ? 42 : 32) + (ids.indexOf(id) + 0.5) * track;
  const stale = Object.keys(first.heard).filter((id) => first.heard[id] !== first.city);
  // The second read always follows the first one's answer, which a write-back delays.
  const secondRead = writesBack ? WHEN.lateRead : WHEN.earlyRead;
  const result = writesBack ? first.city : second.city;
  const feet = height - (isWide ? 36 : 26);
  const bar = (id: string, city: string, from: number) => (
    <rect
      x={xOf(from)}
      y={yOf(id) - 0.38 * track}
      width={xOf(1) - xOf(from)}
      height={0.76 * track}
      rx={6}
      style={{ fill: tint(hueOf(city), 0.28) }}
    />
  );
  const loop = ({ heard }: Round, when: number) => {
    const ys = Object.keys(heard).map(yOf);
    const [top, bottom] = [Math.min(...ys) - track / 2, Math.max(...ys) + track / 2];
    return (
      <>
        <path
          d={`M${xOf(when)} ${bottom} V${feet - 14}`}
          strokeWidth={2}
          style={{ stroke: color("blue") }}
        />
        <Explained as="Read quorum: the two copies that a read sees at that moment">
          <rect
            x={xOf(when) - 0.6 * track}
            y={top}
            width={1.2 * track}
            height={bottom - top}
            rx={9}
            strokeWidth={2.5}
            style={{ fill: tint("blue", 0.45), stroke: color("blue") }}
          />
          {Object.entries(heard).map(([id, city]) => (
            <Postcard
              key={id}
              x={xOf(when)}
              y={yOf(id)}
              size={0.9 * track}
              city={when > WHEN.repair && stale.includes(id) ? first.city : city}
            />
          ))}
        </Explained>
      </>
    );
  };
  const answer = (id: string, city: string, x: number) => (
    <At x={x} y={feet}>
      <Person id={id} size={isWide ? 54 : 36} mood={city === first.city ? "happy" : "sad"} />
      <Chip
        x={isWide ? 26 : 17}
        anchor="start"
        text={isWide ? `gets ${city}` : city}
        hue={hueOf(city)}
        look="solid"
        size={isWide ? 15 : 13}
      />
    </At>
  );
  const answered = xOf(writesBack ? WHEN.repair + 0.03 : WHEN.firstRead);
  return (
    <>
      <Panel x={1} y={1} width={width - 2} height={height - 2} isDashed={writesBack} />
      <Mark kind={result === first.city ? "check" : "cross"} x={20} y={isWide ? 22 : 17} />
      <Text
        x={36}
        y={isWide ? 22 : 17}
        anchor="start"
        size={isWide ? 18 : 14}
        text={writesBack ? "What if: repair, then answer" : "This run: answer, then repair"}
      />
      {isWide && <Arrow from={[width - 150, 22]} to={[width - 14, 22]} width={2} label="time" />}
      {ids.map((id) => {
        const city = first.heard[id] ?? second.heard[id];
        return (
          <g key={id}>
            <Text x={17} y={yOf(id)} text={id} />
            {city !== undefined && bar(id, city, 0)}
            {stale.includes(id) && bar(id, first.city, WHEN.repair)}
            <Text
              x={xOf(0) + 6}
              y={yOf(id)}
              anchor="start"
              text={city ?? "?"}
              size={isWide ? 15 : 13}
            />
          </g>
        );
      })}
      {stale.map((id) => (
        <g key={id}>
          <path
            d={`M${xOf(WHEN.firstRead)} ${yOf(first.coordinator)} H${xOf(WHEN.repair - 0.05)}`}
            strokeWidth={3}
            style={{ stroke: color("ink") }}
          />
          <Arrow
            from={[xOf(WHEN.repair - 0.05), yOf(first.coordinator)]}
            to={[xOf(WHEN.repair), yOf(id) - 4]}
            hue="ink"
            width={3}
          />
          <Chip
            x={xOf((WHEN.firstRead + WHEN.repair) / 2)}
            y={yOf(first.coordinator)}
            text={isWide ? "slow repair" : "repair"}
            hue="ink"
            look="solid"
            size={13}
          />
          <Text
            x={xOf(WHEN.repair) + 8}
            y={yOf(id)}
            anchor="start"
            text={first.city}
            size={isWide ? 15 : 13}
          />
        </g>
      ))}
      {loop(first, WHEN.firstRead)}
      {loop(second, secondRead)}
      {writesBack && (
        <Arrow
          from={[xOf(WHEN.firstRead), feet - 14]}
          to={[answered - 22, feet]}
          bend={-8}
          label={isWide ? `${first.client} waits` : "waits"}
          hue="blue"
          width={2}
        />
      )}
      {answer(first.client, first.city, answered)}
      {answer(second.client, result, xOf(secondRead))}
    </>
  );
}

const readsIn = ({ rounds }: Store): Round[] =>
  rounds.filter(({ isWrite, stage }) => !isWrite && stage === "done");

function Picture({ facts, width, height }: PictureProps<Store>) {
  const [first, second] = readsIn(facts);
  if (!first || !second) return null;
  return [false, true].map((writesBack, i) => (
    <At key={i} y={i * (height / 2 + 4)}>
      <Timeline
        ids={facts.copies.map(({ id }) => id)}
        reads={[first, second]}
        writesBack={writesBack}
        width={width}
        height={height / 2 - 4}
      />
    </At>
  ));
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    [
      ...readsIn(facts).map(({ client, city }) => `${client} got ${city}.`),
      "If the first read wrote its value back to a quorum before answering, the second would find it.",
    ].join(" "),
  Picture,
} satisfies Drawing<Store>;
