/** Turns a timer's code name into words: `electionTimeout` is “election timeout,” and `heartbeat` is “heartbeat timer.” */
export function timerName(label: string): string {
  const words = label
    .replaceAll(/([a-z\d])([A-Z])/g, "$1 $2")
    .replaceAll(/[-_]/g, " ")
    .toLowerCase()
    .replace(/ time$/, "");
  return /\b(timeout|timer)$/.test(words) ? words : `${words} timer`;
}
