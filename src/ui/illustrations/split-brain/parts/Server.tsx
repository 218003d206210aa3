import type { Keeper } from "../../../../protocols/fenced-failover/pictures.ts";
import {
  At,
  Chip,
  color,
  Crown,
  EDGE,
  Emblem,
  Explained,
  FAINT,
  Head,
  Mark,
  SCENERY,
  shareLeft,
  SURFACE,
  Text,
  Timer,
  tint,
  useEnvironment,
} from "../../kit/index.ts";
import { Epoch } from "./Epoch.tsx";

interface ServerProps {
  readonly keeper: Keeper;
  /** The number of servers that can vote. */
  readonly voters: number;
  readonly isWide: boolean;
  readonly time: number;
  /** Hides the server's state from the learner, who plays another one. */
  readonly isHidden: boolean;
  readonly hasEpoch?: boolean;
  /** Whether being down means that it was unplugged on purpose, which isn't a failure. */
  readonly hasPlug?: boolean;
  /** Whether another server just voted against it. */
  readonly isRefused?: boolean;
}

/** After this much silence, in simulated µs, a standby has missed a heartbeat, and its timer appears. */
const OVERDUE = 500_000;

/** Draws a server (an animal for a child) with its crown, its epoch, and the votes that it has collected. */
export function Server({
  keeper: { id, role, epoch, votes },
  voters,
  isWide,
  time,
  isHidden,
  hasEpoch = true,
  hasPlug = false,
  isRefused = false,
}: ServerProps) {
  const { isForChild, you, nodeOf } = useEnvironment();
  const [right, low] = isWide ? [48, 40] : [34, 27];
  const isDown = role === "down" && !isHidden;
  const isPrimary = role === "primary" && !isHidden;
  const paint = isHidden || isDown ? tint("gray") : tint(isPrimary ? "orange" : "blue", 0.45);
  const silence = nodeOf(id)?.timers.find(({ label }) => label === "silence");
  const status =
    nodeOf(id)?.status === "paused" ? "frozen" : role === "starting" ? "standby" : role;
  const label = isDown && hasPlug ? (isWide ? "unplugged" : "off") : status;
  // The left animal wears its epoch on the outside, clear of the links.
  const side = id === "n1" ? -1 : 1;
  const slot = isWide ? 22 : 15;
  return (
    <>
      {status === "frozen" && !isHidden && (
        <rect
          x={-right - 10}
          y={-low - 8}
          width={2 * right + 20}
          height={2 * low + 18}
          rx={10}
          strokeWidth={3}
          style={{ fill: SCENERY.water, stroke: color("cyan") }}
        />
      )}
      {isForChild ? (
        <Head id={id} y={-0.25 * low} size={1.45 * low} mood={isDown ? "asleep" : "happy"} />
      ) : (
        <g strokeWidth={2} style={{ stroke: EDGE, fill: paint }}>
          <rect
            x={-right - 5}
            y={low - 2}
            width={2 * right + 10}
            height={6}
            rx={3}
            style={{ fill: SCENERY.wood }}
          />
          <rect x={-right} y={-low} width={2 * right} height={1.25 * low} rx={7} />
          <rect
            x={-right}
            y={0.25 * low}
            width={2 * right}
            height={0.75 * low}
            rx={6}
            style={{ fill: SURFACE }}
          />
          <path
            d={`M${8 - right} ${-0.6 * low} h${0.2 * right} m0 ${0.22 * low} h${-0.2 * right} m0 ${0.22 * low} h${0.2 * right}`}
          />
        </g>
      )}
      {isForChild ? (
        <Chip y={0.8 * low} text={id} size={isWide ? 16 : 13} />
      ) : (
        <>
          <Text
            x={hasEpoch && !isHidden ? -0.22 * right : 0}
            y={-0.37 * low}
            text={id}
            size={0.75 * low}
            hue={isDown ? "gray" : undefined}
          />
          <Text y={0.62 * low} text={isHidden ? "?" : label} size={isWide ? 16 : 13} />
        </>
      )}
      {isPrimary && <Crown y={-1.28 * low} size={1.05 * low} />}
      {isDown &&
        (isForChild ? (
          <Emblem name="zzz" y={-1.25 * low} />
        ) : (
          !hasPlug && <Mark kind="cross" x={-right} y={-low} size={0.7 * low} />
        ))}
      {you === id && (
        <Chip x={-right - 6} y={-0.9 * low} text="You" hue="blue" look="solid" size={13} />
      )}
      {you === null && status === "standby" && silence && time - silence.set > OVERDUE && (
        <Explained
          as="Timeout: how much longer this standby will wait for a heartbeat"
          forChild="Timer: how much longer this friend will wait"
        >
          <Timer y={-1.25 * low} left={shareLeft(silence, time)} size={0.6 * low} />
        </Explained>
      )}
      {you === id && silence && (
        <Explained as="Timeout: how much longer you’ll wait for a heartbeat">
          <Timer x={-right - 0.45 * low} y={0} left={shareLeft(silence, time)} size={0.7 * low} />
        </Explained>
      )}
      {status === "frozen" && !isHidden && (
        <Emblem name="snowflake" x={right - 0.1 * low} y={-1.3 * low} size={0.9 * low} />
      )}
      {!isHidden && hasEpoch && (
        <At x={(isForChild ? side : 0.52) * right} y={(isForChild ? -0.1 : -0.37) * low}>
          <Epoch epoch={epoch} size={isWide ? 18 : 13} />
        </At>
      )}
      {votes.length > 0 && !isHidden && (
        <Explained
          as="Votes: one check per yes, including the server’s own"
          forChild="Checks: how many animals said yes"
        >
          <At y={low + 0.7 * slot}>
            <rect
              x={-voters * slot * 0.5 - 3}
              y={-slot / 2 - 1}
              width={voters * slot + 6}
              height={slot + 2}
              rx={slot / 2}
              style={{ fill: SURFACE, stroke: EDGE }}
            />
            {Array.from({ length: voters }, (_, i) => (
              <At key={i} x={(i - (voters - 1) / 2) * slot}>
                {i < votes.length ? (
                  <Mark kind="check" size={slot - 2} />
                ) : isRefused && i === votes.length ? (
                  <Mark kind="cross" size={slot - 2} />
                ) : (
                  <circle
                    r={slot / 2 - 3}
                    strokeWidth={1.5}
                    style={{ fill: "none", stroke: FAINT }}
                  />
                )}
              </At>
            ))}
          </At>
        </Explained>
      )}
    </>
  );
}
