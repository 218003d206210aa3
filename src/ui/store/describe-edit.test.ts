import { expect, it } from "vitest";
import { STARTER_DESIGN } from "../../sandbox/content/starter.ts";
import { describeEdit } from "./describe-edit.ts";
import { designIn } from "./design-scripts.ts";

it.each([
  ['add db sql label="Database"; wire api db', "adding Database"],
  ["remove lb", "deleting Balancer"],
  ["unwire lb api", "deleting the wire from Balancer to API"],
  ["set api.instances 3", "a change to API"],
  ["set api>db.retries 1", "a change to the wire from API to Database"],
  ["crash api.1", "crash api.1"],
  ["the restart", "the restart"],
])("describes %s", (change, words) => {
  expect(describeEdit(change, [undefined, designIn(STARTER_DESIGN)])).toBe(words);
});
