/** One friend's clock at each of his sends, and after a crash. */
import type { Milestone, Roommate } from "../../../../protocols/vector-clocks/store.ts";
import {
  Arrow,
  At,
  Chip,
  Emblem,
  Envelope,
  Head,
  Panel,
  SCENERY,
  Scenery,
  useEnvironment,
} from "../../kit/index.ts";
import { Cart, Items } from "./Groceries.tsx";
import { Remark } from "./Remark.tsx";
import { lacksOf, Someone } from "./Roommates.tsx";
import { placesOf, type Props } from "./store-layout.ts";
import { hueFor, signOf, Towers } from "./Vectors.tsx";

/** Where the columns start and how wide they are, where the towers stand, and the sizes of an entry and a block. */
const FULL = {
  wide: { left: 126, column: 146, floor: 126, cell: 36, block: 28 },
  narrow: { left: 66, column: 75, floor: 76, cell: 20, block: 18 },
};
const STRIP = {
  wide: { left: 104, column: 100, floor: 112, cell: 27, block: 21 },
  narrow: { left: 2, column: 62, floor: 94, cell: 17, block: 18 },
};

function layoutOf(props: Props) {
  const { isStrip, isLarge } = placesOf(props);
  return (isStrip ? STRIP : FULL)[isLarge ? "wide" : "narrow"];
}

/** Draws the clock at one event, with the list that went out, or with the sign of a crash. */
function Column({ milestone, ...props }: Props & { readonly milestone: Milestone | null }) {
  const { isForChild } = useEnvironment();
  const { cell, block, column } = layoutOf(props);
  const height = block * Math.max(0, ...Object.values(milestone?.vector ?? {}));
  const [saved, lost, down, up] = isForChild
    ? ["memo", "zzz", "asleep", "awake"]
    : ["floppy-disk", "collision", "crash!", "restart"];
  const size = (height > 0 ? 1.2 : 2) * cell;
  return (
    <>
      <At y={-height - size / 2 - 3}>
        {milestone?.to ? (
          <Items items={milestone.items} size={size} width={column} />
        ) : (
          <Emblem name={height > 0 ? saved : lost} size={size} />
        )}
      </At>
      <Towers
        vector={milestone?.vector ?? null}
        label={milestone?.to ? `to ${milestone.to}` : milestone ? up : down}
        cell={cell}
        block={block}
      />
    </>
  );
}

/** Draws a list's way down to the store, or to the other friend. */
function Route({
  to,
  isLatest,
  ...props
}: Props & { readonly to: string; readonly isLatest: boolean }) {
  const { floor, cell } = layoutOf(props);
  const { top } = placesOf(props);
  const flight = props.messages.find((one) => isLatest && one.to === to && one.fate === "flying");
  const isShopper = to === props.facts.roommates[0]!.id;
  const [start, end] = [1.16 * cell + 34, top - floor - (isShopper ? 2 : 1.4 * cell)];
  const hue = hueFor(props.facts.roommates[1]!.id);
  const progress = flight?.progress ?? 1;
  return (
    <>
      <Arrow from={[0, start]} to={[0, end]} progress={progress} hue={hue} width={3} />
      {!isShopper && <Head id={to} mood="neutral" y={end + 0.65 * cell} size={cell} />}
      {flight && <Envelope y={start + progress * (end - start)} hue={hue} size={cell} />}
    </>
  );
}

/** Draws a strip's corner of the store, which shows only what ends up in the cart. */
function Outcome(props: Props) {
  const { width, height, facts } = props;
  const { isLarge } = placesOf(props);
  const { left, column } = layoutOf(props);
  const x = left + 4 * column + (isLarge ? 8 : 2);
  const shopper = facts.roommates[0]!;
  const items = shopper.versions.flatMap((one) => one.items);
  const lacks = lacksOf(props);
  return (
    <At x={x}>
      <Scenery width={width - x} height={height} fill={SCENERY.sand} />
      <At x={isLarge ? 46 : 28} y={height - (isLarge ? 66 : 48)}>
        <Someone who={shopper} {...props} />
      </At>
      <At x={isLarge ? 152 : 79} y={height - 14} scale={isLarge ? 0.85 : 0.44}>
        <Cart items={items} />
      </At>
      {facts.latest && (
        <Chip
          x={(width - x) / 2}
          y={isLarge ? 28 : 36}
          text={lacks.length > 0 ? `No ${lacks.join(" or ")}!` : "Party time!"}
          hue={lacks.length > 0 ? "bad" : "good"}
          look="solid"
          size={isLarge ? 18 : 13}
        />
      )}
    </At>
  );
}

export function Restart({ who, ...props }: Props & { readonly who: Roommate }) {
  const { width, height, facts } = props;
  const { top, isLarge, isStrip } = placesOf(props);
  const { left, column, floor, cell } = layoutOf(props);
  const { milestones, latest } = facts;
  const columns = (who.isDown ? [...milestones, null] : milestones).slice(0, 4);
  // Once the shopper has compared two lists, the sends that they came from stand out.
  const compared = latest ? [latest.stored.vector, latest.arriving.vector] : [];
  const isCompared = ({ to, vector }: Milestone) =>
    to !== null && compared.some((one) => signOf(one, vector) === "=");
  const isReused = latest !== null && signOf(latest.stored.vector, latest.arriving.vector) === "=";
  return (
    <>
      <Scenery width={width} height={isStrip ? height : top} fill={SCENERY.wall} />
      {(isLarge || !isStrip) && (
        <At x={isLarge ? 58 : 32} y={floor - 20}>
          <Someone who={who} {...props} />
          {!isStrip && <Remark who={who} {...props} />}
        </At>
      )}
      {columns.length === 0 && (
        <At x={left + column / 2} y={floor}>
          <Towers vector={who.clock} label="clock" cell={cell} block={0} />
        </At>
      )}
      {columns.map((milestone, i) => (
        <At key={i} x={left + (i + 0.5) * column} y={floor}>
          {milestone && isCompared(milestone) && (
            <Panel
              x={2 - column / 2}
              y={8 - floor}
              width={column - 4}
              height={floor + 1.16 * cell + 20}
              hue={isReused ? "bad" : "good"}
            />
          )}
          <Column milestone={milestone} {...props} />
          {!isStrip && milestone?.to && (
            <Route
              to={milestone.to}
              isLatest={i === milestones.findLastIndex(({ to }) => to === milestone.to)}
              {...props}
            />
          )}
        </At>
      ))}
      {isStrip && <Outcome {...props} />}
    </>
  );
}
