/** Two banks wait for each other, and they will still be waiting whenever the snapshot is read. */
import { Arrow, At, Emblem, Text, type Drawing, type PictureProps } from "../kit/index.ts";
import { Pair } from "./parts/Pair.tsx";

const TIMES = [
  { emblem: "camera", text: "In the photo" },
  { emblem: "hourglass-not-done", text: "Right now" },
  { emblem: "skull", text: "In 100 years" },
];

function Picture({ width, height }: PictureProps<null>) {
  const font = width > 500 ? 20 : 14;
  return (
    <>
      <Pair
        moment={{ words: ["You pay first.", "No, you first."], balances: [100, 100] }}
        width={width}
        height={height}
      />
      {TIMES.map(({ emblem, text }, i) => (
        <At key={text} x={width * (0.2 + 0.3 * i)} y={0.75 * height}>
          <Emblem name={emblem} size={3 * font} />
          {i > 0 && (
            <Arrow from={[-0.22 * width, 0]} to={[-0.08 * width, 0]} hue="purple" width={4} />
          )}
          <Text
            y={3.2 * font}
            text={`${text}:\n${i === 0 ? "stuck" : "still stuck"}`}
            size={font}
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
    "In this example, each bank waits for the other to pay, and both channels are empty. They stay stuck forever.",
  Picture,
} satisfies Drawing<null>;
