/** The message cost and fault tolerance of OM(m) (Lamport, Shostak & Pease 1982). */

/**
 * Returns how many messages OM(m) sends if none of the n generals is silent: (n−1) + (n−1)(n−2) + … + (n−1)⋯(n−m−1).
 */
export function messagesOf(generals: number, m: number): number {
  let sum = 0;
  let product = 1;
  for (let i = 1; i <= m + 1; i++) {
    product *= generals - i;
    sum += product;
  }
  return sum;
}

/** Returns the most traitors that n generals can tolerate, given that n > 3m (Theorem 1). */
export function maxTraitors(generals: number): number {
  return Math.floor((generals - 1) / 3);
}
