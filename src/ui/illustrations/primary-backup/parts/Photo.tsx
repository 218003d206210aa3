import {
  At,
  color,
  EDGE,
  Emblem,
  Head,
  hueOf,
  SCENERY,
  SURFACE,
  Text,
  tint,
} from "../../kit/index.ts";

const SUBJECTS: Readonly<Record<string, string>> = {
  Puppy: "dog-face",
  Beach: "beach-with-umbrella",
  Cake: "birthday-cake",
};

/** The subjects of the vacation photos that clients upload by themselves. */
const SIGHTS = [
  "castle",
  "tent",
  "sailboat",
  "snow-capped-mountain",
  "bridge-at-night",
  "deciduous-tree",
  "classical-building",
  "kite",
  "house",
  "bicycle",
  "camel",
];

function subjectOf(photo: string): string {
  const sum = Array.from(photo, (letter) => letter.charCodeAt(0)).reduce((a, b) => a + b, 0);
  return SUBJECTS[photo] ?? SIGHTS[sum % SIGHTS.length]!;
}

/** The wedding dress stays pale in the dark theme. */
const LACE = `light-dark(${SCENERY.paper}, ${color("ink")})`;

interface PhotoProps {
  readonly photo: string;
  readonly size: number;
  readonly x?: number;
  readonly y?: number;
}

/** Draws Alice in her veil and Bob in his suit, in a square of 60 units. */
function Couple() {
  return (
    <>
      <g strokeWidth={1.2} style={{ stroke: EDGE }}>
        <path d="M-32 30 Q-34 -20 -14 -20 Q6 -20 4 30 Z" style={{ fill: LACE }} />
        <path d="M-26 30 q0 -16 12 -16 q12 0 12 16 Z" style={{ fill: LACE }} />
        <path d="M2 30 q0 -17 14 -17 q14 0 14 17 Z" style={{ fill: color("indigo") }} />
        <path d="M11 16 l10 6 v-6 l-10 6 Z" style={{ fill: LACE }} />
      </g>
      <Head id="Alice" mood="happy" x={-14} y={1} size={27} />
      <Head id="Bob" mood="happy" x={16} y={0} size={27} />
      <Emblem name="red-heart" x={2} y={-22} size={15} />
    </>
  );
}

/** Draws an instant photo. A large one has its name on it. */
export function Photo({ photo, size, ...place }: PhotoProps) {
  const half = size / 2;
  const strip = size > 64 ? 15 : 0;
  return (
    <At {...place}>
      <rect
        x={-half}
        y={-half}
        width={size}
        height={size}
        rx={3}
        strokeWidth={1.6}
        style={{ fill: SURFACE, stroke: EDGE }}
      />
      <rect
        x={3 - half}
        y={3 - half}
        width={size - 6}
        height={size - 6 - strip}
        style={{ fill: tint(hueOf(photo), 0.35) }}
      />
      {photo === "Wedding" ? (
        <At y={(size - 6 - strip) / 30 - strip / 2} scale={(size - 6 - strip) / 64}>
          <Couple />
        </At>
      ) : (
        <Emblem name={subjectOf(photo)} y={-strip / 2} size={size - 9 - strip} />
      )}
      {strip > 0 && <Text y={half - 10} text={photo} size={13} />}
    </At>
  );
}

/** Draws a faded photo that is crossed out. */
export function ErasedPhoto({ photo, size, ...place }: PhotoProps) {
  const arm = 0.24 * size;
  return (
    <At {...place}>
      <At opacity={0.85}>
        <Photo photo={photo} size={size} />
      </At>
      <path
        d={`M${-arm} ${-1.3 * arm} l${2 * arm} ${2 * arm} m0 ${-2 * arm} l${-2 * arm} ${2 * arm}`}
        strokeWidth={size / 16}
        style={{ stroke: color("bad") }}
      />
    </At>
  );
}
