/** A close-up of the element-wise maximum of a message's timestamp and its recipient's clock. */
import type { History } from "../../../protocols/vector-clocks/history.ts";
import { At, SCENERY, Text, type Drawing, type PictureProps } from "../kit/index.ts";
import { Skyline } from "./parts/Skyline.tsx";
import { formatVector } from "./parts/Vectors.tsx";

function columnsOf({ flights, moments }: History) {
  const flight = flights.at(-1);
  const own = moments.findLast(({ node }) => node === flight?.to)?.vector;
  if (!flight || !own) return [];
  const stamp = moments[flight.send]!.vector;
  const larger = Object.fromEntries(
    Object.entries(own).map(([id, count]) => [id, Math.max(count, stamp[id]!)]),
  );
  return [
    { label: `${flight.to} has`, vector: own },
    { label: "Message", vector: stamp },
    { label: "Taller of each", vector: larger },
  ];
}

function Picture({ facts, width, height }: PictureProps<History>) {
  const [cell, font] = width > 500 ? [62, 24] : [33, 15];
  const floor = 0.6 * height;
  return (
    <>
      <rect width={width} height={height} style={{ fill: SCENERY.sky }} />
      <rect y={floor} width={width} height={height - floor} style={{ fill: SCENERY.wood }} />
      {columnsOf(facts).map(({ label, vector }, i) => (
        <At key={i} x={(width * (2 * i + 1)) / 6} y={floor}>
          <Skyline vector={vector} cell={cell} isHappy={i === 2} />
          <Text y={2 * cell} text={label} size={font} />
          {i > 0 && <Text x={-width / 6} y={-cell} text={i === 1 ? "vs." : "→"} size={font} />}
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
  describe: ({ facts }) =>
    columnsOf(facts)
      .map(({ label, vector }) => `${label}: ${formatVector(vector)}.`)
      .join(" ") || "There is nothing to merge yet.",
  Picture,
} satisfies Drawing<History>;
