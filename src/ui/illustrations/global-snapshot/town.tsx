/** Two or three banks, the pipes between them, their photos, and the auditor's paperwork. */
import type { Town } from "../../../protocols/global-snapshot/town.ts";
import {
  along,
  At,
  Chip,
  Link,
  SCENERY,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Accusation } from "./parts/Accusation.tsx";
import { Bank, Photo } from "./parts/Bank.tsx";
import { CloseUp } from "./parts/CloseUp.tsx";
import { Diagram, Sum } from "./parts/Ledger.tsx";
import { Contents, Pipe } from "./parts/Pipe.tsx";
import { Place } from "./parts/Place.tsx";

type Props = PictureProps<Town>;

interface Layout {
  readonly banks: readonly Point[];
  readonly photos: readonly Point[];
  /** The middle line of the pipes between two banks, keyed by their indexes, lowest first. */
  readonly routes: Readonly<Record<string, readonly [Point, Point]>>;
  readonly sum: Point;
  readonly scale: number;
  /** The radius of a coin in a pipe. */
  readonly radius: number;
  /** Where the lawn and the diagram begin. */
  readonly horizon: number;
  readonly desk: number;
}

/** The layouts for two banks and for three. */
const WIDE: readonly Layout[] = [
  {
    banks: [
      [88, 94],
      [632, 94],
    ],
    photos: [
      [88, 240],
      [632, 240],
    ],
    routes: {
      "0 1": [
        [188, 94],
        [532, 94],
      ],
    },
    sum: [360, 238],
    scale: 1.15,
    radius: 19,
    horizon: 152,
    desk: 296,
  },
  {
    banks: [
      [72, 66],
      [360, 252],
      [648, 66],
    ],
    photos: [
      [52, 190],
      [250, 296],
      [668, 190],
    ],
    routes: {
      "0 1": [
        [146, 134],
        [290, 222],
      ],
      "0 2": [
        [148, 58],
        [572, 58],
      ],
      "1 2": [
        [430, 222],
        [574, 134],
      ],
    },
    sum: [562, 298],
    scale: 0.85,
    radius: 14,
    horizon: 110,
    desk: 334,
  },
];
/** Outside the lab, three banks fill the picture, and their diagram gets a close-up of its own. */
const ROOMY: Layout = {
  banks: [
    [78, 78],
    [360, 362],
    [642, 78],
  ],
  photos: [
    [56, 216],
    [228, 398],
    [664, 216],
  ],
  routes: {
    "0 1": [
      [156, 180],
      [276, 300],
    ],
    "0 2": [
      [168, 70],
      [552, 70],
    ],
    "1 2": [
      [444, 300],
      [564, 180],
    ],
  },
  sum: [574, 402],
  scale: 1,
  radius: 17,
  horizon: 132,
  desk: 450,
};
const NARROW: readonly Layout[] = [
  {
    banks: [
      [48, 58],
      [322, 58],
    ],
    photos: [
      [40, 162],
      [330, 162],
    ],
    routes: {
      "0 1": [
        [108, 58],
        [262, 58],
      ],
    },
    sum: [185, 162],
    scale: 0.66,
    radius: 13,
    horizon: 94,
    desk: 202,
  },
  {
    banks: [
      [42, 52],
      [185, 222],
      [328, 52],
    ],
    photos: [
      [34, 138],
      [108, 246],
      [336, 138],
    ],
    routes: {
      "0 1": [
        [108, 114],
        [146, 172],
      ],
      "0 2": [
        [94, 50],
        [276, 50],
      ],
      "1 2": [
        [224, 172],
        [262, 114],
      ],
    },
    sum: [185, 302],
    scale: 0.58,
    radius: 11,
    horizon: 82,
    desk: 330,
  },
];

