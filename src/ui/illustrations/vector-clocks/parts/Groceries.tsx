/** A shopping list, a cart, and the store's shelves. */
import type { Version } from "../../../../protocols/vector-clocks/shopping-list.ts";
import {
  At,
  color,
  EDGE,
  Emblem,
  Explained,
  Mark,
  SCENERY,
  SHADOW,
  Text,
} from "../../kit/index.ts";
import { Stamp } from "./Vectors.tsx";

const EMBLEMS: Readonly<Record<string, string>> = {
  milk: "glass-of-milk",
  bread: "bread",
  eggs: "egg",
  jam: "strawberry",
  tea: "teacup-without-handle",
};

/** Draws groceries in a row that is at most `width` wide. */
export function Items(props: {
  readonly items: readonly string[];
  readonly size: number;
  readonly width: number;
}) {
  const { items, width } = props;
  const size = Math.min(props.size, width / items.length);
  return items.map((item, i) => (
    <Emblem key={item} name={EMBLEMS[item]!} x={(i - (items.length - 1) / 2) * size} size={size} />
  ));
}

interface ListProps {
  readonly version: Version;
  readonly hasStamp: boolean;
  /** A large list also names its items. */
  readonly isLarge: boolean;
  /** Whether the learner has to decide without seeing the items. */
  readonly isSealed?: boolean;
}

/** Draws a list as a note, with its version stamped at the bottom. */
export function List({ version: { items, vector }, hasStamp, isLarge, isSealed }: ListProps) {
  const [x, y] = isLarge ? [55, 54] : [33, 27];
  const drop = hasStamp ? 0 : 10;
  return (
    <>
      <rect x={3 - x} y={3 - y} width={2 * x} height={2 * y} rx={3} style={{ fill: SHADOW }} />
      <path
        d={`M${-x} ${-y} H${x - 10} l10 10 V${y} H${-x} Z M${x - 10} ${-y} v10 h10`}
        strokeWidth={1.8}
        style={{ fill: SCENERY.paper, stroke: EDGE }}
      />
      <At y={drop + (isLarge ? -30 : -11)}>
        {isSealed ? (
          <Mark kind="unknown" size={20} />
        ) : (
          <Items items={items} size={isLarge ? 36 : 26} width={2 * x - 8} />
        )}
      </At>
      {items.length === 0 && (
        <path
          d={[-0.3, 0.1, 0.5].map((line) => `M${10 - x} ${line * y} H${x - 10}`).join(" ")}
          strokeWidth={2}
          style={{ stroke: SCENERY.metal }}
        />
      )}
      {isLarge && items.length > 0 && (
        <Text y={drop + 5} text={items.join(", ")} max={100} size={14} />
      )}
      {hasStamp && (
        <At y={isLarge ? 37 : 14}>
          <Explained
            as="Version: this list’s vector, in the order Paula, Quinn, Rosa"
            forChild="Card’s numbers: what its writer knew about"
          >
            <Stamp vector={vector} cell={isLarge ? 23 : 18} />
          </Explained>
        </At>
      )}
    </>
  );
}

/** Draws a shopping cart whose wheels stand on the origin. */
export function Cart({ items }: { readonly items: readonly string[] }) {
  return (
    <>
      <ellipse rx={52} ry={5} style={{ fill: SHADOW }} />
      <At x={6} y={-84}>
        <Items items={items} size={50} width={108} />
      </At>
      <g strokeWidth={2.5} style={{ fill: SCENERY.metal, stroke: EDGE }}>
        <path d="M-48 -70 H60 L48 -30 H-38 Z" />
        <path
          d="M-43 -50 H54 M-22 -70 l5 40 M6 -70 v40 M34 -70 l-6 40"
          fill="none"
          strokeWidth={1.2}
        />
        <path d="M-66 -88 h13 L-38 -30 l-5 14 H46" fill="none" />
        <circle cx={-30} cy={-7} r={7} />
        <circle cx={36} cy={-7} r={7} />
      </g>
      <path d="M-70 -88 h12" strokeWidth={6} style={{ stroke: color("blue") }} />
    </>
  );
}

const STOCK = [
  ["red-apple", "banana", "carrot", "grapes"],
  ["honey-pot", "cookie", "chocolate-bar", "doughnut"],
];

/** Draws two shelves of goods that aren't on any list, from the top left corner. */
export function Shelves({ width, height }: { readonly width: number; readonly height: number }) {
  const size = Math.min(36, width / 5);
  return STOCK.map((names, row) => (
    <At key={row} y={(height * (row + 1)) / 2.4} opacity={0.22}>
      {names.map((name, i) => (
        <Emblem key={name} name={name} x={(width * (i + 0.5)) / 4} y={-size / 2} size={size} />
      ))}
      <rect width={width} height={7} rx={2} style={{ fill: SCENERY.wood, stroke: EDGE }} />
    </At>
  ));
}
