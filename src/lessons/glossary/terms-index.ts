/** Collects every term in one chunk. Shared terms are in `terms.ts`, and a lesson's own are in its `glossary.ts`. */
import { Glossary } from "./lookup.ts";
import type { Term } from "./term.ts";
import { terms } from "./terms.ts";

const found = import.meta.glob<readonly Term[]>("/src/lessons/*/glossary.ts", {
  import: "terms",
  eager: true,
});

export const wholeGlossary = new Glossary([...terms, ...Object.values(found).flat()]);
