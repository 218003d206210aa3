import { lessonLoader } from "./lesson-loader.ts";
import type { DesignHome, DesignSource } from "./slices/sandbox.ts";

/** The path of the Sandbox, `#/sandbox`, which is also the ID of its scenario. */
export const SANDBOX = "sandbox";

/** The path of the Workshop, `#/workshop`, and of one of its challenges, `#/workshop/echo`. It's also its scenario's ID. */
export const WORKSHOP = "workshop";

/** The path of the consistency checker: `#/check`. */
export const CHECK = "check";

/** The path of the instructor's page, `#/teach`, and of one of its sections, `#/teach/assignments`. */
const TEACH = "teach";

/** The path of the practice page, `#/practice`, and of one problem, `#/practice/timestamps?seed=7`. */
const PRACTICE = "practice";

/** The path of a lecture's outline: `#/lecture?lecture=…`. */
const LECTURE = "lecture";

/** The path of the drawing kit's gallery: `#/kit`. */
const KIT = "kit";
/** The path of the glossary, `#/glossary`, and of a single term, `#/glossary/quorum`. */
export const GLOSSARY = "glossary";
/** The path of a lesson's teaching notes, `#/cap/sheet`, and of the version for students, `#/cap/handout`. */
const SHEET = "sheet";
const HANDOUT = "handout";
/** The path of the lesson editor: `#/cap/edit`. */
const EDIT = "edit";
/** The path of a lesson's reference article, `#/cap/reference`, and of one section, `#/cap/reference/the-model`. */
const REFERENCE = "reference";
/** A lesson's lab: `#/quorum/lab`. Older links say `#/quorum/laboratory`. */
const LAB = "lab";
const LAB_SUFFIX = /\/lab(oratory)?$/;
/** A lesson's recording of a real system: `#/raft-election/recordings/etcd-leader-cut`. */
const RECORDINGS = "recordings";

/** The view that a URL shows. */
export type Route =
  /**
   * The lab of the open lesson, the Sandbox if the open scenario is a design, or the Workshop. There, `challenge` is
   * null in free play.
   */
  | { readonly type: "lesson"; readonly workshop?: { readonly challenge: string | null } }
  /** A lesson's scenes. `at` is the starting position, such as `2.3`, or null for the beginning. */
  | { readonly type: "scenes"; readonly lesson: string; readonly at: string | null }
  | { readonly type: "home" }
  /** The consistency checker. `example` is the ID of the example that it opens with. */
  | { readonly type: "check"; readonly example?: string }
  | { readonly type: "kit" }
  /** A student's assignment, which is in the URL's `a` parameter. */
  | { readonly type: "assignment" }
  /** The practice page. `problem` is the ID of a type of problem. */
  | { readonly type: "practice"; readonly problem: string | null; readonly seed: number | null }
  | { readonly type: "teach"; readonly section: string | null }
  /** A lecture's outline, which comes before its first part, and again after its last one if `isOver` is true. */
  | { readonly type: "lecture"; readonly packed: string; readonly isOver: boolean }
  | { readonly type: "glossary"; readonly term: string | null }
  | { readonly type: "sheet"; readonly lesson: string; readonly answers: boolean }
  /** The lesson editor. `source` is the ID of a lesson or a draft, and `at` is the position to start at. */
  | { readonly type: "editor"; readonly source: string; readonly at: string | null }
  | { readonly type: "reference"; readonly lesson: string; readonly section: string | null };

/** Returns the route for a parsed URL. An embedded page shows the lab, unless it names a scene. */
export function toRoute(address: Address): Route {
  const { lesson, run, seed, embed, lab } = address;
  const [first = "", second = null, ...more] = lesson?.split("/") ?? [];
  if (first === WORKSHOP)
    return { type: "lesson", workshop: { challenge: second?.slice(0, 60) ?? null } };
  if (first === PRACTICE) return { type: "practice", problem: second, seed };
  if (lesson === "assignment") return { type: "assignment" };
  if (first === TEACH) return { type: "teach", section: second };
  if (first === LECTURE)
    return { type: "lecture", packed: address.lecture ?? "", isOver: second === "end" };
  if ((embed && address.scene === null) || lab || address.recording !== null)
    return { type: "lesson" };
  if (lesson === null) return { type: run === null && seed === null ? "home" : "lesson" };
  if (lesson === CHECK)
    return { type: "check", ...(address.example && { example: address.example }) };
  if (lesson === KIT) return { type: "kit" };
  if (first === GLOSSARY && more.length === 0) return { type: "glossary", term: second };
  if ((second === SHEET || second === HANDOUT) && more.length === 0)
    return { type: "sheet", lesson: first, answers: second === SHEET };
  if (second === EDIT && more.length === 0)
    return { type: "editor", source: first, at: address.scene };
  if (second === REFERENCE && more.length < 2)
    return { type: "reference", lesson: first, section: more[0] ?? null };
  // A link with a run or a seed opens the lab instead of the scenes.
  if (run === null && seed === null && lessonLoader(lesson))
    return { type: "scenes", lesson, at: address.scene };
  return { type: "lesson" };
}

