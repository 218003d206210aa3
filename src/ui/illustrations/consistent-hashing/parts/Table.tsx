/** The hash ring as a round table, with each recipe and each chef at its position. */
import type { ComponentProps } from "react";
import type { Kitchen } from "../../../../protocols/consistent-hashing/kitchen.ts";
import {
  Arrow,
  At,
  Chip,
  color,
  EDGE,
  Explained,
  hueOf,
  Mark,
  SCENERY,
  Text,
  tint,
  useEnvironment,
  type Point,
} from "../../kit/index.ts";
import { Chef, Hat, hueIn, isOverloaded, Moved, Plate } from "./Props.tsx";
import { spreadAround } from "./spacing.ts";

/** Returns the point at a position from 0 to 1, clockwise from the top. */
export const polar = (at: number, radius: number): Point => [
  radius * Math.sin(2 * Math.PI * at),
  -radius * Math.cos(2 * Math.PI * at),
];
const placeAt = (at: number, radius: number) => {
  const [x, y] = polar(at, radius);
  return { x, y };
};
export const span = (from: number, to: number) => (to - from + 1) % 1;
const spoke = (at: number, from: number, to: number) =>
  `M${polar(at, from).join(" ")} L${polar(at, to).join(" ")}`;

export function arc(from: number, to: number, radius: number): string {
  const length = span(from, to) || 0.9999;
  return `M${polar(from, radius).join(" ")} A${radius} ${radius} 0 ${length > 0.5 ? 1 : 0} 1 ${polar(from + length, radius).join(" ")}`;
}

/** Gives each plate the outermost track in which it doesn't cover another one. */
export function inTracks(keys: Kitchen["keys"], gap: number) {
  const placed: { dish: Kitchen["keys"][number]; track: number }[] = [];
  for (const dish of keys.toSorted((a, b) => a.at - b.at)) {
    const near = placed.filter(
      (other) => Math.min(span(other.dish.at, dish.at), span(dish.at, other.dish.at)) < gap,
    );
    placed.push({
      dish,
      track: [0, 1].find((track) => near.every((other) => other.track !== track)) ?? 2,
    });
  }
  return placed;
}

/** The room between the plates in the middle of a phone's table. */
const CLEAR_WIDTH = 76;
/** With this many positions, the dividers between them would hide the arcs. */
const MAX_DIVIDERS = 104;
/** The most positions that get a hat and a slice of the table. */
const MAX_HATS = 160;

/** Returns how far a chef steps back, so that the name tag clears the ring and a lookup's arrow. */
const setbackOf = (at: number) => (at < 0.12 ? 28 : at < 0.5 ? 12 : 10);

function VirtualNode(hat: ComponentProps<typeof Hat>) {
  return (
    <Explained
      as="Virtual node: one of a server’s positions on the ring"
      forChild="Hat: one of a friend’s places at the table"
    >
      <Hat {...hat} />
    </Explained>
  );
}

interface TableProps {
  readonly facts: Kitchen;
  readonly radius: number;
  /** How far the chefs sit from the center. */
  readonly seats: number;
  readonly hidesLookup: boolean;
}

