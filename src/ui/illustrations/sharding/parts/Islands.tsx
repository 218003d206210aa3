import type { Panda } from "../../../../protocols/sharding/depot.ts";
import { At, EDGE, Emblem, Mark, SCENERY, Text } from "../../kit/index.ts";

const CITIES = ["Oslo", "Rome", "Lima"];
/** The height of the verdict under the cities. */
const FOOTER = 34;

/** Says whether the panda will be fed. */
export function verdictOn({ city, isSaved, dinner }: Panda) {
  if (city === null) return { text: "No news yet", hue: undefined };
  if (dinner === city) return { text: "Panda gets dinner", hue: "good" } as const;
  if (dinner === null || !isSaved) return { text: "Dinner is on hold", hue: undefined };
  return { text: "Panda goes hungry!", hue: "bad" } as const;
}

/** Draws a map with the panda in its real city, and its dinner in the city that the table names. */
export function Islands({
  panda,
  width,
  height,
}: {
  readonly panda: Panda;
  readonly width: number;
  readonly height: number;
}) {
  const step = (height - FOOTER - 4) / CITIES.length;
  const size = Math.min(step, width / 3.6);
  const yOf = (city: string) => 4 + step * (CITIES.indexOf(city) + 0.5);
  const { text, hue } = verdictOn(panda);
  return (
    <>
      <rect
        width={width}
        height={height}
        rx={10}
        strokeWidth={2}
        style={{ fill: SCENERY.water, stroke: EDGE }}
      />
      {CITIES.map((city) => (
        <At key={city} y={yOf(city)}>
          <rect
            x={5}
            y={3 - step / 2}
            width={width - 10}
            height={step - 6}
            rx={step / 2}
            style={{ fill: SCENERY.grass }}
          />
          <Text x={0.23 * width} text={city} size={width > 150 ? 16 : 13} />
        </At>
      ))}
      {panda.city && CITIES.includes(panda.city) && (
        <At x={0.56 * width} y={yOf(panda.city)}>
          <Emblem name="panda" size={size} />
          {hue === "bad" && <Mark kind="alert" x={size * 0.7} />}
        </At>
      )}
      {hue && CITIES.includes(panda.dinner!) && (
        <At x={0.82 * width} y={yOf(panda.dinner!)}>
          <Emblem name="steaming-bowl" size={0.85 * size} />
        </At>
      )}
      <Text
        x={width / 2}
        y={height - FOOTER / 2 - 1}
        text={text}
        hue={hue === "bad" ? hue : undefined}
        size={width > 150 ? 15 : 13}
        max={width - 8}
      />
    </>
  );
}
