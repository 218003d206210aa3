/** A snapshot of the seating chart replaces a pile of old commands. */
import {
  At,
  ExampleTag,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { commandHue } from "./parts/hues.ts";
import { Belt, Cabin, CarryOn } from "./parts/Luggage.tsx";

const CHART = [
  { seat: "12F", passenger: "Bob" },
  { seat: "30D", passenger: "Alice" },
];

function Snapshot() {
  return (
    <>
      {Array.from({ length: 7 }, (_, row) =>
        Array.from({ length: 7 - row }, (__, i) => (
          <At
            key={`${row} ${i}`}
            x={-162 + 23 * i + 11.5 * row}
            y={40 - 18 * row}
            rotate={6 * ((i + row) % 3) - 6}
          >
            <CarryOn hue={commandHue(String(i + 3 * row))} />
          </At>
        )),
      )}
      <At x={-176} y={49}>
        <Belt width={166} applied={166} />
      </At>
      <Text x={-93} y={84} text={"Replay 10,000\ncommands…"} />
      <Text x={10} y={0} text="=" size={34} />
      <At x={40} y={8}>
        <Cabin chart={CHART} width={136} height={92} />
      </At>
      <Text x={108} y={84} text={"…or copy one\nsnapshot."} hue="good" />
    </>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <ExampleTag x={width / 2} y={22} size={13} />
      <At x={width / 2} y={0.52 * height} scale={width > 500 ? 1.75 : 1}>
        <Snapshot />
      </At>
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () => "One copy of the seating chart replaces thousands of old commands.",
  Picture,
} satisfies Drawing<null>;
