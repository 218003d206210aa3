/** Draws each server's log as a printout, with every entry spelled out. */
import type { Assembly } from "../../../lessons/raft-membership/illustrations.ts";
import { EDGE, SCENERY, Scenery, Text, type Drawing, type PictureProps } from "../kit/index.ts";
import { Cluster } from "./parts/Cluster.tsx";
import { describeAssembly } from "./parts/describe.ts";
import { shortfallOf } from "./parts/reactions.ts";
import { destinationOf, Showtime } from "./parts/Showtime.tsx";
import { Tallies } from "./parts/Tallies.tsx";

function Picture(props: PictureProps<Assembly>) {
  const { facts, width, height } = props;
  if (destinationOf(facts)) return <Showtime {...props} />;
  const isWide = width > 500;
  const { members, logFrom } = facts;
  const [size, top, half, line] = isWide ? [76, 262, 48, 25] : [44, 170, 33, 22];
  // A replaced leader's failed count is left out, along with its votes.
  const councils = facts.councils.filter(
    (one, _, all) =>
      all.length === 1 || shortfallOf(one) <= 0 || one.owner === facts.leaders.at(-1)?.id,
  );
  const currentCouncils = facts.councils.map((one) =>
    councils.includes(one) ? one : { ...one, backers: [] },
  );
  const showsTerms = logFrom > 1 && councils.length === 1;
  // A whole log needs one more line than the newest entries do, and so does the last entry's term.
  const length = line * (logFrom === 1 || showsTerms ? 4.7 : 3.7);
  const tear = `l${half / 6} 4 l${half / 6} -4 `.repeat(6);
  return (
    <>
      <Scenery width={width} height={height} rx={10} fill={SCENERY.sky} />
      {members.map(({ id }, i) => (
        <path
          key={id}
          d={`M${((i + 0.5) * width) / members.length - half} ${top} v${length} ${tear} V${top}`}
          strokeWidth={1.2}
          style={{ fill: SCENERY.paper, stroke: EDGE }}
        />
      ))}
      {showsTerms &&
        facts.leaders.length > 1 &&
        members.map(({ id, log }, i) => (
          <Text
            key={id}
            x={((i + 0.5) * width) / members.length}
            y={top + length - 0.45 * line}
            text={`${isWide ? "last: " : ""}term ${log.at(-1)?.term ?? 0}`}
            size={isWide ? 15 : 13}
          />
        ))}
      <Cluster
        {...props}
        facts={{ ...facts, councils: currentCouncils }}
        size={size}
        detail={{ logFrom }}
      />
      <Tallies
        facts={{ ...facts, councils }}
        width={width}
        top={top + length + 7}
        bottom={height - 1}
      />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: describeAssembly,
  Picture,
} satisfies Drawing<Assembly>;
