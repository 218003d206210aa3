/** The kitchen. Under mod N, the chefs stand at numbered stations, and on a ring, they sit at a round table. */
import type { Kitchen } from "../../../protocols/consistent-hashing/kitchen.ts";
import {
  along,
  At,
  Clickable,
  color,
  EDGE,
  Emblem,
  Link,
  Person,
  SCENERY,
  Speech,
  SURFACE,
  Text,
  Token,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Cards, VIRTUAL } from "./parts/Cards.tsx";
import { hueIn, Tiles } from "./parts/Props.tsx";
import { Shelf } from "./parts/Shelf.tsx";
import { counterDepth, Stations, stationX } from "./parts/Stations.tsx";
import { polar, Table } from "./parts/Table.tsx";

type Props = PictureProps<Kitchen>;

const WIDE = {
  center: [232, 232],
  radius: 158,
  seats: 196,
  shelves: 480,
  shelvesEnd: 330,
  cook: 52,
  cooks: [
    [512, 360],
    [512, 418],
  ],
  cards: [480, 396],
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
  cards: [14, 311],
} as const;
const COOKS = ["c1", "c2"];
/** The role-play offers these servers only when it asks where Alice's request goes. */
const ASKED = ["s1", "s6"];

/** Draws a client, with their words if they're asking for a recipe. */
function Cook({
  id,
  at: [x, y],
  size,
  facts,
  isNameBeside = false,
}: {
  readonly id: string;
  readonly at: Point;
  readonly size: number;
  readonly facts: Kitchen;
  readonly isNameBeside?: boolean;
}) {
  const isCooking = facts.cooks.includes(id);
  return (
    <At x={x} y={y}>
      <Person id={id} size={size} mood={isCooking ? undefined : "neutral"} />
      <Text
        {...(isNameBeside ? { x: size / 2 + 20, y: 8 } : { y: size / 2 + 10 })}
        text={id}
        size={13}
      />
      {isCooking && (
        <Speech id={id} side="right" x={size / 2 + (isNameBeside ? 42 : 0)} size={13} max={105} />
      )}
    </At>
  );
}

/** Mod N: a chalkboard with the pizza's arithmetic, over the numbered stations. */
function Numbered({ facts, width, height, messages }: Props) {
  const { isForChild } = useEnvironment();
  const { hash, by, remainder } = facts.division!;
  const [top, plate, board, size] = width > 500 ? [178, 42, 66, 20] : [128, 23, 50, 13];
  const edge = top + counterDepth(plate);
  const alice: Point = [0.1 * width, height - 3 * size];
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
      <Cook id="c1" at={alice} size={3.2 * size} facts={facts} />
      {facts.servers.map(({ id }) => (
        <Link
          key={id}
          a="c1"
          b={id}
          from={[alice[0] + size, alice[1] - 1.6 * size]}
          to={[stationX(facts, id, width), edge - plate / 2]}
          messages={messages}
          isBare={!messages.some(({ from, to }) => from === "c1" && to === id)}
        />
      ))}
    </>
  );
}

/** The ring: the round table, the shelves, and everything that travels between them. */
function Round({ facts, width, messages, deciding }: Props) {
  const { center, radius, seats, shelves, shelvesEnd, cook, cooks, cards } =
    width > 500 ? WIDE : NARROW;
  const { actionOn, dialFor } = useEnvironment();
  const { servers } = facts;
  const stocked = servers.filter(
    ({ isMember, hasLeft, count }) => isMember || hasLeft || count > 0,
  );
  const step = Math.min(76, (shelvesEnd - 10) / stocked.length);
  /** Returns a server's seat, or its shelf if it has many seats. */
  const placeOf = (id: string): Point => {
    const own = servers.find((one) => one.id === id)?.seats ?? [];
    if (own.length !== 1)
      return [shelves - 12, 10 + step * (stocked.findIndex((one) => one.id === id) + 0.6)];
    const [x, y] = polar(own[0]!, radius);
    return [center[0] + x, center[1] + y];
  };
  const isServer = (id: string) => servers.some((one) => one.id === id);
  const isBlind = deciding !== null && isServer(deciding);
  const transfers = messages.filter(
    ({ label, fate }) => label.startsWith("Transfer") && fate === "flying",
  );
  const talk = messages.filter(({ from, to, fate, label }) =>
    isServer(from) && isServer(to)
      ? (fate === "lost" && !deciding) ||
        (fate === "flying" && label === "Received" && from !== to && deciding !== null)
      : (isServer(from) || isServer(to)) &&
        [from, to].some((id) => COOKS.includes(id)) &&
        (fate === "flying" || (fate === "lost" && width > 500)),
  );
  const endOf = (id: string): Point => {
    const at = cooks[COOKS.indexOf(id)];
    if (at) return width > 500 ? [shelves, at[1]] : [at[0], at[1] - 20];
    // A link ends inside the rim, where it doesn't cross a chef's name.
    return along(center, placeOf(id), 0.8);
  };
  return (
    <>
      <At x={center[0]} y={center[1]}>
        <Table facts={facts} radius={radius} seats={seats} hidesLookup={deciding !== null} />
      </At>
      {stocked.map((server, i) => (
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
      {transfers.map(({ id, from, to, progress }) => {
        // A repeated transfer isn't drawn once its recipes are on the receiver's shelf.
        const received = servers.find((one) => one.id === to)?.shelf ?? [];
        const dishes = facts.keys.filter(
          ({ carrier, emblem }) =>
            carrier === id && emblem && !received.some((one) => one.emblem === emblem),
        );
        const [x, y] = along(placeOf(from), placeOf(to), progress);
        const size = radius / 6.5;
        return (
          dishes.length > 0 && (
            <At key={id} x={x - (size * dishes.length) / 2} y={y}>
              <rect
                x={-5}
                y={-0.65 * size}
                width={size * dishes.length + 10}
                height={1.3 * size}
                rx={9}
                strokeWidth={3}
                style={{ fill: SURFACE, stroke: isServer(to) ? color(hueIn(facts, to)) : EDGE }}
              />
              {dishes.map(({ emblem }, i) => (
                <Emblem key={emblem} name={emblem!} x={size * (i + 0.5)} size={size} />
              ))}
            </At>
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
          messages={[one]}
          hasLabel={one.fate === "flying"}
        />
      ))}
      {dialFor(VIRTUAL) ? (
        <At x={cards[0]} y={cards[1]}>
          <Cards width={width - cards[0] - 8} />
        </At>
      ) : (
        COOKS.map((id, i) => (
          <Clickable
            key={id}
            subject={{ type: "node", id }}
            x={cooks[i]![0] - cook / 2}
            y={cooks[i]![1] - cook / 2}
            width={cook}
            height={cook}
          >
            <Cook id={id} at={cooks[i]!} size={cook} facts={facts} isNameBeside={width > 500} />
          </Clickable>
        ))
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
      <Tiles width={width} height={height} />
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
