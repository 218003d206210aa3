/** The available speeds, in simulated seconds per wall second. */
export const SPEEDS: readonly number[] = [1 / 16, 1 / 8, 1 / 4, 1 / 2, 1, 2, 4, 8];

/** Returns the next faster (1) or slower (-1) available speed. */
export function nextSpeed(speed: number, by: 1 | -1): number {
  const at = SPEEDS.indexOf(nearestSpeed(speed));
  return SPEEDS[Math.min(SPEEDS.length - 1, Math.max(0, at + by))]!;
}

/** Returns the available speed that is closest to `speed` by ratio. */
export function nearestSpeed(speed: number): number {
  const distance = (option: number): number => Math.abs(Math.log2(option / speed));
  return SPEEDS.reduce((best, other) => (distance(other) < distance(best) ? other : best));
}

const FRACTIONS: Readonly<Record<number, string>> = {
  0.5: "½",
  0.25: "¼",
  0.125: "⅛",
  0.0625: "1⁄16",
};

/** Formats a speed, such as `¼×`. */
export function speedText(speed: number): string {
  return `${FRACTIONS[speed] ?? speed}×`;
}
