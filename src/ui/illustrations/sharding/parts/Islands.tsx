import type { Panda } from "../../../../protocols/sharding/depot.ts";
import { At, Chip, color, EDGE, Emblem, Explained, SCENERY, Text } from "../../kit/index.ts";

/** Each city's place on the map, as a fraction of its width and as a row. */
const CITIES: Readonly<Record<string, readonly [number, number]>> = {
  Oslo: [0.26, 0],
  Rome: [0.74, 0],
  Lima: [0.42, 1],
};
const AT_SEA = [0.84, 1] as const;
/** An island that is 80 units wide and 40 high. */
const COAST =
  "M-38 4 Q-42 -10 -24 -13 Q-14 -22 2 -16 Q22 -22 31 -9 Q44 -2 35 10 Q28 21 8 18 Q-10 23 -22 16 Q-36 16 -38 4 Z";
/** The height of the title. */
const HEADER = 20;

/** A stranded panda's row is out of reach until a fault is repaired. */
type Plight = Panda & { readonly isStranded?: boolean };

/** Says whether the panda will be fed. */
export function verdictOn({ city, isSaved, dinner, isStranded }: Plight) {
  if (city === null) return { text: "Panda is at sea", hue: undefined };
  if (isStranded) return { text: "Panda goes hungry!", hue: "bad" } as const;
  if (dinner === city) return { text: "Panda gets dinner", hue: "good" } as const;
  if (dinner === null || !isSaved) return { text: "Dinner is on hold", hue: undefined };
  return { text: "Panda goes hungry!", hue: "bad" } as const;
}

/** Draws a wailing mouth and two fountains of tears over the panda's face, with an empty plate beside it. */
export function Wail() {
  return (
    <>
      <Emblem name="fork-and-knife-with-plate" x={38} y={3} size={26} />
      <path d="M-6.5 15 a6.5 7.5 0 0 1 13 0 Z" style={{ fill: color("bad"), stroke: EDGE }} />
      <path
        d="M-10 2 Q-20 -8 -24 14 M10 2 Q20 -8 24 14 M-10 4 V16 M10 4 V16"
        strokeWidth={3}
        strokeDasharray="5 4"
        style={{ fill: "none", stroke: color("blue") }}
      />
    </>
  );
}

/** Draws a map with the panda in its real city, and its dinner in the city that the table names. */
export function Islands({
  panda,
  isRescued,
  width,
  height,
}: {
  readonly panda: Plight;
  /** Whether the panda came close to missing its dinner. An ordinary dinner isn't green. */
  readonly isRescued: boolean;
  readonly width: number;
  readonly height: number;
}) {
  const isWide = width > 150;
  const footer = isWide ? 32 : 34;
  const step = (height - HEADER - footer) / 2;
  const size = Math.min(0.62 * step, width / 4.8);
  const placeOf = ([x, row]: readonly [number, number], shift = 0) => ({
    x: x * width + shift * size,
    y: HEADER + row * step + size / 2 + 2,
  });
  const [home, dinner] = [CITIES[panda.city ?? ""], CITIES[panda.dinner ?? ""]];
  const { text, hue } = verdictOn(panda);
  const isOutcome = hue === "bad" || (hue === "good" && isRescued);
  return (
    <>
      <rect
        width={width}
        height={height}
        rx={10}
        strokeWidth={2}
        style={{ fill: SCENERY.water, stroke: EDGE }}
      />
      <Text x={width / 2} y={12} text="Real world" size={13} />
      {Object.entries(CITIES).map(([city, place]) => (
        <At key={city} {...placeOf(place)}>
          <g transform={`translate(0 ${0.4 * size}) scale(${width / 182} ${step / 48})`}>
            <path d={COAST} transform="scale(1.06 1.12)" style={{ fill: SCENERY.sand }} />
            <path d={COAST} style={{ fill: SCENERY.grass }} />
          </g>
          <Text y={size / 2 + 6} text={city} size={13} />
        </At>
      ))}
      {(home ?? panda.city === null) && (
        <At {...(home ? placeOf(home, -0.45) : placeOf(AT_SEA))}>
          <Emblem name="panda" size={size} />
          {!home && (
            <path
              d="M-21 11 H21 L13 23 H-13 Z"
              transform={`scale(${size / 34})`}
              strokeWidth={1.6}
              style={{ fill: SCENERY.wood, stroke: EDGE }}
            />
          )}
          {hue === "bad" && (
            <At scale={size / 36}>
              <Wail />
            </At>
          )}
        </At>
      )}
      {hue && dinner && !panda.isStranded && (
        <At {...placeOf(dinner, 0.5)}>
          <Explained
            as="Dinner: sent to the city that the table names"
            forChild="Dinner: it goes to the city on the card"
          >
            <Emblem name="steaming-bowl" size={0.85 * size} />
          </Explained>
        </At>
      )}
      {isWide ? (
        <Chip
          x={width / 2}
          y={height - 17}
          text={text}
          hue={isOutcome ? hue : "gray"}
          look={isOutcome ? "solid" : "soft"}
          size={15}
          width={width - 10}
        />
      ) : (
        <Text
          x={width / 2}
          y={height - footer / 2 - 1}
          text={text}
          hue={hue === "bad" ? hue : undefined}
          size={13}
          max={width - 8}
        />
      )}
    </>
  );
}
