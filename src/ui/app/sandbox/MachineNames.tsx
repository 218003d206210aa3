import { useMemo, type ReactNode } from "react";
import { renameFor } from "../../../sandbox/design/names.ts";
import { usePage } from "../../components/lab-context.ts";
import { asWritten, NamesContext } from "../../components/names-context.ts";

interface MachineNamesProps {
  /** What kind of text the children show (see `renameFor`). */
  readonly text?: "prose" | "generated";
  readonly children: ReactNode;
}

/** Makes its children call a design's machines what the canvas calls them, such as “API 2” for `api.2`. */
export function MachineNames({ text = "generated", children }: MachineNamesProps) {
  const design = usePage((page) => page.manifest?.design);
  const rename = useMemo(() => (design ? renameFor(design, text) : asWritten), [design, text]);
  return <NamesContext value={rename}>{children}</NamesContext>;
}
