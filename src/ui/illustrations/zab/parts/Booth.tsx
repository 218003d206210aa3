/** A server as a ticket booth, whose sales are stacked so that each one rests on the one before it. */
import type { Booth as Facts, Sale } from "../../../../protocols/zab/box-office.ts";
import {
  At,
  Chip,
  Clickable,
  color,
  Crown,
  EDGE,
  Emblem,
  Explained,
  FAINT,
  Head,
  hueOf,
  Mark,
  SCENERY,
  shade,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Hue,
} from "../../kit/index.ts";

const [AWNING, COUNTER, STRIPES] = [34, 24, 7];

/** Returns the distance between the shelves of a booth. */
export const pitchOf = (height: number, seats: number) => (height - COUNTER - AWNING - 4) / seats;

/** Returns how far below a booth's top edge a shelf is. The lowest shelf is number 0. */
export const shelfLevel = (height: number, seats: number, shelf: number) =>
  height - COUNTER - (shelf + 0.5) * pitchOf(height, seats) - 1;

const STATUS: Readonly<Record<string, string>> = {
  down: "crashed",
  looking: "no leader",
  election: "taking over",
  discovery: "taking over",
  joining: "joining",
  following: "follower",
  synchronization: "synchronizing",
  broadcast: "leader",
};

/** These builders get their own looks, so that they don't resemble Mia and Ben. */
const LOOKS: Readonly<Record<string, number>> = { n1: 4, n2: 5 };

const LEGEND = {
  stored: {
    as: "Stored sale: this server doesn’t count it as sold yet",
    forChild: "Dotted block: not glued down yet",
  },
  applied: {
    as: "Applied sale: this server counts the seat as sold",
    forChild: "Solid block: glued in place",
  },
  lost: { as: "Empty shelf: this server never heard about the sale" },
  refused: { as: false },
} as const;

interface Size {
  readonly width: number;
  readonly height: number;
}

interface BlockProps extends Size {
  readonly sale: Sale;
}

/** Draws one sale, centered. A sale that never made it into the history hangs askew. */
function Block({ sale, width, height }: BlockProps) {
  const { isForChild, measure } = useEnvironment();
  const { state, zxid, buyer } = sale;
  const hue = hueOf(buyer === "c1" ? "3" : "4");
  const isRefused = state === "refused";
  const hasHead = width > 110 && buyer !== null && !isRefused;
  const paint = isRefused
    ? { fill: SURFACE, stroke: color("good") }
    : { fill: state === "applied" ? shade(hue) : tint(hue), stroke: shade(hue) };
  const word = isRefused ? state : (buyer ?? "");
  // A server knows nothing about a lost sale, so its shelf has no block.
  if (state === "lost")
    return (
      <Text text={width > 110 ? "(never arrived)" : "(lost)"} size={13} weight={500} hue="gray" />
    );
  // After a long run, a narrow block has no room for the zxid.
  const full = `${zxid} ${word}`.trim();
  const name = isForChild || measure(full, 13) > width - 2 ? word : full;
  return (
    <At y={isRefused ? -0.2 * height : 0} rotate={isRefused && width > 110 && height > 28 ? -5 : 0}>
      <rect
        x={-width / 2}
        y={-height / 2}
        width={width}
        height={height}
        rx={5}
        strokeWidth={isRefused ? 1.2 : 2}
        strokeDasharray={state === "applied" || isRefused ? undefined : "6 4"}
        style={paint}
      />
      {hasHead && (
        <Head id={buyer} mood="neutral" x={19 - width / 2} size={Math.min(26, 0.68 * height)} />
      )}
      {isRefused ? (
        <Text text={name} size={width > 110 ? 16 : 13} hue="good" />
      ) : (
        <Text
          x={hasHead ? 15 : 0}
          text={name}
          size={width > 110 ? 16 : 13}
          fill={state === "applied" ? SURFACE : "var(--ink)"}
        />
      )}
    </At>
  );
}

/** Draws the hole that a skipped sale leaves. */
function Gap({ width, height }: Size) {
  const [x, y] = [width / 2, height / 2];
  const crack = (side: number) =>
    `L${side * (x - 12)} ${(-side * y) / 2} L${side * x} 0 L${side * (x - 12)} ${(side * y) / 2}`;
  return (
    <>
      <path
        d={`M${-x} ${-y} H${x} ${crack(1)} L${x} ${y} H${-x} ${crack(-1)} Z`}
        strokeWidth={2}
        style={{ fill: tint("bad", 0.22), stroke: color("bad") }}
      />
      <Text text="gap" hue="bad" size={16} />
    </>
  );
}

