/** What a diagnosis reads and what it produces. */
import type { Design } from "../../design/design.ts";
import { sentenceCase } from "../../design/names.ts";
import type { Status } from "../../measure/status.ts";

/** The faults that are in effect. Nodes are given by ID. */
export interface Faults {
  readonly crashed: readonly string[];
  readonly paused: readonly string[];
  readonly slow: readonly string[];
  /** The groups of nodes that can't reach each other, or null. */
  readonly partition: readonly (readonly string[])[] | null;
  /** Whether any link is cut or drops messages at random. */
  readonly losesMessages: boolean;
}

/** One moment of a run. */
export interface Situation {
  readonly design: Design;
  readonly status: Status;
  readonly faults: Faults;
}

/** A text for each explanation level. Without `expert`, experts get the students' text. */
export interface Leveled {
  readonly five: string;
  readonly student: string;
  readonly expert?: string;
}

/** Something to try, with the script lines that do it. An `edit` changes the design, and an `action` acts on the run. */
export interface Suggestion {
  readonly text: Leveled;
  readonly type: "edit" | "action";
  readonly lines: readonly string[];
}

/** The kinds of finding, most important first. */
export const RANKS = [
  "damage",
  "outage",
  "storm",
  "bottleneck",
  "overload",
  "cache",
  "failures",
  "backlog",
  "fault",
  "wrong-results",
  "strain",
  "summary",
  "idle",
  "note",
] as const;

/** One thing that is true of the run. Its text has no live figures, so it stays the same while they change. */
export interface Finding {
  /** Names what it's about, such as `load api`. A diagnosis has one finding per topic. */
  readonly topic: string;
  readonly rank: (typeof RANKS)[number];
  /** Whether it rests on recent figures, which can hover around a threshold. */
  readonly isMeasured?: true;
  readonly title: Leveled;
  readonly text: Leveled;
  /** The ID of the lesson that teaches it, or null. */
  readonly lesson: string | null;
  readonly suggestion: Suggestion | null;
}

/** What a finding says. */
export type Explanation = Pick<Finding, "title" | "text" | "lesson" | "suggestion">;

/** Returns whether a finding is a problem, as opposed to a summary of a working system or a remark. */
export function isProblem({ rank }: Finding): boolean {
  return RANKS.indexOf(rank) < RANKS.indexOf("summary");
}

/** Sorts findings, most important first. Those of equal rank keep their order. */
export function byImportance(findings: readonly Finding[]): Finding[] {
  return findings.toSorted((a, b) => RANKS.indexOf(a.rank) - RANKS.indexOf(b.rank));
}

/** Capitalizes the sentences of a finding that start with a component's phrase. */
export function polished<T extends Explanation>(finding: T): T {
  const cased = ({ five, student, expert }: Leveled): Leveled => ({
    five: sentenceCase(five),
    student: sentenceCase(student),
    ...(expert !== undefined && { expert: sentenceCase(expert) }),
  });
  return { ...finding, title: cased(finding.title), text: cased(finding.text) };
}

/** Suggests changing the design. Returns null if there is nothing to change. */
export function edit(five: string, student: string, lines: readonly string[]): Suggestion | null {
  return lines.length === 0 ? null : { text: { five, student }, type: "edit", lines };
}

/** Suggests injecting or repairing a fault. */
export function action(five: string, student: string, lines: readonly string[]): Suggestion {
  return { text: { five, student }, type: "action", lines };
}
