/** The players' room: a row of screens that fill with chunks, and the uploads that pass overhead. */
import type { Room, Upload } from "../../../protocols/peer-to-peer/pictures.ts";
import {
  along,
  Arrow,
  At,
  Bubble,
  Chip,
  EDGE,
  hueOf,
  Link,
  SCENERY,
  Scenery,
  Timer,
  Token,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Chunk } from "./parts/Chunk.tsx";
import { Cord, UNPLUG } from "./parts/Cord.tsx";
import { Copies, Favors, Uplinks } from "./parts/Counts.tsx";
import { layOut, stockOf, type Layout } from "./parts/layout.ts";
import { Outcome } from "./parts/Outcome.tsx";
import { Served } from "./parts/Served.tsx";
import { Station } from "./parts/Station.tsx";

/** Each arc's inset and height depend on how many desks it spans, so that longer arcs clear shorter ones. */
const ARCS = [
  [0.23, 0.25],
  [0.06, 0.6],
  [-0.1, 0.87],
  [-0.22, 1],
] as const;

/** Returns the arc from one desk to another. An outer arc passes over the regular one. */
function arcOf({ xOf, top, pitch }: Layout, a: number, b: number, isOuter = false) {
  const side = Math.sign(b - a);
  const [margin, rise] = ARCS[Math.abs(b - a) - 1]!;
  const inset = side * pitch * (margin - (isOuter ? 0.2 : 0));
  const from: Point = [xOf(a) + inset, top - 6];
  const to: Point = [xOf(b) - inset, top - 6];
  return { from, to, bend: side * (top - 26) * Math.min(1, rise + (isOuter ? 0.28 : 0)) };
}

interface TransfersProps {
  readonly uploads: readonly Upload[];
  readonly ids: readonly string[];
  readonly layout: Layout;
  readonly time: number;
  /** The chunk that the learner can carry to a player. */
  readonly gift: Upload | undefined;
  /** The middles of the links that can be clicked, which the chunks stay clear of. */
  readonly targets: readonly Point[];
}

/** How far a chunk may slide along its arc to stay clear of another one, in order of preference. */
const DODGES = [0, 0.15, -0.15, 0.3, -0.3, 0.45, -0.45, 0.6, -0.6];

/** Draws each chunk about as far along its arc as its upload has come. */
function Transfers({ uploads, ids, layout, time, gift, targets }: TransfersProps) {
  const { nodeOf } = useEnvironment();
  const size = layout.isWide && !layout.isShort ? 34 : 22;
  const taken = [...targets];
  const isFree = ([x, y]: Point) =>
    taken.every((it) => Math.max(Math.abs(it[0] - x), Math.abs(it[1] - y)) > size);
  const transfers = uploads.map((upload) => {
    const { from, to, chunk, isSent } = upload;
    const [a, b] = [ids.indexOf(from), ids.indexOf(to)];
    const isTrade = uploads.some((other) => other.from === to && other.to === from);
    const arc = arcOf(layout, a, b, isTrade && a > b);
    const timer = nodeOf(from)?.timers.find(({ label }) => label === "upload");
    const done = isSent || !timer ? 1 : Math.min(1, (time - timer.set) / (timer.due - timer.set));
    // A link's button fills a short arc, so the chunk then waits at the arrow's tail.
    const tail: Point = [arc.from[0] - 0.3 * size * Math.sign(b - a), arc.from[1] - 0.4 * size];
    const place = DODGES.map((dodge) => 0.2 + 0.55 * done + dodge)
      .filter((t) => t > 0.1 && t < 0.9)
      .map((t) => along(arc.from, arc.to, t, arc.bend))
      .concat(targets.length > 0 ? [tail] : [])
      .find(isFree);
    if (place) taken.push(place);
    return { key: `${from} ${to} ${chunk}`, arc, chunk, place, isGift: upload === gift };
  });
  return (
    <g pointerEvents="none">
      {transfers.map(({ key, arc, chunk }) => (
        <Arrow key={key} {...arc} hue={hueOf(chunk)} width={size / 7} />
      ))}
      {transfers.map(
        ({ key, chunk, place, isGift }) =>
          place && (
            <At key={key} x={place[0]} y={place[1]}>
              <g pointerEvents={isGift ? "auto" : undefined}>
                <Token
                  choices={isGift ? ids : []}
                  x={-size}
                  y={-0.8 * size}
                  width={2 * size}
                  height={1.6 * size}
                >
                  <Chunk number={chunk} size={size} />
                </Token>
              </g>
            </At>
          ),
      )}
    </g>
  );
}

/** The time per upload, in µs, with each option of the first question in `final-challenge.md`. */
const UPLOAD_TIMES = [1_200_000, 700_000, 450_000];
/** What a player asks for with each option of the third question in `final-challenge.md`. */
const REQUESTS = ["Chunks in order, please!", "The rarest chunk, please!"];

