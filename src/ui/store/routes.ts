import { scenesLoader } from "../../lessons/catalog/lesson-scenes.ts";
import type { DesignHome, DesignSource } from "./slices/sandbox.ts";

/** The path of the Sandbox, `#/sandbox`, which is also the ID of its scenario. */
export const SANDBOX = "sandbox";

/** The path of the consistency checker: `#/check`. */
export const CHECK = "check";

/** The path of the drawing kit's gallery: `#/kit`. */
const KIT = "kit";
/** The path of the glossary, `#/glossary`, and of a single term, `#/glossary/quorum`. */
export const GLOSSARY = "glossary";
/** The path of a lesson's teaching notes: `#/cap/sheet`. */
const SHEET = "sheet";
/** The path of a lesson's reference article, `#/cap/reference`, and of one section, `#/cap/reference/the-model`. */
const REFERENCE = "reference";
/** A lesson's lab: `#/quorum/lab`. Older links say `#/quorum/laboratory`. */
const LAB = "lab";
const LAB_SUFFIX = /\/lab(oratory)?$/;
/** A lesson's recording of a real system: `#/raft-election/recordings/etcd-leader-cut`. */
const RECORDINGS = "recordings";

/** The view that a URL shows. */
export type Route =
  /** The lab of the open lesson, or the Sandbox if the open scenario is a design. */
  | { readonly type: "lesson" }
  /** A lesson's scenes. `at` is the starting position, such as `2.3`, or null for the beginning. */
  | { readonly type: "scenes"; readonly lesson: string; readonly at: string | null }
  | { readonly type: "home" }
  | { readonly type: "check" }
  | { readonly type: "kit" }
  | { readonly type: "glossary"; readonly term: string | null }
  | { readonly type: "sheet"; readonly lesson: string }
  | { readonly type: "reference"; readonly lesson: string; readonly section: string | null };

/** Returns the route for a parsed URL. An embedded page always shows the lab. */
export function toRoute(address: Address): Route {
  const { lesson, run, seed, embed, lab } = address;
  if (embed || lab || address.recording !== null) return { type: "lesson" };
  if (lesson === null) return { type: run === null && seed === null ? "home" : "lesson" };
  if (lesson === CHECK) return { type: "check" };
  if (lesson === KIT) return { type: "kit" };
  const [first = "", second = null, ...more] = lesson.split("/");
  if (first === GLOSSARY && more.length === 0) return { type: "glossary", term: second };
  if (second === SHEET && more.length === 0) return { type: "sheet", lesson: first };
  if (second === REFERENCE && more.length < 2)
    return { type: "reference", lesson: first, section: more[0] ?? null };
  // A link with a run or a seed opens the lab instead of the scenes.
  if (run === null && seed === null && scenesLoader(lesson))
    return { type: "scenes", lesson, at: address.scene };
  return { type: "lesson" };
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
  /** Whether a link to the Sandbox opens the user's saved copy of a shared design. */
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
    copy: isSandbox && params.get("copy") === "1",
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

/**
 * Returns the link that leads from the lab back to the lesson. It opens the step where the user left off, or else the
 * first step. Returns null if the lesson has no scenes.
 */
export function linkBackToLesson(
  lesson: string | null,
  left: Extract<Route, { type: "scenes" }> | null,
): string | null {
  if (left) return linkToScene(left.lesson, left.at);
  return lesson !== null && scenesLoader(lesson) ? linkToScene(lesson, null) : null;
}

export function linkToSheet(lesson: string): string {
  return `#/${lesson}/${SHEET}`;
}

export function linkToReference(lesson: string, section: string | null = null): string {
  return `#/${lesson}/${REFERENCE}${section === null ? "" : `/${section}`}`;
}
