/** One interface definition, from which a tool generates both stubs. */
import {
  Arrow,
  At,
  Chip,
  EDGE,
  Emblem,
  Envelope,
  ExampleTag,
  Panel,
  Person,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Awning, Street } from "./parts/props.tsx";

const SIDES = [
  { id: "c1", stub: "App’s stub\nin Swift", fill: SCENERY.metal, side: -1 },
  { id: "s1", stub: "Server’s stub\nin Java", fill: SCENERY.velvet, side: 1 },
];

function Picture({ width, height }: PictureProps<null>) {
  const [size, body] = width > 500 ? [20, 176] : [13, 108];
  const [top, tool, stubs] = [0.38 * height, 0.46 * height, 0.78 * height];
  const reach = width / 2 - body - 14;
  return (
    <>
      <Street width={width} height={height} />
      <ExampleTag x={width - 6} y={16} anchor="end" size={13} />
      <At x={width / 2}>
        <Panel
          x={-8.5 * size}
          y={0.1 * height}
          width={17 * size}
          height={0.2 * height}
          hue="orange"
        />
        <Emblem name="scroll" x={-6.5 * size} y={0.2 * height} size={2.8 * size} />
        <Text x={1.5 * size} y={0.16 * height} text="IDL file" size={size} />
        <Text
          x={1.5 * size}
          y={0.24 * height}
          text="buy(film: text) → seat"
          hue="blue"
          size={size}
        />
        <Arrow from={[0, 0.3 * height]} to={[0, tool - 1.8 * size]} hue="orange" width={4} />
        <Emblem name="gear" y={tool} size={3.4 * size} />
        <Text y={tool + 2.5 * size} text="Tool" size={size} />
        {SIDES.map(({ id, stub, fill, side }) => (
          <g key={id}>
            <At x={side * (reach + body / 2)}>
              <rect
                x={-body / 2}
                y={top}
                width={body}
                height={0.54 * height}
                rx={side < 0 ? 24 : 5}
                strokeWidth={3}
                style={{ fill, stroke: EDGE }}
              />
              {side > 0 && (
                <At y={top - 10}>
                  <Awning width={body + 10} drop={12} />
                </At>
              )}
              <Person id={id} look={4} mood="happy" y={0.57 * height} size={0.25 * height} />
              <Panel
                x={6 - body / 2}
                y={0.69 * height}
                width={body - 12}
                height={0.18 * height}
                hue="orange"
              />
              <Text y={stubs} text={stub} size={size} />
            </At>
            <Arrow
              from={[1.8 * size * side, tool + size]}
              to={[side * (reach + 6), 0.71 * height]}
              hue="orange"
              width={4}
            />
          </g>
        ))}
        <Arrow from={[-reach, stubs]} to={[reach, stubs]} gap={4} hue="blue" width={4} />
        <Envelope y={stubs} size={2.8 * size} />
        <Chip y={stubs + 2.2 * size} text="Same format" hue="blue" size={size} />
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "In this example, a tool generates a Swift stub and a Java stub from one IDL file.",
  Picture,
} satisfies Drawing<null>;
