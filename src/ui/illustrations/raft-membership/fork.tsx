/** Draws how two leaders changed the same list of voters in different ways. */
import type { Fork } from "../../../lessons/raft-membership/illustrations.ts";
import { Arrow, Chip, Text, type Drawing, type PictureProps } from "../kit/index.ts";
import { hueOfList } from "./parts/List.tsx";

function changeOf(before: readonly string[], after: readonly string[]): string {
  const added = after.find((id) => !before.includes(id));
  return added ? `add ${added}` : `remove ${before.find((id) => !after.includes(id))}`;
}

function Picture({ facts: { original, branches }, width, height }: PictureProps<Fork>) {
  const [middle, low] = [width / 2, height - 26];
  return (
    <>
      <Chip x={middle} y={20} text={original.join(" ")} hue={hueOfList(original)} size={19} />
      {branches.map((list, i) => {
        const side = i === 0 ? -1 : 1;
        return (
          <g key={list.join()}>
            <Arrow
              from={[middle + 24 * side, 39]}
              to={[middle + 110 * side, low - 20]}
              hue={hueOfList(list)}
              width={3}
            />
            <Text
              x={middle + 120 * side}
              y={0.38 * height}
              text={changeOf(original, list)}
              size={16}
            />
            <Chip
              x={middle + 118 * side}
              y={low}
              width={108}
              text={list.join(" ")}
              hue={hueOfList(list)}
              size={19}
            />
          </g>
        );
      })}
      {branches.length > 1 && (
        <Text x={middle} y={low} text={"two changes\napart"} hue="bad" size={15} />
      )}
    </>
  );
}

export default {
  sizes: [
    [360, 170],
    [360, 140],
  ],
  describe: ({ facts: { original, branches } }) =>
    `The list started as ${original.join(", ")}. Changes: ${branches.map((list) => changeOf(original, list)).join(", ") || "none"}.`,
  Picture,
} satisfies Drawing<Fork>;
