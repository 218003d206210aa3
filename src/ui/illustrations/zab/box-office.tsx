/** Three ticket booths with their stacks of sales, the wires between them, and the front row that they sell. */
import type { BoxOffice, Sale } from "../../../protocols/zab/box-office.ts";
import {
  along,
  Arrow,
  At,
  Chip,
  Clickable,
  hueOf,
  Link,
  Mark,
  SCENERY,
  Scenery,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
  type Traveler,
} from "../kit/index.ts";
import { Cuts, useCuts } from "../raft-replication/parts/lab.tsx";
import { Booth } from "./parts/Booth.tsx";
import { Conflict } from "./parts/Conflict.tsx";
import { Customer } from "./parts/Customer.tsx";
import { FrontRow } from "./parts/FrontRow.tsx";
import { Handovers, isCopying } from "./parts/Handovers.tsx";
import { Losses } from "./parts/Losses.tsx";
import { isPassedOver } from "./parts/passed-over.ts";
import { isHiddenFrom, isUninformed } from "./parts/secrets.ts";
import { Silence } from "./parts/Silence.tsx";
import { Comparison, Majorities, Phases } from "./parts/Takeover.tsx";
import { Tube } from "./parts/Tube.tsx";

const CLIENTS = ["c1", "c2"];
/** The booths that each wire joins. The first wire runs below the other two. */
const WIRES = [
  [0, 2],
  [0, 1],
  [1, 2],
] as const;

const WIDE = { row: [400, 124], top: 178, booth: [170, 174], depth: [32, 73], person: 76 } as const;
const NARROW = {
  row: [204, 84],
  top: 134,
  booth: [108, 130],
  depth: [19, 50],
  person: 42,
} as const;

/** Two runs together leave room only for the booths, which then hold four sales. */
function layoutOf(width: number, height: number) {
  const full = width > 500 ? WIDE : NARROW;
  if (height > 250) return { ...full, seats: 3, hasHall: true };
  return {
    ...full,
    top: 18,
    booth: [width > 500 ? full.booth[0] : 100, height - 22] as const,
    seats: 4,
    hasHall: false,
  };
}

const isBetween = ({ from, to }: Traveler, a: string, b: string) =>
  (from === a && to === b) || (from === b && to === a);

interface WireProps {
  readonly a: string;
  readonly b: string;
  readonly from: Point;
  readonly to: Point;
}

interface CapsuleProps {
  readonly message: Traveler;
  /** The sender's sales, which have the zxid of its proposal. */
  readonly sales: readonly Sale[];
  readonly wire: WireProps;
  readonly isBrief: boolean;
}

const saleIn = ({ label }: Traveler, sales: readonly Sale[]) =>
  sales.find(({ seat, buyer }) => label === `seat ${seat} for ${buyer}`);

/** Draws a proposal or an acknowledgment in flight. It's always labeled, because two of them often share a wire. */
function Capsule({ message, sales, wire, isBrief }: CapsuleProps) {
  const { measure, isForChild, isCut } = useEnvironment();
  const sale = saleIn(message, sales);
  const name = message.label.split(" ").at(-1)!;
  const text = isBrief || isForChild ? name : sale ? `${sale.zxid} ${name}`.trim() : message.label;
  const width = measure(text, 13) + 18;
  const length = wire.to[0] - wire.from[0];
  const margin = (isBrief ? 2 : 22) / length;
  // A capsule that is headed for a cut slows down, so that it ends in front of the scissors.
  const isBlocked = isCut(message.from, message.to) && message.progress <= 0.5;
  const t = margin + (1 - 2 * margin - (isBlocked ? (width + 18) / length : 0)) * message.progress;
  const [x, y] = along(wire.from, wire.to, message.from === wire.a ? t : 1 - t);
  if (message.fate === "lost") return <Mark kind="cross" x={x} y={y} />;
  return (
    <At x={x} y={y}>
      <Clickable
        subject={{ type: "message", id: message.id }}
        x={-width / 2}
        y={-16}
        width={width}
        height={32}
      >
        <Chip
          text={text}
          hue={message.value === undefined ? "blue" : hueOf(message.value)}
          look="solid"
          size={13}
        />
      </Clickable>
    </At>
  );
}

/** Parks a delivered message at its receiver's end of the wire, so that it doesn't seem to be in flight. */
function Delivered({ message, sales, wire, isBrief }: CapsuleProps) {
  const sale = saleIn(message, sales);
  const text = sale ? `${sale.zxid} ${sale.buyer}`.trim() : message.label;
  // A commit also covers every earlier sale.
  const full = text.replace(/^commit (?!\d+:1$)(?=\d)/, "commit up to ");
  const isRightward = message.to === wire.b;
  const [x, y] = isRightward ? wire.to : wire.from;
  const inset = isBrief ? 9 : 12;
  return (
    <At x={x} y={y}>
      <Chip
        x={isRightward ? -inset : inset}
        anchor={isRightward ? "end" : "start"}
        text={isBrief ? text : `${full} arrived`}
        hue="blue"
        size={13}
      />
      <Arrow from={[0, 6]} to={[0, -18]} hue="blue" />
    </At>
  );
}

