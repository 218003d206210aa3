/** Draws how two leaders changed the same list of voters in different ways. */
import type { Fork } from "../../../lessons/raft-membership/illustrations.ts";
import {
  Arrow,
  At,
  Chip,
  Panel,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { hueOfList, List } from "./parts/List.tsx";
import { Robot } from "./parts/Robot.tsx";

/** The picture's height before scaling. */
const HEIGHT = 330;

function changeOf(before: readonly string[], after: readonly string[]): string {
  const added = after.find((id) => !before.includes(id));
  return added ? `add ${added}` : `remove ${before.find((id) => !after.includes(id))}`;
}

/** Draws one list, and the servers that back its leader. */
function Camp({ facts, list, width }: { facts: Fork; list: readonly string[]; width: number }) {
  const council = facts.councils.find(({ voters }) => voters.join() === list.join());
  const backers = facts.members.filter(({ id }) => council?.backers.includes(id));
  const pitch = (width - 8) / Math.max(3, backers.length);
  return (
    <>
      <Panel x={-width / 2} y={0} width={width} height={164} hue={hueOfList(list)} />
      <At y={22}>
        <List
          voters={list}
          width={124}
          isCommitted={backers.some(
            ({ id, isListCommitted }) => id === council?.owner && isListCommitted,
          )}
        />
      </At>
      {backers.map((member, i) => (
        <At key={member.id} x={(i - (backers.length - 1) / 2) * pitch} y={94 - 0.38 * pitch}>
          <Robot member={member} facts={facts} size={0.76 * pitch} />
        </At>
      ))}
      <Text
        y={146}
        text={`${backers.length} of ${list.length}${2 * backers.length > list.length ? ": a majority" : ""}`}
        size={16}
      />
    </>
  );
}

function Picture({ facts, width, height }: PictureProps<Fork>) {
  const { original, branches } = facts;
  const scale = height / HEIGHT;
  const quarter = width / scale / 4;
  return (
    <>
      <Scenery width={width} height={height} rx={10} fill={SCENERY.wall} />
      <g transform={`translate(${width / 2} 0) scale(${scale})`}>
        <Text y={18} text="the original list" hue="gray" />
        <At y={44}>
          <List voters={original} width={124} isCommitted />
        </At>
        {branches.map((list, i) => {
          const x = (2 * i - 1) * quarter;
          return (
            <g key={list.join()}>
              <Arrow from={[0.3 * x, 62]} to={[0.9 * x, 116]} hue={hueOfList(list)} width={4} />
              <Text x={1.25 * x} y={80} text={changeOf(original, list)} size={18} />
              <At x={x} y={122}>
                <Camp facts={facts} list={list} width={2 * quarter - 12} />
              </At>
            </g>
          );
        })}
        {branches.length > 1 && (
          <Chip y={308} text="two changes apart" hue="bad" look="solid" size={16} />
        )}
      </g>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { original, branches } }) =>
    `The list started as ${original.join(", ")}. Changes: ${branches.map((list) => changeOf(original, list)).join(", ") || "none"}.`,
  Picture,
} satisfies Drawing<Fork>;