export function isWorkshop(route: Route): boolean {
  return route.type === "lesson" && route.workshop !== undefined;
}

/** Returns the ID of the Workshop challenge that a route names, or null if it names none. */
export function challengeIn(route: Route): string | null {
  return (route.type === "lesson" && route.workshop?.challenge) || null;
}

/** The parsed form of a URL hash, such as `#/raft-election?run=…`. */
export interface Address {
  /** The lesson's ID or another page's path, or null for the home page. */
  readonly lesson: string | null;
  /** Whether the URL requests the lesson's lab instead of its scenes. */
  readonly lab: boolean;
  /** The name of one of the lesson's recordings. */
  readonly recording: string | null;
  /** A position in the lesson's scenes, such as `2.3`. */
  readonly scene: string | null;
  /** The script of a shared run, compressed and encoded for the URL. */
  readonly run: string | null;
  /**
   * Marks the link as an attempt at a challenge, by naming the protocol rule that the challenge turns off. Opening such
   * a link replays and grades the attempt.
   */
  readonly without: string | null;
  /** The challenge or example that a link to the Sandbox names. */
  readonly source: DesignSource | null;
  /** The example that a link to the consistency checker names. */
  readonly example?: string;
  /** The lecture that a link to its outline contains. */
  readonly lecture?: string;
  /** Whether a link opens the user's saved copy of a shared design or program. */
  readonly copy: boolean;
  /** The seed for a new run. */
  readonly seed: number | null;
  /** Whether the page is embedded in an iframe, which shows only the canvas, the caption, and the playback bar. */
  readonly embed: boolean;
  /** The requested theme, or null to follow the operating system. */
  readonly theme: "light" | "dark" | null;
  /** Whether to start playing automatically, or null for the default behavior. */
  readonly play: boolean | null;
}

