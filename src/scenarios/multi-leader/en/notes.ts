/** What leaders tell of themselves. For a child, each house of a family has a calendar, and changes travel by postcard. */
import type { NodeId } from "../../../kernel/behavior.ts";
import { formatValue } from "../../../kernel/operation.ts";
import type { LogEvents } from "../../../protocols/notes.ts";
import type { Write } from "../rows.ts";

export const GRAY = "Gray et al. 1996";
export const PARKER = "Parker et al. 1983";

interface Valued {
  readonly key: string;
  readonly value: unknown;
}
interface Kept {
  readonly key: string;
  readonly values: readonly unknown[];
}

const listed = ({ values }: Kept) => values.map(formatValue).join(" and ");

export const logEvents = {
  written: (leader, { key, write, kept }: { key: string; write: Write; kept: Write }) => ({
    eli5:
      write === kept
        ? `${leader} writes ${formatValue(write.value)} in its calendar and sends postcards.`
        : `${leader} leaves ${formatValue(kept.value)} in its calendar, because that has a later time.`,
    expert: `${leader} accepts ${key} = ${formatValue(write.value)}${write === kept ? "" : `, but keeps ${formatValue(kept.value)}, which has a higher timestamp`}.`,
    mark: formatValue(write.value),
    source: GRAY,
  }),
  applied: (leader, kept: Kept) => ({
    eli5: `${leader} copies ${listed(kept)} from the postcard.`,
    expert: `${leader} sets ${kept.key} to ${listed(kept)}.`,
    mark: listed(kept),
    weight: "detail",
  }),
  ignored: (leader, { key, value }: Valued) => ({
    eli5: `${leader} throws the postcard with ${formatValue(value)} away.`,
    expert: `${leader} keeps its own version of ${key} and ignores ${formatValue(value)}.`,
    weight: "detail",
  }),
  conflict: (leader, kept: Kept) => ({
    eli5: `${leader} cannot tell which is newer, and keeps ${listed(kept)}.`,
    expert: `The version vectors show a conflict: ${leader} keeps ${listed(kept)} as siblings of ${kept.key}.`,
    source: PARKER,
    weight: "turn",
  }),
  resolved: (leader, { key, value }: Valued) => ({
    eli5: `${leader} rubs out the different plans and writes ${formatValue(value)}.`,
    expert: `At ${leader}, ${formatValue(value)} replaces the siblings of ${key}.`,
    source: PARKER,
  }),
  gap: (leader, { from }: { from: NodeId }) => ({
    eli5: `${leader} sees that a postcard from ${from} is missing, and asks for it.`,
    expert: `${leader} finds a gap in the writes of ${from} and asks for the changed rows.`,
    weight: "detail",
  }),
} satisfies LogEvents;
