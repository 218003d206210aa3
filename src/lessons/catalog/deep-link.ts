/**
 * Expands the short scripts that lesson text embeds in links, such as `seed 1; at 5s crash n3; until 9s`. A `preset`
 * line is replaced by that preset's script: `preset figure-8; until 9s`.
 */

/** A ready-made script that a link can name in a `preset` line. `opens` holds the lines that start a new run. */
export interface LinkablePreset {
  readonly id: string;
  readonly opens?: readonly string[];
}

/**
 * Expands a link's semicolon-separated lines into a full script for the given lesson.
 * @throws If a `preset` line names a preset that doesn't exist or doesn't start a new run.
 */
export function expandDeepLink(
  lesson: string,
  link: string,
  presets: readonly LinkablePreset[],
): string {
  const lines = link.split(";").map((line) => line.trim());
  const expanded = lines.flatMap((line) => {
    const [, id] = /^preset (\S+)$/.exec(line) ?? [];
    if (id === undefined) return [line];
    const opens = presets.find((preset) => preset.id === id)?.opens;
    if (!opens) throw new Error(`“${id}” isn’t a preset that starts a new run.`);
    return opens;
  });
  return `scenario ${lesson}\n${expanded.filter(Boolean).join("\n")}\n`;
}
