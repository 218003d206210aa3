/** The rules of the line for the lock. Fans and their znodes are numbered from 0, and fan 0 starts with the lock. */
export type Fan = "left" | "holding" | "asleep" | "woken" | "stranded";

export interface Line {
  readonly fans: readonly Fan[];
  /** The znode that each waiting fan watches. */
  readonly watches: readonly number[];
  readonly falseAlarms: number;
}

export const lineUp = (watches: readonly number[]): Line => ({
  fans: watches.map((_, i) => (i === 0 ? "holding" : "asleep")),
  watches,
  falseAlarms: 0,
});

/** Deletes the holder's znode, which fires its watches. A fan who wakes up too early watches the lowest znode next. */
export function release({ fans, watches, falseAlarms }: Line): Line {
  const holder = fans.indexOf("holding");
  const after = fans.map((_, i): Fan => {
    if (i <= holder) return "left";
    const wakes = watches[i] === holder;
    if (i === holder + 1) return wakes ? "holding" : "stranded";
    return wakes ? "woken" : "asleep";
  });
  return {
    fans: after,
    watches: watches.map((znode, i) => (after[i] === "woken" ? holder + 1 : znode)),
    falseAlarms: falseAlarms + after.filter((fan) => fan === "woken").length,
  };
}

export function outcomeOf({ fans, falseAlarms }: Line): "stuck" | "noisy" | "quiet" | null {
  if (fans.includes("stranded")) return "stuck";
  if (fans.at(-1) !== "holding") return null;
  return falseAlarms > 0 ? "noisy" : "quiet";
}
