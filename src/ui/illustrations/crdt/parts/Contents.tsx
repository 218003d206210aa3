/** Draws what is inside one copy of an object. The origin is the top center of the space that it has. */
import type { Copy, Item } from "../../../../protocols/crdt/party.ts";
import {
  Arrow,
  At,
  Chip,
  color,
  EDGE,
  Emblem,
  Explained,
  hueOf,
  SCENERY,
  Text,
  tint,
  useEnvironment,
  type Hue,
} from "../../kit/index.ts";
import { emblemOf, emblemOfStock, Meaning, Theme } from "./Emblems.tsx";
import { Flying, type Flight } from "./Flying.tsx";

/** Returns the color of everything that a replica wrote. */
export const hueOfReplica = (id: string): Hue =>
  ({ n1: "purple", n2: "orange", n3: "cyan" } as const)[id] ?? "gray";

export const isSame = (a: Item, b: Item) =>
  a.text === b.text && a.by === b.by && a.count === b.count && a.isGone === b.isGone;

/** Returns the items of the second copy that the first doesn't have. */
export const newsIn = (known: Copy, other: Copy) =>
  other.items.filter((item) => !known.items.some((one) => isSame(one, item)));

/** Returns the index of the letter that this one was typed after, or −1. Letters that follow the same one are sorted newest first, so it's the nearest older letter. */
export const parentOf = (items: readonly Item[], i: number) =>
  items.slice(0, i).findLastIndex(({ count }) => count < items[i]!.count);

interface ContentsProps {
  readonly copy: Copy;
  readonly width: number;
  readonly height: number;
  /** The replicas that have an entry in a counter. */
  readonly ids: readonly string[];
  /** The items that a merge just added, which are highlighted. */
  readonly news?: readonly Item[];
  /** Whether that merge did harm, by overwriting a title or bringing back a removed item. */
  readonly isLoss?: boolean;
  /** Set while this copy is on its way to a replica. */
  readonly flight?: Flight | undefined;
}

export function Glow({
  item,
  news = [],
  isLoss,
  harm = "overwrote a concurrent write",
  ...area
}: Pick<ContentsProps, "width" | "height"> & {
  readonly item: Item | undefined;
  readonly news: readonly Item[] | undefined;
  readonly isLoss?: boolean | undefined;
  readonly harm?: string;
}) {
  const hue = isLoss ? "bad" : "good";
  if (!item || !news.some((one) => isSame(one, item))) return null;
  return (
    <Explained
      as={isLoss ? `Red box: the latest merge ${harm}` : "Green box: what the latest merge changed"}
      forChild={
        isLoss ? "Red box: this took another name’s place" : "Green box: this just came in the mail"
      }
    >
      <rect
        x={-area.width / 2}
        y={-area.height / 2}
        {...area}
        rx={7}
        strokeWidth={2}
        style={{ fill: tint(hue, 0.2), stroke: color(hue) }}
      />
    </Explained>
  );
}

/** Draws a row of hearts for each replica's entry, above their sum. */
function Likes({ copy, width, height, ids, news, flight }: ContentsProps) {
  const row = Math.min(50, height / (ids.length + 1));
  const { isForChild } = useEnvironment();
  const label = Math.min(isForChild ? 56 : 76, (isForChild ? 0.38 : 0.5) * width);
  const heart = Math.min(0.75 * row, (width - label - 10) / 3);
  return (
    <>
      {ids.map((id, i) => {
        const item = copy.items.find(({ by }) => by === id);
        const count = item?.count ?? 0;
        // A child counts the hearts, until there are too many to draw.
        const isCounted = isForChild && count > 3;
        const hearts = Array.from({ length: isCounted ? 0 : Math.min(3, count) }, (_, j) => (
          <Emblem
            key={j}
            name="red-heart"
            x={label + 10 - width / 2 + (j + 0.5) * heart}
            size={heart}
          />
        ));
        return (
          <At key={id} y={(i + 0.5) * row}>
            <Glow item={item} news={news} width={width} height={row - 2} />
            <Explained as="Entry: the likes added at that replica, as far as this copy knows">
              <Chip
                x={3 - width / 2}
                anchor="start"
                text={isForChild && !isCounted ? id : `${id} = ${count}`}
                hue={hueOfReplica(id)}
                look={item ? "solid" : "open"}
                size={width > 150 && row > 28 ? 16 : 13}
              />
            </Explained>
            {hearts}
            <Flying item={item} flight={flight}>
              {hearts}
            </Flying>
          </At>
        );
      })}
      <Text
        y={(height + ids.length * row) / 2}
        text={`${copy.value} ${copy.value === "1" ? "like" : "likes"}`}
        size={Math.min(32, 0.72 * row, 0.24 * width)}
        weight={800}
      />
    </>
  );
}

