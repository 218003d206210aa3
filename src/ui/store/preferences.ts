/** Stores the user's preferences in `localStorage`. If the browser blocks storage, the defaults apply. */
const PREFIX = "netsplit.";

export function remembered<T extends string>(name: string, known: readonly T[], otherwise: T): T {
  try {
    const value = localStorage.getItem(PREFIX + name);
    return known.find((item) => item === value) ?? otherwise;
  } catch {
    return otherwise;
  }
}

export function remember(name: string, value: string): void {
  try {
    localStorage.setItem(PREFIX + name, value);
  } catch {
    // Storage can fail in a private window or when it is full. The preference then isn't saved.
  }
}
