import { usePage } from "../../components/lab-context.ts";
import { lazy } from "../../components/lazy.tsx";
import { LazyBoundary } from "../../components/LazyBoundary.tsx";
import type { NodePanelProps } from "./NodePanel.tsx";
import { useIsChildTrack } from "./use-lesson-player.ts";

const NodePanel = lazy(() =>
  import("./NodePanel.tsx").then((file) => ({ default: file.NodePanel })),
);

/** Loads and shows the panel of the selected node, if there is one. */
export function NodePeek({ acts }: Pick<NodePanelProps, "acts">) {
  const node = usePage(({ selected }) => (selected?.type === "node" ? selected.id : null));
  // The inspector's fields have no wording for a child.
  const child = useIsChildTrack();
  if (node === null || child) return null;
  return (
    <LazyBoundary>
      <NodePanel node={node} acts={acts} />
    </LazyBoundary>
  );
}
