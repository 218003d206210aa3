/** Draws each participant's state as a picture of what it's holding for the client. */
import type { NodeId, NodeRenderer, NodeView } from "#sdk";
import { INKS } from "./view.ts";

type Photo = NonNullable<NodeView["photos"]>[number];
type Renderers = Readonly<Record<string, NodeRenderer>>;

const SUBJECTS: Readonly<Record<NodeId, Photo["subject"]>> = { p1: "hall", p2: "cake", p3: "drum" };

/** Replacements for the states that don't fit under a picture. The status line then has an undecided state's real name. */
const SHORT_LABELS: Readonly<Record<string, string>> = {
  committed: "booked",
  committable: "all yes",
};

/** Turns the state's row into a picture, which is dashed until the decision and crossed out after an abort. */
function withPicture<V extends Pick<NodeView, "rows">>(view: V, id = ""): V {
  const [row] = view.rows ?? [];
  if (!row) return view;
  const { value, text = value, title = "" } = row;
  // A committed cancellation must not look like an abort.
  const isRefund = value === INKS.commit && title.includes("cancel");
  const photo: Photo = {
    value,
    label: isRefund ? "refunded" : (SHORT_LABELS[text] ?? text),
    pending: value !== INKS.commit && value !== INKS.abort,
    subject: value === INKS.abort ? "cross" : (SUBJECTS[id] ?? "balloons"),
  };
  // The coordinator may be showing an earlier transaction.
  const [tx] = title.split(",");
  return {
    ...(tx !== "T1" && { caption: `transaction ${tx}` }),
    ...(photo.pending && text in SHORT_LABELS && { caption: text }),
    ...view,
    rows: [],
    photos: [photo],
  };
}

/** Returns the renderers of a commit protocol, with pictures in place of the participants' rows. */
export function withPictures(renderers: Renderers): Renderers {
  const plain = renderers["participant"]!;
  return {
    ...renderers,
    participant: {
      ...plain,
      room: { photos: 1, lock: true },
      view: (state, node) => withPicture(plain.view(state, node), node.id),
      down: (disk, node) => withPicture(plain.down(disk), node?.id),
    },
  };
}
