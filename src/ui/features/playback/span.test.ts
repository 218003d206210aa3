import { describe, expect, test } from "vitest";
import type { BranchFrame } from "../../../worker/messages/frame.ts";
import { groupInterventions, inactiveBranches, timelineSpan } from "./span.ts";

const SECOND = 1_000_000;
const branch = (changes: Partial<BranchFrame> & Pick<BranchFrame, "id">): BranchFrame => ({
  label: "",
  name: null,
  parent: null,
  from: 0,
  end: 0,
  current: false,
  interventions: [],
  ...changes,
});

describe("the timeline", () => {
  test("grows in fixed steps before the playhead reaches its end", () => {
    expect(timelineSpan(0, [], 0)).toBe(5 * SECOND);
    expect(timelineSpan(4.9 * SECOND, [], 0)).toBe(10 * SECOND);
    expect(timelineSpan(1 * SECOND, [branch({ id: 0, end: 25 * SECOND })], 0)).toBe(30 * SECOND);
  });

  test("draws an inactive branch from where the current branch forked off", () => {
    const branches = [
      branch({ id: 0, end: 9, label: "before you crash n1" }),
      branch({ id: 1, parent: 0, from: 4, end: 6, label: "before you heal" }),
      branch({ id: 2, parent: 1, from: 5, end: 7, current: true }),
    ];
    expect(inactiveBranches(branches)).toEqual([
      { id: 1, from: 5, end: 6, label: "before you heal" },
      { id: 0, from: 4, end: 9, label: "before you crash n1" },
    ]);
  });

  test("groups interventions that are too close together to draw separately", () => {
    const action = (at: number) => ({ at, text: "heal", type: "heal", event: null });
    const marks = groupInterventions([action(0), action(10), action(500), action(501)], 1_000);
    expect(marks.map((mark) => [mark.at, mark.actions.length])).toEqual([
      [0, 2],
      [500, 2],
    ]);
  });
});