export function Table({ facts, radius, seats, hidesLookup }: TableProps) {
  const { isForChild, measure } = useEnvironment();
  const { points, occupied, servers, headline, only, spotlight } = facts;
  /** Returns whether the arc that contains this position is drawn at full strength. */
  const isLit = (at: number) =>
    !spotlight || spotlight.includes((points.find((point) => point.at >= at) ?? points[0]!).at);
  // The child's question about the mango comes before the beat that adds the other keys.
  const placed =
    only && !isForChild ? facts.keys.filter(({ id }) => only.includes(id)) : facts.keys;
  // The picture of replicas is about one key, and a spotlight is about one server's keys.
  const keys =
    facts.replicas.length > 0
      ? placed.filter(({ id }) => id === facts.lookup?.key)
      : placed.filter(({ at }) => isLit(at));
  const isClock = only !== null && !isForChild;
  const isWide = radius > 120;
  const featured = isWide ? undefined : facts.featured;
  const plate = radius / (featured ? 2.7 : spotlight && !isWide ? 4.1 : 4.8);
  const rim = radius / 11;
  // On a phone, the unlettered hats are larger while there are few of them.
  const hat = Math.max(1.1 * rim, isWide ? 0 : Math.min(19, 480 / points.length));
  const lookup = hidesLookup ? undefined : facts.lookup;
  const asked = keys.find(({ id }) => id === lookup?.key);
  const stop = lookup?.stops.at(-1);
  // The arrow ends just before its chef, so a key that is closer than that gets no arrow.
  const tip =
    asked && stop !== undefined && span(asked.at, stop) > 0.045
      ? asked.at + span(asked.at, stop) - 0.028
      : null;
  const outer = radius - rim / 2 - plate / 2 - (featured ? 2 : 7);
  const orbit = radius + 1.1 * rim;
  const large = keys.filter(({ id }) => featured?.includes(id) ?? true);
  const plates = inTracks(large, plate / (6 * outer));
  /** Returns how far a dot is from the center. A dot moves inward if a plate would cover it. */
  const dotDepth = (at: number, i: number) =>
    large.some((dish) => Math.abs(dish.at - at) < 0.05) ? 0.5 * radius : radius - 14 - 9 * (i % 3);
  // On the clock face, a plate goes outside, where it can't cover a number.
  const depthOf = (track: number) => (isClock ? orbit + 0.85 * plate : outer - track * plate);
  // During a decision, the headline would be about the previous change, or would give away the answer.
  const hasHeadline = !(isClock && !isWide) && !hidesLookup && !(isForChild && facts.lookup);
  // A large move is a failure only if it leaves a key unavailable or a server overloaded.
  const isBad =
    headline.severity === "bad" &&
    (keys.some(({ open }) => open) ||
      facts.lost.length > 0 ||
      servers.some((one) => isOverloaded(one, facts)));
  const isWrapped = !isWide && measure(headline.text, 13) > CLEAR_WIDTH;
  return (
    <>
      <circle r={radius} strokeWidth={2} style={{ fill: SCENERY.paper, stroke: EDGE }} />
      {points.length <= MAX_HATS &&
        points.map(({ at, arc: { node, open } }, i) => (
          <path
            key={at}
            d={`${arc(points.at(i - 1)!.at, at, radius)} L0 0 Z`}
            style={{
              fill: isLit(at)
                ? tint(open ? "gray" : hueIn(facts, node), spotlight ? 0.55 : 0.24)
                : "none",
            }}
          />
        ))}
      <circle r={0.44 * radius} style={{ fill: SCENERY.paper }} />
      {!hasHeadline && (
        <>
          <path
            d={arc(0.1, 0.86, 0.38 * radius)}
            strokeWidth={3}
            style={{ fill: "none", stroke: color("gray") }}
          />
          <Arrow from={polar(0.85, 0.38 * radius)} to={polar(0.91, 0.38 * radius)} width={3} />
          <Text text="clockwise" size={isWide ? 17 : 13} />
        </>
      )}
      {points.length <= MAX_HATS &&
        !spotlight &&
        servers.every(({ seats: own }) => own.length === 0) &&
        points
          .filter(({ at }) => occupied.includes(at))
          .map(({ at, arc: { node } }) => (
            <At key={at} {...placeAt(at, radius + 0.25 * rim)} rotate={360 * at}>
              <VirtualNode hue={hueIn(facts, node)} size={hat} isSolid />
            </At>
          ))}
      {points.map(({ at, arc: { node, open } }, i) => (
        <path
          key={at}
          d={arc(points.at(i - 1)!.at, at, radius)}
          strokeWidth={!spotlight ? rim : isLit(at) ? 1.3 * rim : 0.5 * rim}
          strokeLinecap="butt"
          strokeDasharray={open ? "6 5" : undefined}
          opacity={isLit(at) ? 1 : 0.75}
          style={{ fill: "none", stroke: color(hueIn(facts, node)) }}
        />
      ))}
      {points.length < MAX_DIVIDERS && (
        <path
          d={occupied.map((at) => spoke(at, radius - rim / 2, radius + rim / 2)).join(" ")}
          strokeWidth={occupied.length > 24 ? 0.6 : 2.5}
          style={{ stroke: SCENERY.paper }}
        />
      )}
      {isClock &&
        Array.from({ length: 50 }, (_, i) => (
          <g key={i}>
            <path
              d={spoke(i / 50, radius - rim / 2, radius - (i % 5 ? 0.85 : 1.3) * rim)}
              strokeWidth={i % 5 ? 1 : 2.5}
              style={{ stroke: EDGE }}
            />
            {i % 5 === 0 && (
              <Text
                {...placeAt(i / 50, radius - 1.3 * rim - 14)}
                text={`${2 * i}`}
                size={isWide ? 17 : 13}
              />
            )}
          </g>
        ))}
      {keys
        .filter((dish) => !large.includes(dish))
        .map(({ id, at, node, open }, i) => (
          <Explained key={id} as="Dot: one of the other recipes" forChild="Dot: another book">
            <circle
              r={4}
              opacity={open ? 0.5 : 1}
              transform={`translate(${polar(at, dotDepth(at, i)).join(" ")})`}
              style={{ fill: color(hueIn(facts, node)) }}
            />
          </Explained>
        ))}
      {plates.map(
        ({ dish, track }) =>
          dish.emblem && (
            <path
              key={dish.id}
              d={spoke(dish.at, depthOf(track), radius)}
              strokeWidth={2.5}
              style={{ stroke: color(hueIn(facts, dish.node)) }}
            />
          ),
      )}
      {plates.map(({ dish, track }, i) => (
        <At
          key={dish.id}
          {...placeAt(dish.at, dish.emblem ? depthOf(track) : outer - (i % 4) * (plate / 4))}
        >
          {dish.emblem ? (
            <Plate
              dish={dish}
              hue={hueIn(facts, dish.node)}
              size={dish === asked && !featured ? 1.25 * plate : plate}
            />
          ) : (
            <circle r={plate / 10} style={{ fill: color(hueIn(facts, dish.node)) }} />
          )}
          {dish.emblem && dish.moved && !dish.open && !facts.movedTwice.includes(dish.id) && (
            <Moved size={0.9 * plate} />
          )}
          {dish.emblem && facts.lost.includes(dish.id) && <Mark kind="cross" size={0.7 * plate} />}
          {facts.movedTwice.includes(dish.id) &&
            (isWide ? (
              <Chip x={0.55 * plate} y={0.5 * plate} text="2×" hue="bad" look="solid" size={13} />
            ) : (
              <Mark kind="alert" y={0.42 * plate} size={12} />
            ))}
        </At>
      ))}
      {asked && tip !== null && (
        <>
          <path
            d={`M${polar(asked.at, isClock || featured ? radius : depthOf(plates.find(({ dish }) => dish === asked)!.track) + 0.65 * plate).join(" ")} L${arc(asked.at, tip - 0.008, orbit).slice(1)}`}
            strokeWidth={rim / 4}
            style={{ fill: "none", stroke: color("ink") }}
          />
          <Arrow
            from={polar(tip - 0.015, orbit)}
            to={polar(tip, orbit)}
            hue="ink"
            width={rim / 3.5}
          />
        </>
      )}
      {servers.map((server) =>
        server.seats.map(
          (at) =>
            server.seats.length === 1 && (
              <g key={server.id}>
                {!server.hasLeft && (
                  <At {...placeAt(at, radius)} opacity={server.isMember ? 1 : 0.55}>
                    <circle
                      r={rim / 2.6}
                      strokeWidth={2}
                      style={{ fill: SCENERY.paper, stroke: EDGE }}
                    />
                  </At>
                )}
                <At
                  {...placeAt(
                    at + (isWide && at > 0.5 && at < 0.9 ? 0.008 : 0),
                    seats + (isWide ? setbackOf(at) : 0),
                  )}
                >
                  <Chef
                    server={server}
                    facts={facts}
                    size={isWide ? 36 : 22}
                    isSeated
                    tag={
                      isForChild ? server.id : `${server.id}${isWide ? " at" : ""} ${server.label}`
                    }
                  />
                  {asked && facts.replicas.includes(server.id) && (
                    <At
                      x={(at > 0.9 ? 1.3 : -1.5) * (featured ? 27 : plate)}
                      y={featured ? -3 : -6}
                    >
                      <Plate
                        dish={{ ...asked, open: false }}
                        hue={hueOf(server.epoch)}
                        size={featured ? plate : 1.25 * plate}
                      />
                    </At>
                  )}
                </At>
              </g>
            ),
        ),
      )}
      <SavedSeats {...{ facts, radius, isWide }} />
      {hasHeadline && (
        <>
          <Text
            y={-9}
            text={headline.title}
            size={isWide ? 21 : measure(headline.title, 15) > CLEAR_WIDTH ? 13 : 15}
            hue={isBad ? "bad" : undefined}
          />
          <Text
            y={isWide || isWrapped ? 18 : 10}
            text={headline.text}
            size={isWide ? 15 : 13}
            max={isWrapped ? CLEAR_WIDTH : Infinity}
          />
        </>
      )}
    </>
  );
}

