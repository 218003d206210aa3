/** The store's four parts under one roof, and then as four services, with what each design is good and bad at. */
import {
  Arrow,
  At,
  Emblem,
  Envelope,
  Explained,
  Mark,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Database, EMBLEMS, Floor, hueAt, Storefront } from "./parts/props.tsx";

/** Each row has the words for the monolith and for the services, and whether the services do better. */
const TRADE_OFFS = [
  ["Update all of it", "Update one part", true],
  ["Scale all of it", "Scale one part", true],
  ["Instant local calls", "Slow, risky network calls", false],
  ["One transaction", "Four separate databases", false],
] as const;

/** Draws the Shop's calls across the gaps between buildings of this size. The origin is the Shop's corner. */
function Calls({ width, height, gap }: Readonly<Record<"width" | "height" | "gap", number>>) {
  const routes = [
    [width, height / 2, gap, 0],
    [width / 2, height, 0, gap],
    [width, height, gap, gap],
  ] as const;
  return routes.map(([x, y, dx, dy], i) => (
    <At key={i} x={x} y={y}>
      <Arrow from={[0, 0]} to={[dx, dy]} hue="blue" width={3} />
      {gap > 40 && (
        <Explained as="Call: a message that crosses the network">
          <Envelope x={0.42 * dx} y={0.42 * dy} size={30} />
        </Explained>
      )}
    </At>
  ));
}

function Picture({ width, height }: PictureProps<null>) {
  const { isForChild } = useEnvironment();
  const isWide = width > 500;
  const [size, label] = isWide ? [18, 16] : [13, 13];
  const [top, tall] = [0.13 * height, (isForChild ? 0.8 : isWide ? 0.56 : 0.52) * height];
  const [one, four] = [16, (isWide ? 0.42 : 0.43) * width];
  const whole = { width: four - one - (isWide ? 64 : 28), height: tall };
  const lot = (width - four - 14) / 2;
  const gap = isWide ? 64 : 20;
  const part = { width: lot - gap / 2 - 2, height: (tall - gap) / 2 };
  const icon = isWide ? 44 : isForChild ? 42 : 28;
  return (
    <>
      <Floor width={width} height={height} />
      <Text x={one + whole.width / 2} y={top / 2} text="Monolith" size={1.2 * size} />
      <Text x={four + lot} y={top / 2} text="Microservices" size={1.2 * size} />
      <At x={one} y={top}>
        <Storefront {...whole} hue="orange" />
        {!isForChild && (
          <Explained as="Database: where a program keeps its data">
            <Database x={whole.width / 2} y={0.53 * tall} scale={icon / 22} />
          </Explained>
        )}
        {Object.values(EMBLEMS).map((emblem, i) => (
          <Emblem
            key={emblem}
            name={emblem}
            x={(i % 2 ? 0.8 : 0.2) * whole.width}
            y={(i < 2 ? 0.28 : 0.78) * tall}
            size={icon}
          />
        ))}
      </At>
      <Arrow
        from={[one + whole.width + 5, top + tall / 2]}
        to={[four - 5, top + tall / 2]}
        width={isWide ? 7 : 3}
      />
      {Object.entries(EMBLEMS).map(([id, emblem], i) => (
        <At
          key={id}
          x={four + (part.width + gap) * (i % 2) + 4}
          y={top + Math.floor(i / 2) * (part.height + gap)}
        >
          <Storefront {...part} hue={id === "shop" ? "orange" : hueAt(id)} />
          <Text
            x={part.width / 2}
            y={isWide ? 28 : 23}
            text={id === "recs" && !isWide && !isForChild ? "Recs" : id}
            size={label}
          />
          <Emblem
            name={emblem}
            x={(isForChild ? 0.5 : 0.3) * part.width}
            y={0.68 * part.height}
            size={icon}
          />
          {!isForChild && (
            <Database x={0.72 * part.width} y={0.68 * part.height} scale={icon / 36} />
          )}
        </At>
      ))}
      <At x={four + 4} y={top}>
        <Calls {...part} gap={gap} />
      </At>
      {!isForChild &&
        TRADE_OFFS.map(([before, after, isGain], row) =>
          [before, after].map((text, i) => (
            <At key={text} x={(i ? four : one) + 8} y={(0.745 + 0.067 * row) * height}>
              <Mark kind={isGain === (i === 1) ? "check" : "cross"} size={1.15 * size} />
              <Text x={size} anchor="start" text={text} size={size} />
            </At>
          )),
        )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "One program with one database becomes four services, each with its own. They can be updated and scaled separately, but their calls cross the network.",
  Picture,
} satisfies Drawing<null>;
