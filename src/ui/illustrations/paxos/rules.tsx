/** The three properties of consensus, each with a jar that violates it. */
import {
  At,
  Chip,
  ExampleTag,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Jar } from "./parts/Batch.tsx";

const RULES = [
  {
    name: "Agreement",
    rule: "Only one value is chosen.",
    label: "fig",
    jam: "kiwi",
    complaint: "Two fruits!",
  },
  {
    name: "Termination",
    rule: "A value is eventually chosen.",
    label: null,
    jam: null,
    complaint: "No jam!",
  },
  {
    name: "Validity",
    rule: "The chosen value was proposed.",
    label: "plum",
    jam: "plum",
    complaint: "Who said plum?",
  },
];

function Picture({ width, height }: PictureProps<null>) {
  const [scale, size] = width > 500 ? [2.7, 19] : [1.7, 13];
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <ExampleTag x={width / 2} y={20} size={13} />
      {RULES.map(({ name, rule, label, jam, complaint }, i) => (
        <At key={name} x={(width * (i + 0.5)) / RULES.length}>
          <Text y={0.18 * height} text={name} size={1.35 * size} />
          <Text y={0.31 * height} text={rule} size={size} weight={500} max={0.28 * width} />
          <At y={0.82 * height} scale={scale}>
            <Jar label={label} jam={jam} />
          </At>
          <Chip y={0.9 * height} text={complaint} hue="bad" size={size} />
        </At>
      ))}
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () => RULES.map(({ name, rule }) => `${name}: ${rule}`).join(" "),
  Picture,
} satisfies Drawing<null>;
