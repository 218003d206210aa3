/** What stands on each shore: a leader's building, and a traveler's plane ticket. */
import type { Flight, Ocean, Site } from "../../../../protocols/multi-leader/illustrations.ts";
import {
  Arrow,
  At,
  Chip,
  Clickable,
  color,
  Crown,
  EDGE,
  Emblem,
  Explained,
  hueOf,
  Mark,
  SCENERY,
  shade,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Hue,
} from "../../kit/index.ts";
import { Card, formatTime } from "./Card.tsx";

/** How far a building reaches from its origin. */
export const BUILDING = { side: 62, bottom: 44 };

interface BuildingProps {
  readonly site: Site;
  readonly rule: Ocean["rule"];
  readonly hue: Hue;
  readonly time: number;
  readonly isHidden: boolean;
  readonly isLab?: boolean;
  readonly isSingle?: boolean | undefined;
}

/** Returns whether a leader lists its last two writes. Under the other rules, their order doesn't matter. */
export const hasArrivals = ({ row, got }: Site, rule: Ocean["rule"]): boolean =>
  rule === "overwrite" && got.length > 1 && row.length < 2;

/** Draws a leader with the versions that it holds. Under it are the last two writes that it got, in order. */
export function Building({ site, rule, hue, time, isHidden, isLab, isSingle }: BuildingProps) {
  const { id, row, got } = site;
  const { nodeOf, you, isForChild, isChallenge } = useEnvironment();
  const node = nodeOf(id);
  const clock = node?.clock;
  const isDown = node?.status === "crashed";
  // Three siblings have room for only their names.
  const isList = row.length > 2;
  const cards = isHidden ? [] : row.slice(0, isList ? 3 : 2);
  const hasClock = rule === "timestamps" && clock !== undefined && !isForChild;
  // The lab also has a row y, which may already hold a plan, and the final challenge has a plan of its own.
  const emptyText = (isLab && !isForChild) || isChallenge ? "no trip yet" : "no plan yet";
  const isHome = rule === "home" && id === "n1";
  const role = isSingle ? (isHome ? "leader" : "follower") : isHome ? "home" : "leader";
  const note = you === id ? " (you)" : isForChild ? (isHome ? " (boss)" : "") : ` (${role})`;
  const isBurning = isDown && !isLab && row.length === 0 && got.length > 0;
  return (
    <>
      <Clickable subject={{ type: "node", id }} x={-65} y={-70} width={130} height={118}>
        <g strokeWidth={1.3} style={{ stroke: EDGE }}>
          <rect
            x={-62}
            y={-44}
            width={124}
            height={88}
            rx={3}
            style={{ fill: isDown ? SCENERY.stone : SCENERY.wall }}
          />
          {!isForChild && (
            <path
              d="M-56 -64 v-7 h14 v7 M44 -64 v-10 m-5 -2 q5 5 10 0"
              style={{ fill: SCENERY.metal }}
            />
          )}
          <path
            d={isForChild ? "M-65 -43 L-46 -68 H46 L65 -43 Z" : "M-63 -43 V-64 H63 V-43 Z"}
            style={{ fill: shade(isDown ? "gray" : hue) }}
          />
        </g>
        {!isForChild && role !== "follower" && <Crown y={-69} size={22} isGray={isDown} />}
        <Text
          x={hasClock ? -31 : 0}
          y={-54}
          text={hasClock ? id : id + note}
          fill={SURFACE}
          weight={800}
        />
        {hasClock && (
          <Explained as="Clock: the time right now, according to this leader">
            <rect
              x={isLab ? 2 : 14}
              y={-61.5}
              width={isLab ? 58 : 45}
              height={16}
              rx={4}
              style={{ fill: SURFACE }}
            />
            <Text
              x={isLab ? 31 : 36.5}
              y={-54}
              text={formatTime(clock.local + ((time - clock.since) * clock.rate) / 1e6)}
              size={13}
            />
            {!isLab && <Emblem name="alarm-clock" x={1} y={-55} size={18} />}
          </Explained>
        )}
        {isBurning &&
          [-38, 38, 0].map((x) => {
            const size = (x ? 54 : 76) + 7 * Math.sin(time / 25_000 + x);
            return <Emblem key={x} name="fire" x={x} y={42 - size / 2} size={size} />;
          })}
        {cards.length === 0 && !isBurning && (
          <Text text={isHidden ? "?" : emptyText} hue="gray" size={isHidden ? 30 : 13} />
        )}
        {cards.map((card, i) => (
          <At
            key={card.value + card.by}
            {...(isList ? { y: 27 * (i - 1) } : { x: 60 * (i - (cards.length - 1) / 2) })}
            opacity={isDown ? 0.55 : 1}
          >
            {isList ? (
              <Chip text={`${card.value} (${card.by})`} width={112} hue={hueOf(card.value)} />
            ) : (
              <Card card={card} rule={rule} isLab={isLab} />
            )}
          </At>
        ))}
        {isDown && <Mark kind="cross" x={56} y={-72} size={16} />}
      </Clickable>
      {hasArrivals(site, rule) && !isHidden && (
        <At y={59}>
          <rect
            x={-62}
            y={-15}
            width={124}
            height={30}
            rx={3}
            strokeWidth={1.3}
            style={{ fill: SCENERY.wall, stroke: EDGE }}
          />
          <Explained
            as="Arrival order: the second write overwrote the first"
            forChild="Crossed out: the idea that was here before"
          >
            <Arrow from={[-6, 0]} to={[6, 0]} hue="ink" width={1.2} />
            {got.slice(-2).map(({ value, isKept }, i) => (
              <Chip
                key={i}
                x={i ? 9 : -9}
                anchor={i ? "start" : "end"}
                text={value}
                size={13}
                hue={hueOf(value)}
                look={isKept ? "soft" : "gone"}
              />
            ))}
          </Explained>
        </At>
      )}
    </>
  );
}

const STAMPS = {
  kept: null,
  contested: { text: "write kept", hue: "good" },
  replaced: { text: "replaced", hue: "gray" },
  lost: { text: "write lost", hue: "bad" },
} as const;

const MEANINGS: Partial<Record<Flight["fate"], `${string}: ${string}`>> = {
  contested: "Write kept: this write is one of two siblings, so someone can still choose it",
  replaced: "Replaced: a leader saw this write before it accepted a newer one, so nothing was lost",
  lost: "Write lost: a leader said “done,” but it doesn’t have this write",
};

/** Draws a plane ticket, or a child's suitcase, 76 units wide. */
export function Ticket({ flight: { value, fate } }: { readonly flight: Flight }) {
  const { isForChild } = useEnvironment();
  const hue = fate === "lost" ? "bad" : hueOf(value);
  const stamp = STAMPS[fate];
  return (
    <>
      <path
        d="M-38 -19 H38 v14 a5 5 0 0 0 0 10 v14 H-38 v-14 a5 5 0 0 0 0 -10 Z"
        strokeWidth={1.5}
        style={{ fill: tint(hue, 0.14), stroke: color(hue) }}
      />
      <Emblem name={isForChild ? "luggage" : "airplane-departure"} x={-20} size={22} />
      <Text
        x={13}
        text={isForChild ? value : `${value}\n$400`}
        size={13}
        isStruck={fate === "lost"}
      />
      {stamp && (
        <Explained as={MEANINGS[fate] ?? false}>
          <Chip y={29} {...stamp} look="solid" size={13} />
        </Explained>
      )}
    </>
  );
}
