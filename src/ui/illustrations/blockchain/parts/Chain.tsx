/** The tree of blocks, in three rows: rivals on top, the first branch in the middle, and the attacker's below. */
import type { Town } from "../../../../protocols/nakamoto/town.ts";
import {
  At,
  Chip,
  color,
  EDGE,
  Emblem,
  Explained,
  Mark,
  Text,
  useEnvironment,
} from "../../kit/index.ts";
import { Confirmations } from "./Confirmations.tsx";
import { leadOf } from "./lead.ts";
import { customerMood } from "./moods.ts";
import { Cube, hueFor } from "./Props.tsx";
import { isAtRisk, isOvertaken, isRobbed } from "./risk.ts";

type Block = Town["blocks"][number];

const [RIVAL, MAIN, SECRET] = [0, 1, 2];
/** The fewest and the most heights that share the width. */
const [FEWEST, MOST] = [5, 11];
/** The lab's heights get long, so a phone has room for fewer of them. */
const MOST_ON_PHONE = 7;

/** Returns each block's row. A block stays in its parent's row if that's free, unless it starts an attack. */
function rowsOf({ blocks, customer }: Town): ReadonlyMap<string, number> {
  const rows = new Map<string, number>();
  const taken = new Set<string>();
  for (const { id, parent, height, by, mark, state } of blocks.toSorted(
    (a, b) => a.height - b.height,
  )) {
    const above = rows.get(parent ?? "") ?? MAIN;
    const startsAttack =
      by === customer &&
      mark !== undefined &&
      blocks.some((other) => other.id !== id && (other.height === height || state === "open"));
    const choices = startsAttack
      ? [SECRET, MAIN, RIVAL].filter((row) => row !== above)
      : [above, MAIN, RIVAL, SECRET];
    const row = choices.find((one) => !taken.has(`${one} ${height}`));
    if (row === undefined) continue;
    rows.set(id, row);
    taken.add(`${row} ${height}`);
  }
  return rows;
}

/**
 * Returns each block's row in the lab. After many forks, `rowsOf` would leave the surviving branch in any row, so here the
 * secret and followed blocks pick first, and a branch moves to the middle when it wins.
 */
function labRowsOf({ blocks, customer }: Town): ReadonlyMap<string, number> {
  const rows = new Map<string, number>();
  const taken = new Set<string>();
  const rank = ({ state }: Block): number => (state === "open" ? 0 : state === undefined ? 1 : 2);
  const byId = new Map(blocks.map((block) => [block.id, block]));
  for (const { id, parent, height, by, state } of blocks.toSorted(
    (a, b) => rank(a) - rank(b) || a.height - b.height,
  )) {
    const above = byId.get(parent ?? "")?.state === state ? rows.get(parent ?? "") : undefined;
    const home = state === undefined ? MAIN : by === customer ? SECRET : RIVAL;
    const row = [above ?? home, home, RIVAL, SECRET].find((one) => !taken.has(`${one} ${height}`));
    if (row === undefined) continue;
    rows.set(id, row);
    taken.add(`${row} ${height}`);
  }
  return rows;
}

/** Returns a block's entry in the legend. */
function entryOf({ state }: Block) {
  if (state === "open")
    return {
      as: "Secret block: mined, but not shown to anyone",
      forChild: "Dashed page: a secret",
    } as const;
  if (state === "gone")
    return {
      as: "Stale block: on a branch that was abandoned",
      forChild: "Crossed-out page: torn out of the book",
    } as const;
  return { as: false } as const;
}

interface ChainProps {
  readonly facts: Town;
  readonly width: number;
  readonly heights: readonly number[];
  readonly largest: number;
  readonly deciding: string | null;
}

