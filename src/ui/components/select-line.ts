/**
 * Focuses a text area, selects one of its lines, and scrolls that line into view. `line` starts at 1. Without the
 * focus, Chromium 150 would discard the selection.
 */
export function selectLine(field: HTMLTextAreaElement, line: number): void {
  const lines = field.value.split("\n");
  const start = lines.slice(0, line - 1).reduce((sum, { length }) => sum + length + 1, 0);
  field.focus({ preventScroll: true });
  field.setSelectionRange(start, start + (lines[line - 1]?.length ?? 0));
  field.scrollTop = (field.scrollHeight / lines.length) * (line - 3);
}
