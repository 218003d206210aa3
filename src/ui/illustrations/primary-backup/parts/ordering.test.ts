import { expect, test } from "vitest";
import { isAgreed, logsOf, SERVERS } from "./ordering.ts";

test("a server logs its own upload first", () => {
  expect(logsOf([0, 2])[0]).toEqual(["Puppy", "Wedding", "Beach"]);
  expect(logsOf([0, 2])[2]).toEqual(["Puppy", "Beach", "Wedding"]);
});

test("the logs agree only if one server takes both uploads", () => {
  for (const alice of SERVERS.keys())
    for (const bob of SERVERS.keys()) expect(isAgreed(logsOf([alice, bob]))).toBe(alice === bob);
});