/** Draws a poster with the title and its timestamp. */
function Title({ copy, width, height, news, isLoss, flight }: ContentsProps) {
  const { isForChild } = useEnvironment();
  const [item] = copy.items;
  if (!item) {
    return (
      <>
        <Emblem name="party-popper" y={0.38 * height} size={0.4 * height} />
        <Text
          y={0.74 * height}
          text={isForChild ? "No name yet" : "No title yet"}
          hue="gray"
          size={width > 150 ? 20 : 14}
        />
      </>
    );
  }
  const isLarge = height > 130 && width > 130;
  const theme = <Theme title={item.text} y={-0.25 * height} size={0.4 * height} />;
  return (
    <At y={height / 2}>
      <Glow item={item} news={news} isLoss={isLoss} width={width} height={height - 2} />
      {theme}
      <Flying item={item} flight={flight}>
        {theme}
      </Flying>
      <Text
        y={0.08 * height}
        text={item.text}
        hue={hueOf(item.text)}
        size={isLarge ? 30 : 17}
        weight={800}
      />
      <Explained as="Timestamp: a counter, and the replica that took the write">
        <Chip
          y={0.34 * height}
          text={isForChild ? `from ${item.by}` : `(${item.count}, ${item.by})`}
          hue={hueOfReplica(item.by)}
          look="solid"
          size={isLarge ? 18 : 13}
        />
      </Explained>
    </At>
  );
}

const STICKERS: Readonly<Record<string, string>> = { n1: "★", n3: "♦" };

export function Tombstone({ size }: { readonly size: number }) {
  return (
    <At x={0.1 * size} y={0.08 * size} scale={size / 60}>
      <path
        d="M-14 18 V-5 a14 14 0 0 1 28 0 V18 M-18 18 H18"
        strokeWidth={2}
        style={{ fill: SCENERY.stone, stroke: EDGE }}
      />
      <path d="M-6 -6 L6 6 M6 -6 L-6 6" strokeWidth={3.5} style={{ stroke: color("ink") }} />
    </At>
  );
}

