/** The kitchen's wall, its plates, and its chefs. */
import type { Kitchen, Server } from "../../../../protocols/consistent-hashing/kitchen.ts";
import {
  At,
  Chip,
  Clickable,
  color,
  EDGE,
  Explained,
  Head,
  hueOf,
  Mark,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Hue,
} from "../../kit/index.ts";
import { Food } from "./Food.tsx";

type Stock = Pick<Kitchen, "keys" | "servers" | "headline">;

/** How many recipes fit on a shelf. */
export const CAPACITY = 9;
/** The most recipes per shelf that `final-challenge.md` allows once a server has retired. */
export const GOAL = 6;
/** With too many keys to draw as recipes, a server is overloaded above this many times its fair share. */
const OVERLOAD = 1.25;

const fairShare = ({ keys, servers }: Stock) =>
  keys.length / (servers.filter(({ isMember }) => isMember).length || 1);
/** Returns the most keys that a server can hold without being overloaded. */
export const capacityOf = (facts: Stock) =>
  facts.keys[0]?.emblem ? CAPACITY : Math.ceil(OVERLOAD * fairShare(facts));
export function isOverloaded({ count }: Server, facts: Stock, isChallenge = false) {
  if (isChallenge && facts.servers.some(({ hasLeft }) => hasLeft)) return count > GOAL;
  return count > capacityOf(facts);
}
export const hueIn = ({ servers }: Stock, id: string): Hue => {
  const server = servers.find((one) => one.id === id);
  return server ? hueOf(server.epoch) : "gray";
};

/** Returns a chef's look. The first two looks are Alice's and Bob's. */
export const lookOf = (epoch: number) => [3, 4, 5, 6, 2, 7, 2, 3][epoch - 1] ?? 2;

/** Draws the kitchen's wall. */
export function Wall({ width, height }: { readonly width: number; readonly height: number }) {
  return <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />;
}

/** Draws a recipe on a plate, or on a child's book, whose rim has its server's color. The rim is dashed while no one serves it. */
export function Plate({
  dish,
  hue,
  size,
}: {
  readonly dish: Pick<Kitchen["keys"][number], "emblem" | "open" | "moved">;
  readonly hue: Hue;
  readonly size: number;
}) {
  const { isForChild } = useEnvironment();
  const across = isForChild ? 0.84 * size : size;
  return (
    <Explained
      as={
        dish.open
          ? "Dashed key: it’s changing servers, or its server is down"
          : "Key: a recipe, with a rim in its server’s color"
      }
      forChild={!!dish.open && "Faded book: no one can read it right now"}
    >
      <rect
        x={-across / 2}
        y={-size / 2}
        width={across}
        height={size}
        rx={isForChild ? 2 : size / 2}
        strokeWidth={size / 11}
        strokeDasharray={dish.open ? "3 5" : undefined}
        style={{ fill: dish.moved ? tint(hue, 0.35) : SURFACE, stroke: color(hue) }}
      />
      {isForChild && (
        <rect
          x={-across / 2}
          y={-size / 2}
          width={size / 6}
          height={size}
          style={{ fill: color(hue) }}
        />
      )}
      {dish.emblem && (
        <At x={isForChild ? size / 16 : 0} opacity={dish.open ? 0.5 : 1}>
          <Food name={dish.emblem} size={0.7 * size} />
        </At>
      )}
    </Explained>
  );
}

/** Draws the badge of a key that changed servers, at the corner of a plate of this size. */
export function Moved({
  size,
  isWasted = false,
}: {
  readonly size: number;
  readonly isWasted?: boolean;
}) {
  return (
    <Explained
      as={
        isWasted
          ? "Wasted move: from one old server to another"
          : "Moved: this key had to change servers"
      }
      forChild={
        isWasted ? "Red arrow: it moved, but not to the new friend" : "Arrow: this book had to move"
      }
    >
      <At x={0.32 * size} y={0.32 * size} scale={size / 40}>
        <circle r={9.5} style={{ fill: color(isWasted ? "bad" : "ink"), stroke: SURFACE }} />
        <path
          d="M-5 0 H5 M1 -4 L5 0 L1 4"
          strokeWidth={2.4}
          style={{ fill: "none", stroke: SURFACE }}
        />
      </At>
    </Explained>
  );
}

/** Draws a chef's hat for a head of this size that is centered on the origin. */
export function Hat({
  hue,
  size,
  isSolid = false,
  letter,
}: {
  readonly hue: Hue;
  readonly size: number;
  readonly isSolid?: boolean;
  /** The server to name on the hat. A child's animals have names that are too long for it. */
  readonly letter?: string | undefined;
}) {
  const { isForChild } = useEnvironment();
  return (
    <>
      <path
        transform={`scale(${size / 40})`}
        d="M-13 -12 V-21 a8 8 0 1 1 5 -13 a10 9 0 0 1 16 0 a8 8 0 1 1 5 13 V-12 Z"
        strokeWidth={2}
        style={{ fill: isSolid ? color(hue) : tint(hue, 0.45), stroke: EDGE }}
      />
      {letter && !isForChild && (
        <Text y={-0.64 * size} text={letter} size={Math.max(size > 26 ? 15 : 13, 0.44 * size)} />
      )}
    </>
  );
}

/** Returns the mood of a chef who is awake. No one grins at a full shelf or at bad news. */
export function moodOf(server: Server, facts: Stock, isChallenge = false) {
  const isWaiting = facts.keys.some(({ node, open }) => open && node === server.id);
  const isFull = facts.keys[0]?.emblem && server.count >= (isChallenge ? GOAL + 1 : CAPACITY);
  const isReshuffled = facts.keys.filter(({ moved }) => moved).length > 0.7 * facts.keys.length;
  if (isWaiting || isReshuffled || isOverloaded(server, facts, isChallenge)) return "worried";
  return isFull || facts.headline.severity === "bad" ? "neutral" : "happy";
}

/** Draws a server as a chef with a name tag. A spare one is pale, and a crashed one is asleep. */
export function Chef({
  server,
  facts,
  size,
  tag,
  isSeated = false,
}: {
  readonly server: Server;
  readonly facts: Stock;
  readonly size: number;
  readonly tag: string;
  /** Whether the tag includes a position on the ring. */
  readonly isSeated?: boolean;
}) {
  const { nodeOf, isForChild, isChallenge, you } = useEnvironment();
  const { id, isMember, epoch } = server;
  const isDown = nodeOf(id)?.status === "crashed";
  const half = (isSeated && size > 30 ? 0.92 : 0.75) * size;
  const hue = isDown ? "gray" : hueOf(epoch);
  return (
    <Clickable
      subject={{ type: "node", id }}
      x={-half}
      y={-size}
      width={2 * half}
      height={1.75 * size + 15}
    >
      <At opacity={isMember ? 1 : 0.4}>
        <Head
          id={id}
          look={lookOf(epoch)}
          size={size}
          mood={isDown ? "asleep" : moodOf(server, facts, isChallenge)}
        />
        {!isForChild && <Hat hue={hue} size={size} />}
      </At>
      <Explained
        as={
          isSeated &&
          facts.keys.every(({ open }) => !open) &&
          "Server: its name and its position on the ring"
        }
      >
        <Chip
          y={size / 2 + (size > 30 ? 11 : 8)}
          text={you === id ? `${tag} (you)` : tag}
          hue={hue}
          look={isMember ? "solid" : "open"}
          size={size > 30 ? 15 : 13}
        />
      </Explained>
      {isDown && <Mark kind="cross" x={0.6 * size} y={-0.65 * size} size={size > 30 ? 20 : 14} />}
    </Clickable>
  );
}
