/** Two roommates at home, the shopper in the store, and the lists that travel between them. */
import type { Store } from "../../../protocols/vector-clocks/store.ts";
import {
  along,
  Arrow,
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  Emblem,
  Explained,
  Link,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  tint,
  Token,
  useEnvironment,
  type Drawing,
  type Point,
} from "../kit/index.ts";
import { Comparison } from "./parts/Comparison.tsx";
import { Departures } from "./parts/Departures.tsx";
import { Cart, Items, List, Shelves } from "./parts/Groceries.tsx";
import { Latecomer } from "./parts/Latecomer.tsx";
import { Merge } from "./parts/Merge.tsx";
import { CHOICES, Places, useIsSorting } from "./parts/Places.tsx";
import { Race } from "./parts/Race.tsx";
import { dishOf, Remark } from "./parts/Remark.tsx";
import { Restart } from "./parts/Restart.tsx";
import {
  hasEverything,
  hasOldList,
  lacksOf,
  Lists,
  Someone,
  useIsExercise,
} from "./parts/Roommates.tsx";
import { placesOf, routeOf, type Props } from "./parts/store-layout.ts";
import { formatVector, hueFor, signOf } from "./parts/Vectors.tsx";

/** A message that takes this long gets a snail, and one that arrives this soon is compared. Both are in µs. */
const [SLOW, SOON] = [550_000, 450_000];

function Home({ side, ...props }: Props & { readonly side: 1 | 2 }) {
  const { home, ceiling, size, isLarge } = placesOf(props);
  const who = props.facts.roommates[side]!;
  const { isChallenge } = useEnvironment();
  // In final-challenge.md, Quinn's first text has milk, and Rosa's has bread.
  const wish = side === 1 ? "milk" : "bread";
  const xOf = (x: number) => (side === 1 ? x : props.width - x);
  return (
    <>
      <rect
        x={Math.min(xOf(-12), xOf(home))}
        y={-12}
        width={home + 12}
        height={ceiling + 12}
        rx={10}
        strokeWidth={2}
        style={{ fill: tint(who.isDown ? "gray" : hueFor(who.id), 0.13), stroke: EDGE }}
      />
      <rect
        x={Math.min(xOf(-12), xOf(home - 1))}
        y={0.88 * ceiling}
        width={home + 11}
        height={0.12 * ceiling - 1}
        rx={6}
        style={{ fill: SCENERY.wood }}
      />
      <At x={xOf(isLarge ? 58 : 32)} y={size / 2 + (isLarge ? 20 : 10)}>
        <Someone who={who} {...props} />
        <Remark who={who} {...props} />
      </At>
      <At x={xOf(0.74 * home)} y={ceiling / 2 + (who.versions.length > 1 && !isLarge ? 12 : 4)}>
        <Lists who={who} hasRoom={false} {...props} />
        {isChallenge && who.versions.length === 0 && (
          <>
            <At y={-0.3 * size}>
              <Items items={[wish]} size={0.7 * size} width={size} />
            </At>
            <Text y={0.45 * size} text={`wants\n${wish}`} size={isLarge ? 17 : 13} />
          </>
        )}
      </At>
    </>
  );
}

const STRIPES = 18;

