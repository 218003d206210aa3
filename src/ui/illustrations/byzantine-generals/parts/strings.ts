/** The rule of the puppet puzzle, in which three generals share the parts of a method that beats two traitors. */

const TOLERATED = 2;

/** Given each puppet's general, returns the general whose treason spoils the most puppets, and whether the method survives. */
export function worstCaseOf(owners: readonly number[]) {
  const counts = [0, 1, 2].map((general) => owners.filter((owner) => owner === general).length);
  const spoiled = Math.max(...counts);
  return { traitor: counts.lastIndexOf(spoiled), spoiled, isTolerated: spoiled <= TOLERATED };
}
