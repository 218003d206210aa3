/** A report card: which of a transaction's four guarantees a saga keeps. */
import { At, Emblem, Mark, Panel, Text, type Drawing, type PictureProps } from "../kit/index.ts";

const GUARANTEES = [
  {
    name: "Atomicity",
    emblem: "luggage",
    text: "Whole trip or full\nrefund, eventually",
    isKept: true,
  },
  { name: "Consistency", emblem: "seat", text: "Rules hold: no seat\nis oversold", isKept: true },
  { name: "Isolation", emblem: "eyes", text: "Bob saw Alice’s\nunfinished trip", isKept: false },
  { name: "Durability", emblem: "floppy-disk", text: "Bookings survive\na crash", isKept: true },
];

function Picture({ width, height }: PictureProps<null>) {
  const size = width > 500 ? 20 : 14;
  return GUARANTEES.map(({ name, emblem, text, isKept }, i) => (
    <At key={name} x={width * (0.25 + (i % 2) / 2)} y={i < 2 ? 0 : height / 2}>
      <Panel
        x={4 - width / 4}
        y={4}
        width={width / 2 - 8}
        height={height / 2 - 8}
        hue={isKept ? undefined : "bad"}
      />
      <Emblem name={emblem} y={0.13 * height} size={0.18 * height} />
      <Mark kind={isKept ? "check" : "cross"} x={0.16 * height} y={0.13 * height} size={2 * size} />
      <Text
        y={0.28 * height}
        text={name}
        size={1.3 * size}
        weight={800}
        hue={isKept ? undefined : "bad"}
      />
      <Text y={0.39 * height} text={text} size={size} weight={500} />
    </At>
  ));
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () => GUARANTEES.map(({ name, text }) => `${name}: ${text}.`).join(" "),
  Picture,
} satisfies Drawing<null>;
