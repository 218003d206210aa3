/** The times of dusk and dawn. The protocol assumes that the generals' clocks agree. */
import { MILLISECOND, numberOf, SECOND, type Micros, type Settings } from "#sdk";

/** The settings, whose `night` parameter is the length of a night. */
type Schedule = Pick<Settings, "parameters">;

export const DAY = 0.5 * SECOND;
export const LONGEST_NIGHT = 6 * SECOND;

export const nightLength = ({ parameters }: Schedule): Micros => numberOf(parameters["night"]);

/** Returns the time at which a night begins. Nights are numbered from 1. */
export const duskOf = (night: number, schedule: Schedule): Micros =>
  SECOND + (night - 1) * (nightLength(schedule) + DAY);
export const dawnOf = (night: number, schedule: Schedule): Micros =>
  duskOf(night, schedule) + nightLength(schedule);

/** Returns the number of the current night, or of the next one during the day. */
export function nightAt(now: Micros, schedule: Schedule): number {
  const period = nightLength(schedule) + DAY;
  return Math.max(1, Math.floor((now + MILLISECOND - dawnOf(0, schedule)) / period) + 1);
}
