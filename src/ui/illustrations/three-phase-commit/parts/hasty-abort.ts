/** What happens if the bakery aborts without a pre-abort. Shops are listed in this order: the hall, the bakery, and the band. */
export type State = "uncertain" | "committable" | "committed" | "aborted";

export interface Sabotage {
  /** Whether the bakery's “abort” to the band is lost. */
  readonly isDropped: boolean;
  /** The shop that crashes before the partition heals. */
  readonly crashed: number | null;
}

/** The states while the “abort” is still in flight. */
export const STATES_BEFORE: readonly State[] = ["committable", "aborted", "uncertain"];

export const isDelivered = ({ isDropped, crashed }: Sabotage): boolean =>
  !isDropped && crashed !== 2;

/** Heals the partition. The running shops are a majority, and they follow the termination rules. */
export function statesAfter(sabotage: Sabotage): readonly State[] {
  const states = isDelivered(sabotage) ? STATES_BEFORE.with(2, "aborted") : STATES_BEFORE;
  const heard = states.filter((_, i) => i !== sabotage.crashed);
  const decision =
    !heard.includes("aborted") && heard.includes("committable") ? "committed" : "aborted";
  return states.map((state, i) => (i === sabotage.crashed ? state : decision));
}

export const isSplit = (states: readonly State[]): boolean =>
  states.includes("committed") && states.includes("aborted");
