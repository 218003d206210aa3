/** Returns the script of the example with this ID, or null if there is none. */
export function exampleScript(_id: string): string | null {
  return null;
}
