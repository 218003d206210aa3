import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import { scenario } from "../../../../lessons/crdt/scenario.ts";
import { figureOf, play } from "../../../../lessons/testing/play.ts";
import type { Party } from "../../../../protocols/crdt/party.ts";
import { placementOf } from "./placement.ts";

test.each([
  ["h", "Both “h” and “a” point to “c.”\nn2:4 beats n1:2, so “h” goes first."],
  ["s", "Only “s” points to “t,”\nso it goes right there."],
])("the picture explains where the %s of “chats” landed", (letter, reason) => {
  const run = play(scenario, "6-concurrent-edits.txt", 4.2);
  const { items } = (figureOf(run, "typing") as Illustration<Party>).facts.replicas[0]!.copy;
  expect(
    placementOf(
      items,
      items.find(({ text }) => text === letter)!,
    ).reason,
  ).toBe(reason);
});