/** Parses a URL hash, with or without its `#`. Ignores unknown parameters and invalid values. */
export function readAddress(hash: string): Address {
  const [path = "", query = ""] = hash.replace(/^#?\/?/, "").split("?", 2);
  const params = new URLSearchParams(query);
  const [own = "", recording = null] = path.replace(/\/+$/, "").split(`/${RECORDINGS}/`, 2);
  const lesson = own.replace(LAB_SUFFIX, "");
  const isSandbox = lesson === SANDBOX;
  const challenge = isSandbox ? null : params.get("challenge");
  const [, without = null] = /^without-(.+)$/.exec(challenge ?? "") ?? [];
  // An old link may name a challenge that has since become an exercise. Ignore its run and seed, so that it opens the
  // lesson's scenes.
  const gone = challenge !== null && without === null;
  const seed = gone ? null : params.get("seed");
  const theme = params.get("theme");
  const play = params.get("play");
  return {
    lesson: lesson === "" ? null : lesson,
    lab: lesson !== own,
    recording,
    scene: params.get("scene"),
    run: gone ? null : params.get("run"),
    without,
    source: isSandbox ? sourceIn(params) : null,
    ...(lesson === CHECK && { example: params.get("example") ?? "" }),
    ...(params.has("lecture") && { lecture: params.get("lecture")! }),
    copy: params.get("copy") === "1",
    seed: seed !== null && /^\d{1,15}$/.test(seed) ? Number(seed) : null,
    embed: params.get("embed") === "1",
    theme: theme === "light" || theme === "dark" ? theme : null,
    play: play === "1" ? true : play === "0" ? false : null,
  };
}

function sourceIn(params: URLSearchParams): DesignSource | null {
  const type = (["challenge", "example"] as const).find((name) => params.get(name));
  return type ? { type, id: params.get(type)!.slice(0, 60) } : null;
}

/** Returns the URL hash of a challenge or an example in the Sandbox, or of the user's own design. */
export function linkToSandbox(source: DesignSource | null = null): string {
  return withSource(`#/${SANDBOX}`, source);
}

/** Returns the URL hash of a challenge in the Workshop, or of free play. */
export function linkToWorkshop(
  challenge: string | null = null,
  packed: string | null = null,
): string {
  return linkTo(challenge === null ? WORKSHOP : `${WORKSHOP}/${challenge}`, packed);
}

/** Returns the URL hash that opens the design that is saved in this home. */
export function linkToDesign({ designSource, isDesignCopy }: DesignHome): string {
  return withSource(`#/${SANDBOX}${isDesignCopy ? "?copy=1" : ""}`, designSource);
}

/** Adds the challenge or example that a design started from to a link to the Sandbox. */
export function withSource(link: string, source: DesignSource | null): string {
  if (source === null) return link;
  return `${link}${link.includes("?") ? "&" : "?"}${source.type}=${encodeURIComponent(source.id)}`;
}

/** Returns the URL hash for a run, given its compressed script, or for the lesson itself if `packed` is null. */
export function linkTo(lesson: string, packed: string | null): string {
  return packed === null ? `#/${lesson}` : `#/${lesson}?run=${packed}`;
}

/** Marks a run's link as an attempt at the challenge that turns off `rule`. */
export function linkToAttempt(link: string, rule: string): string {
  return `${link}&challenge=without-${rule}`;
}

/** Returns the URL hash of the instructor's page, or of one of its sections. */
export function linkToTeach(section: string | null = null): string {
  return section === null ? `#/${TEACH}` : `#/${TEACH}/${section}`;
}

/** Returns the URL hash of the practice page, of a type of problem, or of one problem. */
export function linkToPractice(type: string | null = null, seed: number | null = null): string {
  if (type === null) return `#/${PRACTICE}`;
  return `#/${PRACTICE}/${type}${seed === null ? "" : `?seed=${seed}`}`;
}

/** Returns the URL hash of a packed lecture's outline, as its first slide or its last. */
export function linkToLecture(packed: string, isOver = false): string {
  return `#/${LECTURE}${isOver ? "/end" : ""}?lecture=${packed}`;
}

export function linkToTerm(term: string): string {
  return `#/${GLOSSARY}/${term}`;
}

/** Returns the URL hash of a lesson's lab. */
export function linkToLab(lesson: string): string {
  return `#/${lesson}/${LAB}`;
}

export function linkToRecording(lesson: string, name: string): string {
  return `#/${lesson}/${RECORDINGS}/${name}`;
}

/** Returns the URL hash of a position in a lesson's scenes. */
export function linkToScene(lesson: string, at: string | null): string {
  return at === null ? `#/${lesson}` : `#/${lesson}?scene=${at}`;
}

/** Ends the position of a scene's exercise, as in `2.exercise`. */
export const EXERCISE = ".exercise";
/** The position of a lesson's final challenge. */
export const FINAL_CHALLENGE = "final";

/** Returns the URL hash that starts an exercise. `scene` counts from 1. */
export function linkToExercise(lesson: string, scene: number): string {
  return linkToScene(lesson, `${scene}${EXERCISE}`);
}

/**
 * Returns the link that leads from the lab back to the lesson. It opens the step where the user left off, or else the
 * first step. Returns null if the lesson has no scenes.
 */
export function linkBackToLesson(
  lesson: string | null,
  left: Extract<Route, { type: "scenes" }> | null,
): string | null {
  if (left) return linkToScene(left.lesson, left.at);
  return lesson !== null && lessonLoader(lesson) ? linkToScene(lesson, null) : null;
}

/** Returns the URL hash of a lesson's teaching notes, or of its handout, which has no answers. */
export function linkToSheet(lesson: string, answers = true): string {
  return `#/${lesson}/${answers ? SHEET : HANDOUT}`;
}

/** Returns the URL hash of the editor for a lesson or a draft. */
export function linkToEditor(source: string, at: string | null = null): string {
  return linkToScene(`${source}/${EDIT}`, at);
}

export function linkToReference(lesson: string, section: string | null = null): string {
  return `#/${lesson}/${REFERENCE}${section === null ? "" : `/${section}`}`;
}
