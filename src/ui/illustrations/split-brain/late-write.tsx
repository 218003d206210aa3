/** A's late write on its way to block 2, small enough to compare a disk that has a fence with one that doesn't. */
import type { Album } from "../../../protocols/fenced-failover/pictures.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  EDGE,
  Emblem,
  Head,
  hueOf,
  Person,
  SCENERY,
  Scenery,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Epoch, StampedPhoto } from "./parts/Epoch.tsx";
import { Server } from "./parts/Server.tsx";
import { PICKET, Reject } from "./parts/Yard.tsx";

const WIDE = { server: 74, road: [150, 250], gate: 330, disk: 446, bob: 660, photo: 74 };
const NARROW = { server: 50, road: [103, 114], gate: 166, disk: 240, bob: 324, photo: 44 };

function Picture({ facts, width, height, time, messages }: PictureProps<Album>) {
  const { keepers, blocks, fence, rejected, erased } = facts;
  const { isForChild } = useEnvironment();
  const isWide = width > 500;
  const { server, road, gate, disk, bob, photo } = isWide ? WIDE : NARROW;
  const [y, size] = [0.52 * height, isWide ? 16 : 13];
  const write = messages.findLast(({ from, to }) => from === "n1" && to === "disk");
  const [, epoch, name] = /^e(\d+), block \d+: (\w+)$/.exec(write?.label ?? "") ?? [];
  const late = rejected ?? (name && !erased ? { photo: name, epoch: Number(epoch) } : null);
  const progress = rejected || write?.fate !== "flying" ? 1 : write.progress;
  const half = photo / 2 + (isWide ? 20 : 10);
  const end = fence === null ? disk - half - 0.7 * photo : road[1]!;
  // The scene opens on the last third of the write's trip, which fills the whole road.
  const x = road[0]! + (end - road[0]!) * Math.max(0, 3 * progress - 2);
  const block = blocks[1];
  return (
    <>
      <Scenery
        width={width}
        height={height}
        rx={12}
        fill={isForChild ? SCENERY.sky : SCENERY.wall}
      />
      <Scenery
        x={gate}
        width={width - gate}
        height={height}
        rx={12}
        fill={isForChild ? SCENERY.water : SCENERY.grass}
      />
      <Arrow
        from={[server + (isWide ? 56 : 38), y]}
        to={[fence === null ? disk - half - 4 : gate - (isWide ? 40 : 28), y]}
        hue={hueOf(keepers[0]!.epoch)}
        width={4}
        isDashed={!erased}
      />
      <At x={server} y={y}>
        <Server
          keeper={keepers[0]!}
          voters={keepers.length}
          isWide={isWide}
          time={time}
          isHidden={false}
          hasEpoch={!isForChild}
          hasPlug
        />
      </At>
      {fence !== null && (
        <At x={gate} y={y}>
          {[-15, 0, 15].map((dx) => (
            <path
              key={dx}
              d={PICKET}
              transform={`scale(${isWide ? "1.6 3.4" : "1.1 2.6"}) translate(${dx} 3)`}
              strokeWidth={0.8}
              style={{ fill: SCENERY.wood, stroke: EDGE }}
            />
          ))}
          <Epoch epoch={fence} size={isWide ? 22 : 15} />
        </At>
      )}
      {late && (
        <At x={x} y={y}>
          {isWide && !isForChild && !rejected && <Emblem name="ghost" x={-10} y={-56} size={44} />}
          <StampedPhoto photo={late.photo} epoch={late.epoch} size={0.82 * photo} />
        </At>
      )}
      {erased && !isForChild && (
        <Emblem
          name="ghost"
          x={(server + disk) / 2}
          y={y - (isWide ? 36 : 24)}
          size={isWide ? 54 : 34}
        />
      )}
      {rejected && fence !== null && (
        <Chip
          x={gate - (isWide ? 44 : -24)}
          y={height - 24}
          anchor="end"
          text={isForChild ? "Too late!" : `rejected: e${rejected.epoch} < e${fence}`}
          hue="warning"
          look="solid"
          size={size}
        />
      )}
      <At x={disk} y={y}>
        <rect
          x={-half}
          y={-half - 18}
          width={2 * half}
          height={2 * half + 30}
          rx={8}
          strokeWidth={2}
          style={{ fill: tint(erased ? "bad" : "blue", 0.25), stroke: EDGE }}
        />
        {isForChild && (
          <Head
            id="disk"
            x={-half - 4}
            y={-half - (isWide ? 16 : 28)}
            size={isWide ? 38 : 26}
            mood={erased ? "worried" : "happy"}
          />
        )}
        <Text y={-half - 5} text="disk" size={size} />
        {block && <StampedPhoto photo={block.photo} epoch={block.epoch} size={photo} />}
        <Text y={half} text={`${isForChild ? "page" : "block"} 2`} size={13} />
      </At>
      {erased && (
        <At x={isWide ? disk + 112 : bob} y={isWide ? y : height - 54} rotate={6}>
          <Reject snapshot={erased} size={0.85 * photo} isErased />
        </At>
      )}
      <At x={bob} y={isWide ? y + 8 : 34}>
        <Person id="c2" size={isWide ? 88 : 50} mood={erased ? "sad" : "happy"} />
        <Text y={isWide ? 56 : 35} text="c2" size={size} />
        {isWide && (erased ?? rejected) && (
          <Bubble
            y={-48}
            text={erased ? "My beach!" : "Still there!"}
            hue={erased ? "bad" : "good"}
            size={15}
          />
        )}
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts: { blocks, rejected } }) =>
    `Block 2 has ${blocks[1]?.photo ?? "nothing"}.${rejected ? ` The disk rejected ${rejected.photo}.` : ""}`,
  Picture,
} satisfies Drawing<Album>;
