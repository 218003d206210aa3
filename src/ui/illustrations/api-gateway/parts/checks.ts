/** The rules of the puzzle in which the learner chooses the machine that runs each of two checks. */

export type Post = "g1" | "tickets";

export interface Checks {
  /** The machine that authenticates. */
  readonly key?: Post;
  /** The machine that authorizes. */
  readonly owner?: Post;
}

export interface Visit {
  readonly status: 200 | 401 | 403;
  /** Whether the caller got past the gateway. */
  readonly isInside: boolean;
}

const SERVED: Visit = { status: 200, isInside: true };

/** Returns how each request ends. Alice and Bot ask for Alice's ticket, and Eve asks for films with a fake key. */
export function visitsWith({ key, owner }: Checks): Record<"alice" | "bot" | "eve", Visit> {
  const forbidden: Visit = { status: 403, isInside: owner === "tickets" };
  return {
    // The gateway has no record of who owns a ticket, so it can't approve anyone.
    alice: owner === "g1" ? forbidden : SERVED,
    bot: owner ? forbidden : SERVED,
    eve: key === "g1" ? { status: 401, isInside: false } : SERVED,
  };
}

/** Returns what is still wrong, or null if only Alice is served. */
export function problemWith(checks: Checks): string | null {
  const { alice, bot, eve } = visitsWith(checks);
  if (alice.status !== 200) return "No. g1 doesn’t know who owns a ticket.";
  if (checks.key === "tickets") return "No. eve goes to films, which checks nothing.";
  if (bot.status === 200) return "bot’s key is valid, but that’s alice’s ticket!";
  return eve.status === 200 ? "eve’s fake key still works." : null;
}
