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
  const size = isNarrow ? 13 : 16;
  return (
    <>
      <Chip
        x={x}
        y={isNarrow ? 218 : 170}
        text={
          isNarrow
            ? "1. Photo, markers,\nthen record pipes"
            : "1. Start or first marker in:\ntake a photo, send markers,\nrecord incoming pipes"
        }
        hue="purple"
        look={isFirst ? "solid" : "soft"}
        size={size}
      />
      <Chip
        x={x}
        y={isNarrow ? 259 : 231}
        text={"2. Marker in? Stop\nrecording its pipe"}
        hue="purple"
        look={hasArrived ? "solid" : "soft"}
        size={size}
      />
    </>
  );
}
