/** Works out where a rush of customers goes when every pick uses the same stale counts. */

/** Returns how many of the customers each server can expect, rounded so that no one is left out. The counts must differ, and infinitely many picks compare every server. */
export function arrivalsOf(counts: readonly number[], picks: number, customers: number): number[] {
  const shares = counts.map((count) => {
    const longer = counts.filter((other) => other > count).length;
    if (picks === Infinity) return longer === counts.length - 1 ? customers : 0;
    // A server wins if no pick lands on a shorter line, unless they all land on longer ones.
    return (
      customers * (((longer + 1) / counts.length) ** picks - (longer / counts.length) ** picks)
    );
  });
  const arrivals = shares.map(() => 0);
  for (let i = 0; i < customers; i++) {
    const owed = shares.map((share, server) => share - arrivals[server]!);
    arrivals[owed.indexOf(Math.max(...owed))]!++;
  }
  return arrivals;
}
