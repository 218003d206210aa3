/** What the promise is called, and what is said when it breaks. */
import type { NodeId } from "../../../kernel/behavior.ts";
import { formatValue } from "../../../kernel/operation.ts";
import type { Write } from "../rows.ts";
import { GRAY } from "./notes.ts";

export const card = {
  id: "no-write-lost",
  title: "No write is lost silently",
  eli5: "A write is replaced only by one whose leader had seen it.",
  source: GRAY,
};

export const lost = (leader: NodeId, key: string, gone: Write, kept: Write) => ({
  eli5: `${leader} has thrown ${formatValue(gone.value)} away and keeps ${formatValue(kept.value)}. Nobody decided that, and nobody is told.`,
  expert: `${leader} drops the acknowledged write ${key} = ${formatValue(gone.value)} in favour of ${formatValue(kept.value)}, which ${kept.tag.by} accepted without having seen it.`,
});
