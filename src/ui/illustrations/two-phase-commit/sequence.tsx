/** The sequence diagram of two-phase commit. */
import type { Sequence } from "../../../protocols/two-phase-commit/timeline.ts";
import type { Drawing, PictureProps } from "../kit/index.ts";
import { sequenceDrawing } from "./parts/sequence-drawing.tsx";

function Picture(props: PictureProps<Sequence>) {
  const { hops, tracks, timeout } = props.facts;
  if (timeout === undefined) return <sequenceDrawing.Picture {...props} />;
  // The timeout depends only on the last shop's vote, so the other votes would be clutter.
  const shown = hops.filter(
    ({ type, from, to }) =>
      (type !== "VoteReq" && type !== "Yes") || [from, to].includes(tracks.at(-1)!),
  );
  return <sequenceDrawing.Picture {...props} facts={{ ...props.facts, hops: shown }} />;
}

export default { ...sequenceDrawing, Picture } satisfies Drawing<Sequence>;
