/** What the words in the texts mean: fetched when somebody first asks. */
import type { Term } from "./term.ts";

export type { Term } from "./term.ts";

/** The words that all lessons share stand here; what only one needs may stand in its own folder. */
const found = {
  ...import.meta.glob<readonly Term[]>("./terms.ts", { import: "terms" }),
  ...import.meta.glob<readonly Term[]>("/src/lessons/*/glossary.ts", { import: "terms" }),
};

/** A glossary that can be asked. */
export class Glossary {
  readonly terms: readonly Term[];
  readonly #byName = new Map<string, Term>();

  constructor(terms: readonly Term[]) {
    this.terms = terms;
    for (const term of terms)
      for (const name of [...(term.also ?? []), term.term]) this.#byName.set(idOf(name), term);
    for (const term of terms) this.#byName.set(term.id, term);
  }

  /** The term of this id or of this other name; null when there is none. */
  find(name: string): Term | null {
    return this.#byName.get(idOf(name)) ?? null;
  }

  /** The terms that are close to one, whichever of the two says so. */
  related(term: Term): readonly Term[] {
    return this.terms.filter(
      (other) =>
        other !== term && (term.related?.includes(other.id) || other.related?.includes(term.id)),
    );
  }

  /** Groups in their order, each with its terms in alphabetical order. */
  groups(): readonly { readonly about: string; readonly terms: readonly Term[] }[] {
    return [...new Set(this.terms.map(({ about }) => about))].map((about) => ({
      about,
      terms: this.terms
        .filter((term) => term.about === about)
        .toSorted((a, b) => a.term.localeCompare(b.term, "en", { sensitivity: "base" })),
    }));
  }

  /** The terms in which all of these words occur, those in whose name they occur first. */
  search(words: string): readonly Term[] {
    const wanted = words.toLowerCase().split(/\s+/).filter(Boolean);
    const has = (text: string) => wanted.every((word) => text.toLowerCase().includes(word));
    const name = ({ term, also = [] }: Term) => [term, ...also].join(" ");
    const named = this.terms.filter((term) => has(name(term)));
    const told = this.terms.filter(
      (term) => !named.includes(term) && has(`${name(term)} ${term.eli5} ${term.expert}`),
    );
    return [...named, ...told];
  }
}

/** A name as links write it. */
function idOf(name: string): string {
  return name
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, "-")
    .replace(/^-|-$/g, "");
}

let asked: Promise<Glossary> | null = null;

/** The whole glossary, fetched once. */
export function glossary(): Promise<Glossary> {
  if (asked) return asked;
  const fetched = Promise.all(Object.values(found).map((load) => load())).then(
    (terms) => new Glossary(terms.flat()),
  );
  fetched.catch(() => (asked = null));
  return (asked = fetched);
}
