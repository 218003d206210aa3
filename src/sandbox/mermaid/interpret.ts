/** Reads a parsed diagram as a design. It's a pure function of the diagram and the user's corrections. */
import { componentNamed, labelOf, type Design } from "../design/design.ts";
import { warningsOf } from "../design/warnings.ts";
import { readArrows } from "./arrows.ts";
import { build } from "./build.ts";
import { DiagramError, type Diagram } from "./diagram.ts";
import { partsOf } from "./parts.ts";
import { planOf } from "./plan.ts";
import { questionsOf } from "./questions.ts";
import type { Corrections, Question } from "./review.ts";
import { routed } from "./routing.ts";
import { sized } from "./sizing.ts";

export interface Reading {
  /** Every guess, with its reason and its alternatives. */
  readonly questions: readonly Question[];
  /** The design, or the reason why these answers don't make one. */
  readonly result: Design | DiagramError;
  /** The IDs of the boxes that each component stands for, by its name. An added component has none. */
  readonly sources: ReadonlyMap<string, readonly string[]>;
  /** Sentences about what was adjusted or ignored, and about the design's loose ends. */
  readonly notes: readonly string[];
}

/** @throws DiagramError if there is nothing to review, because the diagram is empty or doesn't show a system. */
export function interpret(diagram: Diagram, corrections: Corrections = new Map()): Reading {
  const isExport = diagram.comments.length > 0;
  if (diagram.boxes.length === 0 && !isExport)
    throw new DiagramError("This diagram has no boxes. Add some, as in “users --> api --> db.”");
  const parts = partsOf(diagram, corrections);
  const arrows = readArrows(parts, corrections);
  const plan = planOf(diagram, parts, arrows, corrections);
  const questions = questionsOf(diagram, parts, arrows, plan, corrections);
  try {
    if (plan.components.length === 0 && diagram.boxes.length > 0)
      throw new DiagramError("None of the boxes is a component. Choose a kind for at least one.");
    const built = build(diagram, parts, plan);
    const nameOf = (id: string) => built.names.get(id)!;
    const guessed = plan.components.filter(({ stated }) => !stated);
    const adjustable = new Set(guessed.map(({ id }) => nameOf(id)));
    const routing = routed(built.design, adjustable);
    const { design, notes } = sized(routing.design, adjustable);
    const warnings = warningsOf(design).map(
      ({ component, text }) => `${labelOf(componentNamed(design, component)!)} ${text}`,
    );
    return {
      questions,
      result: design,
      sources: new Map(
        plan.components.map(({ id, boxes }) => [nameOf(id), boxes.map((box) => box.id)]),
      ),
      notes: [
        ...new Set([...diagram.notes, ...built.notes, ...routing.notes, ...notes, ...warnings]),
      ],
    };
  } catch (error) {
    if (!(error instanceof DiagramError)) throw error;
    return { questions, result: error, sources: new Map(), notes: diagram.notes };
  }
}
