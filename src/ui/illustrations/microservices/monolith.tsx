/** The store's four parts under one roof, and then as four services that each own their data. */
import { Arrow, At, Emblem, Text, type Drawing, type PictureProps } from "../kit/index.ts";
import { Database, EMBLEMS, Floor, hueAt, Storefront } from "./parts/props.tsx";

function Picture({ width, height }: PictureProps<null>) {
  const row = (height - 36) / 2;
  return (
    <>
      <Floor width={width} height={height} />
      <At x={16} y={14}>
        <Storefront width={124} height={2 * row - 8} hue="orange" />
        <Database x={100} y={row + 4} scale={1.4} />
      </At>
      <Arrow from={[148, row + 14]} to={[178, row + 14]} width={4} />
      {Object.entries(EMBLEMS).map(([id, emblem], i) => (
        <At key={id} y={14 + Math.floor(i / 2) * row}>
          <Emblem name={emblem} x={40 + 36 * (i % 2)} y={(i < 2 ? 0.7 : 0.4) * row} size={28} />
          <At x={188 + 84 * (i % 2)}>
            <Storefront width={70} height={row - 8} hue={id === "shop" ? "orange" : hueAt(id)} />
            <Emblem name={emblem} x={21} y={row / 2 + 2} size={26} />
            <Database x={52} y={row / 2 + 2} scale={0.8} />
          </At>
        </At>
      ))}
      <Text x={78} y={height - 15} text="Monolith" />
      <Text x={265} y={height - 15} text="Microservices" />
    </>
  );
}

export default {
  sizes: [
    [360, 170],
    [360, 140],
  ],
  describe: () => "One program with one database becomes four services, each with its own.",
  Picture,
} satisfies Drawing<null>;