function Picture({ facts: room, width, height, time, deciding }: PictureProps<Room>) {
  const { actionOn, dialFor, isCut, isCutEitherWay, isPlanning, plan, you } = useEnvironment();
  const { desks, ledger, focus, kickoff } = room;
  const layout = layOut(width, height, desks.length);
  const { isShort, isWide, floor } = layout;
  const followed = ledger?.owner ?? you;
  const uploads = room.uploads.filter(
    ({ from, to }) => !isCut(from, to) && (!followed || [from, to].includes(followed)),
  );
  const gift = uploads.find(({ to, chunk }) => to === you && stockOf(room, chunk).copies === 0);
  // On a phone, the buttons of all the lab's links would overlap, so it offers only those between adjacent desks.
  const maxSpan = kickoff === null && !isWide ? 1 : desks.length;
  const links = desks.flatMap(({ id: a }, i) =>
    desks.flatMap(({ id: b }, j) =>
      i < j &&
      (isCutEitherWay(a, b) ||
        (j - i <= maxSpan &&
          (!followed || [a, b].includes(followed)) &&
          actionOn({ type: "link", from: a, to: b })))
        ? [{ a, b, ...arcOf(layout, i, j) }]
        : [],
    ),
  );
  // In an exercise, an upload's arrow takes the place of its link's line, and the link's button goes on top of it.
  const isBusy = ({ a, b }: { readonly a: string; readonly b: string }) =>
    Boolean(followed) &&
    uploads.some(({ from, to }) => [a, b].includes(from) && [a, b].includes(to));
  const unplugged = dialFor(UNPLUG)?.value ?? 0;
  const left = kickoff === null ? Infinity : Math.ceil((kickoff - time) / 1e6);
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sky }} />
      {!isShort && (
        <path
          d={`M0 ${floor} H${width} V${height - 12} q0 12 -12 12 H12 q-12 0 -12 -12 Z`}
          style={{ fill: SCENERY.sand }}
        />
      )}
      <Scenery y={layout.desk} width={width} height={floor - layout.desk} fill={SCENERY.wall} />
      <rect
        x={1}
        y={layout.desk}
        width={width - 2}
        height={isShort ? 8 : 14}
        rx={4}
        strokeWidth={1.5}
        style={{ fill: SCENERY.wood, stroke: EDGE }}
      />
      {links
        .filter((link) => !isBusy(link))
        .map((link) => (
          <Link key={link.a + link.b} {...link} />
        ))}
      {focus === "bill" && (
        <Chip
          x={10}
          y={22}
          anchor="start"
          text={
            isPlanning
              ? `Server uploads: up to ${Math.floor(unplugged / UPLOAD_TIMES[plan?.[0] ?? 0]!)}`
              : `Server uploads this round: ${desks[0]!.sent}`
          }
          hue="orange"
          size={isWide ? 17 : 13}
        />
      )}
      {(focus === "uplinks" || focus === "bill") && !isShort && kickoff !== null && (
        <At x={width - (isWide ? 52 : 36)} y={isWide ? 34 : 14}>
          <Timer
            {...(!isWide && { x: 20, y: 28 })}
            left={1 - time / kickoff}
            size={isWide ? 42 : 24}
          />
          <Chip
            y={isWide ? 38 : 0}
            text={left > 0 ? `${left} s left` : "Time!"}
            size={isWide ? 16 : 13}
            hue="orange"
          />
        </At>
      )}
      {!isShort && desks[0]!.isDown && room.served.length > 0 && (
        <Served room={room} layout={layout} />
      )}
      {desks.map((desk, i) => (
        <Station key={desk.id} {...{ room, desk, layout }} x={layout.xOf(i)} isLate={left <= 0} />
      ))}
      <Transfers
        uploads={uploads}
        ids={desks.map(({ id }) => id)}
        layout={layout}
        time={time}
        gift={gift}
        targets={followed ? links.map(({ from, to, bend }) => along(from, to, 0.5, bend)) : []}
      />
      {kickoff !== null && (focus !== "bill" || isWide) && !ledger && (
        <Outcome room={room} layout={layout} isLate={focus === "uplinks" && left <= 0} />
      )}
      {links.filter(isBusy).map((link) => (
        <Link key={link.a + link.b} {...link} isBare />
      ))}
      {!isShort && focus === "uplinks" && <Uplinks room={room} layout={layout} />}
      {isPlanning && uploads.length === 0 && desks[0]!.sent === 0 && (
        <Bubble
          x={layout.xOf(2)}
          y={layout.top - 4}
          text={REQUESTS[plan?.[2] ?? 0]!}
          size={isWide ? 20 : 13}
        />
      )}
      {isPlanning && kickoff !== null && <Cord layout={layout} kickoff={kickoff} />}
      {!isShort && !isPlanning && (focus === "copies" || focus === "bill") && (
        <Copies room={room} layout={layout} />
      )}
      {!isShort && ledger && (
        <Favors room={room} layout={layout} ledger={ledger} isDeciding={deciding !== null} />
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
    facts.desks
      .map(({ id, chunks, isDown }) =>
        isDown ? `${id} is down.` : `${id} has ${chunks.join(", ") || "nothing"}.`,
      )
      .concat(
        facts.ledger
          ? [
              `Offers by ${facts.ledger.owner}: ${facts.ledger.count}.`,
              `Gifts came from ${facts.ledger.givers.join(", ") || "no one"}.`,
            ]
          : [],
      )
      .join(" "),
  Picture,
} satisfies Drawing<Room>;
