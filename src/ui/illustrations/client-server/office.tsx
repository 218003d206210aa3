/** The box office: customers with their phones on the left, the booth on the right, and the messages between them. */
import type { Customer, Office } from "../../../protocols/client-server/pictures.ts";
import {
  along,
  At,
  Bubble,
  Chip,
  Clickable,
  color,
  LabNode,
  Link,
  Mark,
  Person,
  SCENERY,
  useEnvironment,
  type Drawing,
  type Mood,
  type PictureProps,
  type Point,
  type Traveler,
} from "../kit/index.ts";
import { Billboard } from "./parts/Billboard.tsx";
import { Booth, Pile } from "./parts/Booth.tsx";
import { Dilemma } from "./parts/Dilemma.tsx";
import { Load } from "./parts/Load.tsx";
import { MerryGoRound } from "./parts/MerryGoRound.tsx";
import { Phone } from "./parts/Phone.tsx";
import { Crowd, TimeoutBar } from "./parts/Plan.tsx";
import { Note, Street, Ticket } from "./parts/props.tsx";
import { Shark } from "./parts/Shark.tsx";
import { Timeline } from "./parts/Timeline.tsx";
import { kindOf } from "./parts/trip-kind.ts";

interface FlightProps {
  readonly message: Traveler;
  readonly from: Point;
  readonly to: Point;
  readonly size: number;
  readonly isNamed: boolean;
  /** Whether the shark catches the message if it falls. */
  readonly hasShark: boolean;
  /** Whether the picture has too little room for a label below the shark. */
  readonly isLow: boolean;
  /** The farthest right that its label's text can reach. */
  readonly limit: number;
}

/** Draws a request or a ticket on its way, or where it was lost. */
function Flight({
  message: { id, label, fate, progress, value, from: sender },
  from,
  to,
  size,
  isNamed,
  hasShark,
  isLow,
  limit,
}: FlightProps) {
  const { measure, isForChild } = useEnvironment();
  const isTicket = sender === "s1";
  const isRetry = value === "retry";
  const isLost = fate === "lost";
  const reach = isLost ? Math.max(0.25, Math.min(0.75, progress)) : progress;
  const [x, y] = along(from, to, 0.12 + 0.76 * (isTicket ? 1 - reach : reach));
  const name = isForChild && isRetry ? "note 2" : label;
  const text = isLost ? (size > 40 ? `${name} lost` : "lost") : name;
  const isEaten = hasShark && isLost && !isRetry;
  const drop = isRetry ? -0.45 : !isLost ? 0 : isEaten && isLow ? -0.3 : 0.7;
  const [labelX, labelY] = !isEaten
    ? [0, (isLost && !isRetry ? 1 : -1) * (0.6 * size + 13)]
    : isLow
      ? [-1.9 * size, 1.4 * size]
      : [0, 2.5 * size + 15];
  return (
    <At x={x} y={y + drop * size}>
      {isEaten && (
        <At scale={size / 56}>
          <Shark />
        </At>
      )}
      <Clickable
        subject={{ type: "message", id }}
        x={-size / 2 - 8}
        y={-size / 2 - 2}
        width={size + 16}
        height={size + 4}
      >
        <At rotate={isLost ? 28 : 0} opacity={isLost && !isEaten ? 0.6 : 1}>
          {isTicket ? <Ticket size={size} /> : <Note size={size} isRetry={isRetry} />}
        </At>
      </Clickable>
      {isLost && <Mark kind="cross" x={size / 2} y={-size / 4} size={22} />}
      {isNamed && (
        <Chip
          x={Math.min(labelX, limit - x - measure(text, 14) / 2)}
          y={labelY}
          points={isLost ? undefined : isTicket ? "left" : "right"}
          text={text}
          hue={isLost ? "bad" : "gray"}
        />
      )}
    </At>
  );
}

/** How far along its link each kind of lost message lies. */
const LOST_AT = { request: 0.6, retry: 0.45, response: 0.6 };
/** A customer looks worried after this fraction of the timeout, or of the usual one if there is none. */
const LONG_WAIT = 0.75;
const USUAL_TIMEOUT = 2_000_000;
/** Alice quotes the movie once the queue is longer than this. */
const SWAMPED = 50;

