/** A hall in which every shard fills up with its load, and a closer look at the line of the busiest one. */
import { useState } from "react";
import type { Hall } from "../../../protocols/sharding/crowds.ts";
import {
  At,
  Bubble,
  Chip,
  EDGE,
  color,
  Emblem,
  Explained,
  Handle,
  Head,
  Mark,
  Person,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  WHITE,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Button } from "../kit/Button.tsx";
import { Awning, Booth, Card, extraLook, hueOfShard, Room } from "./parts/Booth.tsx";
import { isJammed, pouredTogether } from "./parts/loads.ts";
import { PandaFace } from "./parts/Panda.tsx";

/** A clerk dozes off below this fraction of a full load. */
const IDLE = 0.2;
const POURING = "y var(--calm), height var(--calm)";
/** A panda's ears stay black in both themes. */
const EARS = `light-dark(${EDGE}, ${SURFACE})`;

const columnsFor = (shards: Hall["shards"]): number => (shards.length > 10 ? 20 : 10);

/** Draws each shard as a gauge under an awning, with a panda in those that have one. The fans' reads are on top. */
function Counters({
  shards,
  fans,
  isStuck,
  isPoured,
  width,
  height,
}: {
  readonly shards: Hall["shards"];
  /** The fraction of a full load that goes to one copy of the panda. */
  readonly fans: number;
  readonly isStuck: boolean;
  /** Whether the shards show the poured work, in which case the full ones are counted. */
  readonly isPoured: boolean;
  readonly width: number;
  readonly height: number;
}) {
  const columns = columnsFor(shards);
  const rows = Math.ceil(shards.length / columns);
  const step = width / columns;
  const tall = height / rows;
  const awning = Math.min(0.26 * tall, 0.36 * step);
  const [floor, room] = [tall - 4, tall - 4 - awning];
  return shards.map(({ id, hasPanda, load }, i) => {
    const hue = hueOfShard(hasPanda ? "s2" : "s1");
    // A phone’s hundred booths are too small for numbers.
    const isCounted = rows === 1 ? load >= 0.05 : load === 1 && step > 30;
    const box = { x: -0.4 * step, width: 0.8 * step };
    return (
      <At key={id} x={step * ((i % columns) + 0.5)} y={tall * Math.floor(i / columns)}>
        <rect {...box} height={floor} style={{ fill: SURFACE }} />
        <rect
          {...box}
          y={floor - load * room}
          height={load * room}
          style={{
            fill: tint(hueOfShard("s1"), rows > 1 && !isPoured ? 0.7 : 0.45),
            transition: POURING,
          }}
        />
        {hasPanda && (
          <rect
            {...box}
            y={floor - load * room}
            height={Math.min(fans, load) * room}
            style={{ fill: tint(isStuck ? "bad" : hue, 0.6) }}
          />
        )}
        <rect
          {...box}
          height={floor}
          strokeWidth={rows === 1 ? 2 : 1}
          style={{ fill: "none", stroke: EDGE }}
        />
        <g opacity={rows > 1 && !hasPanda ? 0.35 : 1}>
          <Awning width={0.88 * step} height={awning} hue={hue} />
        </g>
        {hasPanda ? (
          <Explained
            as="Hot key: the panda’s row, which its fans line up to read"
            forChild="Panda: this clerk has the panda’s card"
          >
            <At y={floor - 0.4 * step}>
              <PandaFace size={0.72 * step} isCrying={isStuck && rows === 1} />
            </At>
          </Explained>
        ) : (
          rows === 1 && (
            <Person
              look={extraLook(i)}
              mood={load > 0.9 && !isPoured ? "worried" : load < IDLE ? "asleep" : "happy"}
              shirt={hue}
              y={floor - 0.36 * step}
              size={0.7 * step}
            />
          )
        )}
        {isPoured && isCounted && (
          <Text
            y={awning + (rows === 1 ? 0.2 : 0.5) * room}
            text={load === 1 ? String(i + 1) : (i + load).toFixed(1)}
            size={Math.max(13, 0.36 * step)}
            weight={800}
          />
        )}
        {hasPanda && isStuck && (
          <Mark kind="alert" y={awning / 2} size={Math.max(16, 0.45 * step)} />
        )}
        {hasPanda && rows === 1 && fans > 0.2 && (
          <Text
            y={awning + 10 + (Math.min(fans, 0.7) * room) / 2}
            text="fans"
            size={step > 50 ? 16 : 13}
            weight={800}
          />
        )}
      </At>
    );
  });
}

