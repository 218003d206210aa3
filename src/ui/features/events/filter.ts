import type { TraceRow } from "../../../worker/messages/frame.ts";
import { asWritten } from "../../components/names-context.ts";

/** The event categories that the log can be filtered by. */
export const CATEGORIES = [
  { id: "all", label: "All", kinds: null },
  {
    id: "messages",
    label: "Messages",
    kinds: ["send", "duplicate", "deliver", "drop", "held", "stalled", "retransmit", "resent"],
  },
  {
    id: "states",
    label: "State changes",
    kinds: ["boot", "stateName", "persist", "crash", "restart", "pause", "resume"],
  },
  { id: "timers", label: "Timers", kinds: ["timer"] },
  { id: "clients", label: "Clients", kinds: ["call", "return"] },
  { id: "hands", label: "Your actions", kinds: ["intervention"] },
  { id: "judges", label: "Checks", kinds: ["verdict", "remark", "error"] },
] as const satisfies readonly {
  readonly id: string;
  readonly label: string;
  readonly kinds: readonly TraceRow["type"][] | null;
}[];

export type Category = (typeof CATEGORIES)[number]["id"];

/** The event log's filter settings. */
export interface Filter {
  /** Space-separated words that must all appear in the row's text, label, nodes, or message ID (such as `m17`). */
  readonly text: string;
  /**
   * Keeps only the events that involve this node, either directly or as the other end of a message. Null keeps all
   * events.
   */
  readonly node: string | null;
  readonly category: Category;
}

export const NO_FILTER: Filter = { text: "", node: null, category: "all" };

export function isFiltering(filter: Filter): boolean {
  return filter.text.trim() !== "" || filter.node !== null || filter.category !== "all";
}

/** Returns a predicate that tests whether a row matches the filter. Words match both node IDs and names. */
export function matchesFilter(filter: Filter, rename = asWritten): (row: TraceRow) => boolean {
  const kinds: readonly TraceRow["type"][] | null =
    CATEGORIES.find((category) => category.id === filter.category)?.kinds ?? null;
  const words = filter.text.toLowerCase().split(/\s+/).filter(Boolean);
  const { node } = filter;
  return (row) => {
    if (kinds !== null && !kinds.includes(row.type)) return false;
    if (node !== null && row.node !== node && row.peer !== node) return false;
    if (words.length === 0) return true;
    const message = row.message > 0 ? `m${row.message}` : "";
    const parts = [row.label, row.eli5, row.expert, row.node ?? "", row.peer ?? "", row.type];
    const text = [...parts, ...parts.map(rename)].join(" ").toLowerCase();
    // Message IDs must match exactly, so that m1 doesn't match m17.
    return words.every((word) => word === message || text.includes(word));
  };
}

/**
 * Caches the rows that match a filter. If the list has only grown since the last call, only the new rows are tested.
 */
export class FilterCache {
  private filter: Filter = NO_FILTER;
  private list: readonly TraceRow[] = [];
  private rename = asWritten;
  private seen = 0;
  private last: TraceRow | undefined;
  private found: TraceRow[] = [];

  of(list: readonly TraceRow[], filter: Filter, rename = asWritten): readonly TraceRow[] {
    if (!isFiltering(filter)) return list;
    const grown =
      this.list === list &&
      this.filter === filter &&
      this.rename === rename &&
      this.seen <= list.length &&
      (this.seen === 0 || list[this.seen - 1] === this.last);
    if (!grown) {
      this.found = [];
      this.seen = 0;
    }
    const pass = matchesFilter(filter, rename);
    const more: TraceRow[] = [];
    for (let i = this.seen; i < list.length; i++) if (pass(list[i]!)) more.push(list[i]!);
    if (more.length > 0) this.found = [...this.found, ...more];
    this.list = list;
    this.filter = filter;
    this.rename = rename;
    this.seen = list.length;
    this.last = list.at(-1);
    return this.found;
  }
}
