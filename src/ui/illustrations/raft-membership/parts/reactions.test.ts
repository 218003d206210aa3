import { expect, test } from "vitest";
import type { Council } from "../../../../lessons/raft-membership/illustrations.ts";
import { isSplit } from "./reactions.ts";

const council = (owner: string, voters: string, backers: string): Council => ({
  owner,
  age: null,
  voters: voters.split(" "),
  subject: "voted",
  backers: backers.split(" "),
  isBlocked: false,
});

test("a cluster is split only if two leaders have majorities that share no voter", () => {
  const old = council("b", "a b c", "a b");
  expect(isSplit({ councils: [old, council("c", "a b c d e", "c d e")] })).toBe(true);
  expect(isSplit({ councils: [old, council("c", "a b c d e", "b c d")] })).toBe(false);
  expect(isSplit({ councils: [old, council("c", "a b c d e", "c d")] })).toBe(false);
  expect(isSplit({ councils: [old, council("b", "c d e", "c d")] })).toBe(false);
});
