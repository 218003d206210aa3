/** The lab's kitchen: the ring, every chef at one long counter with their plates, and the clients and the registry in front of it. */
import type { Counter } from "../../../protocols/consistent-hashing/kitchen.ts";
import {
  along,
  Arrow,
  At,
  Clickable,
  Emblem,
  Envelope,
  Link,
  Machine,
  Mark,
  Panel,
  Person,
  SCENERY,
  Speech,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { LabRing } from "./parts/LabRing.tsx";
import { Chef, hueIn, Moved, Plate, Wall } from "./parts/Props.tsx";

type Props = PictureProps<Counter>;

/** The counter runs from `top` to `bottom`, and `front` is the middle of the row in front of it. */
const WIDE = { board: 40, chef: 46, top: 172, bottom: 306, front: 394, person: 66, font: 19 };
const NARROW = { board: 62, chef: 28, top: 146, bottom: 226, front: 290, person: 42, font: 13 };

/** On a laptop, the ring takes this much room beside the counter. On a phone, it goes on the board. */
const RING_WIDTH = 236;

const REGISTRY = "m1";
const CLIENTS = ["c1", "c2"];

function layOut({ facts, width }: Props) {
  const sizes = width > 500 ? WIDE : NARROW;
  const left = width > 500 && facts.points.length > 0 ? RING_WIDTH : 8;
  const pitch = (width - left - 8) / facts.servers.length;
  const margin = 0.8 * sizes.person;
  const others: Record<string, number> = { c1: margin, [REGISTRY]: width / 2, c2: width - margin };
  const xOf = (id: string) =>
    others[id] ?? left + pitch * (facts.servers.findIndex((one) => one.id === id) + 0.5);
  const chef = Math.min(sizes.chef, pitch / 1.5);
  return { ...sizes, chef, pitch, xOf, isServer: (id: string) => !(id in others) };
}

/** Draws each server's plates in a grid. They shrink until the largest pile fits. */
function Plates(props: Props) {
  const { facts, messages } = props;
  const { top, bottom, pitch, xOf } = layOut(props);
  const pileOf = (id: string) => facts.keys.filter(({ node }) => node === id);
  const most = Math.max(...facts.servers.map(({ id }) => pileOf(id).length));
  const [across, down] = [pitch - 8, bottom - top - 14];
  let columns = 2;
  while (columns * Math.floor((down * columns) / across) < most) columns++;
  const size = across / columns;
  return facts.keys.map((dish) => {
    const n = pileOf(dish.node).indexOf(dish);
    const spot: Point = [
      xOf(dish.node) + size * ((n % columns) - (columns - 1) / 2),
      top + 10 + size * (Math.floor(n / columns) + 0.5),
    ];
    const trip = messages.find(({ id, fate }) => id === dish.carrier && fate === "flying");
    const [x, y] = trip
      ? along([spot[0] + xOf(trip.from) - xOf(dish.node), spot[1]], spot, trip.progress, size / 2)
      : spot;
    return (
      <At key={dish.id} x={x} y={y}>
        <Plate
          dish={trip ? { ...dish, open: false } : dish}
          hue={hueIn(facts, dish.node)}
          size={0.88 * size}
        />
        {dish.moved && !trip && (
          <Moved size={0.88 * size} isWasted={facts.wasted.includes(dish.id)} />
        )}
      </At>
    );
  });
}

/** Draws the cut links, and the messages in flight to and from the front row. */
function Network(props: Props) {
  const { facts, messages } = props;
  const { isCutEitherWay } = useEnvironment();
  const { chef, top, bottom, front, person, xOf, isServer } = layOut(props);
  const pathOf = (a: string, b: string) => {
    const endOf = (id: string): Point => [
      xOf(id),
      !isServer(id)
        ? front - person / 2 - 6
        : isServer(a) && isServer(b)
          ? top - 1.5 * chef - 18
          : bottom + 2,
    ];
    // A link within one row curves upward.
    const span = isServer(a) === isServer(b) ? xOf(b) - xOf(a) : 0;
    return { from: endOf(a), to: endOf(b), bend: 0.03 * span + 6 * Math.sign(span) };
  };
  const ids = [...facts.servers.map(({ id }) => id), REGISTRY, ...CLIENTS];
  return (
    <>
      {messages
        .filter(({ fate, from, to }) => fate === "flying" && !(isServer(from) && isServer(to)))
        .map(({ id, from, to, progress }) => {
          const path = pathOf(from, to);
          const [x, y] = along(path.from, path.to, progress, path.bend);
          const hue = from === REGISTRY || to === REGISTRY ? "gray" : "blue";
          return (
            <g key={id}>
              <Arrow {...path} hue={hue} width={1.5} isDashed />
              <Envelope x={x} y={y} hue={hue} size={person / 3} />
            </g>
          );
        })}
      {ids.flatMap((a, i) =>
        ids
          .slice(i + 1)
          .filter((b) => isCutEitherWay(a, b))
          .map((b) => <Link key={a + b} a={a} b={b} {...pathOf(a, b)} />),
      )}
    </>
  );
}

const summaryOf = ({ placement, headline: { title, text, severity } }: Counter): string =>
  `${placement.charAt(0).toUpperCase()}${placement.slice(1)}: ${title}${severity ? "" : ","} ${text}`;

function Picture(props: Props) {
  const { facts, width, height } = props;
  const { nodeOf } = useEnvironment();
  const { board, chef, top, bottom, front, person, font, pitch, xOf } = layOut(props);
  const isWide = width > 500;
  const hasRing = facts.points.length > 0;
  const inset = hasRing && !isWide ? board : 0;
  return (
    <>
      <Wall width={width} height={height} />
      <rect
        x={0.08 * width}
        y={12}
        width={0.84 * width}
        height={board}
        rx={6}
        strokeWidth={4}
        style={{ fill: SCENERY.paper, stroke: SCENERY.wood }}
      />
      <Text
        x={(width + inset) / 2}
        y={12 + board / 2}
        text={summaryOf(facts)}
        size={font}
        max={0.8 * width - inset}
      />
      {hasRing && (
        <At x={isWide ? RING_WIDTH / 2 : 0.08 * width + 36} y={isWide ? 196 : 12 + board / 2}>
          <LabRing facts={facts} radius={isWide ? 104 : 24} />
        </At>
      )}
      {facts.servers.map((server) => {
        const { id, isMember } = server;
        const count = facts.keys.filter(({ node }) => node === id).length;
        const isSpare = !isMember && count === 0;
        return (
          <g key={id}>
            <Panel
              x={xOf(id) - pitch / 2 + 2}
              y={top}
              width={pitch - 4}
              height={bottom - top}
              hue={isSpare || nodeOf(id)?.status === "crashed" ? "gray" : hueIn(facts, id)}
              isDashed={isSpare}
            />
            <At x={xOf(id)} y={top - chef / 2 - 12}>
              <Chef
                server={server}
                facts={facts}
                size={chef}
                tag={isSpare ? id : `${id}: ${count}`}
              />
            </At>
            {isSpare && <Text x={xOf(id)} y={top + 24} text="spare" size={13} hue="gray" />}
          </g>
        );
      })}
      <Plates {...props} />
      <Network {...props} />
      <Machine id={REGISTRY} x={width / 2} y={front + 6} width={84} height={person + 12}>
        <Emblem name="clipboard" size={0.6 * person} />
      </Machine>
      {CLIENTS.map((id, i) => {
        const inward = 1 - 2 * i;
        return (
          <At key={id} x={xOf(id)} y={front}>
            <Clickable
              subject={{ type: "node", id }}
              x={-person / 2 - 2}
              y={-person / 2 - 4}
              width={person + 4}
              height={person + 21}
            >
              <Person id={id} size={person} />
              <Text y={person / 2 + 8} text={id} size={13} />
            </Clickable>
            {nodeOf(id)?.status === "crashed" && <Mark kind="cross" x={person / 2} />}
            <Speech
              id={id}
              x={inward * (person / 2 + 2)}
              side={i === 0 ? "right" : "left"}
              shift={isWide ? 0 : -6}
              size={13}
              max={isWide ? 180 : 64}
            />
          </At>
        );
      })}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) => `${summaryOf(facts)}.`,
  Picture,
} satisfies Drawing<Counter>;
