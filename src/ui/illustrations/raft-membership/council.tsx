/** Draws the servers with their lists of voters, and below them each leader's count. */
import type { Assembly, Member } from "../../../lessons/raft-membership/illustrations.ts";
import {
  At,
  SCENERY,
  Scenery,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Bandmate } from "../raft-replication/parts/Skyline.tsx";
import { Cluster } from "./parts/Cluster.tsx";
import { describeAssembly } from "./parts/describe.ts";
import { Row } from "./parts/Row.tsx";
import { destinationOf, Showtime } from "./parts/Showtime.tsx";
import { Tallies } from "./parts/Tallies.tsx";

/** Draws one of two runs, which leaves room only for the servers, their counts, and perhaps Alice. */
function Strip({ facts, width, height }: PictureProps<Assembly>) {
  const left = width > 500 ? 150 : 0;
  const [alice] = facts.clients;
  return (
    <>
      <Scenery width={width} height={height} rx={10} fill={SCENERY.wall} />
      {left > 0 && alice && (
        <Bandmate client={alice} x={left / 2} y={116} size={100} side="above" />
      )}
      <At x={left}>
        <Row facts={facts} width={width - left} top={18} size={height - 124} detail={null} />
        <Tallies facts={facts} width={width - left} top={height - 100} bottom={height} />
      </At>
    </>
  );
}

function Picture(props: PictureProps<Assembly>) {
  const { width, height, deciding } = props;
  const { isCut, isForChild, isLab, you } = useEnvironment();
  if (!isLab && destinationOf(props.facts)) return <Showtime {...props} />;
  if (height < 250) return <Strip {...props} />;
  // In the lab, the servers that Alice can reach come first, so that a partition needs only one wall.
  const sideOf = ({ id }: Member) => Number(isLab && isCut("c1", id));
  const members = props.facts.members
    .toSorted((a, b) => sideOf(a) - sideOf(b))
    // The lab books the same cities over and over, so an old erasure says nothing about the current show.
    .map((member) => (isLab ? { ...member, erased: null } : member));
  const facts = { ...props.facts, members };
  const [size, floor, tallies] = width > 500 ? [90, 240, 326] : [52, 154, 216];
  return (
    <>
      <Scenery width={width} height={height} rx={10} fill={SCENERY.wall} />
      <Scenery
        y={floor}
        width={width}
        height={height - floor}
        rx={6}
        fill={isForChild ? SCENERY.grass : SCENERY.sand}
      />
      <Cluster
        {...props}
        facts={facts}
        size={size}
        detail={facts.isCounted && !you ? "city" : "none"}
      />
      <Tallies
        facts={facts}
        width={width}
        top={tallies}
        bottom={height - 2}
        isAsked={deciding !== null}
      />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
    [720, 190],
    [360, 170],
  ],
  describe: describeAssembly,
  Picture,
} satisfies Drawing<Assembly>;
