/** A timeline of one lease, with the gap between its holder's last check and the arrival of her write. */
import type { Gap } from "../../../protocols/lease-lock/depot.ts";
import {
  Arrow,
  color,
  FAINT,
  Mark,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";

/** The least time that the line covers, in simulated µs. */
const SPAN = 6_600_000;
const MARGIN = 14;

function Picture({ facts, width, height, time }: PictureProps<Gap>) {
  const { client, granted, checked, ended, arrived, isAccepted } = facts;
  if (granted === null)
    return <Text x={width / 2} y={height / 2} text="No one has the lock yet." hue="gray" />;
  const now = Math.max(arrived ?? time, ended ?? time);
  const xOf = (at: number) =>
    MARGIN + ((at - granted) / Math.max(SPAN, now - granted)) * (width - 2 * MARGIN);
  const [bar, line, size] = [0.2 * height, 0.62 * height, 14];
  const isLate = ended !== null && ended < (arrived ?? time);
  const hue = isLate ? "bad" : "blue";
  return (
    <>
      {isLate && (
        <rect
          x={xOf(ended)}
          y={bar - 14}
          width={xOf(now) - xOf(ended)}
          height={line - bar + 28}
          style={{ fill: tint("bad", 0.16) }}
        />
      )}
      <rect
        x={MARGIN}
        y={bar - 14}
        width={Math.max(0, xOf(ended ?? time) - MARGIN)}
        height={28}
        rx={6}
        strokeWidth={2}
        style={{ fill: tint("orange", 0.35), stroke: color("orange") }}
      />
      <Text x={MARGIN + 6} y={bar} anchor="start" text={`${client}’s lease`} size={size} />
      {isLate && (
        <Text x={xOf(ended) + 6} y={bar} anchor="start" text="expired" hue="bad" size={size} />
      )}
      <path d={`M${MARGIN} ${line} H${width - MARGIN}`} strokeWidth={2} style={{ stroke: FAINT }} />
      {checked !== null && (
        <>
          {xOf(arrived ?? time) - xOf(checked) > 30 && (
            <Arrow
              from={[xOf(checked), line]}
              to={[xOf(arrived ?? time), line]}
              gap={10}
              hue={hue}
              width={4}
              {...(isLate && { label: "the gap" })}
            />
          )}
          <Mark kind="check" x={xOf(checked)} y={line} />
          <Text
            x={xOf(checked) + 10}
            y={line + 26}
            anchor="end"
            text="checks"
            hue="good"
            size={size}
          />
        </>
      )}
      {arrived !== null && (
        <>
          <Mark
            kind={isAccepted ? (isLate ? "alert" : "check") : "cross"}
            x={xOf(arrived)}
            y={line}
          />
          <Text
            x={xOf(arrived) + 10}
            y={line + 26}
            anchor={isLate ? "end" : "start"}
            text={isAccepted ? "write gets in" : "write is rejected"}
            hue={hue}
            size={size}
          />
        </>
      )}
    </>
  );
}

export default {
  sizes: [[360, 140]],
  describe: ({ facts: { ended, arrived } }) =>
    arrived === null
      ? "The write hasn’t arrived yet."
      : `The write arrived ${ended !== null && ended < arrived ? "after" : "before"} the lease ended.`,
  Picture,
} satisfies Drawing<Gap>;