/** The visitors stand this many abreast, in at most this many columns. */
const [ROWS, COLUMNS] = [3, 20];

/** Draws one visitor for each percent of the reads. The first `hot` of them are the panda's fans, and look the part. */
function Line({
  percent,
  hot,
  step,
  isStuck,
}: {
  readonly isStuck: boolean;
  readonly percent: number;
  readonly hot: number;
  readonly step: number;
}) {
  return Array.from({ length: Math.min(ROWS * COLUMNS, Math.round(percent)) }, (_, i) => (
    <At key={i} x={step * (Math.floor(i / ROWS) + 0.5)} y={step * ((i % ROWS) + 0.5)}>
      {i < Math.round(hot) ? (
        <Explained as="Panda fan: 1% of all reads, for the hot key" forChild="Panda ears: a fan">
          {[-1, 1].map((side) => (
            <circle
              key={side}
              cx={0.3 * side * step}
              cy={-0.32 * step}
              r={0.17 * step}
              style={{ fill: EARS, stroke: EDGE }}
            />
          ))}
          <circle r={0.43 * step} style={{ fill: WHITE, stroke: EDGE }} />
          <Head
            look={extraLook(i)}
            mood={isStuck ? "sad" : "happy"}
            y={0.06 * step}
            size={0.58 * step}
          />
        </Explained>
      ) : (
        <Explained as="Visitor: 1% of all reads, for other keys">
          <Head look={extraLook(i)} mood={isStuck ? "sad" : "happy"} size={0.8 * step} />
        </Explained>
      )}
    </At>
  ));
}

const PANDA = 420;

/** Draws the panda's row under each of its salted keys, in rows of five from the origin. */
function Copies({ count, step }: { readonly count: number; readonly step: number }) {
  const { isForChild } = useEnvironment();
  return Array.from({ length: count }, (_, salt) => (
    <At key={salt} x={step * ((salt % 5) + 0.5)} y={0.66 * step * (Math.floor(salt / 5) + 0.5)}>
      <Card width={step - 5} height={0.6 * step} hue="orange" />
      {(step > 60 || isForChild) && (
        <Emblem name="panda" y={isForChild ? 2 : -7} size={(isForChild ? 0.45 : 0.3) * step} />
      )}
      {!isForChild && <Text y={step > 60 ? 12 : 2} text={`${PANDA}+${salt}`} size={13} />}
    </At>
  ));
}

/** A line for a higher percentage of the reads leaves no room for a speech bubble. */
const MAX_BESIDE_BUBBLE = 30;

const formatWorth = (worth: number): string => worth.toFixed(worth < 9.95 ? 1 : 0);

const summary = ({ shards, worth }: Hall, isForChild = false) =>
  worth === null
    ? `${shards.length} shards`
    : `${shards.length} shards do the work of ${isForChild ? `about ${Math.round(worth)}` : formatWorth(worth)} machines`;

