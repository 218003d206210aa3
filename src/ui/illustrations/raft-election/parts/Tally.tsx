/** The count that decides whether a booking is confirmed, drawn large in front of the servers. */
import type { Hall } from "../../../../lessons/raft-election/pictures.ts";
import { At, color, SURFACE, Text } from "../../kit/index.ts";
import { cityOf, type Layout } from "./layout.ts";

interface TallyProps {
  readonly facts: Hall;
  readonly layout: Layout;
}

/** Draws a dot for each server, and fills one for each copy that the newest leader with the booking knows about. */
export function Tally({ facts: { followed, erased = {} }, layout }: TallyProps) {
  const { seated, needed, isWide, width, height, floor } = layout;
  const leader = seated
    .filter((server) => server.copies !== undefined && cityOf(server) === followed)
    .toSorted((a, b) => a.term - b.term)
    .at(-1);
  const count = leader?.copies ?? 0;
  const hue = !leader ? "gray" : count < needed ? "warning" : "good";
  const radius = isWide ? 17 : 12;
  const verdict = count < needed ? `It takes ${needed}.` : "That’s enough!";
  const absence = Object.values(erased).some((city) => city === followed)
    ? `${followed} is erased.`
    : `No ${followed} yet`;
  return (
    <At x={width / 2} y={(floor + height) / 2}>
      {seated.map(({ id }, i) => (
        <circle
          key={id}
          cx={(i - (seated.length - 1) / 2) * 2.8 * radius}
          cy={-1.1 * radius}
          r={radius}
          strokeWidth={2}
          style={{
            fill: i < count ? color(hue) : SURFACE,
            stroke: color(i < count ? hue : "gray"),
          }}
        />
      ))}
      <Text
        y={1.6 * radius}
        text={
          leader
            ? `${count} of ${seated.length} ${count === 1 ? "says" : "say"} OK. ${verdict}`
            : absence
        }
        hue={hue}
        size={isWide ? 22 : 17}
      />
    </At>
  );
}