/** Draws the store, from its top left corner. The cart holds whatever is on the shopper's lists. */
function Shop(props: Props) {
  const { facts, width, time, deciding } = props;
  const { top, cart, lists, panel, isLarge, isStrip } = placesOf(props);
  const isSorting = useIsSorting();
  const height = props.height - top;
  const who = facts.roommates[0]!;
  const coming = facts.coming && facts.coming.arrives - time < SOON ? facts.coming : null;
  const isExercise = useIsExercise(who);
  // The exercise starts where the scene ended, and the scene's last verdict would only distract.
  const isLeftOver =
    isExercise &&
    facts.latest !== null &&
    signOf(facts.latest.stored.vector, facts.latest.arriving.vector) === ">";
  const latest = deciding === null && !isLeftOver ? facts.latest : null;
  const choice = facts.hasVersions ? (latest ?? coming) : null;
  const lacks = lacksOf(props);
  const { you, isChallenge } = useEnvironment();
  // The exercise starts with everything but the eggs, which is nothing to celebrate yet.
  const isUnfinished = isExercise && !who.versions.some(({ items }) => items.includes("eggs"));
  const hasUnwantedConflict =
    hasOldList(who) ||
    ((isExercise || isChallenge || facts.race !== null) && who.versions.length > 1);
  const stripe = width / STRIPES;
  // A strip has no homes, so the friend who loses an item appears in place of the shelves.
  const robbed = isStrip && facts.roommates.find((one) => dishOf(one, props));
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.wall} />
      <rect y={height - 22} width={width} height={22} style={{ fill: SCENERY.stone }} />
      {Array.from({ length: STRIPES }, (_, i) => (
        <path
          key={i}
          d={`M${i * stripe} 0 h${stripe} v8 q${-stripe / 2} 14 ${-stripe} 0 Z`}
          style={{ fill: i % 2 ? SURFACE : color("green"), stroke: EDGE }}
        />
      ))}
      <At x={isLarge ? 54 : 31} y={height - (isLarge ? 86 : 66)}>
        <Someone who={who} {...props} />
      </At>
      {!isSorting && (
        <At x={cart + 10} y={height - 10} scale={isLarge ? 1 : 0.6}>
          <Cart items={[...new Set(who.versions.flatMap(({ items }) => items))]} />
        </At>
      )}
      <At x={lists} y={height / 2 + 6}>
        <Lists who={who} hasRoom={isLarge} {...props} />
      </At>
      {isSorting && <Places {...props} />}
      {(lacks.length > 0 || hasUnwantedConflict) && (
        <At x={isLarge ? cart : 78} y={isLarge ? 34 : 30}>
          <Chip
            text={lacks.length > 0 ? `No ${lacks.join(" or ")}!` : "Two lists!"}
            hue="bad"
            look="solid"
            size={isLarge ? 18 : 13}
          />
        </At>
      )}
      {!isSorting && !isUnfinished && hasEverything(props, you !== null) && (
        <At x={isLarge ? cart + 10 : 88} y={isLarge ? 36 : 30}>
          <Chip text="Party time!" hue="good" look="solid" size={isLarge ? 18 : 13} />
          {isLarge && who.versions.length === 1 && (
            <Emblem name="party-popper" x={84} y={6} size={46} />
          )}
        </At>
      )}
      {isStrip && who.versions.length > 1 && lacks.length === 0 && !hasUnwantedConflict && (
        <At x={isLarge ? cart : 78} y={isLarge ? 34 : 30}>
          <Chip text="Nothing lost!" hue="good" look="solid" size={isLarge ? 18 : 13} />
        </At>
      )}
      <At x={panel} y={20}>
        {choice ? (
          <Comparison
            choice={choice}
            isDecided={latest !== null}
            isSealed={you !== null}
            width={width - panel - 4}
            height={height - 24}
          />
        ) : who.lost.length > 0 ? (
          <>
            <At x={(robbed ? 0.24 : 0.5) * (width - panel)} y={height / 2 - 12}>
              <At y={-0.16 * height} rotate={-14}>
                <Items items={who.lost} size={0.36 * height} width={110} />
              </At>
              <Emblem name="wastebasket" y={0.14 * height} size={0.5 * height} />
            </At>
            {robbed && (
              <At x={0.72 * (width - panel)} y={height / 2 + 8}>
                <Someone who={robbed} {...props} />
                <Bubble
                  y={isLarge ? -42 : -28}
                  text={`My${isLarge ? " " : "\n"}${dishOf(robbed, props)}!`}
                  size={isLarge ? 15 : 13}
                />
              </At>
            )}
          </>
        ) : facts.merge && facts.hasVersions && deciding === null ? (
          <Merge events={facts.merge} width={width - panel - 4} height={height - 24} />
        ) : (
          <Shelves width={width - panel - 10} height={height - 30} />
        )}
      </At>
    </>
  );
}

