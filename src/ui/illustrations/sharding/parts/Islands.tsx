import { At, Chip, EDGE, Emblem, Explained, SCENERY, Text } from "../../kit/index.ts";
import type { Outcome } from "./Booth.tsx";
import { verdictOn, type Plight } from "./dinner.ts";
import { Wail } from "./Panda.tsx";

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

/** Draws an island that is centered on (0, y). */
function Island({ y, wide, tall }: Readonly<Record<"y" | "wide" | "tall", number>>) {
  return (
    <g transform={`translate(0 ${y}) scale(${wide} ${tall})`}>
      <path d={COAST} transform="scale(1.06 1.12)" style={{ fill: SCENERY.sand }} />
      <path d={COAST} style={{ fill: SCENERY.grass }} />
    </g>
  );
}

function Dinner({ size }: { readonly size: number }) {
  return (
    <Explained
      as="Dinner: sent to the city that the table names"
      forChild="Dinner: it goes to the city on the card"
    >
      <Emblem name="steaming-bowl" size={size} />
    </Explained>
  );
}

interface MapProps {
  readonly panda: Plight;
  readonly width: number;
  readonly height: number;
}

/** Draws all three cities. */
function Overview({ panda, width, height }: MapProps) {
  const step = height / 2;
  const size = Math.min(0.62 * step, width / 4.8);
  const placeOf = ([x, row]: readonly [number, number], shift = 0) => ({
    x: x * width + shift * size,
    y: row * step + size / 2 + 2,
  });
  const [home, dinner] = [CITIES[panda.city ?? ""], CITIES[panda.dinner ?? ""]];
  return (
    <>
      {Object.entries(CITIES).map(([city, place]) => (
        <At key={city} {...placeOf(place)}>
          <Island y={0.4 * size} wide={width / 182} tall={step / 48} />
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
        </At>
      )}
      {verdictOn(panda).hue && dinner && (
        <At {...placeOf(dinner, 0.5)}>
          <Dinner size={0.85 * size} />
        </At>
      )}
    </>
  );
}

/** Zooms in on the panda's city. A dinner that went astray is on a small island in the distance. */
function CloseUp({ panda, width, height }: MapProps) {
  const isFed = verdictOn(panda).hue === "good";
  const isAstray = !isFed && !panda.isStranded;
  const size = (isAstray ? 0.36 : 0.4) * width;
  return (
    <>
      {isAstray && (
        <At x={width - 48} y={0.15 * height}>
          <Island y={0} wide={1.05} tall={height / 160} />
          <At x={-24} y={-2}>
            <Dinner size={0.24 * height} />
          </At>
          <Text x={11} text={panda.dinner ?? ""} size={13} />
        </At>
      )}
      <At x={width / 2} y={(isAstray ? 0.58 : 0.42) * height}>
        <Island y={0.3 * size} wide={width / 92} tall={size / 46} />
        <At x={-0.38 * size} scale={size / 36}>
          <Emblem name="panda" size={36} />
          {isFed ? (
            <At x={34}>
              <Dinner size={30} />
            </At>
          ) : (
            <Wail />
          )}
        </At>
        <Text y={size / 2 + 7} text={panda.city ?? ""} size={13} />
      </At>
    </>
  );
}

/** Draws a map with the panda in its real city, and its dinner in the city that the table names. */
export function Islands({
  panda,
  outcome,
  width,
  height,
}: MapProps & { readonly outcome: Outcome | undefined }) {
  const isWide = width > 150;
  const footer = isWide ? 32 : 34;
  const View = outcome ? CloseUp : Overview;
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
      <Text x={width / 2} y={12} text="Real world" size={13} />
      <At y={HEADER}>
        <View panda={panda} width={width} height={height - HEADER - footer} />
      </At>
      {isWide ? (
        <Chip
          x={width / 2}
          y={height - 17}
          text={text}
          hue={outcome ?? "gray"}
          look={outcome ? "solid" : "soft"}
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
