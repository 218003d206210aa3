/** Draws joint consensus as two overlapping groups of neighbors, each of which has to open its own padlock. */
import type { Assembly, Council } from "../../../lessons/raft-membership/illustrations.ts";
import {
  At,
  Chip,
  color,
  EDGE,
  SCENERY,
  Scenery,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Cluster } from "./parts/Cluster.tsx";
import { describeAssembly } from "./parts/describe.ts";
import { hueOfList } from "./parts/List.tsx";
import { shortfallOf } from "./parts/reactions.ts";
import { countOf, titleOf, Verdict } from "./parts/Tallies.tsx";

function Padlock({ council, scale }: { council: Council; scale: number }) {
  const isOpen = shortfallOf(council) === 0;
  return (
    <>
      <At scale={scale}>
        <path
          d={isOpen ? "M22 -20 v-14 a20 18 0 0 1 40 0 v4" : "M22 -20 v-8 a22 20 0 0 0 -44 0 v8"}
          strokeWidth={8}
          style={{ fill: "none", stroke: EDGE }}
        />
        <rect
          x={-42}
          y={-22}
          width={84}
          height={48}
          rx={10}
          strokeWidth={2.4}
          style={{ fill: tint(hueOfList(council.voters), 0.45), stroke: EDGE }}
        />
      </At>
      <Text y={2} text={countOf(council)} size={22 * scale} />
    </>
  );
}

function Picture(props: PictureProps<Assembly>) {
  const { facts, width, height } = props;
  const { isForChild } = useEnvironment();
  const { councils, members } = facts;
  const isWide = width > 500;
  const [top, bottom, lock, size] = isWide ? [146, 326, 388, 16] : [100, 220, 276, 13];
  const pitch = width / members.length;
  const isOpen = councils.every((council) => shortfallOf(council) === 0);
  return (
    <>
      <Scenery width={width} height={height} rx={10} fill={SCENERY.sky} />
      {councils.map((council) => {
        const places = council.voters.map((voter) => members.findIndex(({ id }) => id === voter));
        const [left, right] = [
          Math.min(...places) * pitch + 3,
          (Math.max(...places) + 1) * pitch - 3,
        ];
        const hue = hueOfList(council.voters);
        const hasSwitched =
          council.age === null &&
          members.some(({ id, change }) => id === council.owner && change !== null);
        const aside = council.age === null ? 0 : council.age === "old" ? -0.5 : 0.5;
        return (
          <g key={`${council.owner} ${council.age === "old"}`}>
            <rect
              x={left}
              y={top}
              width={right - left}
              height={bottom - top}
              rx={0.26 * pitch}
              strokeWidth={3}
              fillOpacity={0.16}
              style={{ fill: color(hue), stroke: color(hue) }}
            />
            <At x={(left + right) / 2 + aside * pitch} y={lock}>
              <Padlock council={council} scale={isWide ? 1 : 0.75} />
              <Text
                x={-4.2 * size + (isWide ? -8 : 3)}
                text={titleOf(hasSwitched ? { ...council, age: "new" } : council)}
                max={2.5 * size}
                hue={hue}
                size={size}
              />
              {shortfallOf(council) > 0 && (
                <Verdict council={council} facts={facts} y={2.75 * size} size={size} />
              )}
            </At>
          </g>
        );
      })}
      {councils.some(({ age }) => age !== null) && (
        <Chip
          x={width / 2 - (isWide ? 0 : 18)}
          y={lock}
          text={
            isOpen ? `Both open:\n${isForChild ? "go!" : "can commit"}` : "Both locks\nmust open"
          }
          hue={isOpen ? "good" : "ink"}
          look="solid"
          size={isWide ? 20 : 13}
        />
      )}
      <Cluster {...props} size={isWide ? 86 : 50} detail="none" />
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