/** A road extends past both ends of its route, so that it reaches under the buildings. */
const ROAD_ENDS = [-0.42, 1.42];

const PAIRS = [
  [0, 1],
  [0, 2],
  [1, 2],
] as const;

/** Leaves an arrow on the road behind each list, which shows who has heard from whom. */
function Tracks(props: Props) {
  const indexOf = (id: string) => props.facts.roommates.findIndex((one) => one.id === id);
  const { isLarge } = placesOf(props);
  // An old arrow would make the next list on its road look as if it had already arrived.
  const isBusy = (from: string, to: string) =>
    props.messages.some((one) => one.fate === "flying" && one.from === from && one.to === to);
  return props.messages
    .filter(({ from, to, fate }) => fate === "flying" || (fate === "arrived" && !isBusy(from, to)))
    .map(({ id, from, to, fate, progress }) => {
      const [a, b] = [indexOf(from), indexOf(to)];
      // Arrows in opposite directions each get a track.
      const isTwoWay = props.messages.some((one) => one.from === to && one.to === from);
      const track = isTwoWay ? Math.sign(a - b) * (isLarge ? 8 : 5) : 0;
      const [start, end] = routeOf(props, a, b);
      const low: Point = [start[0], start[1] + track];
      const high: Point = [end[0], end[1] + track];
      return (
        <Arrow
          key={id}
          from={a < b ? low : high}
          to={a < b ? high : low}
          progress={fate === "flying" ? progress : 1}
          isDashed={fate === "flying"}
          hue={hueFor(from)}
          width={isLarge ? 5 : 3}
        />
      );
    });
}

/** Draws the lists in flight. One that overtakes another moves aside. */
function Mail(props: Props) {
  const { roommates, mail, hasVersions } = props.facts;
  const { you, isChallenge, isLab, isForChild } = useEnvironment();
  const hasNotes = placesOf(props).isLarge && you === null && !isChallenge && !isLab && !isForChild;
  const indexOf = (id: string) => roommates.findIndex((one) => one.id === id);
  const flying = props.messages.filter(({ fate }) => fate === "flying");
  return flying.map(({ id, from, to, progress }) => {
    const version = mail.find((one) => one.id === id);
    if (!version) return null;
    const [a, b] = [indexOf(from), indexOf(to)];
    const [x, y] = along(...routeOf(props, a, b), a < b ? progress : 1 - progress);
    const isPassing = flying.some((one) => one.from === from && one.to === to && one.id < id);
    // Lists that cross between the homes travel at different heights.
    const isCrossing = a > 0 && b > 0 && flying.some((one) => one.from === to && one.to === from);
    const offset = isCrossing ? (a < b ? -22 : 34) : 0;
    const outward = Math.sign(x - props.width / 2);
    // Every send is an event, so the sender's own copy of a slow list can have a higher entry by now.
    const isEarlier =
      hasVersions &&
      version.duration >= SLOW &&
      roommates[a]!.versions.some(({ vector }) => vector[from]! > version.vector[from]!);
    return (
      <At key={id} x={x - (isPassing ? 92 * outward : 0)} y={y + offset}>
        {version.duration >= SLOW && (
          <g transform={`scale(${outward} 1)`}>
            <Explained
              as={!hasVersions && "Slow message: newer ones can overtake it"}
              forChild="Snail: this card is slow"
            >
              <Emblem name="snail" x={54} y={12} size={32} />
            </Explained>
          </g>
        )}
        {isEarlier && hasNotes && progress > 0.4 && (
          <Chip y={-41} text={`${from}’s earlier send`} size={13} />
        )}
        <Token
          choices={to === props.deciding ? CHOICES : []}
          x={-38}
          y={-32}
          width={76}
          height={64}
        >
          <List
            version={version}
            hasStamp={hasVersions}
            isLarge={false}
            isSealed={props.deciding !== null}
          />
        </Token>
      </At>
    );
  });
}

