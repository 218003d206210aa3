/** When a night begins and when it ends. Both generals see the same sun: their clocks are meant to agree. */
import { MILLISECOND, SECOND, type Micros } from "#sdk";

/** Long enough for a plan and ten confirmations. */
export const NIGHT = 1.5 * SECOND;
const DAY = 0.5 * SECOND;

/** When a night begins, by everybody's clock. The first has the number 1. */
export const duskOf = (night: number): Micros => SECOND + (night - 1) * (NIGHT + DAY);
export const dawnOf = (night: number): Micros => duskOf(night) + NIGHT;

/** The night that it is; by day the next one. */
export function nightAt(now: Micros): number {
  return Math.max(1, Math.floor((now + MILLISECOND - dawnOf(0)) / (NIGHT + DAY)) + 1);
}