function Awning({ width, hue }: { readonly width: number; readonly hue: Hue }) {
  const stripe = (width + 8) / STRIPES;
  return Array.from({ length: STRIPES }, (_, i) => (
    <path
      key={i}
      d={`M${-width / 2 - 4 + i * stripe} 0 h${stripe} v${AWNING - 6} a${stripe / 2} 7 0 0 1 ${-stripe} 0 Z`}
      strokeWidth={1.2}
      style={{ fill: tint(hue, i % 2 ? 0.12 : 0.6), stroke: EDGE }}
    />
  ));
}

interface BoothProps extends Size {
  readonly booth: Facts;
  /** The number of the first seat in view, and how many seats are in view. */
  readonly first: number;
  readonly seats: number;
  /** Whether the viewer can't know what this server holds. */
  readonly isShuttered: boolean;
  /** Whether discovery is comparing histories, which it does by the epoch that each came from. */
  readonly isCompared: boolean;
  /** Whether the roof leaves out the epoch that the server has promised. */
  readonly hidesEpoch?: boolean;
  /** Whether the sign of a server that is joining says what it has promised. */
  readonly showsPromise?: boolean;
}

/** Draws a booth with the origin at the top center. */
export function Booth(props: BoothProps) {
  const { booth, first, seats, width, height, isShuttered, isCompared, hidesEpoch } = props;
  const { isForChild, you, nameOf, nodeOf, isLab, isPlanning } = useEnvironment();
  const { id, state, sales, gaps, last, skipped } = booth;
  const [isDown, leads] = [state === "down", state === "broadcast"];
  const isRising = ["election", "discovery", "synchronization"].includes(state);
  const hue = isDown ? "gray" : leads ? "orange" : isRising ? "purple" : "blue";
  const [left, floor] = [-width / 2, height - COUNTER];
  const pitch = pitchOf(height, seats);
  const levelOf = (seat: number) => shelfLevel(height, seats, seat - first);
  const namesSeats = width > 150 && !isLab && !isForChild;
  const gutter = namesSeats ? 48 : first + seats > 100 ? 30 : 22;
  const blockX = gutter / 2 - 3;
  const block = {
    width: width - gutter - (width > 150 && !namesSeats ? 14 : 6),
    height: pitch - 3,
  };
  const source = `synced${width > 150 ? " in" : ":"} epoch ${booth.synchronized}`;
  const showsSource = isCompared && !isForChild;
  const isCaughtUp = booth.hasCaughtUp && state === "following";
  const isBehind = state === "joining" && sales.some((sale) => sale.state === "refused");
  const hasPromised = props.showsPromise === true && state === "joining" && !isForChild;
  const role = hasPromised
    ? `ignores epoch ${booth.promised - 1}`
    : isBehind
      ? "no gaps allowed"
      : booth.hasCaughtUp && state === "joining"
        ? "catching up"
        : isCaughtUp
          ? "caught up"
          : (STATUS[state] ?? state);
  const status = nodeOf(id)?.status === "paused" ? "paused" : showsSource ? source : role;
  // In the lab, a gap soon moves out of view, so the counter keeps count.
  const hasSkipped = isLab && skipped > 0 && !isDown;
  // The bin stands beside a wide booth. In a narrow one, it borrows the top shelf while that shelf is empty.
  const isBinOutside = width > 150;
  const hasBin =
    !isLab && booth.discarded.length > 0 && sales.every(({ seat }) => seat < first + seats - 1);
  const isLeftBehind = first > 1 && last < first;
  return (
    <>
      <rect
        x={left}
        y={10}
        width={width}
        height={floor - 10}
        strokeWidth={2}
        style={{ fill: isDown ? SCENERY.stone : SCENERY.paper, stroke: EDGE }}
      />
      <Clickable
        subject={{ type: "choice", label: id === you ? "Mine" : `${nameOf(id)}’s` }}
        x={left - 8}
        y={-6}
        width={width + 16}
        height={height + 12}
      >
        {isShuttered ? (
          <>
            {Array.from({ length: 8 }, (_, i) => (
              <path
                key={i}
                d={`M${left} ${AWNING + (i * (floor - AWNING)) / 8} h${width}`}
                strokeWidth={2}
                style={{ stroke: FAINT }}
              />
            ))}
            <Mark kind="unknown" y={(AWNING + floor) / 2} size={34} />
          </>
        ) : (
          <At opacity={isDown ? 0.7 : 1}>
            {Array.from({ length: seats - Number(hasBin && !isBinOutside) }, (_, i) => (
              <Text
                key={i}
                x={left + gutter / 2}
                y={levelOf(first + i)}
                text={`${namesSeats ? "seat " : ""}${first + i}`}
                weight={500}
                size={13}
                hue="gray"
              />
            ))}
            {isPlanning &&
              Array.from({ length: seats }, (_, i) => (
                <Clickable
                  key={i}
                  subject={{ type: "choice", label: `${nameOf(id)}${first + i}` }}
                  x={left + 1}
                  y={levelOf(first + i) - pitch / 2}
                  width={width - 2}
                  height={pitch}
                />
              ))}
            {isLeftBehind && (
              <Text
                x={blockX}
                y={levelOf(first + 1)}
                text={last > 0 ? `behind, at\nseat ${last}` : "nothing\nstored"}
              />
            )}
            {hasBin && (
              <At
                x={
                  isBinOutside
                    ? (id === "n3" ? -1 : 1) * (width / 2 + (booth.discarded.length > 1 ? 39 : 25))
                    : blockX
                }
                y={isBinOutside ? height - 10 : levelOf(first + seats - 1)}
              >
                <Explained
                  as="Discarded sale: it wasn’t in the history that this server adopted"
                  forChild="Trash: a block that was taken off"
                >
                  <Emblem name="wastebasket" x={isBinOutside ? 0 : -32} size={0.8 * pitch} />
                  <Chip
                    x={isBinOutside ? 0 : -20}
                    y={isBinOutside ? -25 : 0}
                    anchor={isBinOutside ? "middle" : "start"}
                    text={isForChild ? "block" : booth.discarded.slice(-2).join(" ")}
                    hue="warning"
                    size={13}
                  />
                </Explained>
              </At>
            )}
            {gaps
              .filter((seat) => seat < first + seats)
              .map((seat) => (
                <At key={seat} x={blockX} y={levelOf(seat)}>
                  <Gap {...block} />
                </At>
              ))}
            {sales
              .filter(({ seat }) => seat < first + seats && !isLeftBehind)
              .map((sale) => (
                <At key={sale.seat} x={blockX} y={levelOf(sale.seat)}>
                  <Explained {...LEGEND[sale.state]}>
                    <Block sale={sale} {...block} />
                  </Explained>
                </At>
              ))}
          </At>
        )}
      </Clickable>
      <Awning width={width} hue={hue} />
      <rect
        x={left - 4}
        y={floor}
        width={width + 8}
        height={COUNTER}
        rx={4}
        strokeWidth={2}
        style={{
          fill: hasSkipped
            ? tint("bad", 0.3)
            : isDown
              ? SCENERY.stone
              : showsSource
                ? SCENERY.sun
                : isBehind || hasPromised
                  ? tint("good", 0.35)
                  : SCENERY.wood,
          stroke: EDGE,
        }}
      />
      <Text y={floor + COUNTER / 2} text={hasSkipped ? `skipped ${skipped}` : status} size={13} />
      <rect
        x={left - 4}
        width={width + 8}
        height={24}
        rx={4}
        strokeWidth={1.5}
        style={{ fill: shade(hue), stroke: EDGE }}
      />
      {isForChild && (
        <Head
          look={LOOKS[id] ?? 0}
          mood={isDown ? "asleep" : gaps.length > 0 ? "sad" : "neutral"}
          x={left + 20}
          y={10}
          size={34}
        />
      )}
      <Text
        x={left + (isForChild ? 46 : 10)}
        y={12}
        anchor="start"
        text={id === you && width > 150 ? `${id} (you)` : id}
        fill={SURFACE}
        size={17}
      />
      {!isForChild && !isShuttered && !hidesEpoch && (
        <Text
          x={-left - 4}
          y={12}
          anchor="end"
          text={`epoch ${booth.promised}`}
          fill={SURFACE}
          size={width > 150 ? 15 : 13}
        />
      )}
      {leads && <Crown x={left + 16} y={-7} size={26} />}
      {isDown && !isForChild && (
        <Mark
          kind="cross"
          x={left + (showsSource ? 2 : 10)}
          y={showsSource && width < 150 ? AWNING : floor + COUNTER / 2}
        />
      )}
    </>
  );
}
