/** The snapshots of one afternoon, and what happens if the tellers go home after each one. */
export interface Audit {
  readonly isBusy: readonly [boolean, boolean];
  readonly balances: readonly [number, number];
  /** The index of the bank whose payment is in transit. */
  readonly payer?: number;
  /** Whether the channel states are unreadable, so that only the balances can reveal a payment. */
  readonly isSmudged?: boolean;
}

export const AUDITS: readonly Audit[] = [
  { isBusy: [true, false], balances: [100, 100] },
  { isBusy: [false, false], balances: [90, 100], payer: 0 },
  { isBusy: [false, true], balances: [90, 110] },
  { isBusy: [false, false], balances: [110, 80], payer: 1, isSmudged: true },
  { isBusy: [false, false], balances: [120, 80], isSmudged: true },
];

export type Ending = "working" | "in transit" | "overtime" | "closed";

/** Returns how the game ends after this decision, or null if it goes on to the next snapshot. */
export function endingOf({ isBusy, payer }: Audit, goesHome: boolean): Ending | null {
  if (isBusy.includes(true)) return goesHome ? "working" : null;
  if (payer !== undefined) return goesHome ? "in transit" : null;
  return goesHome ? "closed" : "overtime";
}
