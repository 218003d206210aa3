/** Alice’s s arrives as a position instead of a tag. It lands in the wrong place. */
import {
  Arrow,
  At,
  Chip,
  ExampleTag,
  Panel,
  Person,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Room } from "./parts/Props.tsx";

interface WordProps {
  readonly letters: readonly string[];
  readonly pitch: number;
}

/** Draws numbered tiles. Position 1 is one pitch to the right of the origin. */
function Word({ letters, pitch }: WordProps) {
  const half = 0.4 * pitch;
  return letters.map((letter, i) => (
    <At key={letter} x={(i + 1) * pitch}>
      <Panel
        x={-half}
        y={-half}
        width={2 * half}
        height={2 * half}
        hue={letter === "s" ? "purple" : letter === "h" ? "orange" : undefined}
      />
      <Text text={letter} size={1.3 * half} />
      <Text y={-half - 12} text={`${i + 1}`} size={15} hue="gray" />
    </At>
  ));
}

function Picture({ width, height }: PictureProps<object>) {
  const [pitch, left, size] = width > 500 ? [92, 130, 19] : [56, 42, 14];
  const [upper, lower] = [0.25 * height, 0.7 * height];
  return (
    <>
      <Room width={width} height={height} floor={0.85 * height} />
      <At x={left} y={upper}>
        <Person id="c1" x={-6} size={pitch} mood="happy" />
        <Word letters={"cats".split("")} pitch={pitch} />
      </At>
      <Arrow
        from={[left + 4 * pitch, upper + 0.45 * pitch]}
        to={[left + 4 * pitch, lower - 0.4 * pitch - 24]}
        hue="purple"
        width={4}
      />
      <Chip
        x={left + 4 * pitch - 14}
        y={0.44 * height}
        anchor="end"
        text="insert s at 4"
        hue="purple"
        look="solid"
        size={size}
      />
      <ExampleTag x={10} y={0.45 * height} anchor="start" size={13} />
      <At x={left} y={lower}>
        <Person id="c2" x={-6} size={pitch} mood="worried" />
        <Word letters={"chast".split("")} pitch={pitch} />
      </At>
      <Chip
        x={width / 2}
        y={0.925 * height}
        text="“Come for the chast”?"
        hue="bad"
        look="solid"
        size={size + 2}
      />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "Alice typed s at position 4 of “cat.” Bob’s copy already says “chat,” where the same position makes “chast.”",
  Picture,
} satisfies Drawing<object>;