export function Chain({ facts, width, heights, largest, deciding }: ChainProps) {
  const { measure, you } = useEnvironment();
  const isLab = facts.links !== null;
  const rows = isLab ? labRowsOf(facts) : rowsOf(facts);
  const top = Math.max(0, ...facts.blocks.map(({ height }) => height));
  const columns = Math.min(isLab && width < 500 ? MOST_ON_PHONE : MOST, Math.max(FEWEST, top + 1));
  const first = Math.max(0, top + 1 - columns);
  /** The room for the names after a branch's last block. */
  const names = 1.9 * largest;
  const pitch = (width - names - 12) / columns;
  const lacks = facts.miners.find(({ id }) => id === deciding)?.lacks ?? [];
  /** Of the blocks that the learner lacks, they see only the newest, which is arriving. */
  const isUnknown = ({ id }: Block): boolean =>
    lacks.includes(id) && facts.blocks.some(({ parent }) => parent === id);
  const shown = facts.blocks.filter(
    (one) => one.height >= first && rows.has(one.id) && !isUnknown(one),
  );
  // Without a rival branch, the other two spread out into its room.
  const isRoomy = !isLab && shown.every(({ id }) => rows.get(id) !== RIVAL);
  // So do the rival branch and the first one, if there's no attack.
  const isPeaceful = !isLab && !facts.day && shown.every(({ id }) => rows.get(id) !== SECRET);
  // On a laptop, a short chain without forks fills the sky, and three branches shrink to clear their labels.
  const isAlone = isRoomy && isPeaceful && top < FEWEST;
  const zoom = isAlone ? 1.45 : isRoomy || isPeaceful ? 1 : 0.8;
  const size = Math.min(largest * (isLab || width < 500 ? 1 : zoom), 0.7 * pitch);
  const lifts = (
    isRoomy ? [0, isAlone ? 0 : 0.9, 0.25] : isPeaceful ? [-0.2, -1.1, 0] : [0, 0, 0]
  ).map((share) => share * largest);
  const hasBylines =
    (isRoomy || isPeaceful) &&
    (pitch > 75 || (pitch > 55 && shown.every(({ mark }) => mark === undefined)));
  /** Returns whether a branch leaves a block upward (-1) or downward (1), where it would cross a label. */
  const forks = ({ id }: Block, way: -1 | 1): boolean =>
    shown.some((one) => one.parent === id && Math.sign(rows.get(one.id)! - rows.get(id)!) === way);
  const publicTop = Math.max(
    0,
    ...facts.blocks.flatMap(({ state, height }) => (state ? [] : height)),
  );
  const shopTop =
    facts.blocks.find(({ followers }) => followers.includes(facts.shop))?.height ?? publicTop;
  /** This many empty columns keep a short chain in the middle of the sky. */
  const indent = Math.max(0, columns - top - 1) / 2;
  const placeOf = ({ id, height }: Block) => ({
    x: 6 + pitch * (indent + height - first + 0.5),
    y: heights[rows.get(id)!]! - lifts[rows.get(id)!]!,
  });
  /** Returns whether a block has room for a label after it, even if another branch uses its row later. */
  const isLast = ({ id, height }: Block): boolean =>
    !shown.some(
      (other) =>
        rows.get(other.id) === rows.get(id) &&
        other.height > height &&
        (other.height - height - 1) * pitch < names,
    );
  /** Returns whether a later payment in the same row needs the room for its label. */
  const isCrowded = ({ id, height }: Block): boolean =>
    isLab &&
    shown.some(
      (other) =>
        other.mark !== undefined &&
        rows.get(other.id) === rows.get(id) &&
        other.height > height &&
        (other.height - height) * pitch < 125,
    );
  const missing = facts.miners.filter(
    ({ id, tip }) =>
      tip.height < first ||
      facts.blocks.some((block) => block.followers.includes(id) && !rows.has(block.id)),
  );
  const reason = missing.every(({ tip }) => tip.height < first) ? "‹ Far behind" : "Not shown";
  // In a role-play and in the final challenge, the learner does the counting.
  const confirming =
    isLab || facts.day || facts.headline === null || deciding !== null
      ? []
      : facts.confirming.flatMap((id) => facts.blocks.filter((block) => block.id === id));
  const labelOf = (ids: readonly string[]): string => {
    if (isLab) return ids.join(" ");
    if (deciding !== null) return ids.includes(deciding) ? "you’re\nhere" : "";
    if (ids.length > facts.miners.length) return "all\nagree";
    // The shop has no part in a miner's role-play.
    return ids
      .filter((id) => you === null || id === you || id !== facts.shop)
      .map((id) => (id === you ? "You" : id))
      .join(", ");
  };
  const emptyRow = [RIVAL, MAIN, SECRET].find((row) =>
    shown.every(({ id }) => rows.get(id) !== row),
  );
  return (
    <g>
      {shown.map((block) => {
        const parent = shown.find(({ id }) => id === block.parent);
        if (!parent) return null;
        const [from, to] = [placeOf(parent), placeOf(block)];
        const path = `M${from.x} ${from.y} Q${from.x} ${to.y} ${to.x} ${to.y}`;
        return (
          <path
            key={block.id}
            d={path}
            strokeWidth={largest / 9}
            strokeDasharray={block.state ? "7 8" : undefined}
            style={{ fill: "none", stroke: block.state ? color("gray") : EDGE }}
          />
        );
      })}
      {isLab && missing.length > 0 && (emptyRow !== undefined || width > 500) && (
        <Chip
          x={6}
          y={emptyRow === undefined ? 19 : heights[emptyRow]!}
          anchor="start"
          text={`${reason}: ${missing.map(({ id }) => id).join(" ")}`}
          size={13}
        />
      )}
      {shown.map((block) => {
        const { id, height, epoch, state, mark, followers } = block;
        const isSecret = state === "open";
        // The attacker's long name has to clear the label of her payment.
        const hasRoom = block.by !== facts.customer || pitch > 95;
        // Mallory's branch keeps its label once it's published, until someone follows it.
        const isIgnored =
          !isLab &&
          !state &&
          deciding === null &&
          block.by === facts.customer &&
          followers.every((one) => one === facts.customer) &&
          shown.every(({ parent }) => parent !== id);
        const after = isSecret
          ? `secret${isLab ? "" : `,\n${leadOf(height - publicTop)}`}`
          : isIgnored
            ? `public,\n${leadOf(height - shopTop)}`
            : labelOf(followers.filter((one) => one !== facts.customer));
        const font = largest > 40 ? 16 : 13;
        const room = width - placeOf(block).x - 0.67 * size - 12;
        const heading = "chosen by";
        // A bare list of names looks like a list of authors, so it gets a heading wherever one fits.
        const hasHeading =
          !isLab &&
          !state &&
          deciding === null &&
          !after.includes("\n") &&
          shown.every((other) => rows.get(other.id) !== rows.get(id) || other.height <= height) &&
          Math.max(measure(heading, font), measure(after, font)) < room;
        const hasGivenUp = !isLab && block.by === facts.customer && customerMood(facts) === "sad";
        return (
          <At key={id} {...placeOf(block)}>
            <Explained {...entryOf(block)}>
              <Cube
                size={size}
                hue={hueFor(epoch, isRobbed(facts))}
                text={String(height)}
                state={state}
              />
            </Explained>
            {mark !== undefined && (
              <Emblem name="coin" x={-size / 2} y={-size / 2} size={0.55 * size} />
            )}
            {hasBylines && height > 0 && mark === undefined && !forks(block, 1) && hasRoom && (
              <Text
                y={size / 2 + 13}
                text={`by ${block.by === you ? "you" : block.by}`}
                hue={state === "gone" ? "gray" : undefined}
                size={14}
                weight={500}
              />
            )}
            {block.conflict && <Mark kind="cross" x={size / 2} y={-size / 2} />}
            {isLast(block) && (after !== "" || state === "gone") && (
              <Explained
                as={!state && !isIgnored && "Branch label: who follows this branch"}
                forChild={!state && !isIgnored && "Label: who has this book"}
              >
                <Text
                  x={0.67 * size + (isLab ? 6 : 8)}
                  y={-4}
                  anchor="start"
                  text={
                    hasHeading
                      ? `${heading}\n${after}`
                      : after || (hasGivenUp ? `${block.by}\ngave up` : "stale")
                  }
                  hue={state ? "gray" : undefined}
                  max={hasHeading ? room : isLab || state || width > 500 ? names : names - 8}
                  size={font}
                />
              </Explained>
            )}
          </At>
        );
      })}
      <Confirmations
        places={confirming.filter((block) => shown.includes(block)).map(placeOf)}
        size={size}
        isAtRisk={isAtRisk(facts.blocks) || isOvertaken(facts.blocks, facts.customer, shopTop)}
        hasCount={
          (isRoomy || (isPeaceful && width > 500)) &&
          confirming.every(
            (block) => shown.includes(block) && rows.get(block.id) === MAIN && !forks(block, -1),
          )
        }
      />
      {shown.map((block) => {
        if (block.mark === undefined || isCrowded(block)) return null;
        const text = block.mark.replace("self", block.by);
        const { x, y } = placeOf(block);
        const half = measure(text, 13) / 2 + 8;
        const followers = labelOf(block.followers.filter((one) => one !== facts.customer));
        // Names can take several lines in the lab or on a phone, so a label stays to their left.
        const limit =
          (isLab || (width < 500 && measure(followers, 13) > 1.8 * names)) && isLast(block)
            ? x + 0.67 * size + 6 - half
            : x;
        const isTakenBack = block.mark.includes("self");
        const isTheft = isTakenBack && !block.state && isRobbed(facts);
        return (
          <Chip
            key={block.id}
            x={Math.max(Math.min(x, limit), half)}
            y={y + size / 2 + 11}
            text={text}
            hue={isTheft ? "bad" : isTakenBack ? "warning" : "good"}
            look={block.state === "gone" ? "gone" : isTheft ? "solid" : "soft"}
            size={13}
          />
        );
      })}
    </g>
  );
}
