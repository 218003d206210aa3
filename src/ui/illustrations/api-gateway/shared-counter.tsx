/** Two gateways ask one counter before they let a request in. */
import {
  Arrow,
  Bubble,
  Emblem,
  ExampleTag,
  Machine,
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
      <Emblem name="robot" x={42} y={168} size={66} />
      <Bubble x={42} y={130} text="Foiled!" />
      {[76, 250].map((y, i) => (
        <g key={y}>
          <Arrow from={[76, 168]} to={[0.42 * width - 48, y]} gap={8} hue="orange" width={4} />
          <Machine
            id={`Gateway ${i + 1}`}
            x={0.42 * width}
            y={y}
            width={92}
            height={62}
            hue="orange"
          >
            <Text text="50 let in" />
          </Machine>
          <Arrow
            from={[0.42 * width + 50, y]}
            to={[width - 66, 114 + 100 * i]}
            hue="blue"
            label="Room?"
            labelAt={0.42}
          />
        </g>
      ))}
      <Machine
        id="Bot’s count"
        kind="database"
        x={width - 66}
        y={164}
        width={112}
        height={90}
        hue="green"
      >
        <Text text="100 of 100" size={17} />
      </Machine>
    </>
  );
}

export default {
  sizes: [
    [480, 300],
    [360, 300],
  ],
  describe: () =>
    "In this example, both gateways ask one shared counter, so Bot gets only 100 requests in.",
  Picture,
} satisfies Drawing<null>;
