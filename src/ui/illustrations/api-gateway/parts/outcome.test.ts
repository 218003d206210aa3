import { expect, test } from "vitest";
import { isBreached, isBuried, remarkOn } from "./outcome.ts";

const after = (client: string, status: string) => ({
  visits: { [client]: { status, path: "films", apiKey: "1234" } },
  booths: [],
});

test("a service stays buried while the queue that made Alice time out drains", () => {
  expect(isBuried({ waiting: 47 }, after("alice", "504"))).toBe(true);
  expect(isBuried({ waiting: 47 }, after("alice", "200"))).toBe(false);
  expect(isBuried({ waiting: 0 }, after("alice", "504"))).toBe(false);
});

test("the gateway fails if it serves Eve or lets Alice time out, but not if it rejects Eve", () => {
  expect(isBreached(after("eve", "200"))).toBe(true);
  expect(isBreached(after("alice", "504"))).toBe(true);
  expect(isBreached(after("eve", "401"))).toBe(false);
});

test("a paying Bot that gets rejected is a lost customer, not a foiled attacker", () => {
  const facts = {
    booths: [{ waiting: 0 }, { waiting: 0 }],
    gates: [{ id: "g1", forwarded: 25, isShut: true, left: {} }],
    limit: 25,
    limiter: "window",
    visits: {},
    throttled: 129,
  };
  expect(remarkOn(facts, false)).toBe("Foiled!");
  expect(remarkOn(facts, true)).toBe("But I’ll pay!");
});
