/** The textbook's diagram of Zab: the messages between a leader and a follower, in three phases. */
import type { Takeover } from "../../../protocols/zab/box-office.ts";
import {
  Arrow,
  At,
  color,
  Crown,
  FAINT,
  Head,
  Mark,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";

/** Each phase has three messages. In discovery, the follower sends the first. */
const PHASES = [
  { title: "Discovery", goal: "find the latest\nhistory", leaderStarts: false },
  { title: "Synchronization", goal: "copy it to\na majority", leaderStarts: true },
  { title: "Broadcast", goal: "propose, ack,\ncommit", leaderStarts: true },
];
const HUES = { done: "good", now: "orange", next: "gray", skipped: "bad" } as const;
const MARGIN = 28;

function Picture({ facts, width, height }: PictureProps<Takeover>) {
  const span = (width - MARGIN) / PHASES.length;
  const [leader, follower] = [34, height - 48];
  const step = (span - 16) / 3;
  return (
    <>
      <Crown x={13} y={leader} size={22} />
      <Head x={13} y={follower} look={3} size={18} />
      {PHASES.map(({ title, goal, leaderStarts }, i) => {
        const state = facts.phases[i]!;
        const hue = HUES[state];
        return (
          <At key={title} x={MARGIN + i * span}>
            <rect
              x={1}
              y={2}
              width={span - 3}
              height={height - 4}
              rx={8}
              strokeWidth={2.5}
              style={{ fill: tint(hue), stroke: state === "now" ? color(hue) : "none" }}
            />
            <Text x={span / 2} y={16} text={title} size={13} hue={hue} />
            <path
              d={`M0 ${leader} h${span} M0 ${follower} h${span}`}
              strokeWidth={2}
              style={{ stroke: FAINT }}
            />
            {[0, 1, 2].map((k) => {
              const [from, to] =
                (k % 2 === 0) === leaderStarts ? [leader, follower] : [follower, leader];
              return (
                <Arrow
                  key={k}
                  from={[8 + k * step, from]}
                  to={[4 + (k + 1) * step, to]}
                  hue={hue}
                  isDashed={state === "next"}
                  width={2}
                />
              );
            })}
            {state === "skipped" && (
              <Mark kind="cross" x={span / 2} y={(leader + follower) / 2} size={32} />
            )}
            <Text
              x={span / 2}
              y={height - 24}
              text={state === "skipped" ? "no history\nis copied" : goal}
              size={13}
              weight={500}
            />
          </At>
        );
      })}
    </>
  );
}

export default {
  sizes: [
    [360, 170],
    [360, 140],
  ],
  describe: ({ facts }) => PHASES.map(({ title }, i) => `${title}: ${facts.phases[i]}.`).join(" "),
  Picture,
} satisfies Drawing<Takeover>;
