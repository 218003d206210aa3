/** The kitchen. Under mod N, the chefs stand at numbered stations, and on a ring, they sit at a round table. */
import type { Kitchen } from "../../../protocols/consistent-hashing/kitchen.ts";
import {
  along,
  Arrow,
  At,
  Emblem,
  Envelope,
  Explained,
  Link,
  SCENERY,
  Text,
  Token,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
  type Traveler,
} from "../kit/index.ts";
import { Board } from "./parts/Board.tsx";
import { concerns } from "./parts/concerns.ts";
import { Cook } from "./parts/Cook.tsx";
import { Hats, VIRTUAL } from "./parts/Hats.tsx";
import { Portrait } from "./parts/Portrait.tsx";
import { hueIn, moodOf, Plate, Wall } from "./parts/Props.tsx";
import { Shelf } from "./parts/Shelf.tsx";
import { heightsFor, MAX_SLOTTED } from "./parts/shelving.ts";
import { counterDepth, Stations, stationX } from "./parts/Stations.tsx";
import { polar, span, Table } from "./parts/Table.tsx";
import { Tray, TRAY_ROW, trayWidth } from "./parts/Tray.tsx";

type Props = PictureProps<Kitchen>;

const WIDE = {
  center: [232, 236],
  radius: 150,
  seats: 188,
  shelves: 480,
  shelvesEnd: 330,
  cook: 52,
  cooks: [
    [512, 360],
    [512, 418],
  ],
  hats: [480, 396],
} as const;
const NARROW = {
  center: [142, 143],
  radius: 94,
  seats: 119,
  shelves: 288,
  shelvesEnd: 280,
  cook: 34,
  cooks: [
    [24, 294],
    [204, 294],
  ],
  hats: [14, 311],
} as const;
/** A phone's close-up of virtual nodes leaves out the clients, so that the table can be larger. */
const CLOSE_UP = { ...NARROW, center: [143, 165], radius: 102 } as const;
/** How far the table and the clients move to the right when there are no shelves. */
const SHIFT = 28;
const COOKS = ["c1", "c2"];
/** The role-play offers these servers only when it asks where Alice's request goes. */
const ASKED = ["s1", "s6"];

const cookOn = ({ from, to }: Traveler) => COOKS.find((id) => id === from || id === to);

/** Returns whether the learner is deciding as another server, which can't see this server's shelf. */
const isHidden = (id: string, { servers }: Kitchen, deciding: string | null) =>
  id !== deciding && servers.some((one) => one.id === deciding);

/** Mod N: a menu board with the pizza's arithmetic, over the numbered stations. */
function Numbered({ facts, width, height, messages }: Props) {
  const { isForChild } = useEnvironment();
  const { hash, by, remainder } = facts.division!;
  const [top, plate, board, size] = width > 500 ? [178, 42, 66, 20] : [128, 23, 50, 13];
  const edge = top + counterDepth(plate);
  const alice: Point = [0.1 * width, height - 3 * size];
  const pizza = facts.keys.find(({ emblem }) => emblem === "pizza");

  const owner = facts.servers.find(({ label }) => label === String(remainder))?.id;
  const { headline, wasted } = facts;
  // Once keys start to move, the board counts them instead.
  const hasMoved = facts.keys.some(({ moved }) => moved);
  const tally = `${headline.title} ${headline.text}${wasted.length > 0 ? `,\n${wasted.length} of them for nothing` : ""}`;
  const division =
    facts.topic === "hash" ? "" : `\n÷ ${by} leaves remainder ${remainder}, so ask ${owner}`;
  const rule = isForChild ? `Eeny, meeny, miny… ${owner}!` : `hash(“pizza”) = ${hash}${division}`;
  return (
    <>
      <rect
        x={0.08 * width}
        y={10}
        width={0.84 * width}
        height={board}
        rx={6}
        strokeWidth={5}
        style={{ fill: SCENERY.paper, stroke: SCENERY.wood }}
      />
      {!hasMoved && <Emblem name="pizza" x={0.15 * width} y={10 + board / 2} size={0.65 * board} />}
      <Text
        x={(hasMoved ? 0.5 : 0.55) * width}
        y={10 + board / 2}
        size={size}
        text={hasMoved ? tally : rule}
        hue={hasMoved && headline.severity === "bad" ? "bad" : undefined}
      />
      <Stations facts={facts} messages={messages} width={width} top={top} plate={plate} />
      {pizza && owner && pizza.node !== owner && facts.cooks.length === 0 && (
        <>
          <Arrow
            from={[stationX(facts, pizza.node, width), edge + 2]}
            to={[stationX(facts, owner, width) + plate, edge + 2]}
            bend={plate}
            hue="ink"
            width={3}
            isDashed
          />
          <At
            x={(stationX(facts, pizza.node, width) + stationX(facts, owner, width) + plate) / 2}
            y={edge + plate}
          >
            <Plate dish={pizza} hue={hueIn(facts, pizza.node)} size={1.3 * plate} />
            <Text
              y={0.65 * plate + 16}
              text={
                isForChild ? `has to go to ${owner}` : `on ${pizza.node}, but belongs on ${owner}`
              }
              size={width > 500 ? 17 : 13}
            />
          </At>
        </>
      )}
      <Cook id="c1" at={alice} size={3.2 * size} facts={facts} />
      {facts.servers.map(({ id }) => (
        <Link
          key={id}
          a="c1"
          b={id}
          from={[alice[0] + size, alice[1] - 1.6 * size]}
          to={[stationX(facts, id, width), edge + 2]}
          bend={-0.7 * size}
          messages={messages}
          hasLabel={!hasMoved}
          isBare={!messages.some(({ from, to }) => from === "c1" && to === id)}
        />
      ))}
    </>
  );
}

