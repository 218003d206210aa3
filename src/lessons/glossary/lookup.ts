import type { Term } from "./term.ts";

/** A searchable collection of terms. */
export class Glossary {
  readonly terms: readonly Term[];
  readonly #byName = new Map<string, Term>();

  constructor(terms: readonly Term[]) {
    this.terms = terms;
    for (const term of terms)
      for (const name of [...(term.also ?? []), term.term]) this.#byName.set(slugify(name), term);
    for (const term of terms) this.#byName.set(term.id, term);
  }

  /** Returns the term with this ID, name, or alias, or null if there is none. */
  find(name: string): Term | null {
    return this.#byName.get(slugify(name)) ?? null;
  }

  /** Returns the terms related to `term`, regardless of which side declares the relation. */
  related(term: Term): readonly Term[] {
    return this.terms.filter(
      (other) =>
        other !== term && (term.related?.includes(other.id) || other.related?.includes(term.id)),
    );
  }

  /** Returns the groups in order of first appearance, each with its terms sorted alphabetically. */
  groups(): readonly { readonly about: string; readonly terms: readonly Term[] }[] {
    return [...new Set(this.terms.map(({ about }) => about))].map((about) => ({
      about,
      terms: this.terms
        .filter((term) => term.about === about)
        .toSorted((a, b) => a.term.localeCompare(b.term, "en", { sensitivity: "base" })),
    }));
  }

  /** Returns the terms whose names or definitions contain every word of the query. Name matches come first. */
  search(words: string): readonly Term[] {
    const wanted = words.toLowerCase().split(/\s+/).filter(Boolean);
    const has = (text: string) => wanted.every((word) => text.toLowerCase().includes(word));
    const name = ({ term, also = [] }: Term) => [term, ...also].join(" ");
    const named = this.terms.filter((term) => has(name(term)));
    const described = this.terms.filter(
      (term) => !named.includes(term) && has(`${name(term)} ${term.eli5} ${term.expert}`),
    );
    return [...named, ...described];
  }
}

/** Converts a name to the slug that links use. */
function slugify(name: string): string {
  return name
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, "-")
    .replace(/^-|-$/g, "");
}
