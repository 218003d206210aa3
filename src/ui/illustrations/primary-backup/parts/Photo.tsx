import { At, color, EDGE, Emblem, hueOf, SURFACE, Text, tint } from "../../kit/index.ts";

const SUBJECTS: Readonly<Record<string, string>> = {
  Puppy: "dog-face",
  Wedding: "woman-with-veil",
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

interface PhotoProps {
  readonly photo: string;
  readonly size: number;
  readonly x?: number;
  readonly y?: number;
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
      <Emblem name={subjectOf(photo)} y={-strip / 2} size={size - 9 - strip} />
      {strip > 0 && <Text y={half - 10} text={photo} size={13} />}
    </At>
  );
}

/** Draws a faded photo that is crossed out. */
export function ErasedPhoto({ photo, size, ...place }: PhotoProps) {
  const arm = 0.3 * size;
  return (
    <At {...place}>
      <At opacity={0.6}>
        <Photo photo={photo} size={size} />
      </At>
      <path
        d={`M${-arm} ${-1.3 * arm} l${2 * arm} ${2 * arm} m0 ${-2 * arm} l${-2 * arm} ${2 * arm}`}
        strokeWidth={4}
        style={{ stroke: color("bad") }}
      />
    </At>
  );
}