/** Returns the call's lost messages. One that was lost during this step stays where it fell. */
function lossesOf({ id, trips, ended }: Customer, fallen: readonly Traveler[]): Traveler[] {
  const lost = new Set(trips.filter(({ isLost }) => isLost).map(({ kind }) => kind));
  // A lost ticket matters most and needs the room. The timeline still has the other losses.
  if (lost.has("response")) {
    lost.delete("request");
    if (ended !== null) lost.delete("retry");
  }
  return [...lost].map((kind, i) => {
    const [from, to] = kind === "response" ? ["s1", id] : [id, "s1"];
    return (
      fallen.find((one) => kindOf(one) === kind) ?? {
        id: -1 - i,
        from,
        to,
        fate: "lost",
        label: kind,
        value: kind,
        progress: LOST_AT[kind],
      }
    );
  });
}

/** A queue of up to this many requests bothers no one. */
const SHORT_LINE = 6;

function moodOf({ open, last, sold, sent, ended }: Customer, time: number, facts: Office): Mood {
  if (last === "gave up" || (sold > 1 && ended !== null)) return "sad";
  if (open === 0) return last ? "happy" : "neutral";
  const isOverdue = time - sent > LONG_WAIT * (facts.timeout ?? USUAL_TIMEOUT);
  if (facts.requests > 1 || facts.waiting > 30 || isOverdue) return "worried";
  // On a busy night, a customer nearly always has a call open, so she smiles while her tickets keep coming.
  const isFlowing = facts.load > 0 && last === "answered" && facts.waiting <= SHORT_LINE;
  return isFlowing ? "happy" : "waiting";
}

/** Returns what a lone customer says about her call. */
function remarkOf({ open, last, sold }: Customer, mood: Mood, isLookup: boolean): string | null {
  if (open > 0) return mood === "worried" ? "Hello?\nAnyone?" : null;
  if (last === "gave up") return "Did I pay\nor not?";
  if (sold > 1) return "I only\nwanted one!";
  if (last) return "I’m in!";
  return isLookup ? "Where’s\nmy ticket?" : "One ticket,\nplease!";
}

