/** The noon crowd. A reader stands at the kitchen while it queries, and by the chalkboard while it's told to wait. */
import type { Crowd } from "../../../protocols/caching/metrics.ts";
import {
  along,
  At,
  Bubble,
  Chip,
  color,
  Explained,
  Handle,
  Person,
  shareLeft,
  SURFACE,
  Text,
  Timer,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Signs, TtlBar } from "./parts/Plan.tsx";
import { Chalkboard, Dish, Flame, Hall, Kitchen, Slip, Ticket } from "./parts/Props.tsx";
import { Rope } from "./parts/Rope.tsx";

const MOODS = { hall: "happy", board: "neutral", kitchen: "worried" } as const;
const SHIRTS = { board: "blue", kitchen: "purple" } as const;
/** With more readers than this at the kitchen, it's drawn as swamped. */
const SWAMPED = 20;
const MOST_SLIPS = 100;
/** The one reader who queries for everyone is drawn this many times as large as the others. */
const HERO = 2.2;
/** Readers who haven't missed fade away as others start to wait, and they're gone once this many are waiting. */
const FADED = 30;

const inHall = (places: Crowd["places"]): number => places.filter((one) => one === "hall").length;

function Picture({ facts, width, height, time, messages }: PictureProps<Crowd>) {
  const { places, copy, menu, queries, served } = facts;
  const { nodeOf, dialFor, isForChild, isChallenge, isPlanning } = useEnvironment();
  const timer = nodeOf("cache")?.timers[0];
  const hasRope = dialFor("set servers") !== null;
  const isTall = height > 300;
  const box = isTall
    ? { y: 12, width: 0.38 * width, height: 0.36 * height }
    : { y: 6, width: Math.max(92, 0.22 * width), height: height - 36 };
  const margin = isTall ? 0.03 * width : 4;
  const floor = isTall
    ? { x: margin, y: box.height + 52, width: width - 2 * margin }
    : { x: box.width + 12, y: 12, width: width - 2 * box.width - 24 };
  // The plan's signs get a row of their own, in front of the crowd.
  const signs = width > 500 ? 82 : 62;
  const depth = height - floor.y - (hasRope ? 30 : isPlanning ? signs : 8);
  /** Returns how far a crowd reaches across the floor. A small one gets more room for each reader. */
  const edgeOf = (count: number) => 0.97 * floor.width * Math.sqrt((count + 2) / 102);
  const size = Math.min((floor.width / 13) * Math.sqrt(100 / places.length), depth / 6);
  /** Returns how wide the mob at one place is. */
  const spanOf = (place: keyof typeof SHIRTS): number => {
    const columns = Math.ceil(places.filter((one) => one === place).length / 6);
    return columns && size * (0.85 + 0.66 * columns);
  };
  const hasHero =
    isTall && places.includes("board") && places.filter((one) => one === "kitchen").length === 1;
  const spans = { board: spanOf("board"), kitchen: hasHero ? HERO * size : spanOf("kitchen") };
  const squeeze = Math.max(0, 1 - (spans.board + spans.kitchen) / floor.width);
  const counts = { hall: 0, board: 0, kitchen: 0 };
  const lines = [0, 1, 2, 3, 4].map((row) => places.filter((_, k) => k % 5 === row));
  const longest = Math.max(1, ...lines.map(inHall));
  const heads = places.map((place, i) => {
    const n = counts[place]++;
    if (hasHero && place === "kitchen")
      return {
        place,
        x: floor.x + floor.width - spans.kitchen / 2,
        y: floor.y + 0.6 * HERO * size,
      };
    // A mob is packed into columns from its own side, and everyone else makes room.
    const column = size * (0.6 + 0.66 * Math.floor(n / 6) + 0.3 * (n % 2));
    // The readers who stay in the hall gather in the middle of their row, and every row has the same spacing.
    const line = lines[i % 5]!;
    const rank = inHall(line.slice(0, Math.floor(i / 5))) + (longest - inHall(line) + 1) / 2;
    const seat = (i % 5) + 5 * ((rank * lines[0]!.length) / longest - 0.5);
    const x = {
      hall: spans.board + (edgeOf(places.length) * squeeze * (seat + 3)) / (places.length + 7),
      board: column,
      kitchen: floor.width - column,
    }[place];
    const row = ((place === "hall" ? ((2 * i) % 5) + 0.5 : n % 6) + 0.5) / 6;
    return { place, x: floor.x + x, y: floor.y + depth * row };
  });
  const hits = messages.flatMap(({ id, from, to, fate, value, progress }) => {
    const head = heads[Number(to.slice(1)) - 1];
    if (!isTall || from !== "cache" || fate !== "flying" || !value || !head) return [];
    const [x, y] = along([margin + box.width / 2, box.y + box.height], [head.x, head.y], progress);
    return { id, value, x, y };
  });
  const ropeAt = (count: number) => [floor.x + edgeOf(count), floor.y + depth / 2] as const;
  const reader = isForChild ? "kid" : "web server";
  const isSwamped = counts.kitchen > SWAMPED;
  const holder = hasHero && heads.find(({ place }) => place === "kitchen");
  const isStory = isTall && !isChallenge && !hasRope;
  const waited = isStory ? served.filter(Boolean).length : 0;
  const answered = isStory && isSwamped ? queries - counts.kitchen : 0;
  const bystanders = isStory && hasHero ? Math.max(0, 1 - counts.board / FADED) : 1;
  const dish = Math.min(0.4 * box.width, 0.55 * box.height);
  const label = {
    y: box.y + box.height + (isTall ? 19 : 14),
    size: isTall && width > 500 ? 20 : 14,
  };
  return (
    <>
      <Hall width={width} height={height} floor={isTall ? box.height + 22 : 14} />
      <Chalkboard x={margin} {...box} isDown={false} alarm={copy ? undefined : "warning"}>
        {copy ? (
          <Dish dish={copy} size={dish} x={-0.35 * dish} y={8} />
        ) : (
          <Text y={8} text={isForChild || isChallenge ? "empty" : "expired"} size={label.size} />
        )}
        {copy && timer && (
          <Explained
            as="Time to live (TTL): how long until this copy expires"
            forChild="Timer: how long until the chalk fades"
          >
            <Timer x={0.7 * dish} y={10} size={0.5 * dish} left={shareLeft(timer, time)} />
          </Explained>
        )}
      </Chalkboard>
      <Kitchen
        x={width - margin - box.width}
        {...box}
        isDown={false}
        mood={isSwamped ? "sad" : queries > 1 ? "worried" : "happy"}
      >
        <Dish dish={menu} size={dish} x={-0.18 * box.width} y={8} />
        {Array.from({ length: Math.min(MOST_SLIPS, queries) }, (_, i) => (
          <At
            key={i}
            x={box.width * (0.06 * (i % 9) - 0.41)}
            y={box.height / 2 - 9 - dish * (0.17 + 0.095 * Math.floor(i / 9))}
            rotate={((i * 37) % 50) - 25}
          >
            <Slip size={0.33 * dish} />
          </At>
        ))}
        {isSwamped && <Flame x={0.08 * box.width} y={4} size={0.6 * dish} />}
      </Kitchen>
      {isSwamped && isTall && width > 500 && (
        <Bubble
          x={width - margin - box.width - 2}
          y={box.height / 2}
          side="left"
          text={counts.kitchen > 3 * SWAMPED ? `It’s STILL\n${menu}!` : `It’s ${menu}!`}
          size={20}
        />
      )}
      {waited > 0 && width > 500 && (
        <Bubble
          x={width - margin - box.width - 2}
          y={box.height / 2}
          side="left"
          text={"That was\neasy!"}
          size={20}
        />
      )}
      {(["board", "kitchen"] as const).map(
        (place) =>
          counts[place] > 1 && (
            <Explained
              key={place}
              as={
                place === "board"
                  ? "Waiting: these readers missed and were told to wait"
                  : "Querying: these readers missed and went to the database"
              }
            >
              <rect
                x={floor.x + (place === "board" ? 0 : floor.width - spans.kitchen)}
                y={floor.y - 3}
                width={spans[place]}
                height={depth + 6}
                rx={10}
                strokeWidth={2}
                style={{ fill: tint(SHIRTS[place], 0.12), stroke: color(SHIRTS[place]) }}
              />
            </Explained>
          ),
      )}
      {heads.map(({ place, x, y }, i) => (
        <g key={i} opacity={place === "hall" ? bystanders : 1}>
          <Person
            x={x}
            y={y}
            look={i}
            shirt={
              place !== "hall" ? SHIRTS[place] : isStory && served[i] ? SHIRTS.board : undefined
            }
            size={hasHero && place === "kitchen" ? HERO * size : size}
            mood={counts.board > 0 && place === "kitchen" ? "neutral" : MOODS[place]}
          />
        </g>
      ))}
      {hits.map(({ id, value, x, y }, i) => {
        // A hit that would overlap an earlier one stays hidden until they part.
        if (hits.slice(0, i).some((one) => Math.hypot(one.x - x, one.y - y) < 1.15 * size))
          return null;
        return (
          <Explained key={id} as="Hit: the cache’s copy, on its way to a reader">
            <At x={x} y={y}>
              <circle
                r={0.55 * size}
                strokeWidth={2.5}
                style={{ fill: SURFACE, stroke: color("good") }}
              />
              <Dish dish={value} size={0.8 * size} />
            </At>
          </Explained>
        );
      })}
      {holder && (
        <At x={holder.x} y={holder.y + 0.62 * HERO * size + 8} scale={width > 500 ? 1.5 : 1}>
          <Ticket />
        </At>
      )}
      {counts.board === 0 && waited + answered > 0 && (
        <Chip
          x={margin}
          anchor="start"
          {...label}
          text={
            waited === 0
              ? `${answered} answered so far`
              : `${waited} waited, then ${isForChild ? "read it" : "got a hit"}`
          }
          hue={waited === 0 ? "gray" : SHIRTS.board}
        />
      )}
      {counts.board > 0 && (
        <Chip
          x={margin + box.width / 2}
          {...label}
          text={`${counts.board} waiting`}
          hue={SHIRTS.board}
        />
      )}
      {/* The toy shows each run's count next to its title. */}
      {!hasRope && (
        <Chip
          x={width - margin}
          anchor="end"
          {...label}
          text={`${queries} ${queries === 1 ? "query" : "queries"}${isTall ? " sent" : ""}`}
          hue={queries > (isChallenge ? SWAMPED : 1) ? "bad" : "good"}
          look="solid"
        />
      )}
      <At x={margin + 12} y={box.y + box.height - label.size - 6}>
        <TtlBar width={box.width - 32} size={width > 500 ? 17 : 13} />
      </At>
      {isPlanning && <Signs facts={facts} width={width} y={height - signs / 2} />}
      {hasRope && (
        <>
          <Rope x={ropeAt(places.length)[0]} y={floor.y} depth={depth} />
          <Chip
            x={width / 2}
            y={label.y}
            text={`${places.length} ${reader}${places.length === 1 ? "" : "s"}`}
          />
          <Handle setting="set servers" at={ropeAt} isBare />
        </>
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
  describe: ({ facts }) => `Queries from the crowd: ${facts.queries}.`,
  Picture,
} satisfies Drawing<Crowd>;
