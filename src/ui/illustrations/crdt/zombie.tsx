/** A merge of two carts that keep no record of removals. */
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
import { Room } from "./parts/Props.tsx";

const CARTS = [
  { title: "n1’s cart", hasMilk: false, who: "c1", says: "I erased\nthe milk.", mood: "happy" },
  { title: "n2’s cart", hasMilk: true, who: "c2", says: "I didn’t\ntouch it.", mood: "neutral" },
  { title: "Merged", hasMilk: true, who: "c1", says: "Zombie\nmilk!", mood: "worried" },
] as const;

function Picture({ width, height }: PictureProps<object>) {
  const scale = height / 330;
  return (
    <>
      <Room width={width} height={height} floor={0.7 * height} />
      {CARTS.map(({ title, hasMilk, who, says, mood }, i) => (
        <At key={title} x={(width * (i + 0.5)) / 3} scale={scale}>
          <Panel x={-50} y={36} width={100} height={132} hue={i === 2 ? "bad" : undefined} />
          <Text y={54} text={title} size={16} />
          {hasMilk && <Emblem name="glass-of-milk" x={4} y={94} size={50} />}
          <Emblem name="shopping-cart" y={126} size={76} />
          {i === 2 && <Emblem name="ghost" x={36} y={82} size={34} />}
          <Bubble y={232} text={says} size={14} />
          <Person id={who} y={268} size={64} mood={mood} />
        </At>
      ))}
      {["+", "="].map((sign, i) => (
        <Text key={sign} x={(width * (i + 1)) / 3} y={104 * scale} text={sign} size={28 * scale} />
      ))}
      <ExampleTag x={width / 2} y={height - 15} size={13} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "Alice erases the milk at n1, but n2 still has it. Merging the two carts brings it back.",
  Picture,
} satisfies Drawing<object>;
