import type { Command } from "../command.ts";
import { listLessons } from "../lessons.ts";
import { UsageError } from "../usage.ts";

export const command: Command = {
  flags: { json: "switch" },
  async answer(flags) {
    if (flags.words.length > 0) throw new UsageError(`list takes no “${flags.words[0]}”`);
    const rows = await listLessons();
    const text = rows
      .map(
        (row) =>
          `${row.id.padEnd(24)} ${row.title}\n${" ".repeat(25)}rules: ${row.rules.join(", ") || "none"}\n${" ".repeat(25)}knobs: ${row.knobs.map((knob) => (row.atStart.includes(knob) ? `${knob} (before the start)` : knob)).join(", ") || "none"}\n`,
      )
      .join("");
    return { json: rows, text, code: 0 };
  },
};
