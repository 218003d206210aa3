/** The online store: its customers, its replicas with their quorums, and the road on which the orders go out. */
import type { Copy, Store } from "../../../../protocols/dynamo/pictures.ts";
import {
  At,
  Chip,
  Emblem,
  Explained,
  Head,
  hueOf,
  Machine,
  Mark,
  SCENERY,
  Text,
  Deadline,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../../kit/index.ts";
import { Postcard } from "./City.tsx";
import { Clients } from "./Clients.tsx";
import { Clock } from "./Clock.tsx";
import { Deliveries } from "./Deliveries.tsx";
import { erasedAt } from "./erased.ts";
import { layOut, type Layout } from "./layout.ts";
import { Mail } from "./Mail.tsx";
import { Pairs } from "./Pairs.tsx";
import { compare, Edges, Overlap, Quorums } from "./Quorums.tsx";
import { Spare } from "./Spare.tsx";
import { Street } from "./Street.tsx";
import { Trips } from "./Trips.tsx";

interface ReplicaProps {
  readonly copy: Copy;
  readonly layout: Layout;
  readonly time: number;
  readonly isHidden: boolean;
  /** Whether this replica has caught up since it answered the latest read. */
  readonly isRepaired: boolean;
  /** The acknowledged address that this replica has overwritten, if any. */
  readonly erased: string | undefined;
  /** The client whose request this replica coordinated most recently, if that's the latest request or part of a race. */
  readonly client: string | undefined;
}

/** Draws a replica with its address, and under that its timestamp or its hints. */
function Replica({
  copy: { id, city, stamp, owes, isStandIn },
  layout,
  time,
  isHidden,
  isRepaired,
  erased,
  client,
}: ReplicaProps) {
  const { isForChild, nodeOf } = useEnvironment();
  const { xOf, top, tall, body, isLab } = layout;
  const isRoomy = body > 88;
  const seconds = `${(stamp / 1e6).toFixed(1)} s`;
  const hint =
    isLab && owes.length > (isRoomy ? 2 : 1)
      ? `${owes.length} hints`
      : `${isRoomy && !isForChild ? "hint " : ""}${isForChild ? "to" : "for"} ${owes.join(", ")}`;
  const hasHint = owes.length > 0 && (isStandIn || isLab);
  const note = hasHint
    ? hint
    : isForChild || (isLab && !layout.isWide)
      ? ""
      : erased && body > 80
        ? `${erased} erased`
        : isRepaired && body > 80
          ? "repaired"
          : `${body > 100 ? "stamped " : isRoomy ? "at " : ""}${seconds}`;
  const low = tall / 2 - 12;
  const card = Math.min(body - 12, (tall - 66) / 0.75);
  return (
    <At x={xOf(id)} y={top + tall / 2}>
      <Machine
        id={id}
        width={body}
        height={tall}
        isInRow
        hue={isStandIn ? "cyan" : undefined}
        {...(isHidden && { isDown: false })}
      >
        {isHidden && <Mark kind="unknown" size={28} />}
        {isStandIn && <Spare layout={layout} isEmpty={city === null} />}
        {!isHidden && !isStandIn && city === null && <Text text="empty" hue="gray" size={13} />}
        {!isHidden && city !== null && (
          <>
            {!isStandIn && !erased && <Postcard city={city} y={-17} size={card} />}
            {erased && (
              <At y={-16}>
                <At x={-0.22 * body} rotate={-14}>
                  <Postcard city={erased} size={0.36 * body} />
                  <Mark kind="cross" x={-0.1 * body} y={0.1 * body} size={0.2 * body} />
                </At>
                <Postcard city={city} x={0.21 * body} size={0.42 * body} />
              </At>
            )}
            {isStandIn && layout.isWide && <Postcard city={city} y={-9} size={0.6 * card} />}
            <Text
              y={low - 28}
              text={city}
              hue={hueOf(city)}
              size={isRoomy ? 17 : isLab || body < 45 ? 13 : 14}
              weight={800}
            />
            <Explained
              as={hasHint && "Hint: a copy that’s held for a replica that hasn’t responded"}
              forChild={hasHint && "Yellow tag: who the message is for"}
            >
              {hasHint && !isLab && (
                <path
                  d={`M${4 - body / 2} ${low - 19} h${body - 8} v11 l-6 6 H${4 - body / 2} Z`}
                  style={{ fill: SCENERY.sun }}
                />
              )}
              <Text
                y={low - 11}
                text={note}
                hue={erased ? "bad" : !hasHint ? "gray" : isLab ? "warning" : undefined}
                size={13}
              />
            </Explained>
          </>
        )}
      </Machine>
      {isForChild && nodeOf(id)?.status === "crashed" && (
        <Emblem name="zzz" y={-5} size={0.8 * card} />
      )}
      <At y={-tall / 2}>
        {client && !isLab && !isForChild && (
          <Explained as="Coordinator: this replica handles that person’s request">
            <Head
              id={client}
              mood="neutral"
              x={Math.min(-15.5, (isRoomy ? 16 : 9) - body / 2)}
              y={12}
              size={isRoomy ? 21 : 15}
            />
          </Explained>
        )}
        {!isLab && !isHidden && (
          <Deadline
            as="Timeout: how much longer the coordinator will wait"
            timer="timeout"
            shownBelow={0.85}
            id={id}
            time={time}
            x={body / 2 - (isRoomy ? 12 : 7)}
            y={isForChild ? -6 : 10}
            size={isRoomy ? 26 : 18}
          />
        )}
        <Clock id={id} layout={layout} />
      </At>
    </At>
  );
}

/** Writes the quorum sizes beside the replicas, with the sum that decides whether they must overlap. */
function Sizes({
  facts: { sizes, rounds, lab, isRace, isSloppy = lab?.isSloppy },
  layout: { isWide, left, top, tall },
}: {
  facts: Store;
  layout: Layout;
}) {
  const { n } = sizes;
  // A request keeps the quorum size that it started with.
  const w = (lab ? undefined : rounds.findLast(({ isWrite }) => isWrite)?.need) ?? sizes.w;
  const last = rounds.at(-1);
  const readSize = !lab && last && !last.isWrite ? last.need : sizes.r;
  const [letter, r] = isRace ? ["W", w] : ["R", readSize];
  // A request without a quorum has nothing to overlap with.
  const isPartial = !lab && !isRace && rounds.some(({ stage }) => stage === "failed");
  const promise = isPartial ? "" : isRace ? "W is a majority" : "quorums overlap";
  const sign = r + w > n ? ">" : "≤";
  const [rule, sum] = [`${letter} + W ${sign} N`, `${r} + ${w} ${sign} ${n}`];
  const hue = r + w > n ? (isSloppy || isPartial ? "gray" : "good") : "warning";
  if (!isWide)
    return (
      <At x={left / 2} y={top}>
        <Text y={8} text={rule} size={13} />
        <Text y={26} text={sum} size={14} hue={hue} />
      </At>
    );
  return (
    <At x={66} y={top + tall / 2}>
      <Text y={-24} text={rule} size={17} />
      <Chip y={4} text={sum} size={19} hue={hue} />
      <Text
        y={31}
        text={r + w <= n ? "might not overlap" : isSloppy ? "sloppy quorums" : promise}
        hue="gray"
        size={13}
      />
    </At>
  );
}

interface ShopProps extends PictureProps<Store> {
  /** Leaves the space on the left of the replicas empty. */
  readonly isBare?: boolean;
}

export function Shop({ facts: all, width, height, messages, isBare, ...step }: ShopProps) {
  const { isForChild, dialFor, nodeOf, you, isPlanning = false } = useEnvironment();
  const isUp = (id: string) => nodeOf(id)?.status !== "crashed";
  // On a phone, the lab leaves out the healthy spares that a strict quorum never uses.
  const hidesIdleSpares = width < 500 && all.lab?.isSloppy === false;
  const facts = {
    ...all,
    copies: all.copies.filter(
      ({ id, isStandIn, city }) =>
        // A plan's bars measure the replicas, so no spare can come between them.
        !isStandIn || (!isPlanning && (!hidesIdleSpares || city !== null || !isUp(id))),
    ),
  };
  // One read spans two decisions, so the other replicas stay hidden until Bob has his answer.
  const isReading = you !== null && nodeOf(you)?.status !== "crashed" && nodeOf("c2")?.waitingSince;
  const deciding = isReading ? you : step.deciding;
  const layout = layOut(facts, width, height, you !== null);
  const { street, top, tall, rows, isWide, right } = layout;
  const known = facts.rounds.filter(({ coordinator }) => (deciding ?? coordinator) === coordinator);
  // The requests in the middle are the first to go, unless the first one is a partial write or an old address.
  const firstToGo =
    !layout.isLab && (known[0]?.stage === "failed" || known[0]?.city !== facts.home) ? 0 : 1;
  // Once a read follows two writes, the write of the old address is no longer news.
  const room = !layout.isLab && known[1]?.isWrite && firstToGo === 0 ? 2 : rows;
  const rounds = known.length > room ? known.toSpliced(firstToGo, known.length - room) : known;
  // The lab compares the last successful write with the latest read that has its quorum.
  const lastRead = rounds.findLastIndex(({ isWrite, stage }) => !isWrite && stage === "done");
  const compared = layout.isLab
    ? rounds.filter(({ isWrite, stage }, i) => (isWrite ? stage === "done" : i === lastRead))
    : rounds;
  // Two writes are compared only in a race, which is how the lesson teaches W > N/2.
  const hasTwoWrites =
    !layout.isLab && rounds.length === 2 && rounds.every(({ isWrite }) => isWrite);
  const isQuiet = facts.isPlain || (hasTwoWrites && !facts.isRace);
  const { shared, verdict } = compare(isQuiet || facts.trips ? [] : compared, facts, layout);
  const last = known.at(-1);
  const { n, r, w } = facts.sizes;
  const hasSizes =
    !isBare &&
    !isForChild &&
    deciding === null &&
    !isQuiet &&
    (isWide || (!layout.isLab && !facts.trips));
  // Bob has no part in the toy, so its scorecard takes his place.
  const hasPairs = !isPlanning && !isForChild && !layout.isLab && dialFor("set r")?.isLive === true;
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.paper }} />
      {street !== null && (
        <At y={street}>
          {facts.lab ? (
            <Deliveries orders={facts.lab.orders} width={width} height={height - street} />
          ) : (
            <Street
              facts={facts}
              width={width}
              height={height - street}
              rows={rounds.length}
              isDeciding={deciding !== null}
            />
          )}
        </At>
      )}
      <Overlap shared={shared} rows={layout.isLab ? lastRead + 1 : rounds.length} layout={layout} />
      {/* The planned quorums are drawn as far apart as they can be. */}
      {isPlanning && !facts.trips && (
        <Overlap shared={layout.ids.slice(n - r, w).filter(isUp)} rows={2} layout={layout} />
      )}
      <Mail
        facts={{ ...facts, rounds: known }}
        layout={layout}
        messages={messages}
        isDeciding={deciding !== null}
      />
      {facts.copies.map((copy) => (
        <Replica
          key={copy.id}
          copy={copy}
          time={step.time}
          layout={layout}
          isHidden={(deciding ?? copy.id) !== copy.id}
          erased={erasedAt(copy, facts)}
          isRepaired={
            !layout.isLab &&
            last?.stage === "done" &&
            copy.id in last.heard &&
            last.heard[copy.id] !== last.city &&
            copy.city === last.city
          }
          client={
            isUp(copy.id)
              ? known.slice(facts.isRace ? 0 : -1).findLast((one) => one.coordinator === copy.id)
                  ?.client
              : undefined
          }
        />
      ))}
      {isPlanning && <Trips layout={layout} />}
      <Quorums rounds={rounds} layout={layout} />
      <Edges rounds={rounds} layout={layout} planned={isPlanning ? facts.sizes : undefined} />
      {hasPairs && (
        <At x={width - 10} y={4}>
          <Pairs facts={facts} cell={isWide ? 34 : 22} />
        </At>
      )}
      {hasSizes && <Sizes facts={facts} layout={layout} />}
      {verdict && (isWide || !isBare) && (
        <Chip
          x={isWide ? right + 42 : layout.left / 2}
          y={top + (hasSizes && !isWide ? 61 : tall / 2)}
          text={(isForChild && verdict.forChild) || verdict.text}
          hue={verdict.hue}
          look="solid"
          max={layout.isLab && !isWide ? 56 : 70}
          size={isWide ? 15 : 13}
        />
      )}
      {layout.person > 0 && (
        <Clients
          facts={hasPairs ? { ...facts, clients: ["c1"] } : facts}
          layout={layout}
          isDeciding={deciding !== null}
        />
      )}
      {layout.isLab && street === null && layout.person > 0 && (
        <Text
          x={width / 2}
          y={height - 13}
          text={
            isForChild
              ? "These notes show the city, but not the office."
              : "Only the city’s copies and requests are shown."
          }
          hue="gray"
          size={13}
        />
      )}
    </>
  );
}

export const describeShop: Drawing<Store>["describe"] = ({
  facts: { copies, rounds, sizes },
  deciding,
  plan,
}) => {
  if (plan) return `Of ${sizes.n} replicas, a write needs ${sizes.w} and a read needs ${sizes.r}.`;
  const held = copies
    .filter(({ id }) => (deciding ?? id) === id)
    .map(({ id, city }) => `${id} has ${city ?? "nothing"}.`);
  const quorums = rounds
    .filter(({ coordinator }) => (deciding ?? coordinator) === coordinator)
    .map(
      ({ client, isWrite, need, heard }) =>
        `The ${isWrite ? "write" : "read"} by ${client} needs ${need} and has ${Object.keys(heard).join(", ")}.`,
    );
  return [...held, ...quorums].join(" ");
};
