/** Formats a slider's value, such as `350ms`. A child gets every duration in seconds, so that it can be read aloud. */
export function sliderText(value: string, isChild: boolean): string {
  const [, amount, unit] = /^([\d.]+) ?(m?s)$/.exec(value) ?? [];
  if (!isChild || !unit) return value.replace(/(?<=\d)(?=[a-z])/, " ");
  const seconds = Number(unit === "ms" ? `${amount}e-3` : amount);
  return seconds === 1 ? "1 second" : `${seconds} seconds`;
}
