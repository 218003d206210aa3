/** A what-if: the bank crashes between its writes, with the coins first or with the ID first. */
import type { Bank } from "../../../protocols/exactly-once/street.ts";
import { At, Bubble, Chip, Person, SCENERY, Text } from "../kit/index.ts";
import type { Drawing, PictureProps } from "../kit/index.ts";
import { Building } from "./parts/Building.tsx";

/** Returns the bank as Bob's retry finds it. */
const bankWith = (moved: number, ids: Bank["ids"]): Bank => ({
  id: "bank",
  accounts: [
    { owner: "bob", coins: 100 - moved, opening: 100, spent: moved },
    { owner: "carol", coins: 100 + moved, opening: 100, spent: 0 },
  ],
  ids,
  keepsIdsInMemory: false,
  changes: null,
  isAtomic: false,
  missing: 0,
});

const CASES = [
  {
    title: "Coins first, then a crash",
    bank: bankWith(10, []),
    finds: "#1? That’s new.",
    victim: "bob",
    says: "But I\npaid!",
    harm: "The retry will pay again",
  },
  {
    title: "ID first, then a crash",
    bank: bankWith(0, [{ client: "bob", id: 1, answer: "Done", durable: true }]),
    finds: "#1? Already paid.",
    victim: "carol",
    says: "I got\nzero!",
    harm: "The retry will be skipped",
  },
];

function Picture({ width, height }: PictureProps<null>) {
  const isWide = width > 500;
  const [size, person, margin] = isWide ? [20, 124, 48] : [13, 62, 34];
  const [half, ground, left] = [width / 2 - 3, height - margin, 0.95 * person];
  return CASES.map(({ title, bank, finds, victim, says, harm }, i) => (
    <At key={title} x={i * (half + 6)}>
      <rect width={half} height={height} rx={12} style={{ fill: SCENERY.sky }} />
      <rect
        y={ground - 12}
        width={half}
        height={margin + 12}
        rx={12}
        style={{ fill: SCENERY.grass }}
      />
      <Text x={half / 2} y={margin / 2} text={title} size={size + 1} weight={800} />
      <At x={left} y={margin}>
        <Building
          bank={bank}
          width={half - left - 6}
          height={ground - margin}
          isShut={false}
          remark={isWide ? finds : undefined}
        />
      </At>
      <Person id={victim} x={left / 2} y={ground - person / 2} size={person} mood="sad" />
      <Bubble x={left / 2} y={ground - person - 6} text={says} size={size} />
      <Chip x={half / 2} y={ground + margin / 2} text={harm} hue="bad" look="solid" size={size} />
    </At>
  ));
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
