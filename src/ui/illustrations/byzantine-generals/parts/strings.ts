/** The rule of the puppet puzzle, in which three generals share the parts of a method that beats two traitors. */

const TOLERATED = 2;

/** Returns the general who controls the most puppets, and whether the method tolerates that many traitors. */
export function worstCaseOf(owners: readonly number[]) {
  const counts = [0, 1, 2].map((general) => owners.filter((owner) => owner === general).length);
  const spoiled = Math.max(...counts);
  return { traitor: counts.lastIndexOf(spoiled), spoiled, isTolerated: spoiled <= TOLERATED };
}
