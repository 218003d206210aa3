/** The tombstone's grace period as a stretch of safe ground, and each repair as a pin before or after its end. */
import type { Race, Shop } from "../../../../protocols/anti-entropy/shop.ts";
import {
  At,
  Chip,
  color,
  EDGE,
  Emblem,
  Explained,
  Mark,
  Panel,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";
import { formatTime } from "./Record.tsx";

/** A repair gets no pin of its own if it would be closer than this to the previous pin. */
const PIN_SPACING = 22;

interface GraceProps {
  readonly race: Race | null;
  readonly outage: Shop["outage"];
  /** Whether a replica has an address for Fay, which a late repair could spread. */
  readonly hasAddress: boolean;
  readonly time: number;
  readonly left: number;
  readonly right: number;
  readonly y: number;
}

export function Grace({ race, outage, hasAddress, time, left, right, y }: GraceProps) {
  const { isForChild } = useEnvironment();
  const isWide = right - left > 300;
  const size = isWide ? 16 : 13;
  const middle = (left + right) / 2;
  const xOf = (at: number) =>
    race
      ? left + (middle - left) * Math.max(0, Math.min(2, (at - race.deleted) / race.grace))
      : left;
  const half = { y: y - 13, width: middle - left, height: 26 };
  const purge = race ? race.deleted + race.grace : Infinity;
  const isSafe = race !== null && race.spread !== null;
  const isLate = (at: number) => at >= purge && !isSafe && hasAddress;
  const pins: number[] = [];
  for (const at of race?.repairs ?? []) {
    const last = pins.at(-1);
    if (last === undefined || xOf(at) - xOf(last) >= PIN_SPACING || isLate(at) !== isLate(last))
      pins.push(at);
  }
  return (
    <g>
      <Panel x={left - 8} y={y - 72} width={right - left + 16} height={128} />
      <rect x={left} {...half} style={{ fill: tint("good", 0.35) }} />
      <rect x={middle} {...half} style={{ fill: tint(isSafe ? "gray" : "bad", 0.25) }} />
      <Text x={(left + middle) / 2} y={y} text="grace period" size={size} />
      <Text
        x={(middle + right) / 2}
        y={y}
        text={isForChild ? "purged" : isWide ? "tombstone expired" : "expired"}
        size={size}
      />
      <path d={`M${middle} ${y - 20} v40`} strokeWidth={3} style={{ stroke: EDGE }} />
      {race && (
        <>
          <path d={`M${xOf(time)} ${y + 13} l7 11 h-14 Z`} style={{ fill: color("blue") }} />
          <Chip
            x={Math.max(left + 2.4 * size, Math.min(right - 2.4 * size, xOf(time)))}
            y={y + 36}
            text={
              time >= purge
                ? "Time’s up"
                : isForChild
                  ? "Tick, tock"
                  : `${formatTime(purge - time)} left`
            }
            hue="blue"
            look="solid"
            size={size}
          />
        </>
      )}
      {race && outage && (
        <>
          <path
            d={`M${xOf(outage[0])} ${y - 20} H${xOf(outage[1] ?? time)}`}
            strokeWidth={8}
            strokeLinecap="butt"
            style={{ stroke: color("gray") }}
          />
          {isWide && (
            <Emblem
              name={isForChild ? "zzz" : "beach-with-umbrella"}
              x={left + 14}
              y={y - 42}
              size={29}
            />
          )}
          <Text
            x={left + (isWide ? 32 : 0)}
            y={y - 36}
            anchor="start"
            text={isForChild ? "n2 naps" : outage[1] === null ? "n2 is down" : "n2 was down"}
            hue="gray"
            size={13}
          />
        </>
      )}
      <Text
        x={race?.repairs.length ? xOf(race.repairs[0]!) : middle}
        y={y - 58}
        text={race?.repairs.length ? "repair" : race ? "no repair yet" : "nothing deleted yet"}
        hue="gray"
      />
      {pins.map((at) => (
        <At key={at} x={xOf(at)} y={y - 34}>
          <path
            d="M0 0 v21"
            strokeWidth={2}
            style={{ stroke: color(isLate(at) ? "bad" : "good") }}
          />
          <Explained
            as={
              isLate(at)
                ? "Late repair: it ran after the tombstone expired"
                : "Repair: the replicas compare trees"
            }
          >
            <Mark kind={isLate(at) ? "cross" : "check"} />
          </Explained>
        </At>
      ))}
    </g>
  );
}
