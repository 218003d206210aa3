import { use } from "react";
import type { Tree, TreeBlock } from "../../../../worker/messages/frame.ts";
import { usePage } from "../../../components/lab-context.ts";
import { NamesContext } from "../../../components/names-context.ts";
import styles from "./Branches.module.css";
import { fontSizeOf, useMeasurement } from "../../../components/use-measurement.ts";
import { colors } from "./colors.ts";
import { layOut, longest, type Placed } from "./tree-layout.ts";

/** The minimum column width, the maximum column width, and the height of a block, in ems. */
const NARROW = 4.7;
const WIDE = 7;
const HIGH = 2.45;
/** The gap between two rows, and the height of a line of node names, in ems. */
const GAP = 0.55;
const LINE = 1.05;
/** The font can shrink to this fraction of its size before the oldest blocks are omitted. */
const MIN_FONT_SCALE = 0.82;
/** The smallest font size, in px. */
const MIN_FONT_SIZE = 13;
/** The approximate width of a character, in ems. */
const CHARACTER = 0.52;

const STATE_LABELS = { open: "secret", gone: "stale" } as const;

function measureRoom(element: HTMLDivElement) {
  return { width: element.clientWidth, fontSize: fontSizeOf(element) };
}

/**
 * Draws a blockchain and its forks, with a column for each block height and a row for each branch. The last block of a
 * branch lists the nodes that follow that branch.
 */
export function Branches({ figure }: { readonly figure: Tree }) {
  const [container, { width, fontSize }] = useMeasurement(measureRoom, {
    width: 360,
    fontSize: 15,
  });
  const rename = use(NamesContext);
  const members = usePage((page) => page.staged?.places ?? null);

  const heights = figure.blocks.map(({ height }) => height);
  const all = Math.max(...heights) - Math.min(...heights) + 1;
  const em = Math.min(
    fontSize,
    Math.max(MIN_FONT_SIZE, MIN_FONT_SCALE * fontSize, width / (NARROW * all)),
  );
  const { placed, columns, rows, before } = layOut(
    figure.blocks,
    Math.max(2, Math.floor(width / (NARROW * em) + 0.01)),
  );
  const pitch = Math.min(width / columns, WIDE * em);
  const followed = placed.filter(({ block }) => followersOf(block, figure, members).length > 0);
  const names = new Map(
    placed.map(({ block, row }) => {
      // Names can spread across the row unless another block in it has names too.
      const shared = followed.filter((entry) => entry.row === row).length > 1;
      const room = shared ? pitch : columns * pitch;
      return [
        block.id,
        wrapNames(
          followersOf(block, figure, members).map((id) => rename(id)),
          room / em,
        ),
      ];
    }),
  );
  const tops = [2];
  for (let row = 0; row < rows; row++) {
    const lines = placed.map((entry) =>
      entry.row === row ? names.get(entry.block.id)!.length : 0,
    );
    const most = Math.max(...lines);
    tops.push(tops[row]! + (HIGH + GAP + (most > 0 ? 0.3 + most * LINE : 0)) * em);
  }
  const box = { wide: pitch - 0.6 * em, high: HIGH * em };
  const left = ({ column }: Placed): number => column * pitch + 0.55 * em;
  const middle = ({ row }: Placed): number => tops[row]! + box.high / 2;
  const best = longest(figure.blocks);
  const placedById = new Map(placed.map((entry) => [entry.block.id, entry]));
  const styleOf = ({ id, state }: TreeBlock) => state ?? (best.has(id) ? "longest" : undefined);

  return (
    <div ref={container} className={styles.tree} data-tree>
      <svg
        width={columns * pitch}
        height={tops[rows]! - GAP * em + 2}
        style={{ fontSize: em }}
        aria-hidden="true"
      >
        {placed.map((entry) => {
          const parent = placedById.get(entry.block.parent ?? "");
          if (entry.block.parent === null) return null;
          const from = parent ? left(parent) + box.wide : 0;
          const bendX = left(entry) - 0.32 * em;
          return (
            <path
              key={entry.block.id}
              className={styles.link}
              data-look={styleOf(entry.block)}
              d={`M${from} ${middle(parent ?? entry)}H${bendX}V${middle(entry)}H${left(entry)}`}
            />
          );
        })}
        {placed.map((entry) => {
          const { id, height, by, mark, state, conflict } = entry.block;
          const note = mark ?? (state && STATE_LABELS[state]);
          const name = rename(by);
          const fits = (text: string) => `${height} ${text}`.length * CHARACTER * em <= box.wide;
          const author = name && ([`by ${name}`, name].find(fits) ?? `by ${name.slice(0, 1)}`);
          const center = left(entry) + box.wide / 2;
          const lines = names.get(id)!;
          const under = tops[entry.row]! + box.high;
          return (
            <g
              key={id}
              data-look={conflict ? "conflict" : styleOf(entry.block)}
              style={colors(entry.block)}
            >
              <rect
                className={styles.block}
                x={left(entry)}
                y={tops[entry.row]}
                width={box.wide}
                height={box.high}
                rx={0.35 * em}
              />
              <text x={center} y={tops[entry.row]! + (note ? 1.05 : 1.58) * em}>
                <tspan className={styles.height}>{height}</tspan> {author}
              </text>
              {note && (
                <text className={styles.note} x={center} y={tops[entry.row]! + 2.1 * em}>
                  {note}
                </text>
              )}
              {lines.length > 0 && (
                <path
                  className={styles.pointer}
                  d={`M${center} ${under + 0.12 * em}l${0.3 * em} ${0.36 * em}h${-0.6 * em}z`}
                />
              )}
              {lines.map((line, i) => (
                <text
                  key={line}
                  className={styles.follower}
                  x={keepInside(center, line.length * CHARACTER * em, columns * pitch)}
                  y={under + (1.25 + i * LINE) * em}
                >
                  {line}
                </text>
              ))}
            </g>
          );
        })}
      </svg>
      <ul className="hidden">
        {before > 0 && <li>Earlier blocks that aren’t shown: {before}</li>}
        {placed.map(({ block }) => (
          <li key={block.id}>{describeBlock(block, figure)}</li>
        ))}
      </ul>
    </div>
  );
}

