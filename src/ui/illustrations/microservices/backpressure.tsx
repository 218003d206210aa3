/** Two answers to overload: reject the extra request, or make the sender hold it. */
import {
  Arrow,
  At,
  Bubble,
  Chip,
  ExampleTag,
  Panel,
  Person,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Building } from "./parts/Building.tsx";
import { Floor } from "./parts/props.tsx";

const WAYS = [
  {
    name: "Load shedding",
    says: "Rejected!",
    sent: 11,
    extra: "1 is turned away",
    hue: "bad",
    mood: "sad",
    x: 0.66,
  },
  {
    name: "Backpressure",
    says: "Slow down!",
    sent: 10,
    extra: "1 waits here",
    hue: "warning",
    mood: "neutral",
    x: 0.28,
  },
] as const;

function Picture({ width, height }: PictureProps<null>) {
  const [size, text] = width > 500 ? [64, 19] : [38, 13];
  const building = { y: 0, width: 0.19 * width, height: 0.28 * height, text };
  return (
    <>
      <Floor width={width} height={height} />
      <Panel x={4} y={height / 2} width={width - 8} height={height / 2 - 4} hue="blue" />
      <ExampleTag x={width - 10} y={18} anchor="end" size={13} />
      {WAYS.map(({ name, says, sent, extra, hue, mood, x }, row) => (
        <At key={name} y={height * (0.29 + 0.5 * row)}>
          <Text x={14} y={-0.225 * height} anchor="start" text={name} size={1.3 * text} />
          <Building id="shop" x={0.125 * width} {...building} />
          <Building id="pay" x={0.875 * width} {...building} />
          <Bubble
            x={0.77 * width}
            y={-0.13 * height}
            side="left"
            text={says}
            hue={hue}
            size={text}
          />
          <Arrow from={[0.23 * width, -6]} to={[0.77 * width, -6]} hue="blue" width={6} />
          <Chip
            x={width / 2}
            y={-6}
            text={`${sent} per second`}
            hue="blue"
            look="solid"
            size={text}
          />
          <At x={x * width} y={0.11 * height}>
            <Person look={2} size={size} mood={mood} />
            <Text
              x={(row - 0.5) * size}
              anchor={row > 0 ? "start" : "end"}
              text={extra}
              hue={hue}
              size={text}
            />
          </At>
        </At>
      ))}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "In this example, load shedding turns away 1 order in 11. With backpressure, that order waits at the sender.",
  Picture,
} satisfies Drawing<null>;
