import { useMemo, type ReactNode } from "react";
import { nodeLabel, nodesOf } from "../../../sandbox/design/design.ts";
import { createRename } from "../../../sim/text/rename.ts";
import { usePage } from "../../components/lab-context.ts";
import { NamesContext } from "../../components/names-context.ts";

/** Makes the lab's panels call a design's machines what the canvas calls them, such as “API 2” for `api.2`. */
export function MachineNames({ children }: { readonly children: ReactNode }) {
  const design = usePage((page) => page.manifest?.design);
  const rename = useMemo(() => {
    const names = (design?.components ?? []).flatMap((component) =>
      nodesOf(component).map((id) => [id, nodeLabel(component, id)] as const),
    );
    return createRename(new Map(names));
  }, [design]);
  return <NamesContext value={rename}>{children}</NamesContext>;
}
