/** Returns the script of the challenge with this ID, or null if there is none. */
export function challengeScript(_id: string): string | null {
  return null;
}
