/** Tests the block tree that the lesson's scenes draw. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import type { Tree } from "../../sdk/view/figure.ts";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { blockTree } from "../../protocols/nakamoto/figure.ts";
import { scenario } from "./scenario.ts";

const drawn = scenario.metrics.findIndex(({ id }) => id === blockTree.id);

/** Returns a function that describes each block at a given time, as in `3 m4 on 2 m5 ← m1 m2`. */
function treeOf(name: string): (seconds: number) => readonly string[] {
  const script = readFileSync(new URL(`runs/${name}.txt`, import.meta.url), "utf8");
  const run = new Run(scenario, parseScript(script, scriptSchemaOf(scenario)));
  return (seconds) => {
    run.seek(seconds * SECOND);
    const { metrics } = run.world;
    const { blocks } = scenario.metrics[drawn]!.figure!(metrics[drawn], run.world) as Tree;
    const nameOf = (id: string | null): string => {
      const { height, mark = "", by } = blocks.find((block) => block.id === id)!;
      return [String(height), mark, by].filter(Boolean).join(" ");
    };
    return blocks.map(({ id, parent, state, followers }) =>
      [
        nameOf(id),
        ...(parent === null ? [] : [`on ${nameOf(parent)}`]),
        ...(state ? [state] : []),
        ...(followers.length > 0 ? [`← ${followers.join(" ")}`] : []),
      ].join(" "),
    );
  };
}

const ALL = "← m1 m2 m3 m4 m5 shop mallory";

test("only the attacker follows a secret branch until it replaces the public one", () => {
  const at = treeOf("5-one-coin-twice");
  expect(at(6.15)).toEqual([
    "0",
    "1 m5 on 0",
    "2 pays shop m4 on 1 m5 ← m1 m2 m3 m4 m5 shop",
    "2 pays self mallory on 1 m5 open ← mallory",
  ]);
  expect(at(6.82)).toEqual([
    "0",
    "1 m5 on 0",
    "2 pays shop m4 on 1 m5 gone",
    "2 pays self mallory on 1 m5",
    `3 mallory on 2 pays self mallory ${ALL}`,
  ]);
});

test("in a split network both branches have followers, and no attack is drawn where there is none", () => {
  const at = treeOf("4-split-network");
  expect(at(7.2)).toEqual([
    "0",
    "1 m4 on 0",
    "2 pays shop m3 on 1 m4",
    "2 m1 on 1 m4",
    "3 m5 on 2 m1",
    "3 m4 on 2 pays shop m3",
    "4 m1 on 3 m5",
    "5 m2 on 4 m1 ← m1 m2 m5",
    "4 m4 on 3 m4 ← m3 m4 shop mallory",
  ]);
});
