import { expect, it } from "vitest";
import { EMPTY_DESIGN } from "./design.ts";
import { applyEdit } from "./edit.ts";
import { phraseForNode, renameFor } from "./names.ts";

const design = [
  'add users users label="Fans"',
  'add api service instances=3 label="API"',
  'add db sql replicas=0 label="Orders"',
  'add hot cache label="Redis"',
  'add bus queue label="Event bus"',
].reduce((one, line) => applyEdit(one, line), EMPTY_DESIGN);

it("names nodes in any text, and components only in generated text", () => {
  const text = "db.operator tells api.3 that users → api → db.1 is slow.";
  expect(renameFor(design, "prose")(text)).toBe(
    "Orders operator tells API 3 that users → api → Orders is slow.",
  );
  expect(renameFor(design, "generated")(text)).toBe(
    "Orders operator tells API 3 that Fans → API → Orders is slow.",
  );
});

it("adds a noun only to a plural label", () => {
  const ids = ["users", "api", "api.2", "db.1", "hot", "bus", "gone.1"];
  expect(ids.map((id) => phraseForNode(design, id))).toEqual([
    "the Fans group",
    "API",
    "API 2",
    "the Orders database",
    "Redis",
    "Event bus",
    "gone.1",
  ]);
});