/** Returns the messages to draw. A learner who is deciding sees only the list that is about to reach them. */
function visibleOf({ facts, messages, deciding, time }: Props, isRolePlay: boolean) {
  // In the role-play, a slow list stays out of sight until it's about to arrive.
  if (deciding === null)
    return messages.filter(
      ({ id, progress }) =>
        !isRolePlay ||
        !facts.mail.some((one) => one.id === id && one.duration * (1 - progress) >= SOON),
    );
  if (!facts.coming || facts.coming.arrives - time >= SOON) return [];
  const incoming = messages.filter(({ to, fate }) => to === deciding && fate === "flying");
  const next = facts.mail.find(({ id }) => incoming.some((one) => one.id === id));
  return incoming.filter(({ id }) => id === next?.id);
}

function Picture(all: Props) {
  const { you } = useEnvironment();
  const isRolePlay = you !== null;
  // After a wrong choice, the shopper compares nothing, but the learner still needs to see the versions.
  const shown =
    isRolePlay && !all.facts.hasVersions
      ? { ...all.facts, hasVersions: true, latest: null, coming: null }
      : all.facts;
  const props = { ...all, facts: shown, messages: visibleOf(all, isRolePlay) };
  const { facts, width, height } = props;
  const { top, isStrip, isLarge } = placesOf(props);
  const watched = facts.roommates.find(({ isWatched }) => isWatched);
  if (watched)
    return (
      <>
        {!isStrip && (
          <At y={top}>
            <Shop {...props} />
          </At>
        )}
        <Restart who={watched} {...props} />
      </>
    );
  if (isStrip) return <Shop {...props} />;
  if (facts.race)
    return (
      <>
        <At y={top}>
          <Shop {...props} />
        </At>
        <Race race={facts.race} {...props} />
      </>
    );
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.grass} />
      {PAIRS.map(([a, b]) => (
        <polyline
          key={a + b}
          points={ROAD_ENDS.map((t) => along(...routeOf(props, a, b), t)).join(" ")}
          strokeWidth={isLarge ? 34 : 22}
          style={{ stroke: SCENERY.sand }}
        />
      ))}
      <Tracks {...props} />
      <Home side={1} {...props} />
      <Home side={2} {...props} />
      <At y={top}>
        <Shop {...props} />
      </At>
      {PAIRS.map(([a, b]) => {
        const [from, to] = routeOf(props, a, b);
        return (
          <Link
            key={a + b}
            a={facts.roommates[a]!.id}
            b={facts.roommates[b]!.id}
            from={from}
            to={to}
            isBare
          />
        );
      })}
      {/* The lists cover the links' outlines, but let clicks through, unless the learner can drag one. */}
      <g pointerEvents={props.deciding === null ? "none" : undefined}>
        <Mail {...props} />
        <Latecomer {...props} />
      </g>
      <Departures {...props} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [720, 180],
    [370, 330],
    [360, 150],
  ],
  describe: ({ facts, deciding }) =>
    facts.roommates
      .filter(({ id }) => deciding === null || id === deciding)
      .map(({ id, versions, lost }) => {
        const lists = versions.map(
          ({ items, vector }) =>
            `“${items.join(", ")}”${facts.hasVersions ? ` ${formatVector(vector)}` : ""}`,
        );
        const loss = lost.length > 0 ? `, and lost the ${lost.join(" and ")}` : "";
        return `${id} has ${lists.join(" and ") || "no list"}${loss}.`;
      })
      .join(" "),
  Picture,
} satisfies Drawing<Store>;
