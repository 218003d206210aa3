import type { LessonCard } from "../catalog/card.ts";
import type { LessonScene, Light } from "../catalog/lesson-scenes.ts";
import type { Consistency } from "../wire/judging.ts";
import { LEVELS, type Level } from "../wire/level.ts";
import type { Progress, TroubleLevel } from "../wire/sentences.ts";
import type { Manifest } from "../wire/manifest.ts";
import type { Place } from "./address.ts";
import type { ChallengeAttempt } from "./challenges.ts";
import type { Compared } from "./comparison.ts";
import { emptyRun, type Run } from "./run.ts";
import { remembered } from "./preferences.ts";
import type { Captions } from "./presentation.ts";
import type { Target, Tool } from "./target.ts";

export type Theme = "auto" | "light" | "dark";
/** The panels under “More tools”. */
export type Panel = "faults" | "settings" | "inspect" | "verdicts" | "challenges" | "search";
export type DrawerTab =
  | "dashboard"
  | "spacetime"
  | "events"
  | "state"
  | "chart"
  | "sequence"
  | "history"
  | "plots";
/** What lies over the page. */
export type Overlay =
  | "lessons"
  | "palette"
  | "keys"
  | "partition"
  | "share"
  | "compare"
  | "lanes"
  | "join"
  | "prepare"
  | "why";
/** What a phone shows in a sheet: a panel, the drawer's views, or the pending messages. */
export type Sheet = Panel | "views" | "hold";

/** A run that a change of scenario or of a start-time setting replaced. Undo returns to it. */
export interface ReplacedRun {
  /** The change that replaced it. */
  readonly change: string;
  readonly script: string;
}

/** A menu beside what it is about. */
export interface Menu {
  readonly target: Target;
  /** In client coordinates. */
  readonly at: { readonly x: number; readonly y: number };
}

/** A sentence that comes and goes. */
export interface Toast {
  readonly id: number;
  readonly text: string;
  readonly tone: "calm" | "wrong";
}

/** A lesson's scene on the stage. */
export interface Staged {
  readonly places: LessonScene["stage"];
  /** The ways that messages take in this run, as `c1>n1`: clients are shown with no others. */
  readonly ways: ReadonlySet<string>;
  readonly light: Light | null;
  readonly rings: LessonScene["rings"];
  /** From where the scene opens to where it ends, in simulated µs. */
  readonly span: { readonly from: number; readonly to: number };
  /** Where the beat began that is shown now, in simulated µs; null in a run that hands play with. */
  readonly since: number | null;
  /** What is drawn of its idea beside the text, by name. */
  readonly figures: readonly string[];
  /** The figure that stands in the stage's place. */
  readonly shows: string | null;
}

/** Everything that the page's panels show. It changes a few times a second at most. */
export interface Page {
  /** The open lesson, or the one asked for last. */
  readonly lesson: string | null;
  readonly card: LessonCard | null;
  readonly manifest: Manifest | null;
  readonly seed: number;
  /** Goes up with every lesson or run that is opened. */
  readonly opened: number;
  /** The run as it was a moment ago, at most 200 ms; exact when paused. */
  readonly shown: Run;
  readonly level: Level;
  readonly theme: Theme;
  readonly dark: boolean;
  readonly reducedMotion: boolean;
  readonly tool: Tool;
  /** A partition's line divides the groups that there are. */
  readonly divide: boolean;
  /** The knife and a partition's line stall links instead of cutting them, in lessons that offer it. */
  readonly overTcp: boolean;
  /** What can be done to one thing on the stage, opened there. */
  readonly menu: Menu | null;
  readonly selected: Target | null;
  readonly pointed: Target | null;
  /** Simulated seconds a wall second. */
  readonly speed: number;
  /** What is shown: a lesson on the stage, or a page beside the laboratory; the run that is open waits meanwhile. */
  readonly place: Place;
  /** The beat from which the laboratory was entered: the way back leads there. */
  readonly left: Extract<Place, { is: "scenes" }> | null;
  readonly presenter: boolean;
  /** A lecturer's own captions for the run in the laboratory. */
  readonly captions: Captions;
  /** How the stage shows a scene: whom, where, and what is lit; null in the laboratory. */
  readonly staged: Staged | null;
  /** Shown in a frame of another page, in these colours; null when it has its window to itself. */
  readonly embed: { readonly theme: Theme } | null;
  /** What stands beside the run; null while it stands alone. */
  readonly compared: Compared | null;
  /** How much random trouble there is. */
  readonly trouble: TroubleLevel;
  /** Whether the lab shows all of its tools, or only its first screen. */
  readonly moreTools: boolean;
  /** The panel beside the canvas. If this is null, the first panel shows while “More tools” is open, and none otherwise. */
  readonly panel: Panel | null;
  /** Oldest first. */
  readonly replacedRuns: readonly ReplacedRun[];
  /** The attempt to break a promise by hand that is under way: its card stands under the stage. */
  readonly attempt: ChallengeAttempt | null;
  readonly drawer: DrawerTab;
  readonly drawerOpen: boolean;
  /** What is asked of the clients' history; null for what is most worth asking. */
  readonly question: Consistency | null;
  /** The event whose chain of causes is unfolded in the log. */
  readonly why: number | null;
  /** The id of the broken promise that the overlay “why” explains. */
  readonly explained: string | null;
  readonly overlay: Overlay | null;
  /** What is typed into the palette, also while it is still being fetched. */
  readonly search: string;
  readonly sheet: Sheet | null;
  readonly toast: Toast | null;
  /** What could not be loaded and has no place of its own to say so, in a sentence. */
  readonly missing: string | null;
  /** How far a long way through the run has come; null while there is none. */
  readonly progress: Progress | null;
  /** A new version of the page waits to be loaded. */
  readonly update: boolean;
  /** The browser offers to install the page. */
  readonly installable: boolean;
  /** Stays until it is closed: a recording that did not come out as recorded, a damaged link. */
  readonly notice: string | null;
}

/** Returns whether a wide screen shows the column of panels beside the canvas. */
export function showsToolColumn({ moreTools, panel }: Page): boolean {
  return moreTools || panel !== null;
}

export function firstPage(dark: boolean, reducedMotion: boolean): Page {
  const theme = remembered("theme", ["auto", "light", "dark"], "auto");
  return {
    lesson: null,
    card: null,
    manifest: null,
    seed: 1,
    opened: 0,
    shown: emptyRun(),
    level: remembered("reader", LEVELS, "student"),
    theme,
    dark: theme === "auto" ? dark : theme === "dark",
    reducedMotion,
    tool: "point",
    divide: false,
    overTcp: false,
    menu: null,
    selected: null,
    pointed: null,
    speed: 1,
    place: { is: "lesson" },
    left: null,
    presenter: false,
    captions: {},
    staged: null,
    embed: null,
    trouble: 0,
    compared: null,
    moreTools: remembered("tools", ["open", "closed"], "closed") === "open",
    panel: null,
    replacedRuns: [],
    attempt: null,
    drawer: "dashboard",
    drawerOpen: remembered("drawer", ["open", "closed"], "closed") === "open",
    question: null,
    why: null,
    explained: null,
    overlay: null,
    search: "",
    sheet: null,
    toast: null,
    missing: null,
    progress: null,
    update: false,
    installable: false,
    notice: null,
  };
}