function Picture({ facts, width, height }: PictureProps<Hall>) {
  const { isForChild } = useEnvironment();
  const isWide = width > 500;
  const [wall, booth, size] = isWide ? [300, 104, 17] : [226, 64, 13];
  const track = height - wall - 10;
  const step = (width - booth - 22) / COLUMNS;
  const rail = ROWS * step + 9;
  const { id, percent, hot } = facts.busiest;
  const decimals = percent < 15 ? 1 : 0;
  const holders = facts.shards.filter(({ hasPanda }) => hasPanda);
  const hasPanda = holders.some((one) => one.id === id);
  const isSalted = holders.length > 1;
  const isStuck = isJammed(facts);
  const outcome = isStuck ? "bad" : isSalted ? "good" : undefined;
  // Pouring is undone when the lesson moves on to another cluster.
  const cluster = `${facts.shards.length} ${isSalted}`;
  const [pouredCluster, setPouredCluster] = useState<string | null>(null);
  const poured = pouredCluster === cluster && !isForChild ? pouredTogether(facts) : null;
  const action = poured ? "Put it back" : "Pour together";
  const top = isWide || isForChild ? 40 : 66;
  const columns = columnsFor(facts.shards);
  const busiest = facts.shards.findIndex((one) => one.id === id);
  const [across, down] = [
    (width - 20) / columns,
    (wall - top - 2) / Math.ceil(facts.shards.length / columns),
  ];
  const others = Number(Math.max(0, percent - hot).toFixed(decimals));
  return (
    <>
      <Room width={width} height={height} floor={wall - 8} outcome={outcome} />
      <Chip
        x={isWide && !isForChild ? 0.42 * width : width / 2}
        y={19}
        hue={outcome ?? "gray"}
        look={outcome ? "solid" : "soft"}
        text={isForChild ? `${facts.shards.length} shards` : summary(facts)}
        size={size + 2}
      />
      {!isForChild && facts.worth !== null && (
        <At x={isWide ? width - 82 : width / 2} y={isWide ? 20 : 49}>
          <Button
            label={action}
            width={isWide ? 140 : 124}
            height={isWide ? 30 : 26}
            onPress={() => setPouredCluster(poured ? null : cluster)}
          >
            <Text text={action} hue="blue" size={isWide ? 16 : 13} />
          </Button>
        </At>
      )}
      <At x={10} y={top}>
        <Counters
          shards={poured ?? facts.shards}
          fans={hot / (percent || 1)}
          isStuck={isStuck}
          isPoured={poured !== null}
          width={width - 20}
          height={wall - top - 2}
        />
      </At>
      {isStuck && !poured && (
        // This line shows that the booth below is a close-up of one above.
        <path
          d={`M${10 + across * ((busiest % columns) + 0.5)} ${top + down * (Math.floor(busiest / columns) + 1) - 4} V${wall + 1} H${8 + booth / 2} v14`}
          strokeWidth={3}
          style={{ fill: "none", stroke: color("bad") }}
        />
      )}
      <At y={wall + 10}>
        <Booth
          id={hasPanda ? "s2" : "s1"}
          name="Busiest"
          x={8 + booth / 2}
          y={4}
          width={booth}
          height={track - 16}
        >
          {hasPanda ? (
            <At y={isWide ? 42 : 19}>
              <PandaFace size={isWide ? 66 : 38} isCrying={isStuck} />
            </At>
          ) : (
            <Person
              look={extraLook(busiest)}
              mood="worried"
              shirt={hueOfShard("s1")}
              y={track - 53 - 0.3 * booth}
              size={0.6 * booth}
            />
          )}
        </Booth>
        {isSalted && (
          <At x={isWide ? 320 : 110} y={isWide ? 32 : 21}>
            <Copies count={holders.length} step={isWide ? 76 : 51} />
          </At>
        )}
        <At x={booth + 14} y={20}>
          <Line percent={percent} hot={hot} isStuck={isStuck} step={step} />
          {isStuck && percent < MAX_BESIDE_BUBBLE && (
            <Bubble
              x={step * Math.ceil(Math.round(percent) / ROWS) + 6}
              y={(ROWS * step) / 2}
              side="right"
              text="This line is endless!"
              hue="bad"
              size={isWide ? 20 : 13}
            />
          )}
          {hot >= 0.5 && (
            <Text
              y={-0.8 * size}
              anchor="start"
              text={isForChild ? "Panda fans" : `${Math.round(hot)}% fans + ${others}% other reads`}
              size={size}
            />
          )}
          <Handle setting="set hot-share" at={(share) => [(100 * share * step) / ROWS, rail]} />
        </At>
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts, isForChild }) =>
    `${summary(facts, isForChild)}. The busiest gets ${Math.round(facts.busiest.percent)}% of the reads.`,
  Picture,
} satisfies Drawing<Hall>;
