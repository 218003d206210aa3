import { claimsCommand, printClaims } from "../claims.ts";
import type { Command } from "../command.ts";

export const command: Command = {
  flags: { json: "switch" },
  async answer(flags) {
    const rows = await claimsCommand(flags);
    const hold = rows.every(({ claims }) => claims.every(({ holds }) => holds));
    return { json: rows, text: printClaims(rows), code: hold ? 0 : 1 };
  },
};
