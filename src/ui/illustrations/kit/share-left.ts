/** Returns the fraction of one of a node's timers that is left at `time`. All times are in simulated µs. */
export function shareLeft(
  timer: { readonly set: number; readonly due: number },
  time: number,
): number {
  return (timer.due - time) / (timer.due - timer.set);
}
