/** The worst that can happen to a new leader among five servers, given the servers whose histories it counts. */
export const SERVERS = ["A", "B", "C", "D", "E"];
export const CANDIDATE = "B";
/** How many servers store a committed sale, and how many may crash. */
const [COPIES, CRASHES] = [3, 2];

export interface Ending {
  readonly holders: readonly string[];
  readonly crashed: readonly string[];
  readonly outcome: "resold" | "found" | "closed";
}

/** `counted` includes the candidate, which missed the sale. The copies and the crashes go to uncounted servers first. */
export function worstCase(counted: readonly string[]): Ending {
  const ranked = SERVERS.filter((id) => id !== CANDIDATE).toSorted(
    (a, b) => Number(counted.includes(a)) - Number(counted.includes(b)),
  );
  const holders = ranked.slice(0, COPIES);
  const crashed = ranked.slice(0, CRASHES);
  if (crashed.some((id) => counted.includes(id))) return { holders, crashed, outcome: "closed" };
  const isFound = holders.some((id) => counted.includes(id));
  return { holders, crashed, outcome: isFound ? "found" : "resold" };
}
