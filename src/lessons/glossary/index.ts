/** The glossary. Its terms and its code are loaded on first use. */
import type { Glossary } from "./lookup.ts";

export type { Glossary } from "./lookup.ts";
export type { Term } from "./term.ts";

let cached: Promise<Glossary> | null = null;

/** Loads the whole glossary and caches it. If the load fails, the next call tries again. */
export function glossary(): Promise<Glossary> {
  if (cached) return cached;
  const fetched = import("./terms-index.ts").then(({ wholeGlossary }) => wholeGlossary);
  fetched.catch(() => (cached = null));
  return (cached = fetched);
}
