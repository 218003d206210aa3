/** A glossary entry, with both an everyday and a technical definition. */
export interface Term {
  /** The ID used in links (`term:majority`, `#/glossary/majority`). */
  readonly id: string;
  readonly term: string;
  /** Synonyms, which also work in searches and links. */
  readonly also?: readonly string[];
  /** The heading that the term is grouped under. */
  readonly about: string;
  /** The definition in everyday language. */
  readonly eli5: string;
  /** The technical definition. */
  readonly expert: string;
  /** The IDs of related terms. The relation is symmetric, so only one side has to list it. */
  readonly related?: readonly string[];
}
