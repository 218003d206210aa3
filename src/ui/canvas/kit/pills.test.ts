import { expect, test } from "vitest";
import { boxAround, boxesOverlap, type Box } from "../geometry.ts";
import { layOut } from "../layout.ts";
import type { Mark } from "../messages.ts";
import type { Pen } from "./pen.ts";
import { placePills } from "./pills.ts";

const pen = { measure: (text: string) => 7 * text.length } as Pen;
const layout = layOut([{ id: "a", kind: "server", place: { x: 0.5, y: 0.5 } }], 600, 400, false);

/** Returns a message on a horizontal link that runs from x = 100 to x = 500. */
const messageAt = (x: number, label = "ping") =>
  ({
    from: "a",
    to: "b",
    label,
    x,
    y: 200,
    dx: 1,
    dy: 0,
    waits: null,
    progress: (x - 100) / 400,
    traveled: x - 100,
    remaining: 500 - x,
  }) as Mark;
const place = (marks: Mark[], text: Box[], isPaused: boolean) =>
  placePills(pen, marks, { text, lost: [], isPaused }, layout, () => true);
const clock = { x: 110, y: 150, width: 60, height: 100 };

test("a message passes behind a clock, but comes out from behind it when the run pauses", () => {
  expect(place([messageAt(130)], [clock], false)[0]).toMatchObject({ covered: true });
  expect(place([messageAt(130)], [clock], true)[0]!.pill!.x).toBeGreaterThanOrEqual(170);
});

test("a paused message without room for a pill still shows its envelope", () => {
  const wall = { ...clock, x: 220, width: 300 };
  const [mark] = place([messageAt(130)], [clock, wall], true);
  expect([mark!.pill, mark!.covered, mark!.x > 170]).toEqual([undefined, undefined, true]);
});

test("two messages that were sent together both get a pill", () => {
  const marks = place([messageAt(300, "Oslo"), messageAt(300, "Rome")], [], true);
  expect(marks.filter(({ pill }) => pill)).toHaveLength(2);
});

test("a message never slides past the one ahead of it", () => {
  expect(place([messageAt(130), messageAt(150)], [clock], true)[0]).toMatchObject({
    covered: true,
  });
});

test("a waiting message steps aside instead of covering text", () => {
  const badge = { x: 470, y: 190, width: 22, height: 22 };
  const waiting = { ...messageAt(480), waits: "node" } as const;
  const options = { text: [badge], lost: [], isPaused: true };
  const [mark] = placePills(pen, [waiting], options, layout, () => false);
  expect(mark!.covered).toBeUndefined();
  expect(boxesOverlap(boxAround(mark!, 26 * layout.scale, 26 * layout.scale), badge)).toBe(false);
});
