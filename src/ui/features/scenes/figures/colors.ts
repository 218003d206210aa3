import type { Color } from "../../../../worker/messages/frame.ts";

/**
 * Returns a style that sets `--color` for part of a figure. It uses the named color (`tone`) if there is one.
 * Otherwise, it uses the epoch's color, or gray if there is no epoch. `--solid` is a shade of that color that can be
 * the background of text in the color `--raised`.
 */
export function colors({ tone, epoch }: Color): React.CSSProperties {
  const color =
    tone !== undefined && tone !== "plain"
      ? `var(--${tone})`
      : epoch !== undefined
        ? `var(--term-${((epoch - 1 + 8) % 8) + 1})`
        : "var(--ink-3)";
  const share = tone === "crashed" ? 55 : tone === undefined || tone === "plain" ? 82 : 100;
  return {
    ["--color" as string]: color,
    ["--solid" as string]: `color-mix(in srgb, ${color} ${share}%, light-dark(black, white))`,
  };
}

/** Returns whether part of a figure has no color of its own. */
export function isPlain({ tone = "plain", epoch }: Color): boolean {
  return tone === "plain" && epoch === undefined;
}
