/** The bank, with its front wall cut away to show the coins, the saved IDs, and the write in progress. */
import type { Account, Bank } from "../../../../protocols/exactly-once/street.ts";
import {
  At,
  Bubble,
  Chip,
  Clickable,
  color,
  EDGE,
  Emblem,
  Explained,
  Head,
  Mark,
  Panel,
  SCENERY,
  Scenery,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";

interface RoomProps {
  readonly bank: Bank;
  readonly width: number;
  readonly height: number;
}

const COINS_PER_DISK = 10;
/** The stacks leave this much room for the bank's notices, and for each line of their own labels. */
const [HEADROOM, LINE] = [36, 20];
/** Stacks get thinner disks once one of them outgrows the usual height, up to a limit. */
const [USUAL_STACK, TALLEST_STACK] = [16, 30];

const disksOf = ({ coins, spent }: Account): number =>
  Math.min(TALLEST_STACK, Math.ceil((coins + spent) / COINS_PER_DISK));

/** Returns what went out of an account and what came in, which a net change would hide. */
const movesOf = ({ coins, opening, spent }: Account): number[] =>
  [-spent, coins + spent - opening].filter((amount) => amount !== 0);

/** Draws each balance as a stack of coins. Coins that have left are outlines, and new ones are green. */
function Stacks({ bank, width, height, hasPile }: RoomProps & { readonly hasPile: boolean }) {
  const column = width / bank.accounts.length;
  const isLarge = width > 180;
  const floor = height - (isLarge ? 48 : 36);
  const hasLabels = isLarge && floor > 150;
  const roomOf = (one: Account): number =>
    floor - (hasLabels ? HEADROOM + LINE * movesOf(one).length : 4);
  const step = Math.min(
    15,
    (floor - 4) / USUAL_STACK,
    ...bank.accounts.map((one) => roomOf(one) / disksOf(one)),
  );
  const half = 0.36 * column;
  return (
    <>
      <Scenery y={floor} width={width} height={height - floor} rx={3} fill={SCENERY.wood} />
      {bank.accounts.map((account, i) => {
        const { owner, coins, opening } = account;
        const disks = disksOf(account);
        return (
          <At key={owner} x={column * (i + 0.5)} y={floor}>
            {Array.from({ length: disks }, (_, n) => {
              const [isGone, isNew] = [n * COINS_PER_DISK >= coins, n * COINS_PER_DISK >= opening];
              return (
                <rect
                  key={n}
                  x={-half + ((n * 7) % 3) - 1}
                  y={-step * (n + 1)}
                  width={2 * half}
                  height={step}
                  rx={step / 2}
                  strokeWidth={1.3}
                  strokeDasharray={isGone ? "3 4" : undefined}
                  style={{
                    fill: isGone ? "none" : isNew ? tint("good", 0.5) : SCENERY.sun,
                    stroke: color(isGone ? "gray" : isNew ? "good" : "brown"),
                  }}
                />
              );
            })}
            {hasLabels &&
              !hasPile &&
              movesOf(account).map((amount, line) => (
                <Text
                  key={line}
                  y={-step * disks - 12 - LINE * line}
                  text={`${amount > 0 ? "+" : "−"}${Math.abs(amount)}`}
                  size={17}
                  hue={amount > 0 ? "good" : "brown"}
                  weight={800}
                />
              ))}
            <Text
              y={isLarge ? 15 : 11}
              text={String(coins)}
              size={isLarge ? 21 : 15}
              weight={800}
            />
            <Text y={isLarge ? 37 : 27} text={owner} size={isLarge ? 14 : 13} />
          </At>
        );
      })}
    </>
  );
}

/** Draws the deduplication table: a bound book if it's on disk, and a loose note if it's only in memory. */
function Ledger({ bank, width, height, isErased }: RoomProps & { readonly isErased: boolean }) {
  const { isForChild, you } = useEnvironment();
  const { keepsIdsInMemory, ids } = bank;
  const isLarge = width > 180;
  // A learner who plays the bank may be asked where the IDs belong.
  const place = keepsIdsInMemory ? "IDs in memory" : you === bank.id ? "Saved IDs" : "IDs on disk";
  // A third row or a long ID needs smaller text, and leaves no room for the response in a narrow book.
  const isCrowded = ids?.some(({ id }, i) => i > 1 || id > 9) === true;
  const step = isCrowded ? (height - (isLarge ? 28 : 24)) / 3 : isLarge ? 25 : 19;
  return (
    <>
      {keepsIdsInMemory ? (
        <path
          d={`M2 0 H${width - 2} V${height - 14} l-14 14 H2 Z`}
          strokeWidth={2}
          strokeDasharray="6 4"
          style={{ fill: tint("warning", 0.22), stroke: color("warning") }}
        />
      ) : (
        <>
          <rect width={width} height={height} rx={6} style={{ fill: color("indigo") }} />
          <rect
            x={9}
            y={3}
            width={width - 12}
            height={height - 6}
            rx={3}
            style={{ fill: SCENERY.paper }}
          />
        </>
      )}
      <Explained as="Saved IDs: each client’s latest request ID, and the bank’s response">
        <Text
          x={width / 2 + 3}
          y={14}
          text={isForChild ? "Owl’s list" : place}
          size={isLarge ? 14 : 13}
          hue={keepsIdsInMemory ? "warning" : "indigo"}
        />
      </Explained>
      {ids?.length === 0 && isErased && (
        <At x={width / 2} y={height / 2 + 10} scale={isLarge ? 1.4 : 1}>
          <Emblem name="dashing-away" x={-32} size={28} />
          <Text x={16} text="erased!" hue="bad" size={15} weight={800} />
        </At>
      )}
      {ids?.length === 0 && !isErased && (
        <Text x={width / 2 + 3} y={height / 2 + 9} text="empty" hue="gray" weight={500} />
      )}
      {ids?.map(({ client, id, answer }, i) => (
        <Text
          key={client}
          x={width / 2 + 3}
          y={14 + step * (i + (ids.length === 1 ? 1.3 : 1))}
          text={`${client} #${id}${isCrowded && !isLarge ? "" : `: ${answer}`}`}
          size={!isLarge ? 13 : isCrowded ? 14 : 19}
          weight={800}
        />
      ))}
    </>
  );
}

const CHANGES = {
  writing: { hue: "gray", mark: "waiting" },
  saved: { hue: "good", mark: "check" },
  repeated: { hue: "bad", mark: "alert" },
  lost: { hue: "bad", mark: "cross" },
} as const;

/** Draws a payment's changes, in one box if they're a transaction and otherwise in a box each. */
function Writes({ bank: { changes, isAtomic, ids, keepsIdsInMemory }, width, height }: RoomProps) {
  const { isForChild } = useEnvironment();
  const count = changes?.length || (ids && !keepsIdsInMemory ? 3 : 2);
  const separate = count === 3 ? "Three writes" : "Two writes";
  const column = width / count;
  const boxes = isAtomic ? changes?.slice(0, 1) : changes;
  // A transaction that a crash interrupts does no harm, so it isn't red.
  const isUndone = isAtomic && boxes?.[0]?.state === "lost";
  const boxWidth = isAtomic ? width : column;
  return (
    <>
      <Text
        x={width / 2}
        y={9}
        text={
          isUndone && !isForChild ? "Nothing changed" : isAtomic ? "All in one write" : separate
        }
        size={height > 100 ? 16 : 13}
      />
      {changes?.length === 0 &&
        Array.from({ length: isAtomic ? 1 : count }, (_, i) => (
          <Panel
            key={i}
            x={1 + boxWidth * i}
            y={22}
            width={boxWidth - 3}
            height={height - 24}
            hue="gray"
            isDashed
          />
        ))}
      {changes?.length === 0 &&
        ["Take\ncoins", "Give\ncoins", "Save\nID"]
          .slice(0, count)
          .map((text, i) => (
            <Text
              key={text}
              x={column * (i + 0.5)}
              y={height / 2 + 10}
              text={text}
              hue="gray"
              size={width > 180 ? 16 : 13}
            />
          ))}
      {boxes?.map(({ state }, i) => (
        <At key={i} x={boxWidth * i}>
          <Panel
            x={1}
            y={22}
            width={boxWidth - 3}
            height={height - 24}
            hue={isUndone ? "gray" : CHANGES[state].hue}
            isDashed={state === "writing" || state === "lost"}
          />
          {!isUndone && (
            <Mark
              kind={CHANGES[state].mark}
              x={height > 100 || width <= 180 ? boxWidth / 2 : boxWidth - 7}
              y={width > 180 ? height - 5 : height + 4}
              size={width > 180 ? 20 : 14}
            />
          )}
        </At>
      ))}
      {changes?.map(({ text, state }, i) => (
        <Text
          key={i}
          x={column * (i + 0.5)}
          y={height / 2 + 10}
          text={text}
          size={height > 100 ? 22 : width > 180 ? 16 : 13}
          hue={isUndone ? "gray" : CHANGES[state].hue === "bad" ? "bad" : undefined}
        />
      ))}
    </>
  );
}

/** Draws the bank from its top left corner. If it's `isShut`, the learner plays a client and can't look inside. */
export function Building({
  bank,
  width,
  height,
  isShut,
  remark,
  hasPile = false,
  isErased = false,
}: RoomProps & {
  readonly isShut: boolean;
  readonly remark?: string | undefined;
  /** Whether a pile of requests takes the place of the labels above the coins. */
  readonly hasPile?: boolean;
  /** Whether a crash erased the saved IDs. */
  readonly isErased?: boolean;
}) {
  const { nodeOf, isForChild, you } = useEnvironment();
  const status = nodeOf(bank.id)?.status ?? "up";
  const [isTall, isLarge] = [height > 250, width > 200];
  const roof = isTall ? (isLarge ? 70 : 48) : 34;
  const wall = isLarge ? 22 : 5;
  const inside = { bank, width: width - 2 * wall };
  const ledger = bank.ids && isTall ? (width > 280 ? 66 : isLarge ? 82 : 66) : 0;
  const writes = bank.changes && isTall ? (width > 280 ? 112 : isLarge ? 76 : 62) : 0;
  // The marks hang below their writes, and this keeps them off the floor.
  const sill = writes && 8;
  const stacks = height - roof - 18 - (ledger && ledger + 6) - writes - sill;
  const note = { up: null, paused: "paused", crashed: isForChild ? "asleep" : "crashed" }[status];
  const columns = isShut ? [0, 0.25, 0.5, 0.75, 1] : isLarge ? [0, 1] : [];
  return (
    <Clickable
      subject={{ type: "node", id: bank.id }}
      x={-5}
      y={-1}
      width={width + 6}
      height={height + 4}
    >
      <g strokeWidth={2} style={{ stroke: EDGE, fill: SCENERY.stone }}>
        <rect
          x={2}
          y={roof}
          width={width - 4}
          height={height - roof - 8}
          style={{ fill: status === "crashed" ? SCENERY.metal : SCENERY.wall }}
        />
        {columns.map((share) => (
          <rect
            key={share}
            x={2 + share * (width - 19)}
            y={roof}
            width={15}
            height={height - roof - 8}
          />
        ))}
        <path d={`M-2 ${roof} v-8 L${width / 2} 0 L${width + 2} ${roof - 8} v8 Z`} />
        <rect x={-2} y={height - 9} width={width + 4} height={9} />
      </g>
      {isForChild ? (
        <Head
          id={bank.id}
          x={width / 2}
          y={roof / 2}
          size={0.85 * roof}
          mood={status === "up" ? "happy" : "asleep"}
        />
      ) : (
        <Text
          x={width / 2}
          y={0.62 * roof}
          text={you === bank.id ? "You" : bank.id}
          size={roof > 60 ? 22 : 15}
          weight={800}
        />
      )}
      {isShut ? (
        <Mark kind="unknown" x={width / 2} y={height / 2} size={64} />
      ) : (
        <At x={wall} y={roof + 4}>
          <Stacks {...inside} height={stacks} hasPile={hasPile} />
          {ledger > 0 && (
            <At y={stacks + 6}>
              <Ledger {...inside} height={ledger} isErased={isErased} />
            </At>
          )}
          {writes > 0 && (
            <At y={height - roof - 16 - writes - sill}>
              <Writes {...inside} height={writes} />
            </At>
          )}
        </At>
      )}
      {!isShut && remark && !note && bank.missing <= 0 && (
        <Bubble x={width / 2} y={roof - 12} side="below" text={remark} hue="indigo" size={17} />
      )}
      {!isShut && (note || bank.missing > 0) && (
        <Chip
          x={width / 2}
          y={roof + 18}
          text={[note, bank.missing > 0 && `${bank.missing} coins missing`]
            .filter(Boolean)
            .join("\n")}
          hue={status === "paused" ? "warning" : "bad"}
          look="solid"
          size={isLarge ? 17 : 13}
        />
      )}
    </Clickable>
  );
}
