/** Draws a majority as a seesaw. The voters that say yes have to outweigh all the others, including the dead ones. */
import type { Assembly } from "../../../lessons/raft-membership/illustrations.ts";
import {
  At,
  Bubble,
  Chip,
  Handle,
  SCENERY,
  Scenery,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Banner } from "../raft-replication/parts/Skyline.tsx";
import { describeAssembly } from "./parts/describe.ts";
import { withRegret } from "./parts/loss.ts";
import { Plank, seatOf } from "./parts/Plank.tsx";
import { remarkOf, weakestOf } from "./parts/reactions.ts";
import { Robot } from "./parts/Robot.tsx";
import { destinationOf, Showtime } from "./parts/Showtime.tsx";
import { countOf, titleOf, Verdict } from "./parts/Tallies.tsx";

const WIDE = { banner: 88, pivot: 250, stand: 66, rider: 90, bystander: 62, text: 19 };
const NARROW = { banner: 64, pivot: 176, stand: 44, rider: 54, bystander: 42, text: 13 };

function Picture(props: PictureProps<Assembly>) {
  const { facts, width, height } = props;
  const { isForChild, dialFor } = useEnvironment();
  if (destinationOf(facts)) return <Showtime {...props} />;
  const { banner, pivot, stand, rider, bystander, text } = width > 500 ? WIDE : NARROW;
  const [council] = weakestOf(facts.councils);
  // During joint consensus, a server that is off the seesaw may be a voter on the other list.
  const isJoint = Boolean(council?.age);
  const [voters, backers] = [council?.voters ?? [], council?.backers ?? []];
  const silent = voters.filter((id) => !backers.includes(id));
  const outsiders = facts.members.map(({ id }) => id).filter((id) => !voters.includes(id));
  const [middle, half, gap] = [width / 2, 0.46 * width, 1.25 * bystander];
  const sides = { backers, silent, half };
  const setting = dialFor("set voters")?.value;
  const placeOf = (id: string) => {
    if (outsiders.includes(id)) {
      const x = width - 14 - (outsiders.length - outsiders.indexOf(id) - 0.5) * gap;
      return { x, y: height - 28, rotate: 0, size: bystander };
    }
    const { x, y, rotate, pitch } = seatOf(id, sides);
    return { x: middle + x, y: pivot + y, rotate, size: Math.min(rider, 0.82 * pitch) };
  };
  return (
    <>
      <Scenery width={width} height={height} rx={10} fill={SCENERY.grass} />
      <Banner tour={withRegret(facts)} width={width} height={banner} isHidden={false} />
      <At x={middle} y={pivot}>
        <Plank {...sides} stand={stand} text={text} />
      </At>
      {facts.members.map((member) => {
        const { size, ...place } = placeOf(member.id);
        const remark = remarkOf(member, facts);
        return (
          <At key={member.id} {...place}>
            <At y={-size}>
              <Robot member={member} facts={facts} size={size} />
              {remark && place.rotate === 0 && (
                <Bubble
                  y={member.role === "leader" ? -0.26 * size : -3}
                  text={remark}
                  size={text}
                />
              )}
            </At>
          </At>
        );
      })}
      {outsiders.length > 0 && (
        <Text
          x={width - 14 - (Math.max(outsiders.length, isJoint ? 2 : 1) * gap) / 2}
          y={height - 14}
          text={isJoint ? "not on this list" : "no vote"}
          size={Math.min(text, 16)}
        />
      )}
      {council && (
        <At x={0.27 * width} y={height - (setting ? 3.2 : 4.2) * text}>
          <Text
            text={
              isJoint
                ? `${titleOf(council)}: ${countOf(council)}`
                : `${countOf(council)} ${isForChild ? "say yes" : council.subject}`
            }
            size={1.1 * text}
          />
          <Verdict council={council} facts={facts} y={1.8 * text} size={text + 2} />
        </At>
      )}
      {setting && (
        <Chip
          x={0.56 * width - 24}
          anchor="end"
          y={pivot + 1.35 * stand}
          text={`${isForChild ? "Players" : "Initial voters"}: ${setting}`}
          hue="blue"
          look="solid"
          size={text}
        />
      )}
      <Handle
        setting="set voters"
        at={(count) => [width * (0.2 + 0.12 * count), pivot + 1.35 * stand]}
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