/**
 * Returns the visible nodes whose copy of the blockchain ends at this block. If that is every visible node and there
 * are at least two, returns `["all"]`. If the only exceptions are on a secret branch, returns `["the rest"]`.
 */
function followersOf(
  { id: own, followers }: TreeBlock,
  { blocks }: Tree,
  members: readonly { readonly id: string }[] | null,
): readonly string[] {
  const seen = (id: string): boolean =>
    members === null || members.some((member) => member.id === id);
  const here = followers.filter(seen);
  const others = blocks.filter((block) => block.id !== own && block.followers.some(seen));
  if (here.length < 2 || others.some(({ state }) => state !== "open")) return here;
  return [others.length > 0 ? "the rest" : "all"];
}

/** Moves the center of a label that is `width` wide so that the label stays between 0 and `limit`. */
function keepInside(center: number, width: number, limit: number): number {
  return Math.max(width / 2, Math.min(center, limit - width / 2));
}

/** Wraps names into lines that are at most `width` ems wide. */
function wrapNames(names: readonly string[], width: number): readonly string[] {
  const lines: string[] = [];
  for (const name of names) {
    const longer = `${lines.at(-1) ?? ""}, ${name}`;
    if (lines.length > 0 && longer.length * CHARACTER <= width) lines[lines.length - 1] = longer;
    else lines.push(name);
  }
  return lines;
}

const STATES = { open: ", secret", gone: ", abandoned" } as const;

function describeBlock(block: TreeBlock, { blocks }: Tree): string {
  const parent = blocks.find(({ id }) => id === block.parent);
  const { height, by, mark = "", state, followers } = block;
  const found = by === "" ? "" : ` by ${by}`;
  const on = parent && parent.by !== "" ? `, on block ${parent.height} by ${parent.by}` : "";
  const whose = followers.length > 0 ? `; followed by ${followers.join(", ")}` : "";
  return `Block ${height}${found} ${mark}`.trimEnd() + on + (state ? STATES[state] : "") + whose;
}
