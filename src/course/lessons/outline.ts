/** Relates the lines of `lesson.md` to the scenes and parts that they compile to. */
import { lineOf, splitSections, type Node, type Section } from "./markdown.ts";
import { OPENING } from "./opening.ts";
import { splitOutcomes } from "./outcomes.ts";
import { NOT_SCENES } from "./parse.ts";
import { EXERCISE_PREFIX } from "./text.ts";

/** One heading of `lesson.md`, and the position in the lesson that shows its text. */
export interface OutlineEntry {
  readonly type: "section" | "scene" | "part" | "exercise";
  readonly line: number;
  /** The scene's index. It's -1 for the opening card, and the number of scenes for the closing sections. */
  readonly scene: number;
  /** The index among the scene's beats and questions. An exercise has the last one's, because that offers it. */
  readonly part: number;
  readonly directives: Section["directives"];
  /** For a toy, the line of each outcome. */
  readonly outcomeLines: readonly number[];
}

/** The headings in the order of their lines. */
export type Outline = readonly OutlineEntry[];

/** Returns the outline of a lesson that compiles. */
export function outlineOf(root: Node): Outline {
  const sections = splitSections(splitSections(root.children!, 1)[0]!.body, 2);
  const scenes = sections.filter(({ title }) => !NOT_SCENES.includes(title));
  return sections.flatMap((section): OutlineEntry[] => {
    const scene = scenes.indexOf(section);
    if (scene < 0)
      return [entry("section", section, section.title === OPENING ? -1 : scenes.length, 0)];
    const inner = splitSections(section.body, 3);
    const parts = inner.filter(({ title }) => !title.startsWith(EXERCISE_PREFIX));
    return [
      entry("scene", section, scene, 0),
      ...inner.map((one) =>
        parts.includes(one)
          ? entry("part", one, scene, parts.indexOf(one))
          : entry("exercise", one, scene, parts.length - 1),
      ),
    ];
  });
}

function entry(
  type: OutlineEntry["type"],
  section: Section,
  scene: number,
  part: number,
): OutlineEntry {
  const { heading, directives } = section;
  const outcomeLines = splitOutcomes(section).items.map(lineOf);
  return { type, line: lineOf(heading), scene, part, directives, outcomeLines };
}
