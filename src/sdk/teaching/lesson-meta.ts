/** The catalog's information about a lesson. It is the default export of the lesson's `meta.ts`. */
export interface LessonMeta {
  /** The lesson's folder name, which is also used in URLs. */
  readonly id: string;
  readonly title: string;
  readonly chapter: string;
  /** One line on what the lesson teaches. */
  readonly summary: string;
  /** The IDs of the lessons to take first. */
  readonly prerequisites: readonly string[];
  /** Real systems that work this way. */
  readonly realWorld: readonly string[];
  /** How hard the ideas are for someone who has taken the prerequisites. A lesson is never easier than they are. */
  readonly difficulty: "beginner" | "intermediate" | "advanced";
}
