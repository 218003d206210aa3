import type { ReactNode } from "react";
import { useEnvironment } from "./drawing.ts";

/** A name and a short explanation, as in `Tombstone: marks a row as deleted`. */
type Entry = `${string}: ${string}`;

interface ExplainedProps {
  /** The legend's entry, or false if the symbol needs none in its current state. */
  readonly as: Entry | false;
  /** The entry in the child's story. Without it, children get none. */
  readonly forChild?: Entry | false;
  readonly children: ReactNode;
}

/** Lists a symbol in the picture's legend for as long as it's drawn. The legend shows a copy of the children. */
export function Explained({ as, forChild, children }: ExplainedProps) {
  const entry = useEnvironment().isForChild ? forChild : as;
  return <g data-legend={entry || undefined}>{children}</g>;
}
