import type { Color } from "../../../../worker/messages/frame.ts";

/**
 * Returns a style that sets `--color` for part of a figure. It uses the named color (`tone`) if there is one.
 * Otherwise, it uses the epoch's color, or gray if there is no epoch.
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
