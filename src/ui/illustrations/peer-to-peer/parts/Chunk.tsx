import {
  At,
  color,
  Emblem,
  Explained,
  FAINT,
  hueOf,
  shade,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";

/** The shapes are about 30 units wide. */
const JIGSAW =
  "M-14 -14 H14 V-4 a4.5 4.5 0 1 1 0 8 V14 H4 a4.5 4.5 0 1 1 -8 0 H-14 V4 a4.2 4.2 0 1 0 0 -8 Z";
const PAGE = "M-12 -14 H5 L12 -7 V14 H-12 Z M5 -14 V-7 H12";
const SLOT = "M-12 -12 H12 V12 H-12 Z";

const LEGEND = {
  held: "Chunk: one numbered piece of the file",
  lost: "Lost chunk: no running computer has it",
  withheld: "Withheld chunk: only a free rider has it",
  missing: false,
  blank: false,
} as const;

interface ChunkProps {
  readonly number: number;
  readonly x?: number;
  readonly y?: number;
  readonly size: number;
  /** `missing` is an empty slot, `lost` and `withheld` are slots that can't be filled, and `blank` has no number. */
  readonly look?: "held" | "missing" | "lost" | "withheld" | "blank";
}

/** Draws a chunk as a jigsaw piece in its own color, or as a page for a child. */
export function Chunk({ number, x = 0, y = 0, size, look = "held" }: ChunkProps) {
  const { isForChild } = useEnvironment();
  const hue = hueOf(number);
  const paint = {
    held: { fill: tint(hue, 0.5), stroke: shade(hue) },
    blank: { fill: tint(hue, 0.5), stroke: shade(hue) },
    missing: { fill: "none", stroke: FAINT },
    lost: { fill: tint("bad", 0.12), stroke: color("bad") },
    withheld: { fill: tint("purple", 0.12), stroke: color("purple") },
  }[look];
  const isSlot = look !== "held" && look !== "blank";
  return (
    <Explained as={LEGEND[look]} forChild={look === "lost" && "Missing page: no one here has it"}>
      <At x={x} y={y}>
        <path
          d={isSlot ? SLOT : isForChild ? PAGE : JIGSAW}
          transform={`scale(${size / 30})`}
          strokeWidth={1.5}
          strokeDasharray={isSlot ? "3 3" : undefined}
          style={paint}
        />
        {look === "held" && <Text x={1} text={String(number)} size={Math.max(13, size / 2)} />}
        {look === "lost" && <Text text={String(number)} size={Math.max(13, size / 2)} hue="bad" />}
        {look === "withheld" && <Emblem name="locked" size={0.62 * size} />}
      </At>
    </Explained>
  );
}
