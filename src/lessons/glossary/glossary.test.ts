import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it, test } from "vitest";
import { lessons } from "../catalog/lessons.ts";
import { termsByLesson } from "../catalog/term-uses.ts";
import { Glossary } from "./lookup.ts";
import { glossary, type Term } from "./index.ts";

/** All terms: the shared ones, followed by those defined in individual lesson folders. */
const terms = Object.values({
  ...import.meta.glob<readonly Term[]>("./terms.ts", { import: "terms", eager: true }),
  ...import.meta.glob<readonly Term[]>("/src/lessons/*/glossary.ts", {
    import: "terms",
    eager: true,
  }),
}).flat();
const words = new Glossary(terms);
const scenarios = new URL("../", import.meta.url);

/** The path and source text of every lesson file that can link to a term. */
const texts = readdirSync(scenarios, { recursive: true, encoding: "utf8" })
  .filter((path) => /^[\w-]+\/(reference\.mdx|glossary\.ts|text\.ts|lesson\.md)$/.test(path))
  .map((path) => [path, readFileSync(new URL(path, scenarios), "utf8")] as const);

const marked = texts.flatMap(([path, text]) =>
  [...text.matchAll(/\]\(term:([^)]*)\)/g)].map((match) => ({ path, term: match[1]! })),
);

describe("the glossary", () => {
  it("defines every term that lesson text links to", () => {
    expect(marked.length).toBeGreaterThan(100);
    for (const { path, term } of marked)
      expect(words.find(term)?.id, `${path}: ${term}`).toBe(term);
  });

  it("defines every term that a lab guide links to", () => {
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

  it("relates each term to existing terms, in both directions", () => {
    for (const term of terms) {
      for (const id of term.related ?? []) {
        const other = terms.find((candidate) => candidate.id === id);
        expect(other, `${term.id} → ${id}`).toBeDefined();
        expect(words.related(other!)).toContain(term);
      }
      expect(words.related(term), `${term.id} has no related terms`).not.toEqual([]);
    }
  });

  it("has no unused terms", () => {
    const marks = new Set(marked.map(({ term }) => term));
    const all = texts.map(([, text]) => text.toLowerCase()).join("\n");
    const unused = terms.filter(
      ({ id, term, also = [] }) =>
        !marks.has(id) && ![term, ...also].some((name) => all.includes(name.toLowerCase())),
    );
    expect(unused.map(({ id }) => id)).toEqual([]);
  });

  it("matches the build's list of the terms that each lesson uses", () => {
    for (const { id } of lessons) {
      const own = marked.filter(({ path }) => path.startsWith(`${id}/`) && /\.mdx?$/.test(path));
      expect([...(termsByLesson.get(id) ?? [])].toSorted()).toEqual(
        [...new Set(own.map(({ term }) => term))].toSorted(),
      );
      expect(own.length, id).toBeGreaterThan(0);
    }
  });

  it("finds a term by ID, name, or alias, ignoring case", () => {
    for (const name of ["majority", "quorum", "Quorum", "QUORUM"])
      expect(words.find(name)?.id).toBe("majority");
    expect(words.find("no-op")?.id).toBe("empty-entry");
    expect(words.find("gibberish")).toBeNull();
    expect(words.find("")).toBeNull();
  });

  it("searches for all query words and ranks name matches first", () => {
    expect(words.search("lease")[0]?.id).toBe("lease");
    expect(words.search("quorum").map(({ id }) => id)).toContain("majority");
    expect(words.search("zebra")).toEqual([]);
  });

  it("loads every term", async () => {
    expect((await glossary()).terms).toEqual(terms);
  });

  it("gives each term a unique ID and a full sentence at both levels", () => {
    expect(new Set(terms.map(({ id }) => id)).size).toBe(terms.length);
    for (const { id, about, eli5, expert, term } of terms) {
      expect(id).toMatch(/^[a-z0-9]+(-[a-z0-9]+)*$/);
      for (const text of [term, about]) expect(text.trim(), id).not.toBe("");
      for (const text of [eli5, expert]) expect(text, id).toMatch(/[.?!”“)]$/);
      expect(eli5).not.toBe(expert);
    }
  });

  it("never uses the same name for two terms", () => {
    const names = terms.flatMap(({ term, also = [] }) =>
      [term, ...also].map((name) => name.toLowerCase()),
    );
    expect(names.filter((name, i) => names.indexOf(name) !== i)).toEqual([]);
  });
});

test("a file links to each term at most once", () => {
  for (const [path, text] of texts) {
    const own = [...text.matchAll(/\]\(term:([^)]*)\)/g)].map((match) => match[1]);
    expect(own.length, path).toBe(new Set(own).size);
  }
});
