/** A sequence of lessons for one goal, such as preparing for an exam. */
export interface LearningPath {
  readonly id: string;
  readonly title: string;
  /** Who the path is for and what they will get out of it. */
  readonly summary: string;
  readonly steps: readonly PathStep[];
}

/** One study session in a learning path. */
export interface PathStep {
  /** When the step happens or how long it takes: “Week 3” or “20 minutes.” */
  readonly when: string;
  readonly title: string;
  /** One sentence on what to focus on. */
  readonly text: string;
  /** Lesson IDs, in order. */
  readonly lessons: readonly string[];
  /** The IDs of the Sandbox's example designs that follow the lessons. */
  readonly examples?: readonly string[];
  /** The IDs of the Sandbox's challenges that end the step. */
  readonly challenges?: readonly string[];
}

/** One thing to do on a learning path. */
export interface Stop {
  readonly type: "lesson" | "example" | "challenge";
  readonly id: string;
}
