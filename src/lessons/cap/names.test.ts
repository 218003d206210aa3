import { expect, test } from "vitest";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { parseActions } from "../../sim/script.ts";
import { scenario } from "./scenario.ts";

const schema = scriptSchemaOf({ ...scenario, names: { ...scenario.names, n3: "Web 1" } });
const parse = (line: string) => parseActions(line, schema, 0);

test.each([
  ["crash alice", "crash c1"],
  ["cut WEB1-a", "cut n3-n1"],
  ["partition A fox | n3 Bob", "partition n1 n2 | n3 c2"],
  ["client Mia read x via Owl", "client c1 read x via n1"],
])("“%s” means “%s”", (typed, stored) => {
  expect(parse(typed)).toEqual(parse(stored));
});

test("a misspelled name gets the nearest suggestion", () => {
  expect(() => parse("crash Alcie")).toThrow("there is no node “Alcie”; did you mean “Alice”?");
  expect(() => parse("client Bbo read x")).toThrow("did you mean “Bob”?");
});

test("a name means nothing if its node is absent or of the wrong kind", () => {
  expect(() => parse("crash I")).toThrow("there is no node “I”");
  expect(() => parse("client Owl read x")).toThrow("there is no client “Owl”");
});