function Picture(props: PictureProps<Office>) {
  const { facts, width, height, time, messages, deciding } = props;
  const { you, nodeOf, isLab, isForChild, isChallenge, isPlanning, isCutEitherWay } =
    useEnvironment();
  const { timeout } = facts;
  // While the learner plans, Alice stands alone, which leaves room for the plan.
  const { customers, load } = isPlanning
    ? { customers: facts.customers.slice(0, 1), load: 0 }
    : facts;
  const [isWide, isTall, isAlone] = [width > 500, height > 250, customers.length === 1];
  // A paused server stays hidden from a learner who plays the client, because the next decision is about it.
  const isBlind =
    (deciding !== null && deciding !== "s1") || (you === "c1" && nodeOf("s1")?.status === "paused");
  const ground = 0.93 * height;
  const booth = {
    width: isWide ? (isTall ? 170 : 140) : 96,
    height: isTall ? 0.72 * height : ground - 6,
  };
  const boothX = width - booth.width / 2 - 16;
  const hasLoad = load > 0 && isTall;
  const pile = { width: isWide ? 124 : 70, height: hasLoad ? 0.74 * height : ground - 4 };
  const hasPile = !isAlone || facts.waiting > 0;
  const isSolo = isAlone && isTall && !hasLoad;
  const hasShark =
    (isSolo || (isAlone && !isTall && isWide)) && !hasPile && !isForChild && facts.outage === null;
  const isSwamped = hasLoad && isWide && facts.waiting > SWAMPED;
  const row = (ground - 4) / customers.length;
  /** The height of each customer and each phone. */
  const size = isAlone
    ? Math.min(0.62 * height, isWide ? 156 : 84)
    : Math.min(0.74 * row, isWide ? 100 : 58);
  const hasNames = isAlone || isTall;
  const phone = isAlone && isTall ? Math.max(size, 112) : isAlone && isWide ? size : 0.92 * size;
  const phoneX = 14 + 0.8 * size + 0.33 * phone;
  const jack = phoneX + 0.31 * phone + 6;
  const wicket: Point = [
    boothX - booth.width / 2 - 4,
    isAlone && isWide && !isTall ? ground - size / 2 - 14 : ground - 0.55 * booth.height,
  ];
  return (
    <>
      <Street width={width} height={height} />
      {isSolo && isForChild && (
        <>
          <path
            d={`M0 ${0.42 * height} Q${0.4 * width} ${0.16 * height} ${width} ${0.46 * height} V${0.89 * height} H0 Z`}
            style={{ fill: SCENERY.hill }}
          />
          <At x={0.42 * width} y={0.33 * height} scale={height / 330}>
            <MerryGoRound />
          </At>
        </>
      )}
      {hasLoad && isWide && isForChild && !isLab && (
        <At x={0.4 * width} y={ground} scale={0.9}>
          <MerryGoRound />
        </At>
      )}
      {customers.map((customer, i) => {
        const { id, sent, sold } = customer;
        const status = nodeOf(id)?.status ?? "up";
        const y = isAlone
          ? ground - size / 2 - (isTall ? 22 : 14)
          : (i + 0.5) * row - (isTall ? 4 : -4);
        const phoneY = isAlone && isTall ? wicket[1] : y;
        const from: Point = [jack, phoneY];
        const end = load > 0 && !isAlone ? wicket[0] - pile.width - 12 : wicket[0];
        const to: Point = along(from, wicket, (end - jack) / (wicket[0] - jack));
        const mine = messages.filter((one) => one.from === id || one.to === id);
        const fallen = mine.filter(({ fate }) => fate === "lost");
        const isUnserved = sold === 1 && customer.open === 0 && customer.last === "gave up";
        // In the final challenge, giving up on a purchase is the goal, because Alice can look up her ticket later.
        const isSpared = isChallenge && isUnserved && !facts.isLookup;
        const reaction = isSpared
          ? "neutral"
          : moodOf(isBlind ? { ...customer, sold: 0 } : customer, time, facts);
        const mood = status === "up" ? reaction : "asleep";
        const remark =
          isAlone &&
          isWide &&
          isTall &&
          status === "up" &&
          (isSpared ? "I’ll look\nit up." : remarkOf(customer, mood, facts.isLookup));
        const hasTimeline = isSolo && !isBlind && !isForChild && customer.trips.length > 0;
        // Once the ticket arrives, only the timeline keeps the lost messages.
        const isSettled = isSolo && customer.open === 0 && customer.last === "answered";
        // On a busy night, lost messages would only be clutter.
        const showsLosses = isAlone ? !isSettled : load === 0 && !isLab && customer.open > 0;
        const own = isBlind
          ? []
          : [
              ...(showsLosses ? lossesOf(customer, fallen) : []),
              // A request that has reached a paused server is on the cart.
              ...mine.filter(({ fate, progress }) => fate === "flying" && progress < 1),
            ];
        const hasComplaint = isUnserved || (sold > 1 && customer.ended !== null);
        const complaint = !isUnserved ? "Paid twice!" : isWide ? "Paid, no ticket!" : "No ticket!";
        return (
          <g key={id}>
            {remark && <Bubble x={10 + 0.4 * size} y={y - size / 2 - 4} text={remark} size={17} />}
            {isSwamped && i === 0 && sold === 0 && status === "up" && (
              <Bubble
                x={jack}
                y={32}
                side="right"
                text={"You’re gonna need\na bigger booth."}
                size={16}
              />
            )}
            {hasTimeline && (
              <At x={10} y={5}>
                <Timeline
                  customer={customer}
                  outage={facts.outage}
                  messages={mine}
                  time={time}
                  width={wicket[0] - 22}
                  height={isWide ? 126 : 90}
                />
              </At>
            )}
            <path
              d={`M${from.join(" ")} L${wicket.join(" ")}`}
              strokeWidth={2.5}
              strokeDasharray="1 8"
              style={{ fill: "none", stroke: color(isCutEitherWay(id, "s1") ? "bad" : "gray") }}
            />
            <Link a={id} b="s1" from={from} to={to} isBare />
            <LabNode id={id} x={8} y={y - size / 2 - 4} width={0.8 * size + 6} height={size + 8}>
              <Person id={id} x={12 + 0.4 * size} y={y} size={size} mood={mood} />
              {status === "crashed" && <Mark kind="cross" x={20} y={y - 0.35 * size} />}
            </LabNode>
            {hasNames && (
              <Chip x={14 + 0.4 * size} y={y + size / 2 + 8} text={id} size={isWide ? 15 : 13} />
            )}
            <At x={phoneX} y={phoneY}>
              <Phone
                customer={customer}
                height={phone}
                isLookup={facts.isLookup}
                left={timeout === null ? null : 1 - (time - sent) / timeout}
              />
              {you === id && (
                <Chip y={-phone / 2 - 4} text="You" hue="blue" look="solid" size={13} />
              )}
            </At>
            {hasComplaint && !isBlind && (
              <Chip
                x={from[0] + (isWide || isAlone ? 4 : -5)}
                y={
                  isAlone || (isWide && isTall && i < 2)
                    ? phoneY - 0.42 * phone
                    : phoneY + 0.3 * phone + 6
                }
                anchor="start"
                text={isSpared ? "Paid once" : complaint}
                hue={isSpared ? "good" : "bad"}
                look="solid"
                size={isWide ? 18 : 13}
              />
            )}
            {own.map((message) => (
              <Flight
                key={message.id}
                message={message}
                from={from}
                to={to}
                size={(isAlone ? 56 : 36) * (isWide && isTall ? 1 : 0.66)}
                isNamed={
                  isAlone && (message.fate === "lost" || (message === own.at(-1) && !hasComplaint))
                }
                hasShark={hasShark && message === own[0]}
                isLow={!isTall}
                limit={to[0] - 12}
              />
            ))}
          </g>
        );
      })}
      <At x={boothX} y={ground - booth.height}>
        {isWide && isTall && !hasLoad && !isForChild && <Billboard />}
        <Booth facts={facts} {...booth} isHidden={isBlind} time={time} />
      </At>
      {hasPile && !isBlind && (
        <At x={wicket[0] - pile.width / 2 - 8} y={ground}>
          <Pile facts={facts} {...pile} />
        </At>
      )}
      {hasLoad && facts.isShedding && !isLab && (
        <At x={0.4 * width} y={isWide ? 0.86 * height : 0.3 * height}>
          {[-1, 0, 1].map((i) => (
            <At key={i} x={i * (isWide ? 38 : 24)} y={isWide ? -12 : 0} rotate={22 * i - 8}>
              <Note size={isWide ? 34 : 22} isRetry={false} />
              <Mark kind="cross" x={10} y={-10} size={16} />
            </At>
          ))}
          <Chip y={24} text="turned away" hue="warning" size={isWide ? 16 : 13} />
        </At>
      )}
      {isPlanning && (
        <>
          <At x={10} y={5}>
            <TimeoutBar width={wicket[0] - 22} isWide={isWide} />
          </At>
          <At x={size + 14} y={ground - 14}>
            <Crowd width={wicket[0] - size - 14} isWide={isWide} />
          </At>
        </>
      )}
      <Dilemma from={[jack, wicket[1]]} to={wicket} isWide={isWide} />
      {hasLoad && (
        <At x={width - 12} y={isWide ? 12 : 6}>
          <Load
            facts={facts}
            hidesTotal={(facts.hidesTotal && !isForChild) || deciding !== null}
            isWide={isWide}
          />
        </At>
      )}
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
  describe: ({ facts: { customers, waiting, sold, isLookup }, deciding, plan }) =>
    plan
      ? "A button picks what to retry. In later rounds, a bar sets the timeout, and a line of people sets the load."
      : [
          ...customers.map(
            ({ id, open, last }) => `${id}: ${open > 0 ? "waiting" : (last ?? "no order yet")}.`,
          ),
          deciding === null || deciding === "s1"
            ? `Requests waiting: ${waiting}. Tickets ${isLookup ? "found" : "sold"}: ${sold}.`
            : "",
        ].join(" "),
  Picture,
} satisfies Drawing<Office>;
