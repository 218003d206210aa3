/** What stands on the store's floor: shoppers, a breaker's switch, and the server's warehouse. */
import type { Client, Store } from "../../../../protocols/circuit-breaker/store.ts";
import { At, Chip, color, EDGE, Emblem, Machine, Mark, Person, SCENERY } from "../../kit/index.ts";
import { SURFACE, Text, tint, useEnvironment } from "../../kit/index.ts";
import { hueFor, SECOND } from "./Charts.tsx";
import { STATES } from "./States.tsx";

const MOODS = { check: "happy", cross: "sad", waiting: "worried" } as const;
/** How long a shopper stays after the request ends, while others are waiting. */
const LINGER = 2 * SECOND;
/** With more requests than this waiting, a client is swamped, and served shoppers make room for them. */
export const SWAMPED = 15;

interface ShoppersProps {
  readonly client: Client;
  readonly room: number;
  readonly size: number;
  readonly time: number;
}

/** Draws a client's latest shoppers, lined up to the left of the origin. */
export function Shoppers({ client: { id, endings, waiting }, room, size, time }: ShoppersProps) {
  const recent = endings.filter(
    ({ at, isOk }) =>
      waiting === 0 || time - at < (isOk && waiting > SWAMPED ? LINGER / 8 : LINGER),
  );
  const ended = recent
    .slice(waiting > 0 ? 1 - room : -room)
    .map(({ isOk }) => (isOk ? "check" : "cross"));
  const kinds = [
    ...ended,
    ...Array.from({ length: Math.min(waiting, room) }, () => "waiting" as const),
  ];
  return kinds.slice(0, room).map((kind, i) => (
    <At key={i} x={-0.74 * size * (i + 0.5)}>
      <Person look={3 * Number(id.slice(1)) + i} size={size} mood={MOODS[kind]} />
      <Mark kind={kind} y={0.4 * size} size={Math.min(30, 0.42 * size)} />
    </At>
  ));
}

/** Draws a breaker as a knife switch whose hinge is at the origin. */
export function Switch({ state, length }: { state: string; length: number }) {
  const { hue } = STATES[state as keyof typeof STATES];
  return (
    <>
      <rect
        x={-6}
        y={-6}
        width={length + 12}
        height={14}
        rx={5}
        strokeWidth={2}
        style={{ fill: SCENERY.wood, stroke: EDGE }}
      />
      <At rotate={state === "open" ? -42 : state === "closed" ? 0 : -17}>
        <path d={`M0 0 H${length}`} strokeWidth={7} style={{ stroke: color(hue) }} />
      </At>
      {[0, length].map((x) => (
        <circle key={x} cx={x} r={4.5} strokeWidth={2} style={{ fill: SURFACE, stroke: EDGE }} />
      ))}
    </>
  );
}

/** Draws a worker as a gear, or as a child's pan. It has the color of its attempt, or it's gray while it's idle. */
function Worker({ job }: { job: Store["workers"][number] }) {
  const paint = job === null ? SCENERY.stone : color(hueFor(job));
  return useEnvironment().isForChild ? (
    <>
      <circle r={23} style={{ fill: job === null ? paint : tint(hueFor(job), 0.5) }} />
      <At opacity={job === null ? 0.4 : 1}>
        <Emblem name="cooking" size={35} />
      </At>
    </>
  ) : (
    <g strokeWidth={10} style={{ fill: "none", stroke: paint }}>
      <circle r={11} />
      <circle r={17} pathLength={16} strokeDasharray="1 1" strokeLinecap="butt" />
    </g>
  );
}

/** How many queued attempts fit inside the warehouse, in a sale and on a quiet day. The rest spill out. */
const ROOM = { busy: 190, quiet: 24 };

/** Draws the server, with its queue as a pile of parcels next to its workers. The origin is its center. */
export function Warehouse({
  facts,
  width,
  height,
}: {
  facts: Store;
  width: number;
  height: number;
}) {
  const { queue, queued, workers, speed, config, isBusy } = facts;
  const { nodeOf, isForChild } = useEnvironment();
  const status = nodeOf(config.server)?.status;
  /** The height of the workers' heading, if there's room for one. */
  const heading = width > 200 && height > 200 ? 22 : 0;
  const bench = Math.min(0.22 * width, (height - 34) / workers.length);
  const benchX = width / 2 - bench / 2 - 4;
  const [across, tall] = [width - bench - 14, height - 58];
  const columns = Math.round(
    across / Math.sqrt((across * tall) / (isBusy ? ROOM.busy : ROOM.quiet)),
  );
  const cell = across / columns;
  const inside = columns * Math.floor(tall / cell);
  const [left, floor] = [5 - width / 2, height / 2 - 16];
  const square = (column: number, row: number): string =>
    `M${left + cell * column} ${floor - cell * row}h${cell - 1}v${1 - cell}h${1 - cell}Z`;
  const parcel = (i: number): string => {
    if (i < inside) return square(columns - 1 - (i % columns), Math.floor(i / columns));
    const n = i - inside;
    const layer = Math.floor((Math.sqrt(8 * n + 1) - 1) / 2);
    const row = n - (layer * (layer + 1)) / 2;
    return layer * cell > 0.75 * Math.min(width, height) ? "" : square(row - layer - 1.6, row);
  };
  const isOverloaded = queued > (speed * workers.length * config.timeout) / config.service;
  const size = width > 200 ? 16 : 13;
  return (
    <Machine id={config.server} width={width} height={height} hue={isOverloaded ? "bad" : "blue"}>
      {[false, true].map((isRetry) => (
        <path
          key={String(isRetry)}
          d={queue.map((one, i) => (one === isRetry ? parcel(i) : "")).join("")}
          strokeWidth={1}
          style={{ fill: tint(hueFor(isRetry), 0.55), stroke: color(hueFor(isRetry)) }}
        />
      ))}
      {heading > 0 && <Text x={benchX} y={26 - height / 2} text="workers" size={13} />}
      {workers.map((job, i) => (
        <At
          key={i}
          x={benchX}
          y={heading / 2 + ((height - 30 - heading) * (i - 1.5)) / workers.length}
          scale={bench / 50}
        >
          <Worker job={job} />
        </At>
      ))}
      <At x={left + across / 2} y={29 - height / 2}>
        {status === "paused" ? (
          <>
            <Text text={isForChild ? "asleep" : "frozen"} size={size} />
            <Emblem name="sleeping-face" y={0.3 * tall} size={0.4 * Math.min(across, tall)} />
          </>
        ) : (
          <Chip
            text={
              status === "crashed"
                ? isForChild
                  ? "asleep"
                  : "down"
                : queued === 0
                  ? "no queue"
                  : `queue: ${queued}`
            }
            hue={isOverloaded ? "bad" : "gray"}
            look={isOverloaded ? "solid" : "soft"}
            size={size}
          />
        )}
        {speed < 1 && <Emblem name="snail" y={0.35 * tall} size={0.3 * tall} />}
      </At>
    </Machine>
  );
}
