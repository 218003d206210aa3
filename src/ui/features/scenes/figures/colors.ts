import type { Color } from "../../../../worker/messages/frame.ts";

/** The colour of a part of a figure, as `--colour`. */
export function colors({ tone, epoch }: Color): React.CSSProperties {
  const color =
    tone !== undefined && tone !== "plain"
      ? `var(--${tone})`
      : epoch !== undefined
        ? `var(--term-${((epoch - 1 + 8) % 8) + 1})`
        : "var(--ink-3)";
  return { ["--colour" as string]: color };
}
