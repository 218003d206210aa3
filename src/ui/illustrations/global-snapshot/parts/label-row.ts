import { spread } from "../../kit/index.ts";

/** Returns centers at which labels of different widths don't overlap. The labels must be in order from left to right. */
export function labelRow(
  labels: readonly { readonly x: number; readonly width: number }[],
  low: number,
  high: number,
): number[] {
  const widthOfFirst = (count: number) =>
    labels.slice(0, count).reduce((sum, { width }) => sum + width, 0);
  const offsets = labels.map(({ width }, i) => widthOfFirst(i) + width / 2);
  return spread(
    labels.map(({ x }, i) => x - offsets[i]!),
    0,
    low,
    high - widthOfFirst(labels.length),
  ).map((x, i) => x + offsets[i]!);
}
