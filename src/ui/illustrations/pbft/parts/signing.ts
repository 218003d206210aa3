/** The rules of the puzzle in which a hacked primary collects signatures for two cities as #1. */
export const CITIES = ["Oslo", "Rome"] as const;
export type Destination = (typeof CITIES)[number];

export interface Round {
  readonly banks: readonly string[];
  readonly liars: readonly string[];
}

export interface Signature {
  readonly bank: string;
  readonly city: Destination;
}

/** The banks expect at most one liar, so a quorum leaves out one bank. */
export const quorumOf = ({ banks }: Round): number => banks.length - 1;

export const signersOf = (signed: readonly Signature[], city: Destination): string[] =>
  signed.filter((one) => one.city === city).map(({ bank }) => bank);

/** Returns whether a bank refuses to sign. An honest bank refuses once it has signed the other city. */
export const refuses = (round: Round, signed: readonly Signature[], asked: Signature): boolean =>
  !round.liars.includes(asked.bank) &&
  signed.some(({ bank, city }) => bank === asked.bank && city !== asked.city);

/** Returns the signatures after a bank is asked for one. */
export function ask(round: Round, signed: readonly Signature[], asked: Signature) {
  const isRepeat = signersOf(signed, asked.city).includes(asked.bank);
  return isRepeat || refuses(round, signed, asked) ? signed : [...signed, asked];
}

export const isCertified = (round: Round, signed: readonly Signature[], city: Destination) =>
  signersOf(signed, city).length >= quorumOf(round);

/** Returns how the attempt ended, or null while some bank would still sign a ticket that needs it. */
export function outcomeOf(round: Round, signed: readonly Signature[]): "split" | "stuck" | null {
  const open = CITIES.filter((city) => !isCertified(round, signed, city));
  if (open.length === 0) return "split";
  const canGoOn = open.some((city) =>
    round.banks.some((bank) => ask(round, signed, { bank, city }) !== signed),
  );
  return canGoOn ? null : "stuck";
}
