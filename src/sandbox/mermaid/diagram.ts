/** A diagram as plain data, whichever of Mermaid's syntaxes it was written in. Nothing here is interpreted yet. */
import type { Label } from "./labels.ts";

/** What a box's outline says about it. A `program` is a C4 container, which is known to run code. */
export type Shape =
  | "plain"
  | "cylinder"
  | "pipe"
  | "person"
  | "program"
  | "foreign"
  | "diamond"
  | "junction";

/** Anything that the diagram names. `line` starts at 1 and counts the lines of the user's whole text. */
export interface Named extends Label {
  readonly id: string;
  readonly line: number;
  /** The ID of the innermost group around it. */
  readonly group: string | null;
}

export interface Box extends Named {
  readonly shape: Shape;
  /** The name of its icon, or its technology in C4. It's empty if the box has neither. */
  readonly technology: string;
}

export interface Arrow {
  /** The ID of a box or a group. An arrow with one head points from `from` to `to`. */
  readonly from: string;
  readonly to: string;
  readonly directed: boolean;
  readonly label: Label;
  readonly line: number;
}

/** A line of a design's script that an exported diagram keeps in a comment, because Mermaid can't draw it. */
export interface ScriptComment {
  readonly text: string;
  readonly line: number;
}

export interface Diagram {
  readonly boxes: readonly Box[];
  readonly groups: readonly Named[];
  readonly arrows: readonly Arrow[];
  readonly comments: readonly ScriptComment[];
  /** Sentences about anything in the text that wasn't read. */
  readonly notes: readonly string[];
}

/** The largest input. A diagram can have more boxes than a design has components, because boxes merge. */
export const DIAGRAM_LIMITS = { text: 100_000, line: 2_000, boxes: 150, arrows: 500 } as const;

/** Explains to the user why a diagram can't be imported. The message starts with the line, if there is one. */
export class DiagramError extends Error {
  override readonly name = "DiagramError";

  constructor(
    problem: string,
    readonly line: number | null = null,
  ) {
    super(line === null ? problem : `Line ${line}: ${problem}`);
  }
}

/** Returns the groups around a box or a group, from the innermost to the outermost. */
export function groupsAround({ groups }: Diagram, { group }: Named): Named[] {
  const around: Named[] = [];
  let next = groups.find(({ id }) => id === group);
  // Mermaid accepts two subgraphs that contain each other.
  while (next && !around.includes(next)) {
    around.push(next);
    const parent = next.group;
    next = groups.find(({ id }) => id === parent);
  }
  return around;
}
