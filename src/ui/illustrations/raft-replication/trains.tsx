/** Draws each server's log as a train, with the cars lined up by index and the tour's stakes above them. */
import type { Train, Yard } from "../../../lessons/raft-replication/illustrations.ts";
import {
  At,
  Bubble,
  Chip,
  EDGE,
  SCENERY,
  Scenery,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { arrivalOf } from "./parts/arrival.ts";
import { Ballots } from "./parts/Ballots.tsx";
import { Hall } from "./parts/Hall.tsx";
import { Cuts, useCuts } from "./parts/lab.tsx";
import { isNoise, isRepeat } from "./parts/noise.ts";
import { Booking, Route } from "./parts/Routes.tsx";
import { endOf, Row, stopOf, tailOf, type Layout } from "./parts/Row.tsx";
import { Bandmate, Banner, describeTour } from "./parts/Skyline.tsx";
import { isReply, messageAt, wordFor } from "./parts/traffic.ts";

const WIDE = { engine: 96, banner: 84, header: 26, footer: 32, pitch: 68, siding: 140, car: 38 };
const NARROW = { engine: 46, banner: 66, header: 20, footer: 24, pitch: 48, siding: 62, car: 31 };
const SHORT_BANNER = 66;
/** In every scene, the booking that might be erased has this index. */
const STAKE = 3;
/** The room for the calendars or only for Alice's messages, and the height of the chasm between the sides of a partition. */
const [LEAD, ARROW_ROOM, CHASM] = [64, 12, 28];
/** The narrowest and the widest hall, and the room for an erased booking. */
const [MIN_HALL, MAX_HALL, WRECK] = [170, 240, 76];

/** Returns the indexes whose copies matter: the leader's last write if it's recent, and an entry that can commit it. */
function countedBy({ log }: Train, countsOld: boolean): number[] {
  const write = log.slice(-3).findLast(({ isWrite }) => isWrite);
  const last = log.at(-1);
  const isNeeded =
    !countsOld && last && (last.text === "no-op" || (write && write.term < last.term));
  return [write, isNeeded ? last : undefined].flatMap((entry) => entry?.index ?? []);
}

/** Returns why a candidate lost, once another server leads. The short form fits on one line of a phone. */
function explainRefusal({ refusal, hub, isElecting }: Yard, isFull: boolean): string | null {
  if (!refusal || !hub || isElecting) return null;
  const { candidate, voters, city } = refusal;
  return isFull
    ? `${voters.join(" and ")} refused to vote for ${candidate}:\nit had no ${city} yet`
    : `${candidate} lost the vote: it had no ${city} yet`;
}

function Picture({ facts, width, height, messages, deciding }: PictureProps<Yard>) {
  const { isForChild, isCut, isLab, you } = useEnvironment();
  // In a scene, the servers on Alice's side of a partition come first.
  const isFar = ({ id }: Train) => !isLab && you === null && isCut("c1", id);
  const [isWide, isShort] = [width > 500, height < 250];
  // When a phone compares two runs, it zooms in on the booking at stake and the one before it.
  const isZoomed = !isWide && !isForChild && facts.trains.length < 3;
  const trains = facts.trains
    .map((train) => (isZoomed ? { ...train, log: train.log.slice(0, STAKE) } : train))
    .toSorted((a, b) => Number(isFar(a)) - Number(isFar(b)));
  const border = trains.findIndex(isFar);
  const isSplit = border > 0;
  const ids = trains.map(({ id }) => id);
  const cuts = useCuts(
    ids,
    facts.clients.map(({ id }) => id),
  );
  const sizes = isWide || isZoomed ? WIDE : NARROW;
  const banner = isShort ? SHORT_BANNER : sizes.banner;
  const top = banner + (isShort ? 8 : sizes.header);
  const note = isForChild ? null : facts.ruleOff;
  const bottom = height - (isShort ? 2 : isLab || note !== null ? sizes.footer : 6);
  const gap = isSplit ? CHASM : 0;
  const row = (bottom - top - gap) / trains.length;
  const yOf = (i: number) => top - 1 + (i + 0.5) * row + (i < border ? 0 : gap);
  const hasCalendars = !isForChild && (facts.hasCalendars || (isWide && you !== null));
  const lead = hasCalendars ? LEAD : isWide ? ARROW_ROOM : 0;
  const longest = Math.max(...trains.map(endOf));
  const last = isZoomed ? STAKE : Math.max(facts.hasCalendars ? 4 : 5, longest);
  // The lab's places have longer names, so a phone fits fewer of them.
  const columns = Math.min(last, isZoomed ? 2 : isWide ? 7 : isLab ? 5 : 6);
  const [left, first] = [lead + sizes.engine + 9, last - columns + 1];
  // The calendars narrow the tracks, which still need room for an erased booking.
  const siding = sizes.siding + (facts.hasCalendars ? 12 : 0);
  const pitch = Math.min(sizes.pitch, (width - left - siding) / columns);
  const xOf = (index: number) => left + (index - first + 0.5) * pitch;
  // Once a read has sent the band somewhere, that hall fills the space behind the trains.
  const arrival = isLab || you !== null || facts.focus === "copies" ? null : arrivalOf(facts);
  const rear = xOf(longest + 0.5) + (trains.some(({ erased }) => erased) ? WRECK : 12);
  const hallWidth = Math.min(MAX_HALL, width - 4 - rear);
  const hasHall = arrival !== null && !isSplit && hallWidth >= MIN_HALL;
  // Once the trip is over, the close-up leaves out messages and labels too.
  const isOver = hasHall || (isZoomed && arrival !== null);
  const right = hasHall ? width - hallWidth - 4 : width;
  const trunk = right - (isWide && !hasHall ? 12 : 6);
  const kept =
    arrival?.isAstray === false &&
    trains
      .flatMap(({ log }) => log)
      .find(({ text, index }) => text === facts.show && index >= first);
  // A picture of only two trains can't count the votes.
  const hasBallots =
    facts.voters.length > 0 &&
    trains.length > 2 &&
    !isForChild &&
    !hasHall &&
    deciding === null &&
    (facts.isElecting || (isWide && facts.focus === "entries"));
  const layout: Layout = {
    hasBallots,
    isWide,
    hasHall: isOver,
    isSplit,
    hasCalendars,
    lead,
    engine: sizes.engine,
    pitch,
    car: sizes.car,
    first,
    trunk,
    xOf,
  };

  // A step that ends with an election leaves out the copies that are only about to leave.
  const known = messages.filter(
    ({ from, to, progress }) =>
      (progress > 0 || facts.focus !== "entries") &&
      !isCut(from, to) &&
      (deciding === null || from === deciding || to === deciding),
  );
  const shown = trains.map((train) =>
    train.role === "down" || isOver
      ? undefined
      : messageAt(
          train.id,
          ids,
          known.filter(
            (message) =>
              (!train.isCutOff || message.to === facts.hub) &&
              !isRepeat(message, train) &&
              (isLab
                ? message.label !== "ok" || train.matchIndex < endOf(train)
                : !isNoise(message, train, facts)),
          ),
        ),
  );
  const leader = trains.find(({ id, role }) => id === facts.hub && role === "leader");
  const counted =
    leader && facts.focus === "copies" && deciding === null
      ? countedBy(leader, facts.countsOld)
      : [];
  const isOld = (index: number) =>
    !facts.countsOld &&
    leader!.log.some((entry) => entry.index === index && entry.term < leader!.term);
  // One column stands out: the entry that is being counted, or the booking that is at stake.
  const column =
    counted.at(-1) ??
    (kept
      ? kept.index
      : longest >= STAKE && (arrival?.isAstray || facts.focus === "entries")
        ? STAKE
        : null);
  const isSafe = kept || (counted.length > 0 && column! <= leader!.commitIndex);
  const incoming = shown.flatMap((one) =>
    one && one.to === facts.hub && wordFor(one) === "yes" ? one.from : [],
  );
  // On a phone, the tallies fit beside only a short train. Otherwise, the last one moves to the header.
  const isBeside = isWide || (!isLab && lead === 0 && longest < 5);
  // Bob stands beyond the chasm, and a server that is deciding can't see who got a confirmation.
  const bob = isSplit && facts.clients[1];
  const platform = isWide ? 130 : 54;
  const clients = facts.clients
    .filter((client) => client !== bob)
    .map((client) =>
      deciding !== null && client.state === "served" ? { ...client, says: null } : client,
    );
  // Alice's latest message shows if it's a booking on its way to a leader, or a leader's confirmation.
  const booking = known.findLast(({ from, to }) => from === "c1" || to === "c1");
  const hasBooking =
    booking?.fate === "flying" && !isLab && deciding === null && /^(done|book)/.test(booking.label);
  const bookedAt = trains.findIndex(
    ({ id, role }) => role === "leader" && (id === booking?.from || id === booking?.to),
  );
  const refusal = explainRefusal(facts, isWide);
  return (
    <>
      <Scenery width={width} height={height} rx={10} fill={SCENERY.wall} />
      <Banner
        tour={{ ...facts, clients }}
        width={width}
        height={banner}
        isHidden={deciding !== null || hasHall || isZoomed}
        awaitsBand
      />
      {hasHall && (
        <At x={right + hallWidth / 2} y={4}>
          <Hall arrival={arrival} width={hallWidth} height={height - 8} />
        </At>
      )}
      {column !== null && (
        <rect
          x={xOf(column) - pitch / 2}
          y={banner + 2}
          width={pitch}
          height={bottom - banner - 2}
          rx={8}
          style={{
            fill: tint(isSafe ? "good" : arrival?.isAstray ? "bad" : "gray", arrival ? 0.45 : 0.26),
          }}
        />
      )}
      {!isShort && (
        <At y={banner + sizes.header / 2}>
          {hasCalendars && <Text x={36} text="calendar" hue="gray" size={13} />}
          <Text x={lead + (isWide ? 36 : 10)} anchor="start" text="index" hue="gray" size={13} />
          {Array.from({ length: Math.min(columns, longest) }, (_, i) => (
            <Text key={i} x={xOf(first + i)} text={String(first + i)} size={isWide ? 16 : 13} />
          ))}
        </At>
      )}
      {isSplit && (
        <At y={top + border * row + CHASM / 2}>
          <path
            d={`M0 -6 ${`l${width / 20} -5 l${width / 20} 5`.repeat(10)} v14 ${`l${-width / 16} 4 l${-width / 16} -4`.repeat(8)} Z`}
            strokeWidth={1.5}
            style={{ fill: `light-dark(${EDGE}, black)`, stroke: EDGE }}
          />
          {!isForChild && <Chip x={width / 2} text="partition" size={13} />}
        </At>
      )}
      {shown.map((message, i) => {
        const hasRoute =
          message &&
          (isReply(message) || (message.label.startsWith("copy") && facts.focus !== "check"));
        if (!hasRoute) return null;
        const [from, to] = [ids.indexOf(message.from), ids.indexOf(message.to)];
        return (
          <Route
            key={i}
            from={[stopOf(trains[from]!, facts, layout) + 6, yOf(from)]}
            to={[tailOf(trains[to]!, layout) + 6, yOf(to)]}
            turn={trunk + 4 - (isSplit && i >= border ? platform : 0)}
          />
        );
      })}
      {trains.map((train, i) => (
        <At key={train.id} y={yOf(i)}>
          <Row
            train={train}
            yard={facts}
            layout={isSplit && i >= border ? { ...layout, trunk: trunk - platform } : layout}
            message={shown[i]}
            counted={counted.filter((index) => !isOld(index))}
            deciding={deciding}
          />
        </At>
      ))}
      {refusal && (
        <Bubble
          x={xOf(STAKE)}
          y={banner + 6}
          shift={isWide ? 20 : -42}
          text={refusal}
          hue="good"
          size={isWide ? 15 : 13}
        />
      )}
      {hasBallots && (
        <At
          x={trunk - (isSplit && ids.indexOf(facts.hub!) >= border ? platform : 0)}
          y={yOf(ids.indexOf(facts.hub!))}
        >
          <Ballots
            voters={[...new Set([...facts.voters, ...incoming])]}
            arrived={facts.voters.length}
            needed={Math.floor(trains.length / 2) + 1}
            isWide={isWide && !isLab}
          />
        </At>
      )}
      {hasBooking && bookedAt >= 0 && (
        <Booking
          message={booking}
          x={5}
          clientY={(isWide ? 0.6 : 0.45) * banner}
          serverY={yOf(bookedAt)}
        />
      )}
      {bob && (
        <Bandmate
          client={bob}
          x={trunk - platform / 2 + 4}
          y={yOf(border) + (isWide ? 70 : 14)}
          size={isWide ? 88 : 44}
          side="above"
          shift={isWide ? 0 : -28}
        />
      )}
      {counted.slice(isBeside ? 0 : -1).map((index, i, { length }) => (
        <At
          key={index}
          x={isForChild && isWide ? trunk - 10 : trunk}
          y={
            isBeside
              ? yOf(trains.indexOf(leader!)) + 25 * (i - length / 2) + 10
              : top - sizes.header / 2
          }
        >
          <Tally
            trains={trains}
            leader={leader!}
            index={index}
            isOld={isOld(index)}
            hasRoom={isWide && !isLab && tailOf(leader!, layout) + 190 < trunk}
            isWide={isWide}
            isNamed={isBeside}
          />
        </At>
      ))}
      <Cuts text={cuts} x={width / 2} y={height - 12} />
      {!isShort && note !== null && deciding === null && cuts === null && (
        <At x={right - 8} y={height - sizes.footer / 2}>
          <Chip anchor="end" text={note} hue="ink" look="solid" size={13} />
        </At>
      )}
    </>
  );
}

/** Draws how many copies of an entry the leader knows about, unless the entry is too old to be counted. */
function Tally({
  trains,
  leader,
  index,
  isOld,
  hasRoom,
  isWide,
  isNamed,
}: {
  trains: readonly Train[];
  leader: Train;
  index: number;
  isOld: boolean;
  hasRoom: boolean;
  isWide: boolean;
  isNamed: boolean;
}) {
  const count = trains.filter((train) => train === leader || train.matchIndex >= index).length;
  const name = isNamed ? `${leader.log.find((entry) => entry.index === index)!.text}: ` : "";
  const isCommitted = index <= leader.commitIndex;
  const verdict = isCommitted ? "committed too" : "old term, doesn’t count";
  const old = hasRoom ? verdict : "old term";
  return (
    <Chip
      anchor="end"
      text={name + (isOld ? old : `${count} of ${trains.length}`)}
      hue={isCommitted ? "good" : "gray"}
      size={isWide ? 14 : 13}
    />
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts, deciding }) =>
    facts.trains
      .filter(({ id }) => deciding === null || id === deciding)
      .map(
        ({ id, role, log, commitIndex }) =>
          `${id} (${role}) has ${log.map(({ text, term }) => `${text} from term ${term}`).join(", ") || "nothing"}, with commit index ${commitIndex}.`,
      )
      .concat(deciding === null ? describeTour(facts) : [], explainRefusal(facts, true) ?? [])
      .join(" "),
  Picture,
} satisfies Drawing<Yard>;
