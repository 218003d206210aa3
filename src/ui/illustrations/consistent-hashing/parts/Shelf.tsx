import type { Kitchen, Server } from "../../../../protocols/consistent-hashing/kitchen.ts";
import {
  At,
  Chip,
  color,
  EDGE,
  Explained,
  hueOf,
  SCENERY,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";
import { Food } from "./Food.tsx";
import { CAPACITY, capacityOf, GOAL, isOverloaded } from "./Props.tsx";
import { gridFor, ROW } from "./shelving.ts";

interface ShelfProps {
  readonly server: Server;
  readonly facts: Kitchen;
  readonly width: number;
  readonly height: number;
  /** Whether to draw the empty slots. */
  readonly showsSlots: boolean;
  /** Whether the learner can't know what's on it. */
  readonly isHidden: boolean;
}

/** Draws what a server has on its disk. Too many keys to draw become a bar, with a line at the limit. */
export function Shelf({ server, facts, width, height, showsSlots, isHidden }: ShelfProps) {
  const { isChallenge, isForChild, nodeOf } = useEnvironment();
  const isDown = nodeOf(server.id)?.status === "crashed";
  const hue = isDown ? "gray" : hueOf(server.epoch);
  const isGone = server.hasLeft && server.count === 0;
  // A bar can't show that its keys were already sent, so counting them would count them twice.
  const isLeaving = server.hasLeft && !isGone && !facts.keys[0]?.emblem;
  const arrivals = facts.keys.filter(({ moved, node }) => moved && node === server.id);
  const gained = arrivals.filter(({ open }) => !open).length;
  const isWide = width > 150;
  const items = server.shelf;
  // Sent copies are counted separately, because their new owner may be counting them too.
  const sent = isWide ? items.filter(({ isSent }) => isSent).length : 0;
  const tally = sent > 0 ? `${server.count - sent} (+${sent} sent)` : server.count;
  const hasSlots = showsSlots && !!facts.keys[0]?.emblem;
  const hasLimit = facts.topic === "limit";
  const isFull = hasSlots && !hasLimit && server.count - sent === CAPACITY;
  const isOver = !server.hasLeft && isOverloaded(server, facts, isChallenge);
  // In the final challenge, a cracked shelf sags into the labels below it, and its own arrivals are what matter.
  const isBystander =
    isChallenge && !isOver && facts.servers.some((one) => isOverloaded(one, facts, true));
  const board = height - 10;
  const slots = hasLimit ? GOAL : CAPACITY;
  const margin = isWide ? 4 : 1;
  // A narrow shelf stacks its recipes in rows, so that they can be larger.
  const grid = gridFor(
    Math.max(hasSlots ? slots : ROW, items.length),
    width - 2 * margin,
    board - 21,
  );
  const isStacked = !isWide && !!facts.keys[0]?.emblem;
  const rows =
    hasSlots && !isGone ? grid.rows : Math.max(1, Math.ceil(items.length / grid.columns));
  // The label stays close to its own shelf, so that it can't be read as a caption for the one above.
  const labelY = isStacked
    ? board - rows * grid.size - 13
    : Math.max(10, board - (isWide ? 40 : 33));
  const columns = isWide ? Math.max(CAPACITY, items.length) : grid.columns;
  const size = isWide ? Math.min((width - 2 * margin) / columns, board - labelY - 12) : grid.size;
  const pitch = isWide ? size : (width - 2 * margin) / columns;
  const isCracked = isOver && items.length > 0 && !isHidden;
  const sag = isWide ? 13 : 7;
  const xOf = (i: number) => margin + pitch * ((i % columns) + 0.5);
  const dropAt = (x: number) => (isCracked ? sag * (1 - Math.abs((2 * x) / width - 1)) : 0);
  const lengthOf = (count: number) => Math.min(width, (width * count) / (0.7 * facts.keys.length));
  return (
    <>
      <path
        d={
          isCracked
            ? `M0 ${board} l${width / 2 - 1} ${sag} l-5 3 l2 4 L0 ${board + 6} Z M${width} ${board} l${2 - width / 2} ${sag} l5 3 l-2 4 L${width} ${board + 6} Z`
            : `M0 ${board} h${width} v6 H0 Z`
        }
        strokeWidth={1.5}
        style={{ fill: isCracked ? color("bad") : SCENERY.wood, stroke: EDGE }}
      />
      <Chip
        y={labelY}
        anchor="start"
        text={
          isGone || isLeaving
            ? `${server.id} ${isGone ? "left" : "leaves"}`
            : `${server.id}${isWide ? " has" : ":"} ${isHidden ? "?" : tally}`
        }
        hue={hue}
        look={isGone || isLeaving ? "open" : "solid"}
        size={13}
      />
      {!isHidden && isWide && (isDown || isOver || isFull) && (
        <Text
          x={width}
          y={labelY}
          anchor="end"
          text={isDown ? "offline" : isOver ? "overloaded" : "full"}
          hue={isDown || isOver ? "bad" : "gray"}
          size={13}
        />
      )}
      {hasSlots &&
        isWide &&
        !isHidden &&
        !isForChild &&
        !isBystander &&
        sent === 0 &&
        gained > 0 && (
          <Text
            x={80}
            y={labelY}
            anchor="start"
            text={`${gained} new`}
            hue={hue}
            size={15}
            weight={800}
          />
        )}
      {hasSlots &&
        !isGone &&
        !isCracked &&
        Array.from({ length: slots }, (_, i) => (
          <rect
            key={i}
            x={xOf(i) - pitch / 2 + 1}
            y={board - size * (Math.floor(i / columns) + 1) - 1}
            width={pitch - 2}
            height={size - 1}
            rx={size / 6}
            style={{ fill: tint(hue, isWide ? 0.14 : 0.25) }}
          />
        ))}
      {hasLimit && hasSlots && isWide && !isGone && (
        <Explained as={`Limit: at most ${GOAL} recipes once B retires`}>
          <path
            d={`M${4 + size * GOAL} ${board} v${-size - 4}`}
            strokeWidth={3}
            style={{ stroke: color("ink") }}
          />
        </Explained>
      )}
      {!isHidden &&
        items.map(({ emblem, isSent }, i) => (
          <Explained key={emblem} as={isSent && "Sent key: the old owner has sent a copy of it"}>
            <At
              x={xOf(i)}
              rotate={isCracked ? 25 * Math.sign(width / 2 - xOf(i)) : 0}
              y={board - size * (Math.floor(i / columns) + 0.5) - 1 + dropAt(xOf(i))}
              opacity={isSent || isDown ? 0.4 : 1}
            >
              {arrivals.some((dish) => dish.emblem === emblem) && (
                <circle
                  r={0.48 * size}
                  strokeWidth={1.5}
                  style={{ fill: tint(hue, 0.35), stroke: color(hue) }}
                />
              )}
              <Food name={emblem} size={(isWide ? 0.88 : 1) * size} />
            </At>
          </Explained>
        ))}
      {!facts.keys[0]?.emblem && server.count > 0 && !isLeaving && (
        <>
          <rect
            y={board - 20}
            width={lengthOf(server.count)}
            height={19}
            rx={3}
            style={{ fill: color(hue) }}
          />
          <Explained
            as="Limit: a server whose bar passes this line is overloaded"
            forChild="Red line: more books than this is too many"
          >
            <path
              d={`M${lengthOf(capacityOf(facts))} ${board} v-24`}
              strokeWidth={2.5}
              style={{ stroke: color("bad") }}
            />
          </Explained>
          {isWide && (
            <Text
              x={lengthOf(capacityOf(facts)) + 18}
              anchor="end"
              y={board - 33}
              text={`max ${capacityOf(facts)}`}
              size={13}
            />
          )}
        </>
      )}
    </>
  );
}
