/** A layer 4 balancer sees a sealed parcel, and a layer 7 balancer opens it. */
import {
  At,
  Chip,
  EDGE,
  SCENERY,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";

const BOX = "M-52 -20 H52 V24 H-52 Z";
const KINDS = [
  { name: "Layer 4: sealed", path: `${BOX} l10 -12 h84 l10 12 M0 -32 v12` },
  { name: "Layer 7: opened", path: `${BOX} l-20 -16 M52 -20 l20 -16` },
];

function Picture({ width, height }: PictureProps<null>) {
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.wall }} />
      {KINDS.map(({ name, path }, i) => (
        <At key={name} x={(0.25 + 0.5 * i) * width} y={0.52 * height}>
          <path d={path} strokeWidth={2.4} style={{ fill: tint("orange", 0.5), stroke: EDGE }} />
          <Chip y={3} text="To: the store" size={13} />
          {i === 1 && <Chip y={-38} text={"Hana wants\nthis page"} hue="blue" size={13} />}
          <Text y={46} text={name} size={15} hue={i === 1 ? "blue" : undefined} />
        </At>
      ))}
    </>
  );
}

export default {
  sizes: [
    [360, 170],
    [360, 140],
  ],
  describe: () => "A layer 4 balancer sees only the address. A layer 7 balancer reads the request.",
  Picture,
} satisfies Drawing<null>;
