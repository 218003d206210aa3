/** Works out where each customer's request goes after the first balancer has crashed. */

export const [OLD_ADDRESS, NEW_ADDRESS] = ["IP 1", "IP 2"];

export interface Repair {
  /** Whether DNS now answers with the standby's own address. */
  readonly isDnsChanged: boolean;
  /** Whether the standby has taken over the crashed balancer's address. */
  readonly isAddressMoved: boolean;
}

/** Returns the address that a browser uses, and whether the standby has it. A browser with a cached answer doesn't ask DNS. */
export function routeOf(hasCachedAnswer: boolean, { isDnsChanged, isAddressMoved }: Repair) {
  const address = isDnsChanged && !hasCachedAnswer ? NEW_ADDRESS : OLD_ADDRESS;
  return { address, isServed: address === NEW_ADDRESS || isAddressMoved };
}
