import { describe, expect, test } from "vitest";
import type { TreeBlock } from "../../../../worker/messages/frame.ts";
import { layOut, longest } from "./tree-layout.ts";

/** Builds blocks from lines such as `a`, `b on a`, and `x on a open`. Each block's height follows from its parent. */
function treeOf(...lines: readonly string[]): readonly TreeBlock[] {
  const heights = new Map<string, number>();
  return lines.map((line) => {
    const [id = "", , parent = null, state] = line.split(" ");
    const height = parent === null ? 0 : heights.get(parent)! + 1;
    heights.set(id, height);
    const known = state === "open" || state === "gone" ? { state } : {};
    return { id, parent, height, by: "m1", followers: [], ...known } as TreeBlock;
  });
}

const places = (blocks: readonly TreeBlock[], room = 10) =>
  layOut(blocks, room).placed.map(({ block, column, row }) => `${block.id} ${column},${row}`);

const chainOf = (count: number) =>
  treeOf("b0", ...Array.from({ length: count }, (_, i) => `b${i + 1} on b${i}`));

describe("a tree of blocks", () => {
  test("has a column for each height, and a row for each branch", () => {
    const fork = treeOf("a", "b on a", "x on a", "c on b", "y on x");
    expect(places(fork)).toEqual(["a 0,0", "b 1,0", "x 1,1", "c 2,0", "y 2,1"]);
  });

  test("puts a secret branch in a lower row, even before it has a rival", () => {
    expect(places(treeOf("a", "x on a open", "y on x open"))).toEqual(["a 0,0", "x 1,1", "y 2,1"]);
  });

  test("reuses a row, but not directly after a branch that ended in it", () => {
    const forks = treeOf("a", "b on a", "x on a", "c on b", "y on b", "d on c", "z on c");
    expect(places(forks)).toEqual(["a 0,0", "b 1,0", "x 1,1", "c 2,0", "y 2,2", "d 3,0", "z 3,1"]);
  });

  test("shows the last blocks that fit, and counts the earlier ones", () => {
    const { placed, columns, rows, before } = layOut(chainOf(40), 7);
    expect(placed.map(({ block }) => block.id)).toEqual([
      "b34",
      "b35",
      "b36",
      "b37",
      "b38",
      "b39",
      "b40",
    ]);
    expect({ columns, rows, before }).toEqual({ columns: 7, rows: 1, before: 33 });
  });

  test("ignores secret branches when finding the longest, and includes ties", () => {
    const secret = treeOf("a", "b on a", "x on a open", "y on x open");
    expect([...longest(secret)].toSorted()).toEqual(["a", "b"]);
    const equal = treeOf("a", "b on a", "x on a");
    expect([...longest(equal)].toSorted()).toEqual(["a", "b", "x"]);
  });
});
