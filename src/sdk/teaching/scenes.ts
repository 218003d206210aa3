/**
 * A lesson as a sequence of scenes. Each scene has one idea and a quiet run of its own; its beats play a stretch of that run and
 * stop at what matters. Written as `lesson.md`, read by `tools/vite/lessons.ts`.
 */
import type { NodeId } from "../../sim/behavior.ts";
import type { Micros } from "../../sim/time.ts";

/**
 * Figures that every lesson has: what each node holds, who had which role when, what clients asked; and a space–time diagram with
 * timestamps, with letters, or with what the nodes' own clocks show.
 */
export const FIGURES = [
  "contents",
  "roles",
  "operations",
  "spacetime",
  "events",
  "clocks",
] as const;

/** The explanation level. One choice applies to the whole site. */
export type Level = "five" | "student" | "expert";

/** A piece of text that the build has turned into HTML. */
export type Html = string;

export interface SceneLesson {
  readonly title: string;
  /** What the lesson answers. */
  readonly question: Html;
  readonly scenes: readonly LessonScene[];
  /** What should be left in a reader's head. */
  readonly remember: Html;
  readonly exam: readonly ExamQuestion[];
  /** How to play it before a class, minute by minute. */
  readonly lecture: Html | null;
  /** The beats that the lecture's table names, as `2.3`, in the lesson's order; all of them where there is no table. */
  readonly playList: readonly string[];
}

export interface ExamQuestion {
  readonly question: Html;
  readonly answer: Html;
}

/** What a scene plays. */
export interface SceneRun {
  /** The run's whole script. */
  readonly script: string;
  /** Where it opens, in simulated µs. */
  readonly opens: Micros;
}

export interface LessonScene extends SceneRun {
  readonly title: string;
  /** Simulated seconds a wall second, where a beat does not say otherwise. */
  readonly pace: number;
  /** The nodes that have a role, with their places as shares of the stage; null for all, where the laboratory has them. */
  readonly stage: readonly ScenePlace[] | null;
  /** The nodes whose timers are drawn as rings. */
  readonly rings: "all" | readonly NodeId[];
  /** The pictures of its idea that are drawn live: names of {@link FIGURES}, or ids of the scenario’s meters or of their plots. */
  readonly figures: readonly string[];
  /** The one that stands in the stage's place; null: the stage does. */
  readonly shows: string | null;
  /** What happens, one after the other. */
  readonly parts: readonly ScenePart[];
  readonly turn: Exercise | null;
}

export interface ScenePlace {
  readonly id: NodeId;
  readonly x: number;
  readonly y: number;
}

export type ScenePart = Beat | Question;

/** Plays a stretch of the run, and stops. */
export interface Beat {
  readonly type: "beat";
  /** What has happened, in one or two short sentences. */
  readonly caption: string;
  /** From here on the scene plays this run; null: it goes on with the one it has. */
  readonly run: SceneRun | null;
  readonly moves: readonly Move[];
  readonly light: Light | null;
  /** What is drawn here, where it is not the scene's. */
  readonly figures: readonly string[] | null;
  /** What stands in the stage's place here, where it is not what the scene shows; null: the stage. */
  readonly shows?: string | null;
  readonly texts: Readonly<Partial<Record<Level, Html>>>;
}

export type Move =
  /** Plays on until then. `pace` null: the scene's. */
  | { readonly to: Stop; readonly pace: number | null }
  /** Stands still for a moment, so that one can look. */
  | { readonly halt: true };

/** Where a move ends: at a time, or at the next event of this kind. */
export type Stop =
  | { readonly at: Micros }
  | { readonly returns: NodeId }
  | { readonly becomes: string; readonly node: NodeId }
  | {
      readonly from: NodeId;
      readonly to: NodeId;
      readonly way: "leaves" | "half-way" | "arrives";
      /** Only a message whose label begins so. */
      readonly label: string | null;
    };

/** What is lit; all else is faint. */
export interface Light {
  readonly nodes: readonly NodeId[];
  /** Ways and what is on them, as `n1>n2`. Those between two lit nodes are lit, too. */
  readonly ways: readonly string[];
  /** Messages are lit on the named ways alone. */
  readonly only: boolean;
}

/** Asks what comes next, while the stage stands still. The answer follows from what can be seen. */
export interface Question {
  readonly type: "question";
  readonly ask: string;
  /** What one needs to know, where the beat before has not said it. */
  readonly text: Html;
  readonly answers: readonly Answer[];
}

export interface Answer {
  readonly text: string;
  readonly right: boolean;
  readonly reply: Html;
}

/** What is to be brought about in a run, told by what happens in it. */
export interface Task {
  /** The run's script up to where it opens. */
  readonly script: string;
  /** What hands may do, as lines of script begin: `cut`, `set r`, `client read`. */
  readonly tools: readonly string[];
  /** All of these happen. */
  readonly goals: readonly TaskEvent[];
  /** And these settings hold when they have: `r + w > n`. */
  readonly where: readonly string[];
  /** None of these happens until `until`. */
  readonly never: readonly TaskEvent[];
  /** So long the run has to go well, in simulated µs; null where the goals alone decide. */
  readonly until: Micros | null;
  /** When it has come to nothing if it is not done, in simulated µs. */
  readonly ends: Micros;
  /** When the solution does its last thing, in simulated µs. */
  readonly acts: Micros;
  /** Simulated seconds a wall second; null for the usual. */
  readonly pace: number | null;
  /** Lines of script that do it. */
  readonly solution: readonly string[];
}

/** Something that happens, as the terminal prints events: `c2 RETURNS read: ok, value Rome`. */
export interface TaskEvent {
  /** Earlier ones do not count, in simulated µs. */
  readonly after: Micros;
  /** One after the other; mostly there is one. */
  readonly events: readonly string[];
}

/** A small task for the reader's own hands, with the tools that it takes. */
export interface Exercise extends Task {
  readonly title: string;
  readonly task: Html;
  /** What it shows, once it is done. */
  readonly done: Html;
  /** The pictures that stand beside it; by default what the scene shows in the stage's place. */
  readonly figures?: readonly string[];
}
