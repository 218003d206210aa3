import type { LessonScene, Highlight } from "../../../lessons/catalog/lesson-scenes.ts";

/** How the canvas shows a lesson's scene. */
export interface SceneView {
  readonly places: LessonScene["stage"];
  /** The positions that replace `places` on a phone, if the scene has any. */
  readonly phonePlaces?: LessonScene["phoneStage"];
  /** The directed links that carry messages in this run, such as `c1>n1`. The canvas hides a client's unused links. */
  readonly ways: ReadonlySet<string>;
  readonly light: Highlight | null;
  readonly rings: LessonScene["rings"];
  /** The scene's start and end, in simulated µs. */
  readonly span: { readonly from: number; readonly to: number };
  /** The time at which the current step or exercise starts, in simulated µs, or null if messages leave no trails. */
  readonly since: number | null;
  /** How long a finished message stays in an illustration, in simulated µs. By default, it stays for the whole step. */
  readonly linger?: number | null;
  /** For each run, the link directions that carry a message during the current step, or that the step highlights. */
  readonly busy?: readonly ReadonlySet<string>[] | undefined;
  /** Set during an exercise. It says whether the learner clicks links, changes their latencies, and draws a partition. */
  readonly exercise?: Readonly<Record<"picksLinks" | "showsConditions" | "takesLine", boolean>>;
  /** The ID of the event that solved the exercise. Only the messages that led to it leave trails. */
  readonly decisiveEvent?: number | undefined;
  /** The names of the figures beside the text. */
  readonly figures: readonly string[];
  /** The name of the figure that replaces the canvas, if there is one. */
  readonly shows: string | null;
  /** The figure that shares the stage with the nodes, if there is one. */
  readonly board?: LessonScene["board"];
  /** The IDs of the invariants whose violations are flagged on the stage. */
  readonly flags?: LessonScene["flags"];
  /** Whether the scene's run is a Sandbox design. */
  readonly isDesign?: boolean;
  /** Whether a click crashes a node and a drawn line partitions the network, as in the lab. */
  readonly direct?: boolean;
}

/** The nodes that the canvas shows, with their positions and their links. */
export type Cast = Pick<SceneView, "places" | "phonePlaces" | "ways">;

/** The lesson scene on the canvas. */
export interface SceneSlice {
  /** The current scene, or null in the lab. */
  readonly staged: SceneView | null;
  /** The nodes that take part in the Workshop's failing run, or null to show them all. */
  readonly cast: Cast | null;
}

export function initialScene(): SceneSlice {
  return { staged: null, cast: null };
}
