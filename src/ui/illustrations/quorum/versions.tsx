/** The same two writes, ordered by their clocks and then by version numbers. */
import {
  At,
  Chip,
  ExampleTag,
  hueOf,
  Mark,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";

const ROWS = [
  { name: "Clocks", stamps: ["4.1 s", "1.6 s"], winner: "Oslo" },
  { name: "Versions", stamps: ["#2", "#3"], winner: "Lima" },
];

function Picture({ width, height }: PictureProps<null>) {
  return (
    <>
      {ROWS.map(({ name, stamps, winner }, row) => (
        <At key={name} y={height * (0.18 + 0.34 * row)}>
          <Text x={6} anchor="start" text={name} />
          {["Oslo", "Lima"].map((city, i) => (
            <Chip
              key={city}
              x={width * (0.36 + 0.36 * i)}
              width={92}
              text={`${city} ${stamps[i]}`}
              hue={hueOf(city)}
              look={city === winner ? "solid" : "gone"}
            />
          ))}
          <Text x={0.54 * width} text={winner === "Oslo" ? ">" : "<"} size={18} />
          <Mark kind={winner === "Lima" ? "check" : "cross"} x={0.93 * width} size={24} />
        </At>
      ))}
      <ExampleTag x={width - 6} y={height - 15} anchor="end" size={13} />
    </>
  );
}

export default {
  sizes: [[360, 100]],
  describe: () =>
    "By the clocks, Oslo’s 4.1 s beats Lima’s 1.6 s. With version numbers, Lima’s 3 would beat Oslo’s 2.",
  Picture,
} satisfies Drawing<null>;
