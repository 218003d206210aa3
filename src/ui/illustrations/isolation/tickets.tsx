/** An example of timestamp ordering, in which each doctor takes a number before signing off. */
import {
  Arrow,
  At,
  Chip,
  Emblem,
  ExampleTag,
  Mark,
  Panel,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { HUES } from "./parts/Schedule.tsx";

const WRITES = [
  { id: "ann", isLate: true, verdict: "#1 can’t write after #2 read. Abort!" },
  { id: "bob", isLate: false, verdict: "No higher number read it. Go ahead." },
];

function Picture({ width, height }: PictureProps<null>) {
  const size = width > 500 ? 21 : 14;
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.sky} />
      <ExampleTag x={width - 8} y={18} anchor="end" size={13} />
      {WRITES.map(({ id, isLate, verdict }, side) => (
        <At key={id} y={(0.25 + 0.45 * side) * height}>
          <Person
            id={id}
            x={0.11 * width}
            shirt={HUES[side]}
            mood={isLate ? "sad" : "happy"}
            size={6 * size}
          />
          <Emblem name="admission-tickets" x={0.26 * width} y={-1.6 * size} size={2.6 * size} />
          <Chip
            x={0.26 * width}
            y={0.6 * size}
            text={`#${side + 1}`}
            hue={HUES[side]}
            look="solid"
            size={1.5 * size}
          />
          <Arrow from={[0.34 * width, 0]} to={[0.54 * width, 0]} hue={HUES[side]} width={5} />
          <Text x={0.43 * width} y={-1.2 * size} text="sign off" hue={HUES[side]} size={size} />
          <Panel x={0.58 * width} y={-2.6 * size} width={0.39 * width} height={5.2 * size} />
          <Mark kind={isLate ? "cross" : "check"} x={0.58 * width} size={1.8 * size} />
          <Text x={0.79 * width} y={-size} text={`${id}’s row`} size={1.2 * size} />
          <Chip x={0.79 * width} y={size} text="last read by #2" hue={HUES[1]} size={size} />
          <Text
            x={0.97 * width}
            y={3.8 * size}
            anchor="end"
            text={verdict}
            hue={isLate ? "bad" : "good"}
            size={size}
          />
        </At>
      ))}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "An example: Ann has timestamp 1, and Bob has timestamp 2. Bob already read her row, so her write is too late and she aborts. His write succeeds.",
  Picture,
} satisfies Drawing<null>;
