/** Two gateways ask one counter before they let a request in. */
import {
  Arrow,
  At,
  Bubble,
  Chip,
  Emblem,
  ExampleTag,
  Machine,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Building } from "./parts/Building.tsx";
import { Entrance } from "./parts/Cast.tsx";

function Picture({ width, height }: PictureProps<null>) {
  const [wall, counter, robot] = [0.4 * width, 0.83 * width, 0.17 * width];
  const [door, size] = width > 500 ? [116, 19] : [88, 14];
  return (
    <>
      <Building width={width} height={height} wall={wall} half={0.35 * door} />
      <ExampleTag x={width - 6} y={16} anchor="end" size={13} />
      <At y={height / 2}>
        <Emblem name="robot" x={0.65 * robot} size={robot} />
        <Bubble x={0.65 * robot} y={-0.55 * robot} text="Foiled!" size={size} />
        {[-0.24 * height, 0.24 * height].map((y, i) => (
          <g key={y}>
            <Arrow
              from={[1.2 * robot, 0.2 * y]}
              to={[wall - door / 2 - 10, 0.8 * y]}
              hue="bad"
              width={4}
              isLost
            />
            <At x={wall} y={y}>
              <Entrance
                gate={{ id: `Gateway ${i + 1}`, forwarded: 50, isShut: true, left: {} }}
                width={door}
                height={0.4 * height}
                isHidden={false}
                isUndecided={false}
              />
            </At>
            <Arrow
              from={[wall + door / 2, 1.3 * y]}
              to={[counter, 0.7 * y]}
              gap={6}
              hue="blue"
              width={4}
              label="One more?"
            />
          </g>
        ))}
        <Machine
          id="Bot’s count"
          kind="database"
          x={counter}
          width={1.25 * door}
          height={0.3 * height}
          hue="green"
        >
          <Text y={-size} text="100 of 100" size={size + 3} />
          <Chip y={0.8 * size} text="No more!" hue="bad" look="solid" size={size} />
        </Machine>
      </At>
    </>
  );
}

export default {
  sizes: [
    [600, 375],
    [360, 300],
  ],
  describe: () =>
    "In this example, both gateways ask one shared counter, so Bot gets only 100 requests in.",
  Picture,
} satisfies Drawing<null>;
