import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { earlierDesigns, savedDesign, saveDesign } from "./saved-designs.ts";

const OWN = { designSource: null, isDesignCopy: false };
const NOTHING = new Set<string>();
const earlier = () => earlierDesigns().map(({ script }) => script);

beforeEach(() => {
  const items = new Map<string, string>();
  vi.stubGlobal("localStorage", {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, value: string) => items.set(key, value),
  });
});
afterEach(() => vi.unstubAllGlobals());

test("an edit overwrites its own last version, but keeps another tab’s", () => {
  saveDesign(OWN, "first", NOTHING);
  saveDesign(OWN, "this tab", new Set(["first"]));
  saveDesign(OWN, "other tab", new Set(["first"]));
  expect([savedDesign(OWN), ...earlier()]).toEqual(["other tab", "this tab"]);
});

test("any number of replaced copies leaves the user’s earlier designs alone", () => {
  saveDesign(OWN, "mine", NOTHING);
  saveDesign(OWN, "newer", NOTHING);
  for (let i = 0; i < 40; i++) saveDesign({ ...OWN, isDesignCopy: true }, `copy ${i}`, NOTHING);
  expect(earlier()).toHaveLength(13);
  expect(earlier()).toContain("mine");
});

test.each(["{", "7", "null", "[null]", '[{"script":1}]'])(
  "a damaged list, %s, counts as empty",
  (text) => {
    localStorage.setItem("netsplit.design.earlier", text);
    expect(earlier()).toEqual([]);
  },
);
