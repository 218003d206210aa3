import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it, test } from "vitest";
import { lessons } from "../catalog/lessons.ts";
import { termsOfLessons } from "../catalog/term-uses.ts";
import { Glossary, glossary, type Term } from "./index.ts";

/** All words: those that lessons share, then those that stand in a lesson's own folder. */
const terms = Object.values({
  ...import.meta.glob<readonly Term[]>("./terms.ts", { import: "terms", eager: true }),
  ...import.meta.glob<readonly Term[]>("/src/lessons/*/glossary.ts", {
    import: "terms",
    eager: true,
  }),
}).flat();
const words = new Glossary(terms);
const scenarios = new URL("../", import.meta.url);

/** Every text of every lesson read as the authors wrote it. */
const texts = readdirSync(scenarios, { recursive: true, encoding: "utf8" })
  .filter((path) => /^[\w-]+\/(reference\.mdx|glossary\.ts|text\.ts|lesson\.md)$/.test(path))
  .map((path) => [path, readFileSync(new URL(path, scenarios), "utf8")] as const);

const marked = texts.flatMap(([path, text]) =>
  [...text.matchAll(/\]\(term:([^)]*)\)/g)].map((match) => ({ path, term: match[1]! })),
);

describe("the glossary", () => {
  it("explains every word that a text marks", () => {
    expect(marked.length).toBeGreaterThan(100);
    for (const { path, term } of marked)
      expect(words.find(term)?.id, `${path}: ${term}`).toBe(term);
  });

  it("explains every word that a lab guide marks", () => {
    const guides = readdirSync(scenarios, { recursive: true, encoding: "utf8" }).filter((path) =>
      path.endsWith("/lab.ts"),
    );
    expect(guides).toHaveLength(lessons.length);
    for (const path of guides)
      for (const [, term] of readFileSync(new URL(path, scenarios), "utf8").matchAll(
        /\]\(term:([^)]*)\)/g,
      ))
        expect(words.find(term!)?.id, path).toBe(term);
  });

  it("has relations that lead somewhere, and lead back", () => {
    for (const term of terms) {
      for (const id of term.related ?? []) {
        const other = terms.find((candidate) => candidate.id === id);
        expect(other, `${term.id} → ${id}`).toBeDefined();
        expect(words.related(other!)).toContain(term);
      }
      expect(words.related(term), `${term.id} stands alone`).not.toEqual([]);
    }
  });

  it("has no word that no text uses", () => {
    const marks = new Set(marked.map(({ term }) => term));
    const all = texts.map(([, text]) => text.toLowerCase()).join("\n");
    const unused = terms.filter(
      ({ id, term, also = [] }) =>
        !marks.has(id) && ![term, ...also].some((name) => all.includes(name.toLowerCase())),
    );
    expect(unused.map(({ id }) => id)).toEqual([]);
  });

  it("knows which lessons use a word, as the build gathers it", () => {
    for (const { id } of lessons) {
      const own = marked.filter(({ path }) => path.startsWith(`${id}/`) && /\.mdx?$/.test(path));
      expect([...(termsOfLessons.get(id) ?? [])].toSorted()).toEqual(
        [...new Set(own.map(({ term }) => term))].toSorted(),
      );
      expect(own.length, id).toBeGreaterThan(0);
    }
  });

  it("finds a word by its id, its name and its other names, however written", () => {
    for (const name of ["majority", "quorum", "Quorum", "QUORUM"])
      expect(words.find(name)?.id).toBe("majority");
    expect(words.find("no-op")?.id).toBe("empty-entry");
    expect(words.find("gibberish")).toBeNull();
    expect(words.find("")).toBeNull();
  });

  it("is searched by all words, names first", () => {
    expect(words.search("lease")[0]?.id).toBe("lease");
    expect(words.search("quorum").map(({ id }) => id)).toContain("majority");
    expect(words.search("zebra")).toEqual([]);
  });

  it("is fetched whole", async () => {
    expect((await glossary()).terms).toEqual(terms);
  });

  it("says each word in a sentence at both levels, under one id", () => {
    expect(new Set(terms.map(({ id }) => id)).size).toBe(terms.length);
    for (const { id, about, eli5, expert, term } of terms) {
      expect(id).toMatch(/^[a-z0-9]+(-[a-z0-9]+)*$/);
      for (const text of [term, about]) expect(text.trim(), id).not.toBe("");
      for (const text of [eli5, expert]) expect(text, id).toMatch(/[.?!”“)]$/);
      expect(eli5).not.toBe(expert);
    }
  });

  it("has no name that means two things", () => {
    const names = terms.flatMap(({ term, also = [] }) =>
      [term, ...also].map((name) => name.toLowerCase()),
    );
    expect(names.filter((name, i) => names.indexOf(name) !== i)).toEqual([]);
  });
});

test("a text marks a word once", () => {
  for (const [path, text] of texts) {
    const own = [...text.matchAll(/\]\(term:([^)]*)\)/g)].map((match) => match[1]);
    expect(own.length, path).toBe(new Set(own).size);
  }
});
