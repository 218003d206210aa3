/** Undo and redo: nothing is lost by either, and both come to the very same state. */
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { stateHash } from "./testing/state-hash.ts";
import { propertyRuns } from "../../tools/vite/test-tiers.ts";
import { UndoHistory } from "./undo-history.ts";
import { emptyScript, type TimedIntervention } from "./intervention.ts";
import { ActionError, Run } from "./run.ts";
import { formatIntervention } from "./script-text.ts";
import { SECOND } from "./time.ts";
import { scripts, steps } from "./testing/arbitraries.ts";
import { chatterScenario } from "./testing/chatter.ts";

const scenario = chatterScenario();
const SPAN = 2 * SECOND;
const moment = fc.integer({ min: 0, max: SPAN });

/** Acts as the page does. False when the act made no sense at that moment. */
function act(run: Run, undoHistory: UndoHistory, action: TimedIntervention): boolean {
  try {
    undoHistory.doing(formatIntervention(action.what), () => run.intervene(action));
    return true;
  } catch (error) {
    expect(error).toBeInstanceOf(ActionError);
    return false;
  }
}

/** Where the run is, whole: its moment, its fingerprint and the script that leads there. */
function place(run: Run): unknown {
  return [run.time, stateHash(run.world), run.branch.steps];
}

describe("undo and redo", () => {
  test("each comes to where it says, however many are undone and done again", () => {
    fc.assert(
      fc.property(
        scripts(SPAN),
        fc.array(fc.tuple(moment, steps(SPAN, 1), fc.boolean()), { minLength: 1, maxLength: 6 }),
        (script, acts) => {
          const run = new Run(scenario, script);
          const undoHistory = new UndoHistory(run);
          run.seek(SPAN);
          const before: unknown[] = [];
          const after: unknown[] = [];
          for (const [at, [what], later] of acts) {
            if (!what) continue;
            run.seek(at);
            const here = place(run);
            // A hand acts now; a script of one's own also earlier or later.
            if (!act(run, undoHistory, later ? what : { ...what, at: run.time })) continue;
            before.push(here);
            after.push(place(run));
          }
          for (const expected of before.toReversed()) {
            undoHistory.undo();
            expect(place(run)).toEqual(expected);
          }
          expect(() => undoHistory.undo()).toThrow(ActionError);
          for (const expected of after) {
            undoHistory.redo();
            expect(place(run)).toEqual(expected);
          }
          expect(() => undoHistory.redo()).toThrow(ActionError);
        },
      ),
      { numRuns: propertyRuns(200) },
    );
  });

  test("what has been undone stays as a future that can be returned to, and the way there leaves no trail", () => {
    const run = new Run(scenario, emptyScript("chatter", 1));
    const undoHistory = new UndoHistory(run);
    run.seek(SECOND);
    act(run, undoHistory, { at: SECOND, what: { type: "crash", node: "n1" } });
    run.seek(1.5 * SECOND);
    act(run, undoHistory, { at: 1.5 * SECOND, what: { type: "crash", node: "n2" } });
    run.seek(SPAN);
    const [hash, id] = [stateHash(run.world), run.branch.id];
    undoHistory.undo();
    expect(run.time).toBe(1.5 * SECOND);
    undoHistory.undo();
    expect([run.time, run.branch.steps]).toEqual([SECOND, []]);
    expect(run.branches).toHaveLength(2);
    expect(run.labelOf(run.branches[0]!)).toBe("before you undo crash n2");
    undoHistory.redo();
    expect(run.branch.steps).toHaveLength(1);
    run.seek(SPAN);
    expect(run.world.node("n2").status).toBe("up");
    run.switchBranch(id);
    run.seek(SPAN);
    expect(stateHash(run.world)).toBe(hash);
  });

  test("a new action after an undo leaves nothing to do again, and the lane it is in stays", () => {
    const run = new Run(scenario, emptyScript("chatter", 1));
    const undoHistory = new UndoHistory(run);
    run.seek(SECOND);
    act(run, undoHistory, { at: SECOND, what: { type: "crash", node: "n1" } });
    undoHistory.undo();
    act(run, undoHistory, { at: run.time, what: { type: "pause", node: "n2" } });
    expect(undoHistory.next).toEqual({ undo: "pause n2", redo: null });
    expect(run.branches).toHaveLength(2);
    run.switchBranch(1);
    expect(undoHistory.next).toEqual({ undo: "crash n1", redo: null });
  });

  test("several lines are one action; one that changes nothing is none", () => {
    const run = new Run(scenario, emptyScript("chatter", 1));
    const undoHistory = new UndoHistory(run);
    run.seek(SECOND);
    undoHistory.doing("crash n1; crash n2", () => {
      run.intervene({ at: SECOND, what: { type: "crash", node: "n1" } });
      run.intervene({ at: SECOND, what: { type: "crash", node: "n2" } });
    });
    expect(act(run, undoHistory, { at: SECOND, what: { type: "crash", node: "n1" } })).toBe(false);
    undoHistory.undo();
    expect(run.world.nodes.map((node) => node.status)).toEqual(["up", "up", "up", "up"]);
    expect(undoHistory.next.undo).toBeNull();
  });
});

describe("lanes", () => {
  test("take a name, give it back, and are let go but for the one that is shown", () => {
    const run = new Run(scenario, emptyScript("chatter", 1));
    run.seek(SPAN);
    run.intervene({ at: SECOND, what: { type: "crash", node: "n1" } });
    const [first, second] = run.branches as [(typeof run.branches)[0], (typeof run.branches)[0]];
    run.nameBranch(1, "all is well");
    expect(run.labelOf(first)).toBe("all is well");
    run.nameBranch(1, null);
    expect(run.labelOf(first)).toBe("before you crash n1");
    expect(run.scriptOf(second.id).steps).toHaveLength(1);
    expect(() => run.dropBranch(second.id)).toThrow(ActionError);
    run.dropBranch(1);
    expect(run.branches).toEqual([second]);
    expect(() => run.dropBranch(1)).toThrow("there is no branch 1");
  });
});

test("the world before the playhead is what a step back shows, and looking disturbs nothing", () => {
  fc.assert(
    fc.property(scripts(SPAN), moment, (script, at) => {
      const run = new Run(scenario, script);
      run.seek(at);
      const hash = stateHash(run.world);
      const before = run.before();
      expect(stateHash(run.world)).toBe(hash);
      if (!run.stepBack()) return;
      expect(before?.nodes).toEqual(run.world.nodes);
    }),
    { numRuns: propertyRuns(100) },
  );
});
