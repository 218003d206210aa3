/** The rules of the puzzle about a chain of services. Each layer either retries or doesn't, starting at the shopper's end. */

export const ATTEMPTS = 4;

/** Returns the attempts that cross each link while the server at the end is frozen. */
export const attemptsPerLink = (retries: readonly boolean[]): number[] =>
  retries.map((_, link) => ATTEMPTS ** retries.slice(0, link + 1).filter(Boolean).length);

/** Returns whether a message that is lost on each link gets sent again. Only the layers before that link can notice. */
export const coveredLinks = (retries: readonly boolean[]): boolean[] =>
  retries.map((_, link) => retries.slice(0, link + 1).includes(true));

export const isSolved = (retries: readonly boolean[]): boolean =>
  coveredLinks(retries).every(Boolean) && attemptsPerLink(retries).at(-1)! <= ATTEMPTS;