/** Returns the two ends of the pipe from one bank to another. Each direction keeps to its left. */
function endsOf({ routes, radius }: Layout, sender: number, receiver: number) {
  const [first, second] = routes[`${Math.min(sender, receiver)} ${Math.max(sender, receiver)}`]!;
  const [a, b] = sender < receiver ? [first, second] : [second, first];
  const shift = (radius + 2) / Math.hypot(b[0] - a[0], b[1] - a[1]);
  const aside = ([x, y]: Point): Point => [x + shift * (b[1] - a[1]), y - shift * (b[0] - a[0])];
  return { from: aside(a), to: aside(b) };
}

/** Draws one of two runs, which has room only for the diagram and the sum. */
function Strip({ facts, width, height, time }: Props) {
  const top = height - 36;
  return (
    <>
      <rect width={width} height={height} style={{ fill: SCENERY.sky }} />
      <Diagram facts={facts} width={width} height={top} time={time} only={null} hasMarkers />
      <At x={width / 2} y={top + 18}>
        <Sum audit={facts.audit} size={width < 500 ? 14 : 16} isInline />
      </At>
    </>
  );
}

/** Labels the pipe whose payments made the total wrong. */
function Miscount({
  facts: { diagram, audit },
  sender,
  receiver,
  at,
}: Props & { readonly sender: string; readonly receiver: string; readonly at: Point }) {
  const error = (audit.total ?? audit.money) - audit.money;
  const count = diagram.messages.filter(
    ({ sending, to, crosses }) =>
      crosses === (error > 0 ? "backward" : "forward") &&
      to === receiver &&
      diagram.events[sending]!.node === sender,
  ).length;
  if (error === 0 || count === 0) return null;
  const missed = count > 1 ? `${count} payments missed` : "missed here";
  return (
    <Chip x={at[0]} y={at[1]} text={error > 0 ? "counted twice" : missed} hue="bad" size={14} />
  );
}

