/** The latest steps in the order that the database ran them, with a track for each doctor. */
import type { Ward } from "../../../../protocols/isolation/ward.ts";
import { Arrow, Chip, Head, SCENERY, Text, tint, type Hue, type Point } from "../../kit/index.ts";

/** The colors of Ann and Bob, and of everything that they write. */
export const HUES: readonly Hue[] = ["cyan", "indigo"];
const SLOTS = 6;

interface ScheduleProps {
  readonly facts: Ward;
  readonly width: number;
  readonly height: number;
}

export function Schedule({ facts: { steps, doctors, precede }, width, height }: ScheduleProps) {
  const isNarrow = width < 500;
  const left = isNarrow ? 30 : 84;
  const slot = (width - left - 4) / SLOTS;
  const sideOf = (id: string) => doctors.findIndex((doctor) => doctor.id === id);
  const yOf = (side: number) => height * (0.25 + 0.5 * side);
  const placeOf = (i: number): Point => [left + (i + 0.5) * slot, yOf(sideOf(steps[i]!.by))];
  return (
    <>
      <rect width={width} height={height} style={{ fill: SCENERY.paper }} />
      {doctors.map(({ id }, side) => (
        <g key={id}>
          <path
            d={`M${left} ${yOf(side)} H${width - 8}`}
            strokeWidth={4}
            style={{ stroke: tint(HUES[side]!, 0.3) }}
          />
          <Head
            id={id}
            mood="neutral"
            x={isNarrow ? 15 : 22}
            y={yOf(side)}
            size={isNarrow ? 22 : 28}
          />
          {!isNarrow && <Text x={59} y={yOf(side)} text={id} hue={HUES[side]} size={15} />}
        </g>
      ))}
      {precede?.map((id) => {
        const read = steps.findLastIndex(({ by, kind }) => by === id && kind === "read");
        const write = steps.findLastIndex(({ by, kind }) => by !== id && kind === "write");
        return (
          read >= 0 &&
          write > read && (
            <Arrow
              key={id}
              from={placeOf(read)}
              to={placeOf(write)}
              gap={0.42 * slot}
              hue={HUES[sideOf(id)]}
              width={3.5}
            />
          )
        );
      })}
      {steps.map(({ by, kind, text, anomaly }, i) => {
        const [x, y] = placeOf(i);
        const words = isNarrow
          ? text.replace(" ", "\n").replace(", ", "+")
          : anomaly
            ? `${text}\n${anomaly.replace("able read", "able")}`
            : text;
        return (
          <Chip
            key={i}
            x={x}
            y={y}
            text={words}
            size={isNarrow ? 13 : 15}
            hue={anomaly ? "bad" : kind === "abort" ? "warning" : HUES[sideOf(by)]!}
            look={
              anomaly || kind === "commit" || kind === "abort"
                ? "solid"
                : kind === "write"
                  ? "open"
                  : "soft"
            }
          />
        );
      })}
    </>
  );
}
