/** Says how the secret branch's length compares with the public one's. */
export const leadOf = (lead: number): string =>
  lead === 0 ? "tied" : `${Math.abs(lead)} ${lead < 0 ? "behind" : "ahead"}`;
