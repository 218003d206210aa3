/** Works out how far each of SWIM's pings gets when some links are cut. */

/** Names the link between two nodes, in either direction. */
export const linkOf = (a: string, b: string): string => [a, b].toSorted().join("-");

export interface Probe {
  /** The links that a ping or a request for one crosses. */
  readonly crossed: readonly string[];
  /** The routes that bring back an ack, each from the asker to the peer. */
  readonly answered: readonly (readonly string[])[];
}

/** Pings the peer directly, and asks every helper only if that fails. */
export function probe(
  asker: string,
  peer: string,
  helpers: readonly string[],
  cuts: readonly string[],
): Probe {
  const isOpen = (a: string, b: string) => !cuts.includes(linkOf(a, b));
  if (isOpen(asker, peer)) return { crossed: [linkOf(asker, peer)], answered: [[asker, peer]] };
  const asked = helpers.filter((helper) => isOpen(asker, helper));
  const successful = asked.filter((helper) => isOpen(helper, peer));
  return {
    crossed: [
      ...asked.map((helper) => linkOf(asker, helper)),
      ...successful.map((helper) => linkOf(helper, peer)),
    ],
    answered: successful.map((helper) => [asker, helper, peer]),
  };
}
