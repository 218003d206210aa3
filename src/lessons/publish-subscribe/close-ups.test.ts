/** Tests what the close-ups show at the decisive moments of the lesson's runs. */
import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const figureAt = (run: string, seconds: number, id: string) =>
  figureOf(play(scenario, `${run}.txt`, seconds), id);

test.each([
  ["4-commit-first", { text: "Commit", severity: "good" }, "no coupon"],
  ["4-crash", { text: "Send", state: "open" }, "1 coupon"],
])("in %s, the crashed mailer's first step is %o, and Ann has %s", (run, first, stamp) => {
  expect(figureAt(run, 6.2, "steps")).toMatchObject({
    rows: [{ cards: [{ tokens: [first, { state: "open" }], stamp: "crashed" }, {}, { stamp }] }],
  });
});

test("after the pause, only Ann has two coupons", () => {
  const cards = [{ title: "Ann", stamp: "2 coupons" }, { stamp: "1 coupon" }];
  expect(figureAt("5-pause", 8, "inboxes")).toMatchObject({ rows: [{ cards }] });
});

test("the mailer that was paused has an old generation", () => {
  expect(figureAt("5-pause", 7.55, "generations")).toMatchObject({
    rows: [{ cards: [{ title: "c1" }, { link: { sign: "≠" } }, { title: "c2", stamp: "owner" }] }],
  });
});

test.each([
  ["8-three-eager", "stalled"],
  ["8-three-cooperative", "reading"],
])("in %s, the healthy partitions are %s", (run, stamp) => {
  expect(figureAt(run, 17.5, "owners")).toMatchObject({
    rows: [{ cards: [{ stamp: "stalled" }, { stamp }, { stamp }] }],
  });
});

test.each([
  ["9-acks-leader", "lost"],
  ["9-acks-all", "confirmed"],
])("in %s, the bike ends up %s", (run, stamp) => {
  expect(figureAt(run, 8.5, "copies")).toMatchObject({
    rows: [{ cards: [{ title: "Book" }, { title: "Bike", stamp }] }],
  });
});

test("a lone order waits 2.3 s for its batch", () => {
  expect(figureAt("6-one-event", 2.75, "batch")).toMatchObject({
    below: expect.stringContaining("2.3 s"),
  });
});

test("a table of IDs would skip only the repeated order", () => {
  expect(figureAt("5-pause", 8, "saved-ids")).toMatchObject({
    rows: ["$20", "$20", "skip"].map((value) => ({ cards: [{}, {}, { value }] })),
  });
});

test("an order that only the leader has is past the high watermark", () => {
  expect(figureAt("9-acks-leader", 3.55, "watermark")).toMatchObject({
    rows: [{ cards: [{ title: "Book" }, { title: "Watermark" }, { title: "Bike" }] }],
  });
});
