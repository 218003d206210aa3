/** Every guess of an import is a question with a default answer, which the user can correct. */

export interface Choice {
  readonly value: string;
  readonly label: string;
}

export interface Question {
  /** Identifies the question in `Corrections`. */
  readonly key: string;
  readonly topic: "box" | "group" | "arrow" | "addition";
  /** Plain text that names the box, group, or arrow. */
  readonly subject: string;
  /** The value of the current choice. */
  readonly answer: string;
  /** If there is only one choice, the answer follows from the answer to another question. */
  readonly choices: readonly Choice[];
  readonly reason: string;
  /** Whether the evidence is weak, so that the user should check the answer. */
  readonly unsure: boolean;
}

/** The user's answers by the key of the question. An answer that is no longer among the choices has no effect. */
export type Corrections = ReadonlyMap<string, string>;

export const CORRECTED = "You chose this.";
