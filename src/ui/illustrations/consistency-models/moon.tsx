/** An example of strict consistency, which would need news to travel faster than light. */
import {
  Arrow,
  At,
  Emblem,
  ExampleTag,
  Person,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Page } from "./parts/Props.tsx";

const PLACES = [
  { id: "c1", emblem: "globe-with-meridians", x: 0.2, words: "Writes on Earth" },
  { id: "c3", emblem: "full-moon", x: 0.8, words: "Must see it on the\nmoon, instantly" },
];

function Picture({ width, height }: PictureProps<object>) {
  const size = width > 500 ? 20 : 13;
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.night }} />
      <ExampleTag x={width - 8} y={18} anchor="end" size={13} />

      {PLACES.map(({ id, emblem, x, words }) => (
        <At key={id} x={x * width} y={0.72 * height}>
          <Emblem name={emblem} size={10 * size} />
          <Person
            id={id}
            mood={id === "c1" ? "happy" : "worried"}
            y={-6.3 * size}
            size={5 * size}
          />
          <Text y={-10.6 * size} text={words} size={size} />
        </At>
      ))}
      <Arrow
        from={[0.3 * width, 0.47 * height]}
        to={[0.7 * width, 0.47 * height]}
        isDashed
        width={3}
      />
      <At x={0.38 * width} y={0.47 * height} scale={size / 13}>
        <Page day="Sun" />
      </At>
      <Text x={width / 2} y={0.64 * height} text={"Even light\nneeds 1.3 s"} size={size} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "An example: Alice writes Sun on Earth. Strict consistency requires Carol to get it on the moon an instant later, but even light needs 1.3 seconds.",
  Picture,
} satisfies Drawing<object>;
