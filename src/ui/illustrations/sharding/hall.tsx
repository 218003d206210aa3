/** A hall with every shard, and a closer look at the lines of the busiest one and of a typical one. */
import type { Hall } from "../../../protocols/sharding/crowds.ts";
import {
  At,
  color,
  EDGE,
  Emblem,
  Handle,
  Head,
  SURFACE,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Awning, Booth, hueOfShard, Room } from "./parts/Booth.tsx";

/** Draws a small counter for each shard, with a panda in those that have one. */
function Counters({
  shards,
  width,
  height,
}: {
  readonly shards: Hall["shards"];
  readonly width: number;
  readonly height: number;
}) {
  const columns = shards.length > 10 ? 20 : 10;
  const rows = Math.ceil(shards.length / columns);
  const step = width / columns;
  const tall = Math.min(1.3 * step, height / rows);
  return shards.map(({ id, hasPanda }, i) => (
    <At
      key={id}
      x={step * ((i % columns) + 0.5)}
      y={height - tall * (rows - Math.floor(i / columns))}
    >
      <rect
        x={-0.4 * step}
        width={0.8 * step}
        height={0.88 * tall}
        style={{ fill: SURFACE, stroke: EDGE }}
      />
      <Awning width={0.88 * step} height={0.3 * tall} hue={hueOfShard(hasPanda ? "s2" : "s1")} />
      {hasPanda ? (
        <Emblem name="panda" y={0.55 * tall} size={0.8 * Math.min(step, 1.2 * tall)} />
      ) : (
        rows === 1 && <Head look={i} mood="happy" y={0.6 * tall} size={0.5 * step} />
      )}
    </At>
  ));
}

/** The visitors stand this many abreast, in at most this many columns. */
const [ROWS, COLUMNS] = [3, 20];

/** Draws one visitor for each percent of the reads. The first `hot` of them are highlighted as the panda's fans. */
function Line({
  percent,
  hot,
  step,
}: {
  readonly percent: number;
  readonly hot: number;
  readonly step: number;
}) {
  return Array.from({ length: Math.min(ROWS * COLUMNS, Math.round(percent)) }, (_, i) => (
    <At key={i} x={step * (Math.floor(i / ROWS) + 0.5)} y={step * ((i % ROWS) + 0.5)}>
      {i < Math.round(hot) && (
        <rect
          x={-step / 2}
          y={-step / 2}
          width={step}
          height={step}
          rx={4}
          style={{ fill: color(hueOfShard("s2")) }}
        />
      )}
      <Head look={i} mood={percent > 10 ? "worried" : "happy"} size={0.9 * step} />
    </At>
  ));
}

const summary = ({ shards, worth }: Hall) =>
  worth === null
    ? `${shards.length} shards`
    : `${shards.length} shards do the work of ${worth.toFixed(worth < 9.95 ? 1 : 0)} machines`;

function Picture({ facts, width, height }: PictureProps<Hall>) {
  const { isForChild } = useEnvironment();
  const isWide = width > 500;
  const [wall, booth, size] = isWide ? [180, 104, 17] : [140, 64, 14];
  const track = (height - wall - 10) / 2;
  const step = (width - booth - 22) / COLUMNS;
  const rail = ROWS * step + 9;
  const { busiest, typical } = facts;
  const hasPanda = facts.shards.some((shard) => shard.hasPanda && shard.id === busiest.id);
  const lines = [
    { id: hasPanda ? "s2" : "s1", name: "Busiest", percent: busiest.percent, hot: busiest.hot },
    { id: "s1", name: "Typical", percent: typical, hot: 0 },
  ];
  return (
    <>
      <Room width={width} height={height} floor={wall - 8} />
      <Text
        x={width / 2}
        y={20}
        text={isForChild ? `${facts.shards.length} shards` : summary(facts)}
        size={size + 2}
      />
      <At x={10} y={38}>
        <Counters shards={facts.shards} width={width - 20} height={wall - 40} />
      </At>
      {lines.map(({ id, name, percent, hot }, i) => (
        <At key={name} y={wall + 10 + i * track}>
          <Booth id={id} name={name} x={8 + booth / 2} y={4} width={booth} height={track - 16}>
            {!isForChild && (
              <Text
                y={(track - 54) / 2}
                text={`${percent.toFixed(facts.shards.length > 10 ? 1 : 0)}%`}
                size={isWide ? 26 : 16}
              />
            )}
          </Booth>
          <At x={booth + 14} y={16}>
            <Line percent={percent} hot={hot} step={step} />
            {hot >= 0.5 && (
              <>
                <Text
                  y={-0.7 * size}
                  anchor="start"
                  text={isForChild ? "Panda fans" : `Panda fans: ${Math.round(hot)}%`}
                  size={size}
                />
                <rect
                  y={rail - 3}
                  width={(hot * step) / ROWS}
                  height={6}
                  rx={3}
                  style={{ fill: color(hueOfShard("s2")) }}
                />
              </>
            )}
            {i === 0 && (
              <Handle setting="set hot-share" at={(share) => [(100 * share * step) / ROWS, rail]} />
            )}
          </At>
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
  describe: ({ facts }) =>
    `${summary(facts)}. The busiest gets ${Math.round(facts.busiest.percent)}% of the reads.`,
  Picture,
} satisfies Drawing<Hall>;
