import type { Depot } from "../../../../protocols/lease-lock/depot.ts";
import {
  At,
  Chip,
  color,
  EDGE,
  Emblem,
  Explained,
  Head,
  Person,
  SCENERY,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";

/** The seats that were sold before the story, which are upstairs, and the ones that it's about. */
const UPSTAIRS = [1, 2, 3, 4, 5];
const DOWNSTAIRS = [6, 7, 8];

interface StorageProps {
  readonly facts: Depot;
  readonly name: string;
  readonly width: number;
  readonly height: number;
}

/** Draws the storage as a double-decker, with the count on its sign. The origin is its top left corner. */
export function Bus({ facts: { sold, tickets, isLab }, name, width, height }: StorageProps) {
  // In the lab, the lower deck follows the count, so that it ends with the next seat to be sold.
  const shift = isLab ? Math.max(0, sold + 1 - DOWNSTAIRS.at(-1)!) : 0;
  const seats = DOWNSTAIRS.map((seat) => seat + shift);
  const ridersIn = (seat: number) => tickets.filter((one) => one.seat === seat).slice(-2);
  const lastDouble = seats.findLast((seat) => ridersIn(seat).length > 1);
  const [small, large] = [(width - 12) / UPSTAIRS.length, (width - 12) / DOWNSTAIRS.length];
  const size = width > 200 && height > 200 ? 18 : 13;
  return (
    <>
      <g strokeWidth={2} style={{ stroke: EDGE }}>
        <rect width={width} height={0.92 * height} rx={16} style={{ fill: tint("indigo", 0.45) }} />
        <path d={`M0 ${0.43 * height} h${width}`} />
        <rect x={-3} y={0.82 * height} width={14} height={9} rx={4} style={{ fill: SCENERY.sun }} />
        {[0.16, 0.84].map((at) => (
          <circle
            key={at}
            cx={at * width}
            cy={0.93 * height}
            r={0.055 * height}
            strokeWidth={0.045 * height}
            style={{ fill: SCENERY.metal }}
          />
        ))}
      </g>
      <Text x={10} y={0.1 * height} anchor="start" text={name} size={size} />
      <Chip
        x={width - 9}
        y={0.1 * height}
        anchor="end"
        text={`${sold} sold`}
        hue="ink"
        look="solid"
        size={size}
      />
      {UPSTAIRS.map((seat, i) => (
        <At key={seat} x={6 + (i + 0.5) * small} y={0.3 * height}>
          <rect
            x={2 - small / 2}
            y={-0.09 * height}
            width={small - 4}
            height={0.18 * height}
            rx={5}
            strokeWidth={1.5}
            style={{ fill: SCENERY.sky, stroke: EDGE }}
          />
          <Head
            look={seat + 2}
            mood={lastDouble === undefined ? "asleep" : "worried"}
            size={Math.min(0.62 * small, 0.14 * height)}
          />
        </At>
      ))}
      {seats.map((seat, i) => {
        const riders = ridersIn(seat);
        const isDouble = riders.length > 1;
        const head = Math.min(0.2 * height, (isDouble ? 0.46 : 0.62) * large);
        return (
          <At key={seat} x={6 + (i + 0.5) * large} y={0.47 * height}>
            <rect
              x={2 - large / 2}
              width={large - 4}
              height={0.34 * height}
              rx={6}
              strokeWidth={isDouble ? 4 : 1.5}
              style={{
                fill: isDouble ? tint("bad", 0.3) : SCENERY.paper,
                stroke: isDouble ? color("bad") : EDGE,
              }}
            />
            <Text y={0.34 * height - 0.7 * size} text={String(seat)} size={size} />
            {riders.length === 0 && <Emblem name="seat" y={0.12 * height} size={head} />}
            {riders.map(({ client }, j) => (
              <Head
                key={j}
                id={client}
                x={(j - (riders.length - 1) / 2) * 0.92 * head}
                y={0.13 * height}
                size={head}
                mood={isDouble ? "sad" : "happy"}
              />
            ))}
          </At>
        );
      })}
      {lastDouble !== undefined && (
        <Chip
          x={width / 2 + (seats.indexOf(lastDouble) - 1) * Math.min(large, width / 2 - 43)}
          y={0.81 * height + 10}
          text="sold twice"
          hue="bad"
          look="solid"
          size={13}
        />
      )}
    </>
  );
}

/** Draws the child's storage: Grandpa, the jar with every coin that was added, and his note. */
export function Jar({ facts: { sold, writes }, name, width, height }: StorageProps) {
  const isAwake = (useEnvironment().nodeOf("storage")?.status ?? "up") === "up";
  const coins = UPSTAIRS.length + writes;
  const [coin, table] = [Math.min(0.14 * width, 0.16 * height), 0.84 * height];
  const isWrong = coins !== sold;
  return (
    <>
      <Person
        id="storage"
        x={0.26 * width}
        y={0.24 * height}
        size={0.44 * height}
        mood={!isAwake ? "asleep" : isWrong ? "worried" : "happy"}
      />
      <g strokeWidth={2} style={{ stroke: EDGE }}>
        <rect y={table} width={width} height={22} rx={4} style={{ fill: SCENERY.wood }} />
        <rect
          x={0.52 * width}
          y={table - 3.8 * coin}
          width={0.46 * width}
          height={3.8 * coin}
          rx={12}
          style={{ fill: SCENERY.sky }}
        />
        <rect
          x={0.56 * width}
          y={table - 3.8 * coin - 9}
          width={0.38 * width}
          height={10}
          rx={3}
          style={{ fill: SCENERY.metal }}
        />
        <rect
          x={0.06 * width}
          y={0.5 * height}
          width={0.4 * width}
          height={0.34 * height}
          style={{ fill: isWrong ? tint("bad", 0.25) : SCENERY.paper }}
        />
      </g>
      {Array.from({ length: Math.min(9, coins) }, (_, i) => (
        <Emblem
          key={i}
          name="coin"
          x={0.75 * width + ((i % 3) - 1) * coin}
          y={table - (0.65 + Math.floor(i / 3)) * coin}
          size={coin}
        />
      ))}
      <Text
        x={0.26 * width}
        y={0.67 * height}
        text={String(sold)}
        size={0.22 * height}
        weight={800}
        hue={isWrong ? "bad" : undefined}
      />
      <Text x={width / 2} y={table + 11} text={name} />
    </>
  );
}

interface FenceProps {
  readonly highest: number;
  readonly height: number;
}

/** Draws the fence in front of the storage, with the highest token that it has seen. The origin is its foot. */
export function Fence({ highest, height }: FenceProps) {
  const isTall = height > 120;
  // Messages would cover a sign on top of the largest fence, so it stands at the foot.
  const signY = height > 200 ? 18 : (isTall ? -0.9 : -1.02) * height;
  const picket = isTall ? 14 : 10;
  return (
    <>
      <g strokeWidth={1.8} style={{ stroke: EDGE, fill: SCENERY.wood }}>
        {[0.25, 0.75].map((at) => (
          <rect key={at} x={-1.8 * picket} y={-at * height} width={3.6 * picket} height={7} />
        ))}
        {[-1, 0, 1].map((i) => (
          <path
            key={i}
            d={`M${(1.15 * i - 0.45) * picket} 0 V${10 - height} l${0.45 * picket} -10 l${0.45 * picket} 10 V0 Z`}
          />
        ))}
      </g>
      <Explained
        as="Fence: shows the highest token that the storage has seen"
        forChild="Fence: the biggest number that Grandpa has seen"
      >
        <Chip
          y={signY}
          text={`seen\n${highest > 0 ? highest : "none"}`}
          hue="ink"
          look="solid"
          size={isTall ? 17 : 13}
        />
      </Explained>
    </>
  );
}
