/** The cost of removals: a cart stays empty while its tombstones pile up. */
import type { Carts, Item } from "../../../protocols/crdt/party.ts";
import {
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  Emblem,
  Explained,
  Link,
  Person,
  SCENERY,
  Text,
  tint,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { hueOfReplica } from "./parts/Contents.tsx";
import { tagOf } from "./parts/placement.ts";
import { Board, HEADING, Room } from "./parts/Props.tsx";

/** Each tombstone's column and level in the pile. The second is nearest to the replica that still has its milk. */
const PLACES: readonly Point[] = [
  [0, 0],
  [1, 0],
  [-1, 0],
  [-0.5, 1],
  [0.5, 1],
];

const liveIn = (items: readonly Item[]) => items.filter(({ isGone }) => !isGone);
const goneIn = (items: readonly Item[]) => items.filter(({ isGone }) => isGone);
const countOf = (count: number, noun: string) => `${count} ${noun}${count === 1 ? "" : "s"}`;

interface StoneProps {
  readonly item: Item;
  readonly size: number;
  /** Whether the other replica still has the add that this tombstone cancels. */
  readonly isNeeded?: boolean;
}

/** Draws a tombstone that is engraved with its tag. The origin is its bottom center. */
function Stone({ item, size, isNeeded = false }: StoneProps) {
  const hue = hueOfReplica(item.by);
  return (
    <>
      <Explained as="Tombstone: a record of a removal">
        <At scale={size / 50}>
          <path
            d="M-21 0 V-32 a21 21 0 0 1 42 0 V0 Z M-24 0 H24"
            strokeWidth={isNeeded ? 2.5 : 1.4}
            style={
              isNeeded
                ? { fill: tint(hue, 0.35), stroke: color(hue) }
                : { fill: SCENERY.stone, stroke: EDGE }
            }
          />
          <path
            d="M-6 -42 l12 12 m0 -12 l-12 12"
            strokeWidth={3.5}
            style={{ stroke: color("ink") }}
          />
        </At>
      </Explained>
      <Text y={-0.28 * size} text={tagOf(item)} size={Math.max(14, 0.25 * size)} weight={800} />
    </>
  );
}

/** Draws a cart, with the tag of its milk above it. The origin is its bottom center. */
function Trolley({ item, size }: { readonly item: Item | undefined; readonly size: number }) {
  return (
    <>
      {item && <Emblem name="glass-of-milk" x={0.03 * size} y={-0.88 * size} size={0.62 * size} />}
      <Emblem name="shopping-cart" y={-0.46 * size} size={size} />
      {item && (
        <Chip
          y={-1.18 * size - 13}
          text={tagOf(item)}
          hue={hueOfReplica(item.by)}
          look="solid"
          size={size > 80 ? 18 : 14}
        />
      )}
    </>
  );
}

function Picture({ facts, width, height }: PictureProps<Carts>) {
  const isWide = width > 500;
  const [own = [], other = []] = facts.map(({ items }) => items);
  const [stones, [milk], [stale]] = [goneIn(own), liveIn(own), liveIn(other)];
  const blocker = stale && stones.find((stone) => tagOf(stone) === tagOf(stale));
  const [top, side, tall, left, right] = isWide ? [32, 12, 280, 450, 190] : [22, 3, 200, 234, 100];
  const [stone, cart, font, person] = isWide ? [88, 124, 24, 92] : [52, 66, 15, 60];
  const ground = tall - HEADING - 16;
  const [cartX, pileX] = [
    0.5 * cart + (isWide ? 22 : 6) - left / 2,
    left / 2 - 1.5 * stone - (isWide ? 16 : 6),
  ];
  const isPile = stones.length >= PLACES.length;
  const speech = isWide ? 17 : 13;
  return (
    <>
      <Room width={width} height={height} floor={0.72 * height} />
      <At x={side + left / 2} y={top}>
        <Board id="n1" width={left} height={tall}>
          <Text
            x={cartX}
            y={font}
            text={countOf(liveIn(own).length, "item")}
            size={font}
            weight={800}
          />
          <Text
            x={pileX}
            y={font}
            text={countOf(stones.length, "tombstone")}
            hue={isPile ? "bad" : undefined}
            size={font}
            weight={800}
          />
          <At x={cartX} y={ground}>
            <Trolley item={milk} size={cart} />
          </At>
          {PLACES.map(([column, level], i) => {
            const item = stones[i];
            return (
              item && (
                <At key={i} x={pileX + column * stone} y={ground - level * 0.98 * stone}>
                  <Stone item={item} size={stone} isNeeded={item === blocker} />
                </At>
              )
            );
          })}
        </Board>
      </At>
      <At x={width - side - right / 2} y={top}>
        <Board id="n2" width={right} height={tall}>
          <Text y={font} text={countOf(liveIn(other).length, "item")} size={font} weight={800} />
          <At x={isWide ? -26 : -20} y={ground}>
            <Trolley item={stale} size={isWide ? 112 : 50} />
          </At>
          {goneIn(other)
            .slice(0, 1)
            .map((item) => (
              <At key={tagOf(item)} x={isWide ? 58 : 24} y={ground}>
                <Stone item={item} size={isWide ? 52 : 42} />
              </At>
            ))}
        </Board>
      </At>
      <Link
        a="n1"
        b="n2"
        from={[side + left, top + 14]}
        to={[width - side - right, top + 14]}
        messages={[]}
      />
      {blocker && isPile && (
        <Bubble
          x={side + left / 2 + pileX + stone}
          y={top + tall - 11}
          side="below"
          text="Keeps n2’s milk out"
          hue={hueOfReplica(blocker.by)}
          size={speech}
        />
      )}
      <At x={0.7 * person} y={height - 0.5 * person - 22}>
        <Person id="c1" size={person} mood={isPile ? "worried" : milk ? "happy" : "neutral"} />
        <Text y={0.5 * person + 9} text="c1" size={isWide ? 15 : 13} />
        <Bubble
          size={speech}
          x={0.46 * person}
          y={0.15 * person}
          side="right"
          text={
            isPile ? "So much junk for\nan empty cart!" : milk ? "Milk!" : "No, wait.\nNo milk."
          }
        />
      </At>
      <At x={width - 0.7 * person} y={height - 0.5 * person - 22}>
        <Person id="c2" size={person} mood="neutral" />
        <Text y={0.5 * person + 9} text="c2" size={isWide ? 15 : 13} />
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    facts
      .map(
        ({ items }, i) =>
          `n${i + 1} stores ${countOf(liveIn(items).length, "item")} and ${countOf(goneIn(items).length, "tombstone")}.`,
      )
      .join(" "),
  Picture,
} satisfies Drawing<Carts>;
