/** A stream processor that adds up payments one write at a time, and can crash between writes. */

export const PAYMENTS = [10, 20, 40];
export const TRUE_TOTAL = PAYMENTS.reduce((sum, amount) => sum + amount);
/** The wrong total that the learner aims for. */
export const TARGET = 100;

export interface Adder {
  /** The total on disk. */
  readonly total: number;
  /** The position on disk of the next payment to add. */
  readonly offset: number;
  /** How many times each payment is included in the total on disk. */
  readonly counts: readonly number[];
  /** How many emails went out about each payment. A crash can't take them back. */
  readonly emails: readonly number[];
  /** Whether the program has added the payment at the offset. Only its memory holds this. */
  readonly isHalfway: boolean;
  readonly hasJustCrashed: boolean;
  /** Whether the program just crashed between a payment's two steps. */
  readonly isInterrupted: boolean;
}

export const NEW_ADDER: Adder = {
  total: 0,
  offset: 0,
  counts: PAYMENTS.map(() => 0),
  emails: PAYMENTS.map(() => 0),
  isHalfway: false,
  hasJustCrashed: false,
  isInterrupted: false,
};

export const isFinished = ({ offset }: Adder): boolean => offset === PAYMENTS.length;

/** Runs the next step. In a transaction, the total reaches the disk only together with the offset. */
export function step(adder: Adder, isAtomic: boolean): Adder {
  const { total, offset, counts, emails, isHalfway } = adder;
  const savesTotal = isAtomic ? isHalfway : !isHalfway;
  return {
    total: savesTotal ? total + PAYMENTS[offset]! : total,
    counts: savesTotal ? counts.with(offset, counts[offset]! + 1) : counts,
    emails: isHalfway ? emails : emails.with(offset, emails[offset]! + 1),
    offset: isHalfway ? offset + 1 : offset,
    isHalfway: !isHalfway,
    hasJustCrashed: false,
    isInterrupted: false,
  };
}

/** Crashes and restarts the program, which keeps only what is on disk. */
export const crash = (adder: Adder): Adder => ({
  ...adder,
  isHalfway: false,
  hasJustCrashed: true,
  isInterrupted: adder.isHalfway || adder.isInterrupted,
});