function Picture({ facts, width, height, time, messages, deciding }: PictureProps<BoxOffice>) {
  const { actionOn, isForChild, isCut, isCutEitherWay, dialFor } = useEnvironment();
  const { booths, first, phases, focus } = facts;
  const hasMajorities = focus === "majorities";
  const hasComparison = focus === "comparison" && !isForChild;
  const { isLab, isPlanning, you, nodeOf } = useEnvironment();
  const cuts = useCuts(
    booths.map(({ id }) => id),
    CLIENTS,
  );
  const { row, top, booth, depth, person, seats, hasHall } = layoutOf(width, height);
  const isWide = width > 500;
  const loss = dialFor("set loss")?.value;
  const spacing = width / 2 - booth[0] / 2 - (isWide ? 26 : hasHall ? 8 : 5);
  // On a phone, the middle booth moves over to make room for the lost messages.
  const shift = loss === undefined || isWide ? 0 : 16;
  // C moves to the middle, so that each majority's servers stand side by side.
  const placeOf = (i: number) => (hasMajorities && i > 0 ? 3 - i : i);
  const xOf = (i: number) => width / 2 + (placeOf(i) - 1) * spacing + (i === 1 ? shift : 0);
  const ground = top + booth[1];
  const clientX = (i: number) => width / 2 + ((i - 0.5) * (width + row[0])) / 2;
  const isUp = (id: string) => booths.find((one) => one.id === id)?.state !== "down";
  const isInCharge = (id: string) =>
    booths.some(
      (one) => one.id === id && ["discovery", "synchronization", "broadcast"].includes(one.state),
    );
  const isSettled = ({ label, to }: Traveler) =>
    CLIENTS.includes(to)
      ? !nodeOf(to)?.waitingSince
      : booths.some(
          ({ id, sales }) =>
            id === to &&
            sales.some(({ zxid, state }) => state === "applied" && label === `stored ${zxid}`),
        );
  // A lesson leaves out replies that no one needs anymore, and what a new leader sends to a crashed server.
  const isRoutine = (one: Traveler) =>
    one.fate === "arrived"
      ? !/^(commit|seat)/.test(one.label)
      : isSettled(one) || ((isInCharge(one.from) || facts.isPlain === true) && !isUp(one.to));
  const isSecret = isUninformed(you, facts);
  /** Returns the answers to a client's reads, which stay in the picture to show who gave them. */
  const answersTo = (client: string) =>
    !isLab && messages.findLast(({ from }) => from === client)?.label.includes("?")
      ? messages.filter(({ to, fate }) => to === client && fate === "arrived")
      : [];
  const reader =
    focus === "reads"
      ? messages.findLast(({ from, label }) => CLIENTS.includes(from) && label.includes("?"))?.from
      : undefined;
  /** Names a message by what it means here, if its usual label would be misleading. */
  const labelOf = ({ label, to }: Traveler) => {
    if (nodeOf(to)?.view.caption === "One seat, please")
      return label.replace(/^(\d+) seats? sold/, "ticket $1");
    if (facts.isPlain) return label.replace(/:? (up to )?\d+:\d+$| epoch \d+/, "");
    return facts.sharesHistory
      ? label
      : label.replace("copy my history", "I’m the leader").replace("copied", "okay");
  };
  // A lost proposal leaves its trace in the booth that it was meant for.
  const shown = messages
    .filter((one) => isLab || !isRoutine(one))
    .map((one) => ({ ...one, label: labelOf(one) }))
    .filter(
      ({ label, fate, from, to }) =>
        label !== "ping" &&
        (fate === "flying" ||
          (fate === "arrived" && isUp(from) && isUp(to) && booths.some(({ id }) => id === to))),
    );
  // A customer doesn't sit down until the ticket arrives.
  const taken = facts.seats.map((seat, i) => ({
    ...seat,
    owners: seat.owners.filter(
      (id) =>
        you !== null ||
        !shown.some(({ to, label }) => to === id && label === `ticket ${first + i}`),
    ),
  }));
  // A gap does no harm until its server applies a later sale.
  const skippers = booths.filter(({ gaps, sales }) =>
    sales.some(({ seat, state }) => state === "applied" && gaps.some((gap) => gap < seat)),
  );
  const isCompared =
    booths.some(({ state }) => state === "discovery") &&
    (deciding !== null || (isLab && shown.some(({ label }) => label.startsWith("my history"))));
  const salesOf = (id: string) => booths.find((one) => one.id === id)!.sales;
  const epochOf = (id: string) => booths.find((one) => one.id === id)?.promised ?? Infinity;
  const isShuttered = (id: string) => isHiddenFrom(isSecret ? you : deciding, id, facts, shown);
  const wires = (hasHall && !hasMajorities ? WIRES : []).map(([i, j]) => {
    const isOuter = j - i > 1;
    const inset = isOuter ? -booth[0] / 3 : 10;
    const level = ground + depth[isOuter ? 1 : 0];
    const wire: WireProps = {
      a: booths[i]!.id,
      b: booths[j]!.id,
      from: [xOf(i) + inset, level],
      to: [xOf(j) - inset, level],
    };
    return { wire, isOuter };
  });
  // No one can buy a seat during a takeover, so the hall fades until the broadcast phase.
  const isClosed = hasMajorities || (phases?.[2] === "next" && you === null);
  const hallOpacity = isClosed ? 0.4 : 1;
  const newest = shown.findLast(({ from, to }) => !CLIENTS.includes(from) && !CLIENTS.includes(to));
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      {hasHall && (
        <>
          <Scenery
            y={ground - 6}
            width={width}
            height={height - ground + 6}
            rx={12}
            fill={isForChild ? SCENERY.grass : SCENERY.sand}
          />
        </>
      )}
      {hasComparison && <Comparison {...{ booths, xOf, width }} height={row[1] + 2} />}
      {hasHall && !hasComparison && (
        <>
          <At x={width / 2} opacity={hallOpacity}>
            <FrontRow
              seats={taken.slice(0, seats)}
              first={first}
              width={row[0]}
              height={row[1]}
              gaps={skippers.flatMap(({ gaps }) => gaps)}
              isSecret={isSecret}
            />
          </At>
          {(hasMajorities ? [] : CLIENTS).map((id, i) => (
            <At key={id} x={clientX(i)} y={isWide ? 93 : 83} opacity={hallOpacity}>
              <Customer
                id={id}
                size={person}
                seats={taken}
                isSecret={isSecret}
                reader={reader}
                isPassedOver={isPassedOver(id, facts)}
                forgottenBy={
                  skippers.find(({ gaps }) =>
                    gaps.some((seat) => facts.seats[seat - first]?.owners.includes(id)),
                  )?.id
                }
              />
            </At>
          ))}
        </>
      )}
      {hasMajorities && <Majorities {...{ booths, xOf, top, ground }} width={booth[0]} />}
      {booths.map((one, i) => (
        <At key={one.id} x={xOf(i)} y={top}>
          <Clickable
            subject={{ type: "node", id: one.id }}
            x={-booth[0] / 2 - 7}
            y={-5}
            width={booth[0] + 14}
            height={booth[1] + 8}
          >
            <Booth
              booth={one}
              first={first}
              // A plan has only two sales, and taller shelves are easier to tap.
              seats={isPlanning && !isWide ? 2 : seats}
              width={booth[0]}
              height={booth[1]}
              isShuttered={isShuttered(one.id)}
              isCompared={facts.hasSources || (isCompared && isUp(one.id) && !isShuttered(one.id))}
              hidesEpoch={facts.isPlain === true || focus === "reads"}
              showsPromise={focus === "promises"}
            />
          </Clickable>
          {hasHall && !isLab && you === null && !booths.some(({ id }) => isInCharge(id)) && (
            <Silence id={one.id} time={time} width={booth[0]} />
          )}
        </At>
      ))}
      {/* The arrow of a copy takes the place of the circle. */}
      {focus === "conflict" && !shown.some(isCopying) && (
        <Conflict {...{ booths, xOf, top, seats }} width={booth[0]} height={booth[1]} />
      )}
      {hasHall && isWide && !isLab && deciding === null && (
        <Handovers {...{ booths, xOf }} messages={shown} y={ground - 62} width={booth[0]} />
      )}
      {wires.map(({ wire: { a, b, from, to } }) => (
        <Tube key={a + b} from={from} to={to} ground={ground} isCut={isCutEitherWay(a, b)} />
      ))}
      {wires.map(({ wire, isOuter }) => {
        const { a, b } = wire;
        const own = shown.filter((one) => isBetween(one, a, b));
        const hasRoom = isOuter || isWide || own.some((one) => one === newest);
        // The lab's proposals are too close together to give each one a label.
        const proposals = own.filter(
          ({ fate, value }) => !isLab && fate === "flying" && value !== undefined,
        );
        const isTarget = !isLab && actionOn({ type: "link", from: a, to: b }) !== null;
        const acks = own.filter(
          ({ fate, label }) => fate === "flying" && label.startsWith("stored"),
        );
        const labelsAcks = !isLab && !isForChild && acks.length > 1;
        const capsules = proposals.length === 0 && labelsAcks ? acks : proposals;
        const isBusy = capsules.length > 0;
        const hasLabel = hasRoom && !isBusy && !isForChild && !isTarget && !isCutEitherWay(a, b);
        // A capsule would cover any message that's going its way.
        const rest = own.filter((one) =>
          one.fate === "flying" ? one.from !== capsules[0]?.from : isLab,
        );
        const heading = capsules[0] ?? own.findLast(({ fate }) => fate === "flying");
        // Later epochs need no delivered messages, because the booths show the result.
        const delivered =
          hasLabel && !heading && !isLab
            ? own.findLast(({ from }) => epochOf(from) === 1)
            : undefined;
        // A lost proposal leaves a cross in its tube while a later one is on the way.
        const losses = messages.filter(
          (one) =>
            proposals.length > 0 &&
            isBetween(one, a, b) &&
            one.fate === "lost" &&
            one.value !== undefined &&
            isUp(one.from) &&
            !isCutEitherWay(a, b),
        );
        return (
          <g key={a + b}>
            {heading && !isLab && !isCutEitherWay(a, b) && (
              <Arrow {...(heading.from === a ? wire : { from: wire.to, to: wire.from })} />
            )}
            <Link {...wire} messages={rest} isBare hasLabel={hasLabel} />
            {delivered && (
              <Delivered
                message={delivered}
                sales={salesOf(delivered.from)}
                wire={wire}
                isBrief={!isWide}
              />
            )}
            {[...losses, ...capsules].map((one) => (
              <Capsule
                key={one.id}
                sales={salesOf(one.from)}
                message={one}
                wire={wire}
                isBrief={!isWide}
              />
            ))}
          </g>
        );
      })}
      {hasHall &&
        CLIENTS.flatMap((client, i) =>
          booths.map(({ id }, j) => {
            const own = [
              ...answersTo(client),
              ...shown.filter(({ fate }) => fate === "flying"),
            ].filter((one) => isBetween(one, client, id));
            // An idle link stays if the learner has cut it, except on a phone, which has no room for the scissors.
            const showsCut = isWide && !isLab && you === null && isCut(client, id);
            if (own.length === 0 && !showsCut) return null;
            const key = client + id;
            const [inward, isNearest] = [i === 0 ? 1 : -1, j === 2 * i];
            // A phone has no room for a message under a customer's name, so its links start beside the customer.
            const from: Point =
              !isWide || (!phases && !isNearest)
                ? [clientX(i) + (isWide ? 36 : 30) * inward, top - 42]
                : [clientX(i), top - (phases ? 22 : 31)];
            const to: Point = [xOf(j) + (!isWide && isNearest ? 24 * inward : 0), top - 6];
            if (!isLab)
              return (
                <Link
                  key={key}
                  a={client}
                  b={id}
                  from={from}
                  to={to}
                  messages={own}
                  // Only the link to the middle booth has room for a label.
                  hasLabel={isWide && !isForChild && !phases && j === 1}
                />
              );
            // A link's button would come and go with each request, on top of the booths.
            const ends = own.at(-1)!.from === client ? { from, to } : { from: to, to: from };
            return !isCut(client, id) && <Arrow key={key} {...ends} hue="blue" width={2} />;
          }),
        )}
      {loss !== undefined && (
        <At x={(xOf(0) + xOf(1)) / 2}>
          <Losses loss={loss} width={isWide ? 46 : 26} height={height} />
        </At>
      )}
      <Cuts text={cuts} x={width / 2} y={row[1] + 16} />
      {/* The phases are drawn last, because a client's link across one would look like a strikethrough. */}
      {phases && !isForChild && (
        <At x={width / 2} y={row[1] + 20}>
          <Phases phases={phases} isWide={isWide} />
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
  describe: ({ facts, messages, deciding }) =>
    facts.booths
      .filter(({ id }) => !isHiddenFrom(deciding, id, facts, messages))
      .map(({ id, sales, gaps }) => {
        const held = sales.filter(({ state }) => state === "stored" || state === "applied");
        const list = held
          .map(({ seat, buyer }) => `seat ${seat} for ${buyer ?? "someone"}`)
          .join(", ");
        return `${id} has ${list || "nothing"}${gaps.length > 0 ? ", with a gap" : ""}.`;
      })
      .join(" "),
  Picture,
} satisfies Drawing<BoxOffice>;
