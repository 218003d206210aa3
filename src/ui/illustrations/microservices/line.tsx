/** The line at Payments, with one figure for each order. It winds away from the counter, front first. */
import type { Line, Tally } from "../../../protocols/microservices/pictures.ts";
import {
  At,
  Chip,
  Clickable,
  color,
  EDGE,
  Emblem,
  Handle,
  Head,
  Mark,
  Person,
  SCENERY,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Arrival } from "./parts/Arrival.tsx";
import { Uniformed } from "./parts/Clerk.tsx";
import { Floor, hueAt, Storefront, Waiting } from "./parts/props.tsx";
import { Rates } from "./parts/Rates.tsx";

/** The numbers of columns to try, from the largest figures to the smallest. */
const COLUMNS = [8, 11, 13, 16, 18, 22, 28, 34, 40];

/** Two runs start with room for the toy's highest limit, so that equal lines look equal and the handle's track holds still. */
const PAIRED_PLACES = 150;

const lookOf = (order: number): number => 3 * order + Math.floor(order / 8);

function Counter({
  facts: { waited, timeout, serving },
  width,
  height,
  isHidden,
}: {
  readonly facts: Line;
  readonly width: number;
  readonly height: number;
  readonly isHidden: boolean;
}) {
  const { you, isForChild } = useEnvironment();
  const isLate = waited !== null && waited > timeout && !isHidden;
  const [size, desk, isRoomy] = [Math.min(0.46 * width, 0.36 * height), 0.6 * height, width > 150];
  return (
    <>
      <Storefront width={width} height={height} hue={hueAt("pay")} isAlarmed={isLate} />
      <Text x={width / 2} y={25} text={you === "pay" ? "You" : "pay"} size={isRoomy ? 18 : 14} />
      <At x={0.72 * width} y={desk - size / 2}>
        <Uniformed look={6} size={size} hue={hueAt("pay")} mood={isLate ? "worried" : "neutral"} />
      </At>
      <rect
        x={4}
        y={desk}
        width={width - 8}
        height={9}
        rx={3}
        strokeWidth={1.5}
        style={{ fill: SCENERY.wood, stroke: EDGE }}
      />
      {waited === null ? (
        <Emblem name="credit-card" x={0.27 * width} y={desk - 0.3 * size} size={0.6 * size} />
      ) : (
        <At x={0.27 * width} y={desk - size / 2}>
          {isLate ? (
            <Waiting isGone look={0} size={size} />
          ) : (
            <Person
              look={lookOf(serving)}
              shirt="indigo"
              size={size}
              mood={isHidden ? "neutral" : "happy"}
            />
          )}
        </At>
      )}
      {isHidden && (
        <Text
          x={width / 2}
          y={0.5 * (desk + height) + 4}
          text={"You can’t tell\nwho gave up"}
          size={isRoomy ? 17 : 13}
          hue="gray"
        />
      )}
      {waited !== null && !isHidden && (
        <Text
          x={width / 2}
          y={0.5 * (desk + height) + 4}
          text={
            isForChild
              ? isLate
                ? "This kid\nwent home"
                : "Pizza time!"
              : `Waited ${(waited / 1e6).toFixed(1)} s\n${isLate ? "Already left" : "In time"}`
          }
          size={isRoomy ? 17 : 13}
          hue={isLate ? "bad" : "good"}
        />
      )}
    </>
  );
}

/** Draws the served and lost orders as one bar. */
function Results({ served, lost, width }: Tally & { readonly width: number }) {
  const { isForChild } = useEnvironment();
  const [size, step] = width > 150 ? [16, 22] : [13, 16];
  const split = (width * served) / Math.max(1, served + lost);
  const bar = { y: 0.6 * step, height: 0.55 * step };
  return (
    <>
      <Text anchor="start" text="In total" size={size} />
      <rect {...bar} width={width} style={{ fill: color(lost > 0 ? "bad" : "gray") }} />
      <rect {...bar} width={split} style={{ fill: color("good") }} />
      <Text
        y={1.75 * step}
        anchor="start"
        text={`${served} ${isForChild ? "ate" : "served"}`}
        size={size}
        hue="good"
      />
      <Text
        x={width}
        y={(width > 150 ? 1.75 : 2.7) * step}
        anchor="end"
        text={`${lost} ${isForChild ? "didn’t" : "lost"}`}
        size={size}
        hue={lost > 0 ? "bad" : "gray"}
      />
    </>
  );
}

