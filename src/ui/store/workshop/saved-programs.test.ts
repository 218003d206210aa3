import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { readSettings } from "./free-play.ts";
import { earlierPrograms, isReplacedBy, savedProgram, saveProgram } from "./saved-programs.ts";

const OWN = { challenge: "echo", isShared: false };
const version = (text: string) => ({
  program: { main: "main.js", files: { "main.js": text } },
  settings: readSettings(null),
});
const earlierTexts = () => earlierPrograms().map(({ program }) => program.files["main.js"]);

let stored: Map<string, string>;
beforeEach(() => {
  stored = new Map();
  vi.stubGlobal("localStorage", {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: (key: string, value: string) => stored.set(key, value),
  });
});
afterEach(() => void vi.unstubAllGlobals());

test("typing overwrites the edited version, but keeps what another tab saved", () => {
  saveProgram(OWN, version("a"), null);
  saveProgram(OWN, version("ab"), version("a").program);
  expect(earlierTexts()).toEqual([]);
  saveProgram(OWN, version("ac"), version("a").program);
  expect(earlierTexts()).toEqual(["ab"]);
});

test("a tab learns that another one has replaced its code, but not that it has continued it", () => {
  const event = { key: "netsplit.program.own.echo" };
  saveProgram(OWN, version("a"), null);
  saveProgram(OWN, version("ab"), version("a").program);
  expect(isReplacedBy(event, OWN, version("a").program)).toBe(false);
  saveProgram(OWN, version("ac"), version("a").program);
  expect(isReplacedBy(event, OWN, version("ab").program)).toBe(true);
  expect(isReplacedBy({ key: "other" }, OWN, version("ab").program)).toBe(false);
});

test("shared code can't push out the user's own versions", () => {
  for (const text of ["old", "new"]) saveProgram(OWN, version(text), null);
  for (let i = 0; i < 40; i++) saveProgram({ ...OWN, isShared: true }, version(`${i}`), null);
  expect(savedProgram(OWN)).toEqual(version("new"));
  expect(earlierTexts()).toContain("old");
});

test.each(["{", "7", '{"program":{"main":"a.js","files":{}}}'])(
  "%s in storage is ignored",
  (text) => {
    for (const key of ["own.echo", "earlier"]) stored.set(`netsplit.program.${key}`, text);
    expect([savedProgram(OWN), earlierPrograms()]).toEqual([null, []]);
  },
);

test("without storage, the code lasts until the page is closed", () => {
  vi.stubGlobal("localStorage", undefined);
  const home = { challenge: null, isShared: false };
  expect(saveProgram(home, version("a"), null)).toBe(false);
  expect(savedProgram(home)).toEqual(version("a"));
});