/** Draws each add with its tag. A tombstone is crossed out. The child's story has a sticker for a tag. */
function Cart({ copy, width, height, news, isLoss, flight }: ContentsProps) {
  const { isForChild } = useEnvironment();
  if (copy.items.length === 0)
    return <Emblem name="shopping-cart" y={0.4 * height} size={0.5 * Math.min(width, height)} />;
  const row = Math.min(66, 0.5 * width, height / Math.max(2, copy.items.length));
  const isWide = width > 150;
  return copy.items.map((item, i) => {
    const { text, by, count, isGone } = item;
    const tag = isForChild ? (STICKERS[by] ?? "♥") : by === "" ? String(count) : `${by}:${count}`;
    const emblem = <Emblem name={emblemOf(text)} size={0.8 * row} />;
    const cross = isForChild ? (
      <At scale={row / 60}>
        <path
          d="M-20 -20 L20 20 M20 -20 L-20 20"
          strokeWidth={6}
          style={{ stroke: color("purple") }}
        />
      </At>
    ) : (
      <Tombstone size={row} />
    );
    return (
      <At key={i} y={(i + 0.5) * row}>
        <Glow
          item={item}
          news={news}
          isLoss={isLoss}
          harm="brought back a removed item"
          width={width}
          height={row - 2}
        />
        {isLoss && isWide && <Emblem name="ghost" x={0.11 * width} size={0.6 * row} />}
        <At x={0.5 * row - width / 2}>
          <At opacity={isGone && !isForChild ? 0.35 : 1}>{emblem}</At>
          {isGone && (
            <Explained
              as="Tombstone: a record of a removal"
              forChild="Crossed out: someone took this off the list"
            >
              {cross}
            </Explained>
          )}
          <Flying item={item} flight={flight} lift={0}>
            {isGone ? cross : emblem}
          </Flying>
        </At>
        {(isWide || copy.hidesTags) && (
          <Text
            x={row + 2 - width / 2}
            anchor="start"
            text={text}
            size={17}
            isStruck={isGone}
            hue={isGone ? "gray" : undefined}
          />
        )}
        {!copy.hidesTags && (
          <Explained
            as={by !== "" && "Tag: tells apart the adds of one item"}
            forChild="Sticker: shows who wrote this down"
          >
            <Chip
              x={width / 2 - 5}
              anchor="end"
              text={tag}
              hue={hueOfReplica(by)}
              look={isGone ? "open" : "solid"}
              size={isWide ? 17 : 14}
            />
          </Explained>
        )}
      </At>
    );
  });
}

/** Draws the letters with their tags. An arrow points from each one to the letter that it was typed after. */
function Word({ copy: { items, value }, width, height, news, flight }: ContentsProps) {
  const pitch = width / Math.max(5, items.length);
  const xOf = (i: number) => (i - (items.length - 1) / 2) * pitch;
  const [y, tile] = [0.64 * height, Math.min(pitch - 3, 36)];
  const isStacked = pitch <= 30;
  return (
    <>
      <At y={0.17 * height}>
        <Meaning word={value} size={0.3 * height} />
      </At>
      {items.map((item, i) => {
        const parent = parentOf(items, i);
        const hue = hueOfReplica(item.by);
        const plate = (
          <rect
            x={-tile / 2}
            y={-10 - tile / 2}
            width={tile}
            height={tile}
            rx={4}
            strokeWidth={2}
            style={{ fill: tint(hue, 0.25), stroke: color(hue) }}
          />
        );
        return (
          <g key={`${item.by} ${item.count}`}>
            <At x={xOf(i)} y={y + 10}>
              <At y={isStacked ? 5 : 0}>
                <Glow
                  item={item}
                  news={news}
                  width={pitch + 2}
                  height={tile + (isStacked ? 42 : 36)}
                />
              </At>
              {plate}
              <Flying item={item} flight={flight} isOnlyNews>
                {plate}
              </Flying>
              <Text
                y={-11}
                text={item.text}
                size={Math.max(14, 0.7 * tile)}
                isStruck={item.isGone}
              />
              <Explained as="Tag: a letter’s permanent name, even when its position shifts">
                <Text
                  y={tile / 2 + (isStacked ? 8 : 4)}
                  text={[item.by, item.count].join(isStacked ? "\n" : ":")}
                  hue={hue}
                  size={13}
                />
              </Explained>
            </At>
            {parent >= 0 && (
              <Explained as="Typed after: points to the letter that this one followed">
                <Arrow
                  from={[xOf(i) - 0.2 * tile, y - tile / 2 - 2]}
                  to={[xOf(parent) + (i - parent > 1 ? -0.3 : 0.25) * tile, y - tile / 2 - 2]}
                  bend={-Math.max(10, 0.072 * height) * (i - parent)}
                  hue={hue}
                  width={1.6}
                />
              </Explained>
            )}
          </g>
        );
      })}
    </>
  );
}

