/** Tests how the search estimates whether a state is close to a violation. Each test sets up its own stub nodes. */
import { describe, expect, test } from "vitest";
import type { Behavior } from "../sim/behavior.ts";
import { emptyScript } from "../sim/intervention.ts";
import { bareLesson } from "../sdk/testing/bare-lesson.ts";
import type { Cell, NodeView, NodeRenderer } from "../sdk/view/view.ts";
import { SearchTarget } from "./target.ts";
import { Play } from "./play.ts";
import { Signatures, type RiskLevel } from "./signature.ts";

/** A stub node. In `log`, `1` is an entry from term 1, `1!` is a committed one, and `1C` is a configuration change. */
interface Shown {
  readonly isLeader?: boolean;
  readonly term: number;
  readonly log: string;
}

const showing: Behavior<Shown> = {
  boot: ({ config }) => ({ state: config as Shown, effects: [] }),
  react: (state) => ({ state, effects: [] }),
  stateName: () => "showing",
  data: (state) => state,
};

function cellsOf(log: string): Cell[] {
  return log
    .split(" ")
    .filter((text) => text !== "")
    .map((text, i) => ({
      text: text.includes("C") ? "C" : String(Number.parseInt(text, 10)),
      column: String(i + 1),
      epoch: Number.parseInt(text, 10),
      settled: text.includes("!"),
      title: "",
    }));
}

const renderer: NodeRenderer = {
  body: "server",
  room: {},
  view: (state): NodeView => {
    const { isLeader = false, term, log } = state as Shown;
    return {
      role: isLeader ? "leader" : "follower",
      tone: isLeader ? "leader" : "follower",
      shape: "circle",
      isLeader,
      badge: { text: String(term), epoch: term, title: "" },
      fields: [],
      cells: cellsOf(log),
    };
  },
  down: () => ({ cells: [], fields: [] }),
  message: ({ type }) => ({ glyph: "circle", tone: "plain", label: type, fields: [] }),
  narrate: () => null,
};

function riskLevelOf(...shown: readonly Shown[]): RiskLevel {
  const scenario = bareLesson({
    id: "shown",
    nodes: shown.map((config, i) => ({
      id: `n${i + 1}`,
      kind: "shown",
      behavior: showing,
      config,
    })),
    renderers: { shown: renderer },
  });
  const script = emptyScript("shown", 1);
  const play = new Play(scenario, script, new SearchTarget(scenario, script, null));
  play.begin();
  return new Signatures(scenario).of(play.world).riskLevel;
}

const follower = (term: number, log: string): Shown => ({ term, log });
const leader = (term: number, log: string): Shown => ({ isLeader: true, term, log });

describe("risk level", () => {
  test.each<[RiskLevel, string, readonly Shown[]]>([
    ["calm", "one leader and an up-to-date follower", [leader(1, "1! 1"), follower(1, "1! 1")]],
    ["calm", "one pending change", [leader(1, "1! 1C"), follower(1, "1!")]],
    ["rivals", "two leaders", [leader(2, "1! 2"), leader(1, "1! 1")]],
    ["calm", "an ordinary entry conflicts", [leader(2, "1! 2"), follower(1, "1! 1")]],
    [
      "precarious",
      "one leader has two pending changes",
      [leader(1, "1! 1C 1C"), follower(1, "1!")],
    ],
    [
      "precarious",
      "a new leader has an unreplicated entry at a pending change's index",
      [leader(2, "1! 2"), follower(1, "1! 1C"), follower(2, "1!")],
    ],
    [
      "calm",
      "the same entry after it is replicated",
      [leader(2, "1! 2"), follower(1, "1! 1C"), follower(2, "1! 2")],
    ],
    ["tense", "an older entry conflicts with a settled one", [leader(2, "2!"), follower(1, "1")]],
    ["alarming", "a newer entry conflicts with a settled one", [leader(1, "1!"), follower(2, "2")]],
  ])("%s: %s", (riskLevel, _, shown) => {
    expect(riskLevelOf(...shown)).toBe(riskLevel);
  });
});
