/** Tests when the finished menus appear on the manager's table. */
import { expect, test } from "vitest";
import { countMenus } from "./menus.ts";

test("the manager has no menu while its report is lost", () => {
  expect(countMenus(1, null)).toBe(0);
  expect(countMenus(1, "working")).toBe(0);
  expect(countMenus(1, "completed")).toBe(1);
});

test("a job that was done twice shows both menus", () => {
  expect(countMenus(2, "working")).toBe(2);
});
