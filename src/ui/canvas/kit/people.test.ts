import { expect, test } from "vitest";
import type { NodeFrame } from "../../../worker/messages/frame.ts";
import { lightOf } from "./draw-node.ts";
import { hasHistory, moodOf, outcomeMarks, speechOf } from "./people.ts";

function servedNode(times: number, more: object = {}): NodeFrame {
  const recent = Array.from({ length: times }, () => "served");
  const outcomes = { latest: { service: "served", text: "Done" }, recent };
  return { status: "up", slow: 0, view: {}, outcomes, ...more } as unknown as NodeFrame;
}

test("a user who has waited too long looks it, whatever the last answer was", () => {
  const waiting = servedNode(1, { waitingSince: [0], overdue: 1 });
  expect(moodOf(waiting, false)).toBe("worried");
  expect(speechOf(waiting)).toEqual({ text: "Still waiting…", severity: "warning" });
  expect(outcomeMarks(waiting)).toEqual(["served", "overdue"]);
});

test("a user stops smiling at the next request, but a crowd always has one open", () => {
  const asking = servedNode(40, { waitingSince: [0] });
  expect([moodOf(servedNode(40), false), moodOf(asking, false), moodOf(asking, true)]).toEqual([
    "happy",
    "waiting",
    "happy",
  ]);
});

test("the previous answer's annotation doesn't appear under a new question", () => {
  const user = servedNode(1, { waitingSince: [0], annotation: "stale" });
  const asking = { ...user, view: { ...user.view, caption: "Which city?" } };
  expect(speechOf(asking)).toEqual({ text: "Which city?", severity: "plain" });
});

test("a user gets marks only if they say more than the speech bubble", () => {
  const users = [servedNode(3), servedNode(4), servedNode(0, { overdue: 1 })];
  expect(users.map((user) => hasHistory(user, true))).toEqual([false, true, true]);
  expect(hasHistory(servedNode(0, { outcomes: { recent: ["failed", "served"] } }), true)).toBe(
    true,
  );
});

test("a single failure gets a mark only if there is no speech bubble to report it", () => {
  const failed = servedNode(0, { outcomes: { recent: ["failed"] } });
  expect([hasHistory(failed, true), hasHistory(failed, false)]).toEqual([false, true]);
  expect(hasHistory(servedNode(1), false)).toBe(false);
});

test("a user who makes no requests has the mood of their status line", () => {
  const peers = [undefined, "good", "bad"].map((severity) =>
    servedNode(0, { outcomes: undefined, view: { severity } }),
  );
  expect(peers.map((peer) => moodOf(peer, false))).toEqual(["neutral", "happy", "sad"]);
});

test("a user smiles at a degraded answer only if it's good enough", () => {
  const after = (glad: boolean) =>
    moodOf(servedNode(0, { outcomes: { latest: { service: "degraded", glad } } }), false);
  expect([after(true), after(false)]).toEqual(["happy", "sad"]);
});

test("a crowd worries once more than a tenth of it has waited too long", () => {
  expect([4, 5].map((overdue) => moodOf(servedNode(40, { overdue }), true))).toEqual([
    "happy",
    "worried",
  ]);
});

test("a server's light isn't green while it's stalled or its request hangs", () => {
  const states = [
    {},
    { overdue: 1 },
    { view: { severity: "warning" } },
    { view: { severity: "bad" } },
  ];
  expect(states.map((state) => lightOf(servedNode(1, state)))).toEqual([
    "good",
    "warning",
    "warning",
    "broken",
  ]);
});

test("a crowd cheers up once its latest requests succeed", () => {
  const after = (successes: number) => {
    const recent = Array.from({ length: 40 }, (_, i) => (i < 40 - successes ? "failed" : "served"));
    return moodOf(servedNode(0, { outcomes: { recent } }), true);
  };
  expect([after(7), after(8)]).toEqual(["sad", "happy"]);
});