function Picture(props: Props) {
  const { facts, width, height, time, messages, deciding } = props;
  const { isCut, isForChild } = useEnvironment();
  if (height < 250) return <Strip {...props} />;
  if (facts.view !== "town") return <CloseUp {...props} />;
  const isNarrow = width < 500;
  const isRoomy = !isNarrow && !facts.isLab && facts.banks.length > 2;
  const layout = isRoomy ? ROOMY : (isNarrow ? NARROW : WIDE)[facts.banks.length > 2 ? 1 : 0]!;
  const { scale, radius, horizon, desk, sum } = layout;
  const isHidden = (id: string) => deciding !== null && deciding !== id;
  const pipes = facts.banks.flatMap(({ id, inlets }, receiver) =>
    inlets.map((inlet) => ({
      name: `${inlet.from} ${id}`,
      receiver: id,
      ...endsOf(
        layout,
        facts.banks.findIndex((bank) => bank.id === inlet.from),
        receiver,
      ),
      radius,
      inlet: isHidden(id) ? { ...inlet, state: "idle" as const, waiting: [] } : inlet,
      isCut: isCut(inlet.from, id),
      messages: messages.filter(
        ({ from, to, fate, label }) =>
          fate === "flying" &&
          from === inlet.from &&
          to === id &&
          !label.startsWith("ack") &&
          !isHidden(to),
      ),
    })),
  );
  const own = facts.banks.findIndex(({ id }) => id === deciding);
  const coming = pipes.flatMap((pipe) => (pipe.receiver === deciding ? pipe.messages : []));
  const next = facts.arrivals.find((id) => coming.some((one) => one.id === id));
  const photoScale = Math.max(0.72, scale);
  return (
    <>
      <rect width={width} height={height} style={{ fill: SCENERY.sky }} />
      <rect
        y={horizon}
        width={width}
        height={height - horizon}
        opacity={0.7}
        style={{ fill: SCENERY.grass }}
      />
      {pipes.map((pipe) => (
        <Pipe key={pipe.name} {...pipe} />
      ))}
      {Object.entries(layout.routes).map(([pair, [from, to]]) => {
        const [a, b] = pair.split(" ").map((i) => facts.banks[Number(i)]!.id);
        return <Link key={pair} a={a!} b={b!} from={from} to={to} isBare />;
      })}
      {facts.banks.map(({ id, balance, photo }, i) => (
        <g key={id}>
          <At x={layout.banks[i]![0]} y={layout.banks[i]![1]}>
            <Bank id={id} balance={isHidden(id) ? null : balance} scale={scale} />
          </At>
          <At x={layout.photos[i]![0]} y={layout.photos[i]![1]}>
            <Photo photo={photo} scale={photoScale} isHidden={isHidden(id)} />
          </At>
        </g>
      ))}
      {own >= 0 && (
        <>
          <Place
            name="vault"
            center={[layout.banks[own]![0], layout.banks[own]![1] + 11 - 9 * scale]}
            width={140 * scale}
            height={126 * scale + 22}
          />
          <Place
            name="photo"
            center={layout.photos[own]!}
            width={94 * photoScale}
            height={86 * photoScale}
          />
          <Place
            name="audit"
            center={sum}
            width={isNarrow ? 160 : 200}
            height={isNarrow ? 48 : 60}
          />
        </>
      )}
      {pipes.map((pipe) => (
        <Contents
          key={pipe.name}
          {...pipe}
          next={next}
          isLab={facts.isLab}
          isAsking={deciding !== null}
          isQuiet={facts.banks.length > 2}
          isInLine={facts.isFifo && !facts.isLab}
          isBrief={isNarrow && facts.banks.length > 2}
        />
      ))}
      {!facts.isLab &&
        pipes.map(({ name, inlet, receiver, from, to, messages: inside }) => {
          const isSlanted = isRoomy && from[1] !== to[1];
          const [x, y] = along(from, to, isNarrow ? 0.35 : 0.5);
          // The label steps out of a pipe that slants or has something in it, away from the pipe beside it.
          const shift = inside.length === 0 ? 0 : Math.sign(from[0] - to[0]) * (radius + 16);
          return (
            <Miscount
              key={name}
              {...props}
              sender={inlet.from}
              receiver={receiver}
              at={
                isSlanted
                  ? [x + 60 * Math.sign(to[1] - from[1]), y + 28 * Math.sign(from[0] - to[0])]
                  : [x, y + shift]
              }
            />
          );
        })}
      {!isNarrow && !isForChild && !facts.isLab && (
        <Accusation
          audit={deciding === null ? facts.audit : { ...facts.audit, total: null }}
          at={isRoomy ? [92, 388] : sum}
          reach={isRoomy ? 42 : 188}
        />
      )}
      {facts.checkpoint !== null && !facts.isLab && facts.banks.length > 2 && (
        <Chip
          x={width / 2}
          y={isNarrow ? 104 : 172}
          text={`${isNarrow ? "Checkpoint" : "Saved checkpoint"}\n${facts.checkpoint} coins ✓`}
          hue="good"
          look="solid"
          size={isNarrow ? 13 : 17}
        />
      )}
      {deciding === null && (
        <At x={sum[0]} y={sum[1]}>
          <Sum audit={facts.audit} size={isNarrow ? 17 : facts.banks.length > 2 ? 20 : 26} />
        </At>
      )}
      {desk < height && (
        <At y={desk}>
          <Diagram
            facts={facts}
            width={width}
            height={height - desk}
            time={time}
            only={deciding}
            hasMarkers={facts.banks.length === 2}
          />
        </At>
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [720, 190],
    [370, 330],
    [360, 170],
  ],
  describe: ({ facts: { banks, audit }, deciding }) =>
    [
      ...banks
        .filter(({ id }) => deciding === null || deciding === id)
        .flatMap(({ id, balance, photo, inlets }) => [
          `${id} has ${balance} coins${photo ? `, and its photo says ${photo.balance}` : ""}.`,
          ...inlets
            .filter(({ state }) => state !== "idle")
            .map(({ from, state, coins }) => `From ${from}: ${state}, ${coins} coins.`),
        ]),
      ...(audit.total === null || deciding !== null
        ? []
        : [`The total is ${audit.total} of ${audit.money}.`]),
    ].join(" "),
  Picture,
} satisfies Drawing<Town>;
