import { At, Chip, EDGE, Emblem, hueOf, SURFACE, Text, tint } from "../../kit/index.ts";

const SUBJECTS: Readonly<Record<string, string>> = {
  Puppy: "dog-face",
  Wedding: "woman-with-veil",
  Beach: "beach-with-umbrella",
  Cake: "birthday-cake",
};

interface PhotoProps {
  readonly photo: string;
  /** The epoch that the write carries. An upload has none. */
  readonly epoch?: number | undefined;
  readonly size: number;
}

/** Draws an instant photo at the origin. A large one has its name on it. */
export function Photo({ photo, epoch, size }: PhotoProps) {
  const half = size / 2;
  const strip = size > 60 ? 16 : 0;
  return (
    <>
      <rect
        x={-half}
        y={-half}
        width={size}
        height={size}
        rx={3}
        strokeWidth={1.8}
        style={{ fill: SURFACE, stroke: EDGE }}
      />
      <rect
        x={4 - half}
        y={4 - half}
        width={size - 8}
        height={size - 8 - strip}
        style={{ fill: tint(hueOf(photo), 0.3) }}
      />
      <Emblem name={SUBJECTS[photo] ?? "framed-picture"} y={-strip / 2} size={size - 12 - strip} />
      {strip > 0 && <Text y={half - 11} text={photo} size={14} />}
      {epoch !== undefined && (
        <At x={half - 6} y={2 - half}>
          <Epoch epoch={epoch} size={size > 45 ? 15 : 13} />
        </At>
      )}
    </>
  );
}

/** Draws an epoch's badge, which has the same color on a server, on a write, and on the fence. */
export function Epoch({ epoch, size }: { readonly epoch: number; readonly size: number }) {
  return <Chip text={`e${epoch}`} hue={hueOf(epoch)} look="solid" size={size} />;
}