/** The ring: the round table, the shelves, and everything that travels between them. */
function Round({ facts, width, height, messages, deciding }: Props) {
  const isCloseUp = width < 500 && (facts.spotlight !== null || facts.topic === "names");
  const layout = width > 500 ? WIDE : isCloseUp ? CLOSE_UP : NARROW;
  const { radius, seats, shelves, shelvesEnd, cook, hats } = layout;
  const { actionOn, dialFor, isChallenge, isForChild, you } = useEnvironment();
  const { servers } = facts;
  // Chefs with many seats stand beside their shelves, so the table moves over to keep its hats clear of them.
  const isAside =
    width > 500 && !dialFor(VIRTUAL) && servers.every((one) => one.seats.length !== 1);
  const hasBoard = (facts.only !== null && !isForChild) || facts.replicas.length > 0;
  // A phone leaves out the shelves when the story is about a few recipes.
  const isAlone = width < 500 && !!facts.featured && !hasBoard;
  const center: Point = [
    layout.center[0] + (isAlone ? SHIFT : 0) - (isAside ? 20 : 0),
    layout.center[1],
  ];
  const spotOf = (i: 0 | 1): Point => [
    layout.cooks[i][0] + (isAlone ? SHIFT : 0),
    layout.cooks[i][1],
  ];
  // In the final challenge, Alice takes Bob's spot, where her messages to E have room.
  const cooks = [spotOf(isChallenge ? 1 : 0), spotOf(isChallenge ? 0 : 1)] as const;
  // A retired server keeps its empty shelf only if it's the only one off the ring.
  const hasOneAway = servers.filter(({ isMember }) => !isMember).length === 1;
  const stocked = servers.filter(
    ({ id, isMember, hasLeft, count }) =>
      (isMember || (hasLeft && hasOneAway) || count > 0) && concerns(id, facts, you),
  );
  // On a phone, the shelves reach the floor unless a client or the row of hats needs that corner.
  const isCornerFree =
    width < 500 && !dialFor(VIRTUAL) && !facts.hasBob && !facts.cooks.includes("c2");
  const top = width > 500 ? 10 : 5;
  const room = (isCornerFree ? height - 2 : shelvesEnd) - top;
  const heights =
    width > 500
      ? stocked.map(() => Math.min(stocked.length > 2 ? 76 : 130, room / stocked.length))
      : heightsFor(
          stocked.map(({ shelf }) => shelf.length),
          room,
        );
  const topOf = (i: number) => heights.slice(0, i).reduce((sum, one) => sum + one, top);
  const seatOf = (id: string) => {
    const own = servers.find((one) => one.id === id)?.seats;
    return own?.length === 1 ? own[0] : undefined;
  };
  const around = (at: number, distance: number): Point => {
    const [x, y] = polar(at, distance);
    return [center[0] + x, center[1] + y];
  };
  /** Returns a server's seat, or its shelf if it has many seats. */
  const placeOf = (id: string): Point => {
    const seat = seatOf(id);
    const i = Math.max(
      0,
      stocked.findIndex((one) => one.id === id),
    );
    return seat === undefined
      ? [shelves - 12, topOf(i) + 0.6 * (heights[i] ?? 0)]
      : around(seat, radius);
  };
  const isServer = (id: string) => servers.some((one) => one.id === id);
  const transfers = messages.filter(
    ({ label, fate }) => label.startsWith("Transfer") && fate === "flying",
  );
  // The picture leaves out acknowledgments of empty transfers, and any that could cover a “2×” badge.
  const acknowledgments = messages.filter(
    ({ from, to, label, fate }) =>
      label === "Received" &&
      fate === "flying" &&
      deciding === null &&
      facts.movedTwice.length === 0 &&
      facts.keys.some(
        ({ id, node, moved, emblem }) =>
          emblem && moved && node === from && facts.formerOwners[id] === to,
      ),
  );
  const [standIn] = facts.replicas;
  const talk = messages.filter(({ from, to, fate, label }) =>
    isServer(from) && isServer(to)
      ? (fate === "lost" && !deciding) ||
        (fate === "flying" && label === "Received" && from !== to && deciding !== null)
      : (isServer(from) || isServer(to)) &&
        [from, to].some((id) => COOKS.includes(id)) &&
        (fate === "flying" || (fate === "lost" && width > 500 && !standIn)),
  );
  const newest = talk.at(-1);
  // One client's lost request stays in the picture during the other client's request.
  const earlier =
    newest && cookOn(newest)
      ? talk.findLast((one) => cookOn(one) && cookOn(one) !== cookOn(newest))
      : undefined;
  const shown = talk.filter((one) => one === newest || (one === earlier && one.fate === "lost"));
  // While only Bob is cooking, his messages would seem to be Alice's, because they pass right by her.
  const isAliceAway = facts.cooks.join() === "c2" && !facts.hasTally;
  const isAway = (id: string) =>
    id === "c1"
      ? isAliceAway || isCloseUp
      : standIn !== undefined || (!facts.hasBob && !facts.cooks.includes(id));
  const isLowerRight = (id: string) => Math.floor(4 * (seatOf(id) ?? 0)) === 1;
  /** Returns whether a chef sits on the right with no one below, which leaves room for a link on a phone. */
  const isBeside = (id: string) =>
    (seatOf(id) ?? 1) < 0.3 && servers.every((one) => isLowerRight(one.id) === (one.id === id));
  const endOf = (id: string): Point => {
    const at = cooks[COOKS.indexOf(id)];
    if (at) return width > 500 ? [shelves, at[1]] : [at[0], at[1] - 26];
    const seat = seatOf(id);
    // Where there's no room beside the chef, a link ends inside the rim, so that it doesn't cross a name.
    const inside = along(center, placeOf(id), 0.8);
    if (seat === undefined) return inside;
    const [x, y] = around(seat, seats);
    if (width > 500) return isLowerRight(id) ? [x + 10, y + 48] : [x + 26, y + 8];
    return isBeside(id) ? [x - 14, y + 32] : inside;
  };
  /** Bends a client's link away from the other client, or under the table. */
  const bendOf = ({ from, to }: Traveler): number => {
    const isLow = (id: string) => (seatOf(id) ?? 0) > 0.25;
    if (isServer(from) && isServer(to))
      return width > 500 ? 20 * Math.sign(endOf(from)[0] - endOf(to)[0]) : 0;
    // On a phone, Bob's link curves around the trays on the rim.
    if (width < 500 && [from, to].includes("c2"))
      return 20 * (Number(isBeside(from)) - Number(isBeside(to)));
    // On a phone, Alice's link arches over the name of the chef beside her.
    if (width < 500) return 14 * (Number(from === "c1") - Number(to === "c1"));
    return 14 * (Number(isLow(to)) - Number(isLow(from)));
  };
  const recipe = radius / 6.5;
  /** Returns the place of a message with `count` recipes. Between two seats, it takes the shorter way around. */
  const handoffAt = ({ from, to, progress }: Traveler, count: number): Point => {
    const [start, end] = [seatOf(from), seatOf(to)];
    // The final challenge can stop mid-handoff, so its trays pass the shelves' far ends instead of the chefs' faces.
    const rightEdge = isChallenge ? width : shelves;
    if (start === undefined || end === undefined)
      return [
        rightEdge - 4 - trayWidth(count, recipe) / 2,
        along(placeOf(from), placeOf(to), progress)[1],
      ];
    const at = start + (span(start, end + 0.5) - 0.5) * (0.25 + 0.5 * progress);
    // A large tray slides across the table, between the chefs' names and the headline.
    return count > TRAY_ROW
      ? [around(at, 0.8 * radius)[0], around(at, 0.57 * radius)[1]]
      : around(at, radius - 8);
  };
  const headingOf = ({ from, to }: Traveler) => {
    const [start, end] = [placeOf(from), placeOf(to)];
    if (seatOf(from) === undefined) return end[1] > start[1] ? "down" : "up";
    return end[0] > start[0] ? "right" : "left";
  };
  return (
    <>
      <At x={center[0]} y={center[1]}>
        <Table facts={facts} radius={radius} seats={seats} hidesLookup={deciding !== null} />
      </At>
      {hasBoard && (
        <At x={shelves} y={20}>
          <Board facts={facts} width={width - shelves - 14} height={shelvesEnd - 44} />
        </At>
      )}
      {(hasBoard || isAlone ? [] : stocked).map((server, i) => (
        <At key={server.id} x={shelves} y={topOf(i)}>
          <Shelf
            server={server}
            facts={facts}
            width={width - shelves - 8}
            height={heights[i]!}
            showsSlots={width > 500 || (!isCloseUp && stocked.length <= MAX_SLOTTED)}
            isHidden={isHidden(server.id, facts, deciding)}
          />
          {width > 500 && server.seats.length !== 1 && (
            // A chef with many seats stands beside the shelf instead.
            <At x={-23} y={heights[i]! - 28} opacity={server.isMember ? 1 : 0.4}>
              <Portrait server={server.epoch} size={32} mood={moodOf(server, facts, isChallenge)} />
            </At>
          )}
        </At>
      ))}
      {transfers.map((transfer) => {
        const { id, to } = transfer;
        // A repeated transfer isn't drawn once its recipes are on the receiver's shelf.
        const received = servers.find((one) => one.id === to)?.shelf ?? [];
        const dishes = facts.keys.filter(
          ({ carrier, emblem }) =>
            carrier === id && emblem && !received.some((one) => one.emblem === emblem),
        );
        const [x, y] = handoffAt(transfer, dishes.length);
        return (
          dishes.length > 0 && (
            <At key={id} x={x} y={y}>
              <Tray
                emblems={dishes.map(({ emblem }) => emblem!)}
                size={recipe}
                hue={hueIn(facts, to)}
                points={headingOf(transfer)}
              />
            </At>
          )
        );
      })}
      {acknowledgments.map((one) => {
        const [x, y] = handoffAt(one, 1);
        return (
          <Explained
            key={one.id}
            as="Acknowledgment: the new server has the keys"
            forChild="Note: “I got the books!”"
          >
            <Envelope x={x} y={y} hue={hueIn(facts, one.from)} size={1.1 * recipe} />
          </Explained>
        );
      })}
      {shown.map((one) => (
        <Link
          key={one.id}
          a={one.from}
          b={one.to}
          from={endOf(one.from)}
          to={endOf(one.to)}
          bend={bendOf(one)}
          messages={[one]}
          hasLabel={one.fate === "flying"}
        />
      ))}
      {standIn && width > 500 && (
        <Arrow
          from={[shelves, cooks[0][1] + 12]}
          to={endOf(standIn)}
          bend={34}
          hue="good"
          width={3.5}
          isDashed
          label={`c1 would ask ${standIn}`}
          labelAt={0.5}
        />
      )}
      {dialFor(VIRTUAL) ? (
        <At x={hats[0]} y={hats[1]}>
          <Hats width={width - hats[0] - 8} />
        </At>
      ) : (
        COOKS.map(
          (id, i) =>
            !isAway(id) && (
              <Cook
                key={id}
                id={id}
                at={cooks[i]!}
                size={cook}
                facts={facts}
                isNameBeside={width > 500}
                isQuiet={deciding === id}
              />
            ),
        )
      )}
      {ASKED.some((label) => actionOn({ type: "choice", label })) && (
        <At x={cooks[0][0] + (width > 500 ? 130 : 84)} y={cooks[0][1] + 8}>
          <Token choices={ASKED} x={-50} y={-18} width={100} height={36}>
            <Emblem name="receipt" x={-33} size={24} />
            <Text x={13} text="request" />
          </Token>
        </At>
      )}
    </>
  );
}

function Picture(props: Props) {
  const { facts, messages, width, height } = props;
  const Scene = facts.division ? Numbered : Round;
  return (
    <>
      <Wall width={width} height={height} />
      {height < 250 ? (
        <Stations
          facts={facts}
          messages={messages}
          width={width}
          top={width > 500 ? 66 : 60}
          plate={width > 500 ? 31 : 24}
        />
      ) : (
        <Scene {...props} />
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
  describe: ({ facts, deciding }) =>
    `Keys on each server: ${facts.servers
      .filter(({ id }) => !isHidden(id, facts, deciding))
      .map(({ id, count }) => `${id} has ${count}`)
      .join(", ")}.`,
  Picture,
} satisfies Drawing<Kitchen>;
