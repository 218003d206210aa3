import { useCallback, useContext, type ReactNode } from "react";
import { namesAt } from "../../worker/messages/names.ts";
import { usePage } from "./lab-context.ts";
import { NamesContext } from "./names-context.ts";

/**
 * At the child's level, shows the labels inside it in the same words as the canvas. Wrap it around controls and figures,
 * but not around sentences that were written for a child.
 */
export function ChildWords({ children }: { readonly children: ReactNode }) {
  const rename = useContext(NamesContext);
  const reword = usePage(({ manifest, level }) => namesAt(manifest, level)?.reword);
  const both = useCallback(
    (text: string) => (reword ? reword(rename(text)) : rename(text)),
    [rename, reword],
  );
  return <NamesContext value={both}>{children}</NamesContext>;
}
