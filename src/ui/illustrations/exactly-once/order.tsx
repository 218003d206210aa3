/** A what-if: the bank crashes between its writes, with the coins first or with the ID first. */
import { Arrow, At, Bubble, Chip, Emblem, Panel, Person, SCENERY, Text } from "../kit/index.ts";
import type { Drawing, PictureProps } from "../kit/index.ts";

const [COINS, ID] = ["Move\ncoins", "Save\nID #1"];
const CASES = [
  {
    title: "Coins first",
    writes: [COINS, ID],
    finds: "#1? That’s new.",
    victim: "bob",
    harm: "Bob pays twice",
  },
  {
    title: "ID first",
    writes: [ID, COINS],
    finds: "#1? Already done.",
    victim: "carol",
    harm: "Carol gets nothing",
  },
] as const;

function Picture({ width, height }: PictureProps<null>) {
  const isWide = width > 500;
  const size = isWide ? 20 : 13;
  const band = (height - 12) / CASES.length;
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sky }} />
      {CASES.map(({ title, writes, finds, victim, harm }, row) => (
        <At key={title} y={12 + row * band}>
          <Panel x={12} y={0} width={width - 24} height={band - 12} />
          <Text x={24} y={size + 4} anchor="start" text={title} size={size + 2} weight={800} />
          <At y={0.52 * band}>
            <Chip x={0.12 * width} text={writes[0]} hue="good" look="solid" size={size} />
            <Text x={0.12 * width} y={2.6 * size} text="saved" hue="good" size={size} />
            <Emblem name="collision" x={0.23 * width} size={0.08 * width} />
            <Chip x={0.34 * width} text={writes[1]} look="gone" size={size} />
            <Text x={0.34 * width} y={2.6 * size} text="lost" hue="bad" size={size} />
            <Bubble
              x={0.64 * width}
              y={-1.5 * size}
              shift={-0.06 * width}
              text={finds}
              hue="indigo"
              size={isWide ? 17 : 13}
            />
            <Emblem name="bank" x={0.64 * width} y={4} size={3.2 * size} />
            <Arrow from={[0.43 * width, 0]} to={[0.58 * width, 0]} hue="blue" width={4} />
            <Text x={0.5 * width} y={1.7 * size} text={"Bob\nretries"} hue="blue" size={size} />
          </At>
          <Person id={victim} x={0.83 * width} y={0.36 * band} size={0.5 * band} mood="sad" />
          <Chip
            x={0.83 * width}
            y={0.76 * band}
            text={harm}
            hue="bad"
            look="solid"
            size={isWide ? 17 : 13}
            max={0.24 * width}
          />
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
    "If the bank crashes after moving the coins, Bob’s retry pays twice. If it crashes after saving the ID, Carol is never paid.",
  Picture,
} satisfies Drawing<null>;
