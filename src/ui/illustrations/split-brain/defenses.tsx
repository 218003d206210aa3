/** The three defenses, each beside the thing that it stops. */
import {
  Arrow,
  At,
  Emblem,
  Mark,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";

const DEFENSES = [
  {
    name: "A majority",
    emblem: "ballot-box-with-ballot",
    threat: "crown",
    stops: "two winners in one epoch",
  },
  {
    name: "STONITH",
    emblem: "electric-plug",
    threat: "framed-picture",
    stops: "the old primary’s new writes",
  },
  {
    name: "A fencing token",
    emblem: "construction",
    threat: "ghost",
    stops: "even its writes in flight",
  },
];

function Picture({ width, height }: PictureProps<object>) {
  const [half, size] = [height / 6 - 4, width > 500 ? 20 : 14];
  return DEFENSES.map(({ name, emblem, threat, stops }, i) => (
    <At key={name} y={(height * (i + 0.5)) / 3}>
      <rect y={-half} width={width} height={2 * half} rx={12} style={{ fill: SCENERY.wall }} />
      <Emblem name={emblem} x={0.2 * width} y={-size} size={1.2 * half} />
      <Text x={0.2 * width} y={0.66 * half} text={name} size={size + 3} />
      <Arrow
        from={[0.2 * width, -size]}
        to={[0.72 * width, -size]}
        gap={0.8 * half}
        width={4}
        hue="good"
        label="stops"
      />
      <Emblem name={threat} x={0.72 * width} y={-size} size={1.2 * half} />
      <Mark kind="cross" x={0.72 * width + 0.6 * half} size={1.6 * size} />
      <Text x={0.72 * width} y={0.66 * half} text={stops} size={size} weight={500} />
    </At>
  ));
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () => DEFENSES.map(({ name, stops }) => `${name} stops ${stops}.`).join(" "),
  Picture,
} satisfies Drawing<object>;