function Picture({ facts, width, height, messages, deciding }: PictureProps<Line>) {
  const { length, newestFirst, lately, total } = facts;
  const { actionOn, you, isForChild } = useEnvironment();
  const isPicking = Boolean(actionOn({ type: "choice", label: "The newest" }));
  const isHidden = deciding !== null;
  // The limit is the answer to the first decision, so it shows only once the line has reached it.
  const limit = isHidden && length !== facts.limit ? null : facts.limit;
  const gone = isHidden ? 0 : facts.gone;
  const [isWide, isTall] = [width > 500, height > 250];
  const counter = {
    width: isWide ? (isTall ? 180 : 140) : 100,
    height: isTall ? 0.58 * height : height - 20,
  };
  const area = { width: width - counter.width - 34, height: height - (isTall ? 74 : 42) };
  const places = Math.max(length, limit ?? 0, isTall ? 0 : PAIRED_PLACES);
  const rowsIn = (count: number) => Math.floor((area.height * count) / area.width / 1.12);
  // The rates explain why the line grows. Once there's a fix to show, the line gets their space.
  const needsRates = you !== null || (!newestFirst && facts.limit === null);
  const options = COLUMNS.slice(needsRates || !isTall ? 1 : 0);
  const columns = options.find((count) => count * rowsIn(count) >= places) ?? COLUMNS.at(-1)!;
  const cell = area.width / columns;
  const placeOf = (i: number): Point => {
    const [row, column] = [Math.floor(i / columns), i % columns];
    return [
      12 + (0.5 + (row % 2 ? column : columns - 1 - column)) * cell,
      36 + (row + 0.5) * 1.12 * cell,
    ];
  };
  const capacity = columns * rowsIn(columns);
  const carpet = Array.from(
    { length: Math.min(capacity, limit ?? Math.max(length, columns)) },
    (_, i) => placeOf(i),
  );
  const end = carpet.at(-1)!;
  /** Returns the direction in which a line of this length grows. */
  const directionAt = (count: number) => (Math.floor((count - 1) / columns) % 2 ? 1 : -1);
  /** Returns the place just behind a line of this length. */
  const behind = (count: number): Point => {
    const [x, y] = placeOf(count - 1);
    return [x + 0.6 * directionAt(count) * cell, y];
  };
  const rejections = messages.filter(
    ({ fate, label }) => fate === "flying" && label === "rejected",
  ).length;
  // A role-play's full line needs the floor for its choices.
  const hasRates = needsRates && isTall && end[1] < 0.5 * height && !(isHidden && limit !== null);
  const isRejecting = rejections > 0;
  const arriving =
    isTall && !isHidden && !isRejecting && length === limit
      ? messages.find(({ fate, to }) => fate === "flying" && to === "pay")
      : undefined;
  const outward = directionAt(carpet.length);
  // Two runs play too fast for anyone to follow one order.
  const numbers = isTall ? facts.numbers : null;
  const size = isWide ? 17 : 13;
  const isPartialFix =
    newestFirst && facts.limit === null && gone > 0 && lately.served > lately.lost && you === null;
  const hasCollapsed = gone > 0 && lately.served === 0 && you === null;
  const hasShed = total.lost > 0 || isRejecting;
  const isSheddingFix = facts.limit !== null && hasShed && facts.timedOut === 0 && you === null;
  return (
    <>
      <Floor width={width} height={height} />
      <Text
        x={14}
        y={19}
        anchor="start"
        text={`${length} in line${gone > 0 ? `, ${gone} ${gone === 1 ? "ghost" : "ghosts"}` : ""}`}
        size={size}
        hue={gone > 0 ? "bad" : undefined}
      />
      {isTall && (
        <Text
          x={area.width + 12}
          y={19}
          anchor="end"
          text={`${newestFirst ? "Newest" : "Oldest"} ${isPicking || isForChild ? "›" : isWide ? "goes first ›" : "first"}`}
          size={size}
          hue={hueAt("pay")}
        />
      )}
      {!isTall && limit !== null && (
        <>
          {/* Two runs play too fast to show each rejection, so a label counts them. */}
          <Text
            x={area.width + 12}
            y={19}
            anchor="end"
            text={`${total.lost - facts.timedOut} rejected`}
            size={size}
            hue="warning"
          />
          <polyline
            points={Array.from({ length: PAIRED_PLACES }, (_, i) => placeOf(i)).join(" ")}
            strokeWidth={0.86 * cell}
            strokeLinejoin="round"
            opacity={0.35}
            style={{ fill: "none", stroke: SCENERY.velvet }}
          />
        </>
      )}
      <polyline
        points={carpet.join(" ")}
        strokeWidth={0.86 * cell}
        strokeLinejoin="round"
        style={{ fill: "none", stroke: SCENERY.velvet }}
      />
      {carpet.slice(0, length).map(([x, y], i) => {
        const order = numbers?.at(newestFirst ? -1 - i : i);
        return (
          <At key={order ?? `${i} of ${columns}`} x={x} y={y}>
            <Waiting
              isGone={newestFirst ? i >= length - gone : i < gone}
              look={lookOf(order ?? i)}
              size={0.92 * cell}
            />
          </At>
        );
      })}
      {isHidden &&
        length > 1 &&
        Object.entries({ "The oldest": 0, "The newest": length - 1 }).map(([label, i]) => {
          const [x, y] = placeOf(newestFirst ? length - 1 - i : i);
          const area = {
            x: x - 0.6 * cell,
            y: y - 0.6 * cell,
            width: 1.2 * cell,
            height: 1.2 * cell,
          };
          return <Clickable key={label} subject={{ type: "choice", label }} {...area} />;
        })}
      {isPicking && (
        <Text
          x={Math.max(40, end[0])}
          y={end[1] + 0.6 * cell + 14}
          text="Newest"
          size={size}
          hue={hueAt("pay")}
        />
      )}
      {limit !== null && (
        <At x={behind(carpet.length)[0]} y={end[1]}>
          <path d={`M0 ${-0.5 * cell} v${cell}`} strokeWidth={6} style={{ stroke: EDGE }} />
          {(arriving || (isRejecting && isTall)) && (
            <At x={outward * cell * (1.6 - 0.8 * (arriving?.progress ?? 1))}>
              <Head look={5} size={0.8 * cell} mood={isRejecting ? "sad" : "neutral"} />
              {isRejecting && (
                <Mark kind="cross" x={0.35 * cell} y={0.25 * cell} size={0.5 * cell} />
              )}
            </At>
          )}
          {isTall && (
            <Chip
              x={Math.min(Math.max(0, 70 - end[0]), area.width - 30 - end[0])}
              y={Math.min(0.5 * cell + 15, height - 15 - end[1])}
              text={isRejecting ? "Full: rejected!" : `Limit: ${limit}`}
              size={size}
              hue="warning"
            />
          )}
        </At>
      )}
      <At x={width - counter.width - 10} y={12}>
        <Counter facts={facts} {...counter} isHidden={isHidden} />
        {isTall && !isHidden && (!hasRates || you !== null) && (
          <At y={counter.height + 0.08 * height}>
            <Results served={total.served} lost={total.lost + rejections} width={counter.width} />
          </At>
        )}
      </At>
      {!isTall && limit !== null && <Handle setting="set limit" at={behind} isBare />}
      {hasCollapsed && isTall && (
        <Chip
          x={12 + area.width / 2}
          y={height - (isWide ? 24 : 18)}
          text={isForChild ? "No one gets pizza!" : "Goodput: 0 orders per second"}
          hue="bad"
          look="solid"
          size={isWide ? 20 : 14}
        />
      )}
      {isPartialFix && isTall && !isForChild && (
        <At x={12} y={height - 20}>
          <Chip
            anchor="start"
            text={isWide ? "Fixed: most get served in time" : "✓ Most served"}
            hue="good"
            look="solid"
            size={isWide ? 16 : 13}
          />
          <Chip
            x={area.width}
            anchor="end"
            text={isWide ? "Not fixed: ghosts pile up" : "Ghosts pile up"}
            hue="bad"
            look="solid"
            size={isWide ? 16 : 13}
          />
        </At>
      )}
      {isSheddingFix && isTall && !isForChild && end[1] < 0.78 * height && (
        <Chip
          x={12 + area.width / 2}
          y={height - (isWide ? 26 : 18)}
          text={isWide ? "Fixed: everyone in line gets served in time" : "Fixed: no one gives up"}
          hue="good"
          look="solid"
          size={isWide ? 20 : 14}
        />
      )}
      {hasRates && (
        <At x={12} y={0.65 * height}>
          <Rates rates={facts.rates} width={area.width} height={0.32 * height} />
        </At>
      )}
      <At x={12} y={0.43 * height}>
        <Arrival width={area.width} height={0.54 * height} />
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts: { length, gone }, deciding }) =>
    `${length === 1 ? "1 order is" : `${length} orders are`} in line${deciding ? "" : `, and ${gone} of those customers gave up`}.`,
  Picture,
} satisfies Drawing<Line>;
