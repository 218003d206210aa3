import { scenesOf } from "../../lessons/catalog/lesson-scenes.ts";

/** What stands in a lesson's place where people judge histories of their own: `#/check`. */
export const CHECK = "check";

/** What the words mean: `#/glossary`, and one of them: `#/glossary/quorum`. */
export const GLOSSARY = "glossary";
/** A lesson's sheet for teachers: `#/cap/sheet`. */
const SHEET = "sheet";
/** The long text about a lesson, for experts: `#/cap/reference`, and one of its sections: `#/cap/reference/the-model`. */
const REFERENCE = "reference";
/** A lesson's lab: `#/quorum/lab`. Older links say `#/quorum/laboratory`. */
const LAB = "lab";
const LAB_SUFFIX = /\/lab(oratory)?$/;
/** A lesson's recording of a real system: `#/raft-election/recordings/etcd-leader-cut`. */
const RECORDINGS = "recordings";

/** What of the page an address shows. */
export type Route =
  /** The laboratory, with the lesson that is open. */
  | { readonly type: "lesson" }
  /** A lesson's scenes. `at`: where one comes in, as `2.3`; null for the beginning. */
  | { readonly type: "scenes"; readonly lesson: string; readonly at: string | null }
  | { readonly type: "home" }
  | { readonly type: "check" }
  | { readonly type: "glossary"; readonly term: string | null }
  | { readonly type: "sheet"; readonly lesson: string }
  | { readonly type: "reference"; readonly lesson: string; readonly section: string | null };

/** The place that an address names. Frames of other pages show lessons only. */
export function placeOf(address: Address): Route {
  const { lesson, run, seed, embed, laboratory } = address;
  if (embed || laboratory || address.recording !== null) return { type: "lesson" };
  if (lesson === null) return { type: run === null && seed === null ? "home" : "lesson" };
  if (lesson === CHECK) return { type: "check" };
  const [first = "", second = null, ...more] = lesson.split("/");
  if (first === GLOSSARY && more.length === 0) return { type: "glossary", term: second };
  if (second === SHEET && more.length === 0) return { type: "sheet", lesson: first };
  if (second === REFERENCE && more.length < 2)
    return { type: "reference", lesson: first, section: more[0] ?? null };
  // A link with a run is about that run.
  if (run === null && seed === null && scenesOf(lesson))
    return { type: "scenes", lesson, at: address.scene };
  return { type: "lesson" };
}

/** What stands behind the `#` of the page's address: `#/raft-election?run=…`. */
export interface Address {
  /** The lesson; null for the page's beginning. */
  readonly lesson: string | null;
  /** Its laboratory is asked for, not its scenes. */
  readonly laboratory: boolean;
  /** The name of one of its recordings. */
  readonly recording: string | null;
  /** Where in its scenes: `2.3`. */
  readonly scene: string | null;
  /** A packed run. */
  readonly run: string | null;
  /** The run is an attempt to break a promise without this rule, to be judged by playing it. */
  readonly without: string | null;
  /** A seed to begin with. */
  readonly seed: number | null;
  /** In a frame of another page: stage, caption and transport alone. */
  readonly embed: boolean;
  /** The colours asked for; null for those that the reader's system wants. */
  readonly theme: "light" | "dark" | null;
  /** Whether it starts by itself; null for what the page does otherwise. */
  readonly play: boolean | null;
}

/** Reads a hash, with or without its `#`. What it does not know it leaves alone. */
export function readAddress(hash: string): Address {
  const [path = "", query = ""] = hash.replace(/^#?\/?/, "").split("?", 2);
  const words = new URLSearchParams(query);
  const [own = "", recording = null] = path.replace(/\/+$/, "").split(`/${RECORDINGS}/`, 2);
  const lesson = own.replace(LAB_SUFFIX, "");
  const challenge = words.get("challenge");
  const [, without = null] = /^without-(.+)$/.exec(challenge ?? "") ?? [];
  // The challenges of earlier versions have become turns of the lesson's scenes: their links lead there.
  const gone = challenge !== null && without === null;
  const seed = gone ? null : words.get("seed");
  const theme = words.get("theme");
  const play = words.get("play");
  return {
    lesson: lesson === "" ? null : lesson,
    laboratory: lesson !== own,
    recording,
    scene: words.get("scene"),
    run: gone ? null : words.get("run"),
    without,
    seed: seed !== null && /^\d{1,15}$/.test(seed) ? Number(seed) : null,
    embed: words.get("embed") === "1",
    theme: theme === "light" || theme === "dark" ? theme : null,
    play: play === "1" ? true : play === "0" ? false : null,
  };
}

/** The hash of a run's link. */
export function linkTo(lesson: string, packed: string | null): string {
  return packed === null ? `#/${lesson}` : `#/${lesson}?run=${packed}`;
}

/** A run's link as an attempt to break a promise without a rule. */
export function linkToAttempt(link: string, rule: string): string {
  return `${link}&challenge=without-${rule}`;
}

export function linkToTerm(term: string): string {
  return `#/${GLOSSARY}/${term}`;
}

/** The laboratory of a lesson, whatever it opens with. */
export function linkToLaboratory(lesson: string): string {
  return `#/${lesson}/${LAB}`;
}

export function linkToRecording(lesson: string, name: string): string {
  return `#/${lesson}/${RECORDINGS}/${name}`;
}

/** A place in a lesson's scenes. */
export function linkToScene(lesson: string, at: string | null): string {
  return at === null ? `#/${lesson}` : `#/${lesson}?scene=${at}`;
}

/** The way from the laboratory to the beat that was left, or else to the scenes of its lesson; null where it has none. */
export function wayToScenes(
  lesson: string | null,
  left: Extract<Route, { type: "scenes" }> | null,
): string | null {
  if (left) return linkToScene(left.lesson, left.at);
  return lesson !== null && scenesOf(lesson) ? linkToScene(lesson, null) : null;
}

export function linkToSheet(lesson: string): string {
  return `#/${lesson}/${SHEET}`;
}

export function linkToReference(lesson: string, section: string | null = null): string {
  return `#/${lesson}/${REFERENCE}${section === null ? "" : `/${section}`}`;
}
