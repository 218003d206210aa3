/** What can stand in front of the servers: ballot boxes, logs, or the band's tour. */
import type { Hall, Server } from "../../../../lessons/raft-election/pictures.ts";
import {
  At,
  Chip,
  color,
  EDGE,
  Emblem,
  Explained,
  FAINT,
  Head,
  hueOf,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";
import { hueOfCampaign } from "./campaign.ts";
import { cityOf, type Layout } from "./layout.ts";

interface FrontProps {
  readonly facts: Hall;
  readonly layout: Layout;
  /** The servers whose contents the learner may see. */
  readonly known: readonly Server[];
  /** Whether the learner is making a decision, which the number of missing votes would give away. */
  readonly isDeciding: boolean;
}

/** Returns the servers that lead, or that ran in the newest term. */
export function runnersIn(servers: readonly Server[]): Server[] {
  const newest = Math.max(...servers.map(({ term }) => term));
  return servers.filter(
    ({ ballots, role, term }) => ballots.length > 0 && (role === "leader" || term === newest),
  );
}

/** Draws a glass box in front of each candidate, with a slot for each vote that it needs. */
export function Ballots({ layout, known, isDeciding }: FrontProps) {
  const { isForChild, you } = useEnvironment();
  const { xOf, floor, height, step, needed, isWide } = layout;
  const runners = runnersIn(known);
  const width = Math.min(132, step - 2);
  const tall = Math.min(96, height - floor - 20);
  const slot = (width - 6) / Math.max(3, needed);
  // A loser's box matters only next to a rival's, unless it's the learner's.
  if (runners.length < 2 && runners.every(({ id, role }) => role === "follower" && id !== you))
    return (
      <At x={layout.width / 2} y={(floor + height) / 2 + 14}>
        <Emblem name="ballot-box-with-ballot" x={isWide ? -84 : -62} size={isWide ? 52 : 34} />
        <Text
          x={isWide ? -48 : -38}
          anchor="start"
          text="No votes to count"
          size={isWide ? 18 : 14}
        />
      </At>
    );
  return runners.map(({ id, term, ballots, role }) => {
    const hasWon = role === "leader" && ballots.length >= needed;
    const isDouble = (voter: string): boolean =>
      runners.some(
        (other) => other.id !== id && other.term === term && other.ballots.includes(voter),
      );
    return (
      <At key={id} x={xOf(id)} y={floor + 14}>
        <g strokeWidth={2} style={{ stroke: EDGE }}>
          <rect
            x={-width / 2}
            width={width}
            height={tall}
            rx={6}
            style={{ fill: tint(hueOfCampaign(id), 0.25) }}
          />
          <rect
            x={-width / 2}
            y={-7}
            width={width}
            height={11}
            rx={4}
            style={{ fill: hasWon ? SCENERY.sun : SCENERY.metal }}
          />
          <path d={`M${-width / 5} -1.5 H${width / 5}`} strokeWidth={4} />
        </g>
        {Array.from(
          { length: isDeciding || role === "follower" ? Math.min(needed, ballots.length) : needed },
          (_, i) => {
            const voter = ballots[i];
            const paint =
              voter === undefined
                ? { fill: "none", stroke: color("gray"), strokeDasharray: "4 4" }
                : isDouble(voter)
                  ? { fill: tint("bad", 0.35), stroke: color("bad") }
                  : { fill: SURFACE, stroke: EDGE };
            return (
              <At
                key={i}
                x={(i - (needed - 1) / 2) * slot}
                y={0.38 * tall}
                rotate={voter ? 5 * (i - 1) : 0}
              >
                <Explained
                  as={voter === undefined && "Empty slot: a vote that this candidate still needs"}
                  forChild={voter === undefined && "Empty spot: a vote that’s still missing"}
                >
                  <rect
                    x={2 - slot / 2}
                    y={-0.23 * tall}
                    width={slot - 4}
                    height={0.46 * tall}
                    rx={3}
                    strokeWidth={1.8}
                    style={paint}
                  />
                </Explained>
                {voter !== undefined &&
                  (isForChild ? (
                    <Head id={voter} size={0.66 * slot} />
                  ) : (
                    <Text text={voter} size={isWide ? 21 : 14} />
                  ))}
              </At>
            );
          },
        )}
        <Text
          y={0.81 * tall}
          text={
            hasWon
              ? isWide
                ? `won term ${term}`
                : "wins"
              : role === "leader"
                ? isWide
                  ? "no majority!"
                  : "too few!"
                : isDeciding
                  ? "votes"
                  : role === "follower"
                    ? "gave up"
                    : `${isWide ? "needs " : ""}${needed - ballots.length} more`
          }
          weight={hasWon ? 800 : 560}
          size={isWide ? 17 : 13}
        />
      </At>
    );
  });
}

/** Draws a loop around a majority for each of two candidates. One that is short of votes borrows from its rival. */
export function Majorities({ layout, known }: FrontProps) {
  const { xOf, step, top, floor, needed, isWide } = layout;
  const pair = runnersIn(known);
  if (pair.length !== 2) return null;
  const groups = pair.map(({ id, ballots }, i) => {
    const nearest = pair[1 - i]!.ballots.toSorted(
      (a, b) => Math.abs(xOf(a) - xOf(id)) - Math.abs(xOf(b) - xOf(id)),
    );
    return [...ballots, ...nearest].slice(0, needed);
  });
  const shared = groups[0]!.find((id) => groups[1]!.includes(id));
  const rise = isWide ? 74 : 54;
  return (
    <>
      {pair.map(({ id, ballots }, i) => {
        const xs = groups[i]!.map(xOf);
        const [left, right] = [Math.min(...xs) - step / 2, Math.max(...xs) + step / 2];
        const hue = hueOfCampaign(id);
        const isShort = ballots.length < needed;
        return (
          <g key={id}>
            <rect
              x={left + 1}
              y={top - rise - 8 * i}
              width={right - left - 2}
              height={floor - top + rise + 8 * i - 2}
              rx={18}
              strokeWidth={3.5}
              fillOpacity={0.17}
              strokeDasharray={isShort ? "9 8" : undefined}
              style={{ fill: color(hue), stroke: color(hue) }}
            />
            <Text
              x={i === 0 ? left + step : right - step}
              y={top - rise + (isWide ? 22 : 14)}
              text={isShort ? `${id} would need` : `${id}’s majority`}
              hue={hue}
              size={isWide ? 20 : 14}
            />
          </g>
        );
      })}
      {shared !== undefined && (
        <Chip
          x={xOf(shared)}
          y={top - rise - (isWide ? 32 : 26)}
          text={`${shared} is in both, and it has only one vote`}
          hue="ink"
          look="solid"
          size={isWide ? 19 : 14}
        />
      )}
    </>
  );
}

/** Draws the end of each log, from the top down. The last entry is outlined, because voters compare that one, and a missed booking is marked. */
export function Logs({ layout: { xOf, floor, height, body, isWide }, known }: FrontProps) {
  const row = (height - floor - 8) / Math.max(3, ...known.map(({ log }) => log.length));
  const size = isWide ? 16 : 13;
  const clashes = ({ index, term, city }: Server["log"][number]): boolean =>
    known.some(({ log }) =>
      log.some((one) => one.index === index && one.term === term && one.city !== city),
    );
  const gaps = known.flatMap(({ id, log }) => {
    const missed = known
      .flatMap((other) => other.log.filter(({ index }) => index <= other.commitIndex))
      .find(({ index, city }) => city !== null && index > (log.at(-1)?.index ?? 0));
    const line = Math.max(1, log.length);
    return missed && line < 3 ? (
      <Chip
        key={`${id} gap`}
        x={xOf(id)}
        y={floor + 5 + (line + 0.5) * row}
        text={`no ${missed.city}${isWide ? "!" : ""}`}
        hue="bad"
        look="solid"
        size={size}
      />
    ) : (
      []
    );
  });
  const entries = known.flatMap(({ id, log, role, commitIndex }) =>
    log.length === 0 ? (
      <Text
        key={id}
        x={xOf(id)}
        y={floor + 5 + row / 2}
        text={isWide ? "empty log" : "empty"}
        hue="gray"
        size={size}
      />
    ) : (
      log.map(({ index, term, city }, i) => (
        <At
          key={`${id} ${i}`}
          x={xOf(id)}
          y={floor + 5 + (i + 0.5) * row}
          opacity={i < log.length - 1 ? 0.55 : 1}
        >
          <Explained
            as={
              clashes(log[i]!)
                ? "Clash: different entries with the same number and term (t)"
                : city === null
                  ? "Start: the empty entry that a new leader adds"
                  : role !== "down" && index > commitIndex
                    ? "Dashed entry: stored, but this server doesn’t know if it’s confirmed"
                    : "Log entry: a booking, with the term (t) in which it was made"
            }
          >
            <rect
              x={-body / 2}
              y={1 - row / 2}
              width={body}
              height={row - 2}
              rx={4}
              strokeWidth={i === log.length - 1 ? 3 : 1}
              strokeDasharray={city && role !== "down" && index > commitIndex ? "5 5" : undefined}
              style={{
                fill: tint(city === null ? "gray" : hueOf(city), 0.25),
                stroke: color(clashes(log[i]!) ? "bad" : "gray"),
              }}
            />
            <Text
              x={body / 2 - (isWide ? 14 : 10)}
              text={`t${term}`}
              hue={hueOf(term)}
              size={isWide ? 14 : 13}
              weight={800}
            />
            {isWide && <Text x={15 - body / 2} text={`#${index}`} size={13} weight={500} />}
            <Text
              x={isWide ? 0 : -9}
              text={city ?? "start"}
              hue={city === null ? "gray" : undefined}
              size={size}
            />
          </Explained>
        </At>
      ))
    ),
  );
  return [...entries, ...gaps];
}

const CITIES = {
  Rome: "classical-building",
  Oslo: "snow-capped-mountain",
  Lima: "beach-with-umbrella",
};
const PLAYGROUNDS = { Rome: "lion", Oslo: "deciduous-tree", Lima: "beach-with-umbrella" };

/** Returns the city that most of the servers' logs end in, if there is one. */
function majorityCity({ servers }: Hall): string | null {
  const cities = servers.map(cityOf);
  return (
    cities.find((city) => 2 * cities.filter((other) => other === city).length > cities.length) ??
    null
  );
}

/** Returns whether the gear has gone astray, because Alice's city is in no majority's log. */
export function isGearAstray(facts: Hall): boolean {
  const { servers, booked } = facts;
  const holders = servers.filter(({ log }) => log.some(({ city }) => city === booked));
  return (
    booked !== null &&
    (majorityCity(facts) ?? booked) !== booked &&
    2 * holders.length < servers.length
  );
}

/** Draws the road. The band goes where Alice was told, and its gear goes where most of the servers say. */
export function Tour({ facts, layout: { floor, width, height, isWide } }: FrontProps) {
  const { isForChild } = useEnvironment();
  const stops = Object.entries(isForChild ? PLAYGROUNDS : CITIES);
  const size = isWide ? 56 : 32;
  const road = height - (isWide ? 30 : 24);
  const xOf = (city: string | null): number =>
    (width *
      (Math.max(
        0,
        stops.findIndex(([name]) => name === city),
      ) +
        0.5)) /
    stops.length;
  const isAstray = isGearAstray(facts);
  const gear = isAstray ? majorityCity(facts) : facts.booked;
  const vehicles = [
    {
      name: isForChild ? "soccer-ball" : "minibus",
      label: isWide ? "The band" : "",
      city: facts.booked,
      side: 1,
    },
    { name: "delivery-truck", label: isWide ? "The gear" : "", city: gear, side: -1 },
  ];
  return (
    <>
      <Scenery y={floor + 2} width={width} height={height - floor - 2} rx={12} fill={SCENERY.sky} />
      <Scenery y={road} width={width} height={height - road} rx={10} fill={SCENERY.stone} />
      <path d={`M8 ${road} H${width - 8}`} strokeWidth={2} style={{ stroke: FAINT }} />
      {stops.map(([city, emblem]) => (
        <At key={city} x={xOf(city)} y={road}>
          <Emblem name={emblem} y={-0.62 * size} size={1.24 * size} />
          <Chip
            y={(height - road) / 2}
            text={city}
            hue={hueOf(city)}
            look="solid"
            size={isWide ? 15 : 13}
          />
        </At>
      ))}
      {vehicles.map(({ name, label, city, side }) => (
        <At key={side} x={xOf(city) + 1.3 * size * side} y={road - 0.42 * size}>
          <g transform="scale(-1 1)">
            <Emblem name={name} size={size} />
          </g>
          <Text y={0.42 * size + 15} text={label} />
          {isAstray && (
            <Chip
              y={-0.72 * size}
              text={isForChild || !isWide ? "?!" : side > 0 ? "No gear!" : "No band!"}
              hue="bad"
              look="solid"
              size={isWide ? 14 : 13}
            />
          )}
        </At>
      ))}
    </>
  );
}
