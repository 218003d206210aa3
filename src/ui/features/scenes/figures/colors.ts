import type { Color } from "../../../../worker/messages/frame.ts";

/**
 * Returns a style that sets `--color` for a part of a figure. A named color (`tone`) takes priority, then the color of
 * the term or epoch number, then gray.
 */
export function colors({ tone, epoch }: Color): React.CSSProperties {
  const color =
    tone !== undefined && tone !== "plain"
      ? `var(--${tone})`
      : epoch !== undefined
        ? `var(--term-${((epoch - 1 + 8) % 8) + 1})`
        : "var(--ink-3)";
  return { ["--color" as string]: color };
}
