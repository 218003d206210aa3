/** The layout of a virtualized list. All rows have the same height, except for at most one expanded row. */
export interface Layout {
  readonly count: number;
  readonly row: number;
  /** `open` is the index of the expanded row, or -1. `extra` is the height that it adds, in pixels. */
  readonly open: number;
  readonly extra: number;
}

export function rowOffset(layout: Layout, at: number): number {
  return at * layout.row + (layout.open >= 0 && at > layout.open ? layout.extra : 0);
}

export function totalHeight(layout: Layout): number {
  return rowOffset(layout, layout.count);
}

/** Returns the half-open range of rows to render: the visible rows plus a few on each side. */
export function visibleRange(
  layout: Layout,
  top: number,
  height: number,
): readonly [number, number] {
  const at = (y: number): number => {
    const plain = Math.floor(y / layout.row);
    if (layout.open < 0 || plain <= layout.open) return plain;
    return Math.max(layout.open, Math.floor((y - layout.extra) / layout.row));
  };
  return [Math.max(0, at(top) - 6), Math.min(layout.count, at(top + height) + 7)];
}