/**
 * Draws a lettered hat for each of a few virtual nodes, or for those in the spotlight.
 * Hats that would overlap step aside, and a line marks each position.
 */
function SavedSeats({
  facts,
  radius,
  isWide,
}: Pick<TableProps, "facts" | "radius"> & { readonly isWide: boolean }) {
  const { isForChild, isPlanning } = useEnvironment();
  const { spotlight, points, occupied, servers } = facts;
  const size = 32 * (spotlight ? 0.88 : 1);
  const orbit = radius + (isWide ? 34 : 22);
  const lit = points
    .filter(({ at }) => spotlight?.includes(at) && occupied.includes(at))
    .flatMap(({ at, arc: { node } }) =>
      servers.filter(({ id }) => id === node).map((server) => ({ at, server })),
    );
  const few = servers
    .filter(
      ({ seats, isMember, hasLeft }) => seats.length > 1 && (isMember || (isPlanning && !hasLeft)),
    )
    .flatMap((server) => server.seats.map((at) => ({ at, server })));
  const all = (spotlight ? lit : few).toSorted((a, b) => a.at - b.at);
  const places = spreadAround(
    all.map(({ at }) => at),
    (1.1 * size) / (2 * Math.PI * orbit),
  );
  const named = facts.topic === "names" && isWide && !isForChild ? "s1" : undefined;
  return all.map(({ at, server: { id, epoch, isMember, seats } }, i) => (
    <g key={at} opacity={isMember ? 1 : 0.55}>
      <path
        d={`M${polar(at, radius).join(" ")} L${polar(places[i]!, orbit).join(" ")}`}
        strokeWidth={2.5}
        style={{ stroke: color(hueOf(epoch)) }}
      />
      <At {...placeAt(places[i]!, orbit)}>
        <At y={0.62 * size}>
          <VirtualNode hue={hueOf(epoch)} size={size} isSolid={isForChild} letter={id} />
        </At>
        {id === named && (
          <Chip
            x={-6}
            y={polar(at, 1)[1] > 0 ? 29 : -29}
            text={`A#${seats.indexOf(at)}`}
            hue={hueOf(epoch)}
            look="solid"
            size={15}
          />
        )}
      </At>
    </g>
  ));
}
