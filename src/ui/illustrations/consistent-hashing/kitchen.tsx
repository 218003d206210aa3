/** The kitchen. Under mod N, the chefs stand at numbered stations, and on a ring, they sit at a round table. */
import type { Kitchen } from "../../../protocols/consistent-hashing/kitchen.ts";
import {
  along,
  Arrow,
  At,
  color,
  EDGE,
  Emblem,
  Explained,
  Link,
  SCENERY,
  SURFACE,
  Text,
  Token,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
  type Traveler,
} from "../kit/index.ts";
import { Board } from "./parts/Board.tsx";
import { Cook } from "./parts/Cook.tsx";
import { Hats, VIRTUAL } from "./parts/Hats.tsx";
import { hueIn, Plate, Wall } from "./parts/Props.tsx";
import { Remainders } from "./parts/Remainders.tsx";
import { Shelf } from "./parts/Shelf.tsx";
import { counterDepth, Stations, stationX } from "./parts/Stations.tsx";
import { polar, span, Table } from "./parts/Table.tsx";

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
const COOKS = ["c1", "c2"];
/** The role-play offers these servers only when it asks where Alice's request goes. */
const ASKED = ["s1", "s6"];

/** Mod N: a chalkboard with the pizza's arithmetic, over the numbered stations. */
function Numbered({ facts, width, height, messages }: Props) {
  const { isForChild } = useEnvironment();
  const { hash, by, remainder } = facts.division!;
  const [top, plate, board, size] = width > 500 ? [178, 42, 66, 20] : [128, 23, 50, 13];
  const edge = top + counterDepth(plate);
  const alice: Point = [0.1 * width, height - 3 * size];
  const pizza = facts.keys.find(({ emblem }) => emblem === "pizza");
  const isFourthJoining = by === 4 && facts.servers.every(({ isMember }) => isMember);
  const owner = facts.servers.find(({ label }) => label === String(remainder))?.id;
  return (
    <>
      <rect
        x={0.08 * width}
        y={10}
        width={0.84 * width}
        height={board}
        rx={6}
        strokeWidth={5}
        style={{ fill: SCENERY.hill, stroke: SCENERY.wood }}
      />
      <Emblem name="pizza" x={0.15 * width} y={10 + board / 2} size={0.65 * board} />
      <Text
        x={0.55 * width}
        y={10 + board / 2}
        size={size}
        text={
          isForChild
            ? `Eeny, meeny, miny… ${owner}!`
            : `hash(“pizza”) = ${hash}\n÷ ${by} leaves remainder ${remainder}, so ask ${owner}`
        }
      />
      <Stations facts={facts} messages={messages} width={width} top={top} plate={plate} />
      {pizza && owner && pizza.node !== owner && (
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
      {width > 500 &&
        !isForChild &&
        pizza?.node === owner &&
        isFourthJoining &&
        facts.keys.some(({ moved }) => moved) && (
          <At x={230} y={edge + 52}>
            <Remainders by={by} />
          </At>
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
          isBare={!messages.some(({ from, to }) => from === "c1" && to === id)}
        />
      ))}
    </>
  );
}

/** The ring: the round table, the shelves, and everything that travels between them. */
function Round({ facts, width, messages, deciding }: Props) {
  const { center, radius, seats, shelves, shelvesEnd, cook, cooks, hats } =
    width > 500 ? WIDE : NARROW;
  const { actionOn, dialFor, isForChild } = useEnvironment();
  const { servers } = facts;
  const stocked = servers.filter(
    ({ isMember, hasLeft, count }) => isMember || hasLeft || count > 0,
  );
  const step = Math.min(76, (shelvesEnd - 10) / stocked.length);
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
    return seat === undefined
      ? [shelves - 12, 10 + step * (stocked.findIndex((one) => one.id === id) + 0.6)]
      : around(seat, radius);
  };
  const isServer = (id: string) => servers.some((one) => one.id === id);
  const isBlind = deciding !== null && isServer(deciding);
  const transfers = messages.filter(
    ({ label, fate }) => label.startsWith("Transfer") && fate === "flying",
  );
  const [standIn] = facts.replicas;
  const hasBoard = (facts.only !== null && !isForChild) || standIn !== undefined;
  const talk = messages.filter(({ from, to, fate, label }) =>
    isServer(from) && isServer(to)
      ? (fate === "lost" && !deciding) ||
        (fate === "flying" && label === "Received" && from !== to && deciding !== null)
      : (isServer(from) || isServer(to)) &&
        [from, to].some((id) => COOKS.includes(id)) &&
        (fate === "flying" || (fate === "lost" && width > 500 && !standIn)),
  );
  // While only Bob is cooking, his messages would seem to be Alice's, because they pass right by her.
  const isAway = (id: string) => id === "c1" && facts.cooks.join() === "c2" && !facts.hasTally;
  const endOf = (id: string): Point => {
    const at = cooks[COOKS.indexOf(id)];
    if (at) return width > 500 ? [shelves, at[1]] : [at[0], at[1] - 20];
    const seat = seatOf(id);
    // Where there's no room beside the chef, a link ends inside the rim, so that it doesn't cross a name.
    if (width < 500 || seat === undefined) return along(center, placeOf(id), 0.8);
    const [x, y] = around(seat, seats);
    return seat > 0.25 && seat < 0.5 ? [x + 10, y + 48] : [x + 26, y + 8];
  };
  /** Bends a client's link away from the other client, or under the table. */
  const bendOf = ({ from, to }: Traveler): number => {
    const isLow = (id: string) => width > 500 && (seatOf(id) ?? 0) > 0.25;
    if (isServer(from) && isServer(to))
      return width > 500 ? 20 * Math.sign(endOf(from)[0] - endOf(to)[0]) : 0;
    return 14 * (Number(isLow(to)) - Number(isLow(from)));
  };
  /** Returns a tray's place. Between two seats, it takes the shorter way around the rim. */
  const trayAt = ({ from, to, progress }: Traveler): Point => {
    const [start, end] = [seatOf(from), seatOf(to)];
    if (start === undefined || end === undefined)
      return along(placeOf(from), placeOf(to), progress);
    const way = span(start, end + 0.5) - 0.5;
    return around(start + way * (0.25 + 0.5 * progress), radius + 6);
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
      {(hasBoard || facts.only?.length === 0 ? [] : stocked).map((server, i) => (
        <At key={server.id} x={shelves} y={10 + i * step}>
          <Shelf
            server={server}
            facts={facts}
            width={width - shelves - 8}
            height={step}
            isHidden={isBlind && server.id !== deciding}
          />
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
        const [x, y] = trayAt(transfer);
        const size = radius / 6.5;
        return (
          dishes.length > 0 && (
            <Explained
              key={id}
              as="Handoff: keys in flight to their new server"
              forChild="Tray: books on their way to another friend"
            >
              <At x={x - (size * dishes.length) / 2} y={y}>
                <rect
                  x={-5}
                  y={-0.65 * size}
                  width={size * dishes.length + 10}
                  height={1.3 * size}
                  rx={9}
                  strokeWidth={3}
                  style={{ fill: SURFACE, stroke: isServer(to) ? color(hueIn(facts, to)) : EDGE }}
                />
                <path
                  d="M0 -8 l10 8 l-10 8 Z"
                  transform={
                    placeOf(to)[0] > placeOf(transfer.from)[0]
                      ? `translate(${size * dishes.length + 6} 0)`
                      : "translate(-6 0) scale(-1 1)"
                  }
                  style={{ fill: color(hueIn(facts, to)) }}
                />
                {dishes.map(({ emblem }, i) => (
                  <Emblem key={emblem} name={emblem!} x={size * (i + 0.5)} size={size} />
                ))}
              </At>
            </Explained>
          )
        );
      })}
      {talk.slice(-1).map((one) => (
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
          labelAt={0.35}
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
  describe: ({ facts }) =>
    `Keys on each server: ${facts.servers.map(({ id, count }) => `${id} has ${count}`).join(", ")}.`,
  Picture,
} satisfies Drawing<Kitchen>;
