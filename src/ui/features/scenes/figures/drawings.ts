/** Loads the drawings of illustrations. Each is a separate chunk. */
import { loadOnce } from "../../../components/lazy.tsx";
import type { Drawing } from "../../../illustrations/kit/drawing.ts";

const files = import.meta.glob<Drawing<unknown>>(["./*/*.tsx", "!./kit/*"], {
  base: "../../../illustrations",
  import: "default",
});

/** The function that loads each drawing, by a name such as `two-generals/valley`. */
export const drawingLoaders = new Map(
  Object.entries(files).map(([path, load]) => [path.slice(2, -4), loadOnce(load)]),
);
