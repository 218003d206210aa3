/** Formats a whole number with commas, such as 9,003. Unlike `toLocaleString`, it gives the same text everywhere. */
export function formatCount(count: number): string {
  return String(count).replaceAll(/\B(?=(\d{3})+$)/g, ",");
}
