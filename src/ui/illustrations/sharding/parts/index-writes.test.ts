import { expect, test } from "vitest";
import type { Indexes } from "../../../../protocols/sharding/depot.ts";
import { afterWrites, dinnerIn } from "./index-writes.ts";

const counter = (id: string) => ({ id, size: 1, ranges: [], rows: [] });

const facts: Indexes = {
  city: "Rome",
  destination: "Lima",
  counters: [
    { ...counter("s1"), list: { city: "Lima", keys: [] } },
    {
      ...counter("s2"),
      rows: [{ key: "420", city: "Rome", standing: "served" }],
      list: { city: "Oslo", keys: [] },
    },
    { ...counter("s3"), list: { city: "Rome", keys: ["420"] } },
    { ...counter("s4"), list: null },
  ],
};

test.each([
  [[], "My dinner is in Rome!", false, false],
  [["s2", "s4"], "My dinner is in Rome!", false, false],
  [["s2", "s3"], "I’m not on any list!", false, false],
  [["s1", "s2"], "I’m in two cities?", true, false],
  [["s1", "s3", "s4"], "My row is still wrong!", true, false],
  [["s3", "s1", "s2"], "Everyone agrees. Yum!", true, true],
])("after writes to %j, the panda says “%s”", (told, text, isFed, isConsistent) => {
  const counters = afterWrites(facts, told);
  expect(dinnerIn({ ...facts, counters })).toEqual({ text, isFed, isConsistent });
});
