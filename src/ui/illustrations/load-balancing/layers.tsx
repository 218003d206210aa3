/** A layer 4 balancer sees a sealed box, and a layer 7 balancer opens it. */
import {
  At,
  Bubble,
  Chip,
  ExampleTag,
  EDGE,
  Emblem,
  FAINT,
  SCENERY,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Usher } from "./parts/Checkout.tsx";
import { Customer } from "./parts/Customer.tsx";

const BOX = "M-46 -20 H46 V24 H-46 Z";
const KINDS = [
  {
    name: "Layer 4",
    says: "No idea what’s\ninside. Next!",
    trait: "Faster, but can’t resend",
    path: `${BOX} l10 -12 h72 l10 12 M0 -32 v12`,
  },
  {
    name: "Layer 7",
    says: "Her cookie says s2.\nRight this way!",
    trait: "Slower, but can resend",
    path: `${BOX} l-10 -16 M46 -20 l10 -16`,
  },
];

function Picture({ width, height }: PictureProps<null>) {
  const scale = width > 500 ? 1.75 : 1;
  const panel = width / 2 - 9;
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.wall }} />
      {KINDS.map(({ name, says, trait, path }, i) => (
        <At key={name} x={6 + panel / 2 + i * (panel + 6)}>
          <rect
            x={-panel / 2}
            y={6}
            width={panel}
            height={height - 12}
            rx={8}
            style={{ fill: i ? SCENERY.sky : SCENERY.paper, stroke: FAINT }}
          />
          <Text y={0.16 * height} text={name} size={18 * scale} />
          <At y={0.68 * height} scale={scale}>
            <At x={-54} y={-14}>
              <Usher size={76} mood={i ? "happy" : "neutral"} />
              <Bubble y={-52} shift={40} text={says} size={13} />
            </At>
            <At x={28}>
              {i === 1 && (
                <>
                  <Customer name="Hana" x={-10} y={-40} size={56} mood="happy" />
                  <Emblem name="cookie" x={28} y={-31} size={30} />
                </>
              )}
              <path
                d={path}
                strokeWidth={1.8}
                style={{ fill: tint("orange", 0.5), stroke: EDGE }}
              />
              <Chip y={3} text="To: store" size={13} />
            </At>
            <rect
              x={-85}
              y={24}
              width={170}
              height={12}
              rx={3}
              strokeWidth={1.6}
              style={{ fill: SCENERY.wood, stroke: EDGE }}
            />
            <Text y={56} text={trait} size={13} />
          </At>
        </At>
      ))}
      <ExampleTag x={12} y={22} anchor="start" size={13} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "This is a made-up example. A layer 4 balancer sees only the address. A layer 7 balancer reads the request.",
  Picture,
} satisfies Drawing<null>;
