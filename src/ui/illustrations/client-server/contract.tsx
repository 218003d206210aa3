/** One interface definition, from which a tool generates both stubs. */
import {
  Arrow,
  At,
  Chip,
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

function Picture({ width, height }: PictureProps<null>) {
  return (
    <>
      <rect width={width} height={height} rx={6} style={{ fill: SCENERY.wall }} />
      <ExampleTag x={width - 6} y={16} anchor="end" size={13} />
      <Panel x={width / 2 - 126} y={38} width={252} height={72} hue="orange" />
      <Emblem name="scroll" x={width / 2 - 98} y={74} size={42} />
      <Text x={width / 2 + 22} y={60} text="IDL file" size={16} />
      <Text x={width / 2 + 22} y={86} text="buy(film: text) → seat" hue="blue" size={16} />
      <Emblem name="gear" x={width / 2} y={136} size={36} />
      {["App’s stub\nin Swift", "Server’s stub\nin Java"].map((text, i) => (
        <At key={text} x={width * (0.18 + 0.64 * i)} y={208}>
          <Arrow
            from={[(0.5 - i) * (0.64 * width - 44), -68]}
            to={[(0.5 - i) * 60, -34]}
            hue="orange"
            width={4}
          />
          <Person id={i === 0 ? "c1" : "s1"} look={4} mood="happy" size={70} />
          <Chip y={56} text={text} hue="blue" />
        </At>
      ))}
      <Arrow from={[0.3 * width, 220]} to={[0.7 * width, 220]} hue="blue" />
      <Envelope x={width / 2} y={220} size={44} />
      <Text x={width / 2} y={256} text="Same format" />
    </>
  );
}

export default {
  sizes: [
    [480, 300],
    [360, 300],
  ],
  describe: () =>
    "In this example, a tool generates a Swift stub and a Java stub from one IDL file.",
  Picture,
} satisfies Drawing<null>;
