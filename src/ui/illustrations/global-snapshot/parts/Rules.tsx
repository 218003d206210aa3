/** A sign with the algorithm's two rules. A rule lights up when a bank follows it. */
import type { Town } from "../../../../protocols/global-snapshot/town.ts";
import { Chip, useEnvironment, type PictureProps } from "../../kit/index.ts";

/** How long a rule stays lit, in simulated µs. */
const GLOW = 195_000;

export function Rules({ facts: { diagram }, width, time }: PictureProps<Town>) {
  const { isForChild } = useEnvironment();
  const isNarrow = width < 500;
  const x = isNarrow ? 297 : width / 2;
  if (isForChild) {
    const text = "1. Count\n2. Roll notes\n3. Watch pipes";
    return (
      <Chip x={x} y={isNarrow ? 228 : 186} text={text} hue="purple" size={isNarrow ? 13 : 20} />
    );
  }
  const { events, messages } = diagram;
  const isFirst = events.some(({ cut, at }) => cut && time - at < GLOW);
  const hasArrived = messages.some(
    ({ control, receipt, arrives }) => control && receipt !== null && time - arrives < GLOW,
  );
  const size = isNarrow ? 13 : 14;
  return (
    <>
      <Chip
        x={x}
        y={isNarrow ? 218 : 166}
        text={
          isNarrow
            ? "1. Photo, markers,\nthen record pipes"
            : "Rule 1: Take a photo, send\nmarkers, and start recording."
        }
        hue={isFirst ? "purple" : "gray"}
        size={size}
      />
      <Chip
        x={x}
        y={isNarrow ? 259 : 214}
        text={
          isNarrow
            ? "2. Stop recording\nthe marker’s pipe"
            : "Rule 2: Stop recording\nthe marker’s pipe."
        }
        hue={hasArrived ? "purple" : "gray"}
        size={size}
      />
    </>
  );
}
