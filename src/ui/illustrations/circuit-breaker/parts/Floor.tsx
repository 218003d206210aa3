/** A breaker's switch and the server's warehouse stand on the store's floor. */
import type { Store } from "../../../../protocols/circuit-breaker/store.ts";
import {
  At,
  Chip,
  color,
  EDGE,
  Emblem,
  Explained,
  Machine,
  Person,
  SCENERY,
  SURFACE,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";
import { hueFor } from "./Charts.tsx";
import { STATES } from "./States.tsx";

/** Draws a breaker as a knife switch whose hinge is at the origin. */
export function Switch({ state, length }: { state: string; length: number }) {
  const { hue } = STATES[state as keyof typeof STATES];
  return (
    <Explained
      as={
        state === "closed"
          ? "Closed breaker: requests flow through"
          : state === "open"
            ? "Open breaker: requests are rejected, not sent"
            : "Half-open breaker: testing the server"
      }
      forChild={state === "open" && "Switch up: no notes for now"}
    >
      <At rotate={state === "open" ? -32 : state === "closed" ? 0 : -14}>
        <path d={`M0 0 H${length}`} strokeWidth={7} style={{ stroke: color(hue) }} />
      </At>
      {[0, length].map((x) => (
        <circle key={x} cx={x} r={6} strokeWidth={2} style={{ fill: SURFACE, stroke: EDGE }} />
      ))}
    </Explained>
  );
}

const FLAGS = [SCENERY.sun, SCENERY.velvet, SCENERY.grass, SCENERY.water];

/** Draws the sale's string of flags, which hangs from the top left corner. */
export function Bunting({ width }: { readonly width: number }) {
  const count = Math.floor(width / 34);
  const sagAt = (i: number) => 6 + (56 * i * (count - i)) / count ** 2;
  return Array.from({ length: count }, (_, i) => (
    <path
      key={i}
      d={`M${(width * i) / count} ${sagAt(i)} L${(width * (i + 1)) / count} ${sagAt(i + 1)} l${-width / count / 2} 22 Z`}
      style={{ fill: FLAGS[i % FLAGS.length], stroke: EDGE }}
    />
  ));
}

/** Draws a worker as a gear, or as a child's pan. It has the color of its attempt, or it's gray while it's idle. */
function Worker({ job }: { job: Store["workers"][number] }) {
  const paint = job === null ? SCENERY.metal : color(hueFor(job));
  return useEnvironment().isForChild ? (
    <>
      <circle r={23} style={{ fill: job === null ? paint : tint(hueFor(job), 0.5) }} />
      <At opacity={job === null ? 0.4 : 1}>
        <Emblem name="pancakes" size={35} />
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
const ROOM = { busy: 210, quiet: 24 };

/** The height of the gap in the pile that holds the timeout line and its label. */
const GAP = 30;

/** Spilled attempts stay this far below the middle wire, to leave room for its messages. */
const CLEARANCE = 12;

/** The products on the warehouse's shelves. */
const GOODS = ["running-shoe", "camera", "guitar", "backpack", "television", "soccer-ball"];

/** Draws the server, with its queue as a pile of envelopes next to its workers. The origin is its center. */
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
  const [across, tall] = [width - bench - 14, height - (isBusy ? 65 : 58)];
  const gap = isBusy && !isForChild ? GAP : 0;
  const columns = Math.round(
    across / Math.sqrt((across * (tall - gap)) / (isBusy ? ROOM.busy : ROOM.quiet)),
  );
  const cell = across / columns;
  const inside = columns * Math.floor((tall - gap) / cell);
  /** How many queued attempts the workers can finish within one timeout at full speed. */
  const inTime = (workers.length * config.timeout) / config.service;
  const rowsInTime = Math.max(1, Math.round(inTime / columns));
  const isOverloaded = queued > inTime;
  const hasLine = gap > 0 && isOverloaded && speed === 1;
  const [left, floor] = [5 - width / 2, height / 2 - 16];
  const square = (column: number, row: number): string =>
    `M${left + cell * column} ${floor - cell * row}h${cell - 1}v${1 - cell}h${1 - cell}Zm0 ${1 - cell}l${(cell - 1) / 2} ${cell / 2}l${(cell - 1) / 2} ${-cell / 2}`;
  const parcel = (i: number): string => {
    if (i < inside) {
      const level = Math.floor(i / columns);
      const lift = hasLine && level >= rowsInTime ? gap / cell : 0;
      return square(columns - 1 - (i % columns), level + lift);
    }
    const n = i - inside;
    const layer = Math.floor((Math.sqrt(8 * n + 1) - 1) / 2);
    const row = n - (layer * (layer + 1)) / 2;
    const fits =
      layer * cell <= 0.75 * Math.min(width, height) && floor - cell * (row + 1) >= CLEARANCE;
    return fits ? square(row - layer - 1.6, row) : "";
  };
  const isAtFullSpeed = status === "up" && speed === 1;
  const size = width > 200 ? 16 : 13;
  // In the child's story, the chef stays in his kitchen, and whatever slows him down goes beside him.
  const besideChef = { x: 0.36 * across, y: 0.42 * tall, size: 0.26 * across };
  return (
    <Machine
      id={config.server}
      width={width}
      height={height}
      hue={isOverloaded ? "bad" : "blue"}
      hasOwnFace
      isUntagged
    >
      {isForChild && (
        <Person
          id={config.server}
          mood={status !== "up" ? "asleep" : queued > 8 || speed < 1 ? "worried" : "happy"}
          x={left + across / 2}
          y={floor - 0.6 * tall}
          size={0.6 * Math.min(across, tall)}
        />
      )}
      {isAtFullSpeed &&
        !isOverloaded &&
        !isForChild &&
        (width > 200 || !isBusy) &&
        GOODS.map((name, i) => (
          <At
            key={name}
            opacity={isBusy && queued > 0 ? 0.5 : 1}
            x={left + (across * ((i % 3) + 0.5)) / 3}
            y={floor - tall * (0.8 - 0.25 * Math.floor(i / 3))}
          >
            <Emblem name={name} size={0.19 * tall} />
            <path
              d={`M${-across / 6 + 3} ${0.11 * tall} h${across / 3 - 6}`}
              strokeWidth={5}
              style={{ stroke: SCENERY.wood }}
            />
          </At>
        ))}
      {[false, true].map((isRetry) => {
        const [first, ...rest] = queue.flatMap((one, i) => (one === isRetry ? parcel(i) : []));
        const style = { fill: tint(hueFor(isRetry), 0.35), stroke: color(hueFor(isRetry)) };
        return (
          first && (
            <g key={String(isRetry)}>
              <Explained
                as={
                  isRetry
                    ? "Retry: another attempt at the same request"
                    : "First attempt: a new request"
                }
                forChild={isRetry ? "Extra note: the same order again" : "First note: a new order"}
              >
                <path d={first} style={style} />
              </Explained>
              <path d={rest.join("")} style={style} />
            </g>
          )
        );
      })}
      {hasLine && (
        <At x={left} y={floor - cell * rowsInTime - gap / 2}>
          <path d={`M0 0 H${across}`} strokeWidth={3} style={{ stroke: EDGE }} />
          <Explained as="Timeout line: an attempt that joins the queue above it will be too late">
            <Chip x={across / 2} text="↑ too late" hue="ink" size={13} />
          </Explained>
        </At>
      )}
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
            {isForChild ? (
              <Emblem name="zzz" {...besideChef} />
            ) : (
              <Emblem name="sleeping-face" y={0.3 * tall} size={0.4 * Math.min(across, tall)} />
            )}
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
        {status === "crashed" && !isForChild && (
          <Emblem name="collision" y={0.45 * tall} size={0.5 * Math.min(across, tall)} />
        )}
        {speed < 1 && (isForChild ? status === "up" : status !== "crashed") && (
          <Explained
            as="Slowdown: Catalog is running below full speed"
            forChild="Snail: Chef Sam is cooking slowly"
          >
            <Emblem
              name="snail"
              {...(isForChild ? besideChef : { y: 0.35 * tall, size: 0.3 * tall })}
            />
          </Explained>
        )}
      </At>
    </Machine>
  );
}
