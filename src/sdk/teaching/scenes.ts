/**
 * The compiled form of a lesson, which `tools/vite/lessons.ts` builds from `lesson.md`. A lesson is a sequence of
 * scenes. Each scene explains one idea with its own scripted run, and each of its beats plays part of that run and
 * then pauses.
 */
import type { NodeId } from "../../sim/behavior.ts";
import type { Micros } from "../../sim/time.ts";

/**
 * The figures available in every lesson: node state (`contents`), roles over time, the request timeline
 * (`operations`), and space-time diagrams labeled with timestamps (`spacetime`), letters (`events`), or the nodes'
 * local times (`clocks`).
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
  /** The question that the lesson answers. */
  readonly question: Html;
  readonly scenes: readonly LessonScene[];
  /** The key takeaways. */
  readonly remember: Html;
  readonly exam: readonly ExamQuestion[];
  /** A minute-by-minute plan for teaching the lesson in class. */
  readonly lecture: Html | null;
  /** The beats that the lecture plan lists (such as `2.3`), in lesson order. Without a plan, this lists every beat. */
  readonly playList: readonly string[];
}

export interface ExamQuestion {
  readonly question: Html;
  readonly answer: Html;
}

/** The run that a scene plays. */
export interface SceneRun {
  /** The run's whole script. */
  readonly script: string;
  /** The time at which playback starts, in simulated µs. */
  readonly opens: Micros;
}

export interface LessonScene extends SceneRun {
  readonly title: string;
  /** The playback speed in simulated seconds per wall second, unless a beat overrides it. */
  readonly pace: number;
  /** The nodes to show, positioned as fractions of the canvas. Null shows all nodes in the lab's layout. */
  readonly stage: readonly SceneNodePosition[] | null;
  /** The nodes whose timers are drawn as rings. */
  readonly rings: "all" | readonly NodeId[];
  /** The live figures to show: names from {@link FIGURES}, or the IDs of the scenario's metrics or plots. */
  readonly figures: readonly string[];
  /** The figure to show instead of the canvas, or null to show the canvas. */
  readonly shows: string | null;
  /** The scene's beats and questions, in order. */
  readonly parts: readonly ScenePart[];
  readonly turn: Exercise | null;
}

export interface SceneNodePosition {
  readonly id: NodeId;
  readonly x: number;
  readonly y: number;
}

export type ScenePart = Beat | Question;

/** One step of a scene, which plays part of the run and then pauses. */
export interface Beat {
  readonly type: "beat";
  /** What just happened, in one or two short sentences. */
  readonly caption: string;
  /** The run that the scene switches to at this beat, or null to continue the current run. */
  readonly run: SceneRun | null;
  readonly moves: readonly Move[];
  readonly light: Highlight | null;
  /** Overrides the scene's figures for this beat, unless it is null. */
  readonly figures: readonly string[] | null;
  /** Overrides the scene's `shows` for this beat. Null shows the canvas. */
  readonly shows?: string | null;
  readonly texts: Readonly<Partial<Record<Level, Html>>>;
}

export type Move =
  /** Plays until the given stop. If `pace` is null, the scene's speed applies. */
  | { readonly to: Stop; readonly pace: number | null }
  /** Pauses briefly so that the learner can take in the canvas. */
  | { readonly halt: true };

/** Where a move ends: at a fixed time, or at the next matching event. */
export type Stop =
  | { readonly at: Micros }
  | { readonly returns: NodeId }
  | { readonly becomes: string; readonly node: NodeId }
  | {
      readonly from: NodeId;
      readonly to: NodeId;
      readonly way: "leaves" | "half-way" | "arrives";
      /** If set, matches only messages whose label starts with this text. */
      readonly label: string | null;
    };

/** What to highlight. Everything else is dimmed. */
export interface Highlight {
  readonly nodes: readonly NodeId[];
  /**
   * The directed links to highlight along with their messages, as `n1>n2`. Links between highlighted nodes are
   * included too.
   */
  readonly ways: readonly string[];
  /** Whether to highlight messages only on the links that are listed explicitly. */
  readonly only: boolean;
}

/** Pauses playback and asks the learner to predict what happens next from what is on the screen. */
export interface Question {
  readonly type: "question";
  readonly ask: string;
  /** Any background that the question needs and the previous beat didn't give. */
  readonly text: Html;
  readonly answers: readonly Answer[];
}

export interface Answer {
  readonly text: string;
  readonly right: boolean;
  readonly reply: Html;
}

/** A goal for the learner, defined by the events that must or must not occur in the run. */
export interface Task {
  /** The run's script up to the point where the learner takes over. */
  readonly script: string;
  /** The allowed interventions, as abbreviated script lines: `cut`, `set r`, `client read`. */
  readonly tools: readonly string[];
  /** The events that must all occur. */
  readonly goals: readonly TaskEvent[];
  /** Conditions on the parameters that must also hold, such as `r + w > n`. */
  readonly where: readonly string[];
  /** The events that must not occur before `until`. */
  readonly never: readonly TaskEvent[];
  /** The time that the run must reach without failing, in simulated µs. Null if meeting the goals is enough. */
  readonly until: Micros | null;
  /** The time at which an unfinished attempt fails, in simulated µs. */
  readonly ends: Micros;
  /** The time of the solution's last intervention, in simulated µs. */
  readonly acts: Micros;
  /** The playback speed in simulated seconds per wall second, or null for the default. */
  readonly pace: number | null;
  /** The script lines of a solution. */
  readonly solution: readonly string[];
}

/** An event to match, written as the CLI prints it: `c2 RETURNS read: ok, value Rome`. */
export interface TaskEvent {
  /** Events before this time are ignored, in simulated µs. */
  readonly after: Micros;
  /** The events to match, in order. There is usually just one. */
  readonly events: readonly string[];
}

/** A hands-on task at the end of a scene, with its text. */
export interface Exercise extends Task {
  readonly title: string;
  readonly task: Html;
  /** The explanation shown after the learner solves it. */
  readonly done: Html;
  /** The figures to show next to the exercise. Defaults to the figure that the scene shows instead of the canvas. */
  readonly figures?: readonly string[];
}
