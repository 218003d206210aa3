/** The sequence diagram of two or three phases. */
import type { Sequence } from "../../../protocols/two-phase-commit/timeline.ts";
import type { Drawing, PictureProps } from "../kit/index.ts";
import { sequenceDrawing } from "../two-phase-commit/parts/sequence-drawing.tsx";

/** Leaves out the locks, whose bars would cover the messages that the learner is counting. */
function Picture(props: PictureProps<Sequence>) {
  return <sequenceDrawing.Picture {...props} facts={{ ...props.facts, periods: [] }} />;
}

export default { ...sequenceDrawing, Picture } satisfies Drawing<Sequence>;