/** Draws the cakes that were baked and sold, above the difference. */
function Stock({ copy, width, height, news }: ContentsProps) {
  const { measure, isForChild } = useEnvironment();
  const row = height / Math.max(4, copy.items.length + 1);
  const size = width > 180 ? 17 : 13;
  const labelOf = ({ by, text, count }: Item) => `${by} ${text} ${count}`;
  const countOf = ({ count }: Item) => (count <= 3 ? count : 1);
  // The emblems get whatever room a long name leaves.
  const emblemSizeOf = (item: Item) =>
    Math.min(0.85 * row, 0.21 * width, (width - measure(labelOf(item), size) - 20) / countOf(item));
  return (
    <>
      {copy.items.map((item, i) => (
        <At key={i} y={(i + 0.5) * row}>
          <Glow item={item} news={news} width={width} height={row - 2} />
          <Chip
            x={3 - width / 2}
            anchor="start"
            text={labelOf(item)}
            hue={hueOfReplica(item.by)}
            look={item.text === "sold" ? "soft" : "solid"}
            size={size}
          />
          {emblemSizeOf(item) >= 12 &&
            Array.from({ length: countOf(item) }, (_, j) => (
              <Emblem
                key={j}
                name={emblemOfStock(item.text, isForChild)}
                x={width / 2 - (j + 0.53) * emblemSizeOf(item)}
                size={emblemSizeOf(item)}
              />
            ))}
        </At>
      ))}
      <Text
        y={height - row / 2}
        text={
          isForChild && copy.value.startsWith("−")
            ? `${copy.value.slice(1)} short`
            : `${copy.value} left`
        }
        hue={copy.value.startsWith("−") ? "bad" : undefined}
        size={0.72 * row}
        weight={800}
      />
    </>
  );
}

/** Draws a PN-counter as its two G-counters, side by side, above their difference. */
function Ledger(props: ContentsProps) {
  const { copy, width, height, ids, news, flight } = props;
  const { isForChild, isLab } = useEnvironment();
  if (isForChild || isLab) return <Stock {...props} />;
  const row = height / (ids.length + 3);
  const size = width > 150 ? 17 : 13;
  const y = height - 1.5 * row;
  return (
    <>
      {["baked", "sold"].map((name, column) => {
        const items = copy.items.filter(({ text }) => text === name);
        return (
          <At key={name} x={((column - 0.5) * width) / 2}>
            {width > 150 && (
              <Emblem name={emblemOfStock(name, isForChild)} x={-26} y={row / 2} size={24} />
            )}
            <Text x={width > 150 ? 13 : 0} y={row / 2} text={name} size={size} />
            {ids.map((id, i) => {
              const item = items.find(({ by }) => by === id);
              return (
                <At key={id} y={(i + 1.5) * row}>
                  <Glow item={item} news={news} width={width / 2} height={row - 2} />
                  <Chip
                    text={`${id} = ${item?.count ?? 0}`}
                    hue={hueOfReplica(id)}
                    look={item ? "solid" : "open"}
                    size={size}
                  />
                  <Flying item={item} flight={flight} isOnlyNews>
                    <Emblem name={emblemOf(name)} size={row} />
                  </Flying>
                </At>
              );
            })}
            <Text
              y={y}
              text={String(items.reduce((sum, { count }) => sum + count, 0))}
              size={size + 3}
            />
          </At>
        );
      })}
      <path d={`M${4 - width / 2} ${y - 0.45 * row} h${width - 8}`} style={{ stroke: EDGE }} />
      <Text y={y} text="−" size={size + 3} />
      <Text
        y={height - 0.6 * row}
        text={`= ${copy.value} left`}
        hue={copy.value.startsWith("−") ? "bad" : undefined}
        size={1.5 * size}
        weight={800}
      />
    </>
  );
}

const BY_TYPE = {
  "g-counter": Likes,
  "pn-counter": Ledger,
  "lww-register": Title,
  "or-set": Cart,
  rga: Word,
};

export function Contents(props: ContentsProps) {
  const Drawn = BY_TYPE[props.copy.type];
  return <Drawn {...props} />;
}
