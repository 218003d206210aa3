/** Two merges that go wrong: one without a record of removals, and one with a tombstone that has no tag. */
import type { Removal } from "../../../protocols/crdt/party.ts";
import {
  At,
  Bubble,
  Emblem,
  ExampleTag,
  Panel,
  Person,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Tombstone } from "./parts/Contents.tsx";
import { Room } from "./parts/Props.tsx";

const TITLES = ["n1’s cart", "n2’s cart", "Merged"];
const ERASED = [
  { hasMilk: false, who: "c1", says: "I erased\nthe milk.", mood: "happy" },
  { hasMilk: true, who: "c2", says: "I didn’t\ntouch it.", mood: "neutral" },
  { hasMilk: true, who: "c1", says: "Zombie\nmilk!", mood: "worried" },
] as const;
const BURIED = [
  { hasMilk: false, who: "c1", says: "I removed it\nyesterday.", mood: "neutral" },
  { hasMilk: true, who: "c2", says: "I added\nfresh milk!", mood: "happy" },
  { hasMilk: false, who: "c2", says: "No milk,\nforever?!", mood: "sad" },
] as const;

function Picture({ facts: { hasTombstone }, width, height }: PictureProps<Removal>) {
  const scale = height / 330;
  return (
    <>
      <Room width={width} height={height} floor={0.7 * height} />
      {(hasTombstone ? BURIED : ERASED).map(({ hasMilk, who, says, mood }, i) => (
        <At key={i} x={(width * (i + 0.5)) / 3} scale={scale}>
          <Panel x={-50} y={36} width={100} height={132} hue={i === 2 ? "bad" : undefined} />
          <Text y={54} text={TITLES[i]!} size={16} />
          {hasMilk && <Emblem name="glass-of-milk" x={4} y={94} size={50} />}
          {hasTombstone && !hasMilk && (
            <At y={83}>
              <Tombstone size={64} />
            </At>
          )}
          <Emblem name="shopping-cart" y={126} size={76} />
          {i === 2 && hasMilk && <Emblem name="ghost" x={36} y={82} size={34} />}
          <Bubble y={232} text={says} size={14} />
          <Person id={who} y={268} size={64} mood={mood} />
        </At>
      ))}
      <Emblem name="handshake" x={width / 3} y={104 * scale} size={width > 500 ? 56 : 22} />
      <Text x={(2 * width) / 3} y={104 * scale} text="=" size={28 * scale} />
      <ExampleTag x={width / 3} y={height - 14} size={13} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    facts.hasTombstone
      ? "Bob adds new milk at n2, but n1 has an old tombstone for milk. The merge cancels his add."
      : "Alice erases the milk at n1, but n2 still has it. Merging the two carts brings it back.",
  Picture,
} satisfies Drawing<Removal>;
