import { useLayoutEffect, useRef, useState } from "react";
import type { Tree, TreeBlock } from "../../../wire/frame.ts";
import { usePage } from "../../lab-context.ts";
import styles from "./Branches.module.css";
import { colours } from "./colours.ts";
import { layOut, longest, type Placed } from "./tree-layout.ts";

/** In the size of the figure's letters: the least that a column takes, the most, and a block's height. */
const NARROW = 3.1;
const WIDE = 5.4;
const HIGH = 2.5;
/** Between two rows, and a line with names. */
const GAP = 0.7;
const LINE = 0.95;
/** Letters may become so much smaller before the first blocks are left out. */
const SMALLEST = 0.82;

/** Blocks in columns by height, branches below each other, and under each branch's last block who follows it. */
export function Branches({ figure }: { readonly figure: Tree }) {
  const place = useRef<HTMLDivElement>(null);
  const [{ width, letter }, setSize] = useState({ width: 360, letter: 15 });
  const cast = usePage((page) => page.staged?.places ?? null);
  useLayoutEffect(() => {
    const element = place.current;
    if (!element) return;
    const measure = new ResizeObserver(() =>
      setSize({
        width: element.clientWidth,
        letter: Number.parseFloat(getComputedStyle(element).fontSize),
      }),
    );
    measure.observe(element);
    return () => measure.disconnect();
  }, []);

  const heights = figure.blocks.map(({ height }) => height);
  const all = Math.max(...heights) - Math.min(...heights) + 1;
  const em = Math.min(letter, Math.max(SMALLEST * letter, width / (NARROW * all)));
  const { placed, columns, rows, before } = layOut(
    figure.blocks,
    Math.max(2, Math.floor(width / (NARROW * em))),
  );
  const pitch = Math.min(width / columns, WIDE * em);
  const names = new Map(
    placed.map(({ block }) => [block.id, linesOf(followersOf(block, figure, cast), pitch / em)]),
  );
  const tops = [before > 0 ? 1.3 * em : 1];
  for (let row = 0; row < rows; row++) {
    const lines = placed.map((each) => (each.row === row ? names.get(each.block.id)!.length : 0));
    const most = Math.max(...lines);
    tops.push(tops[row]! + (HIGH + GAP + (most > 0 ? 0.5 + most * LINE : 0)) * em);
  }
  const box = { wide: pitch - 0.65 * em, high: HIGH * em };
  const left = ({ column }: Placed): number => column * pitch + 0.6 * em;
  const middle = ({ row }: Placed): number => tops[row]! + box.high / 2;
  const best = longest(figure.blocks);
  const standing = new Map(placed.map((each) => [each.block.id, each]));
  const lookOf = ({ id, state }: TreeBlock) => state ?? (best.has(id) ? "longest" : undefined);

  return (
    <div ref={place} className={styles.tree}>
      <svg
        width={columns * pitch + 2}
        height={tops[rows]! - GAP * em + 2}
        style={{ fontSize: em }}
        aria-hidden="true"
      >
        {before > 0 && (
          <text className={styles.before} x={0} y={0.8 * em}>
            ← {before} earlier
          </text>
        )}
        {placed.map((each) => {
          const parent = standing.get(each.block.parent ?? "");
          if (each.block.parent === null) return null;
          const from = parent ? left(parent) + box.wide : 0;
          const turn = left(each) - 0.32 * em;
          return (
            <path
              key={each.block.id}
              className={styles.link}
              data-look={lookOf(each.block)}
              d={`M${from} ${middle(parent ?? each)}H${turn}V${middle(each)}H${left(each)}`}
            />
          );
        })}
        {placed.map((each) => {
          const { id, height, by, mark } = each.block;
          const centre = left(each) + box.wide / 2;
          const lines = names.get(id)!;
          const under = tops[each.row]! + box.high;
          return (
            <g key={id} data-look={lookOf(each.block)} style={colours(each.block)}>
              <rect
                className={styles.block}
                x={left(each)}
                y={tops[each.row]}
                width={box.wide}
                height={box.high}
                rx={0.35 * em}
              />
              <text
                className={styles.height}
                x={centre}
                y={tops[each.row]! + (by ? 1.12 : 1.6) * em}
              >
                {height}
                {mark !== undefined && ` ${mark}`}
              </text>
              <text
                className={styles.by}
                x={centre}
                y={tops[each.row]! + 2.05 * em}
                fontSize={Math.min(0.8 * em, (1.75 * box.wide) / by.length)}
              >
                {by}
              </text>
              {lines.length > 0 && (
                <path
                  className={styles.pointer}
                  d={`M${centre} ${under + 0.12 * em}l${0.3 * em} ${0.36 * em}h${-0.6 * em}z`}
                />
              )}
              {lines.map((line, i) => (
                <text
                  key={line}
                  className={styles.follower}
                  x={centre}
                  y={under + (1.2 + i * LINE) * em}
                >
                  {line}
                </text>
              ))}
            </g>
          );
        })}
      </svg>
      <ul className="hidden">
        {placed.map(({ block }) => (
          <li key={block.id}>{sentenceOf(block, figure)}</li>
        ))}
      </ul>
      {figure.key !== undefined && <small>{figure.key}</small>}
    </div>
  );
}

/** Those on the stage; “all” where nobody follows another branch. */
function followersOf(
  { followers }: TreeBlock,
  { blocks }: Tree,
  cast: readonly { readonly id: string }[] | null,
): readonly string[] {
  const seen = (id: string): boolean => cast === null || cast.some((each) => each.id === id);
  const here = followers.filter(seen);
  const everybody = blocks.flatMap((block) => block.followers.filter(seen));
  return here.length > 1 && here.length === everybody.length ? ["all"] : here;
}

/** Names in lines of so many letters' heights. */
function linesOf(names: readonly string[], width: number): readonly string[] {
  const lines: string[] = [];
  for (const name of names) {
    const longer = `${lines.at(-1) ?? ""} ${name}`;
    if (lines.length > 0 && longer.length * 0.46 <= width) lines[lines.length - 1] = longer;
    else lines.push(name);
  }
  return lines;
}

const STATES = { open: ", secret", gone: ", abandoned" } as const;

function sentenceOf(block: TreeBlock, { blocks }: Tree): string {
  const parent = blocks.find(({ id }) => id === block.parent);
  const { height, by, mark = "", state, followers } = block;
  const found = by === "" ? "" : ` by ${by}`;
  const on = parent && parent.by !== "" ? `, on block ${parent.height} by ${parent.by}` : "";
  const whose = followers.length > 0 ? `; followed by ${followers.join(", ")}` : "";
  return `Block ${height}${found} ${mark}`.trimEnd() + on + (state ? STATES[state] : "") + whose;
}
