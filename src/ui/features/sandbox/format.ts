/** Formats the figures of a design. A figure without data is a dash. */
import { numeral } from "../../../sim/text/plural.ts";

/** Keeps one decimal in a number below ten, and none in a larger one. */
function rounded(value: number): string {
  return numeral(value < 10 ? Number(value.toFixed(1)) : Math.round(value));
}

export function formatRate(perSecond: number | null): string {
  return perSecond === null ? "–" : `${rounded(perSecond)}/s`;
}

export function formatLatency(ms: number | null): string {
  if (ms === null) return "–";
  return ms < 999.5 ? `${rounded(ms)} ms` : `${rounded(ms / 1_000)} s`;
}

/** Formats a fraction from 0 to 1. A small fraction never rounds to zero. */
export function formatShare(share: number | null): string {
  if (share === null) return "–";
  return share > 0 && share < 0.001 ? "<0.1%" : `${rounded(100 * share)}%`;
}

export function formatCost(dollars: number | null): string {
  return dollars === null ? "–" : `$${rounded(dollars)}`;
}
