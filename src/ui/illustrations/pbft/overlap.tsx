/** Two quorums as two loops around a street of banks. What matters is who stands inside both. */
import type { Overlap } from "../../../protocols/pbft/overlap.ts";
import {
  At,
  Bubble,
  Chip,
  color,
  Emblem,
  Explained,
  Handle,
  hueOf,
  Mark,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Building, Truck } from "./parts/Building.tsx";
import { City } from "./parts/City.tsx";

const LOOPS = {
  contest: [
    { text: "Signed Oslo", hue: hueOf("Oslo") },
    { text: "Needed for Rome", hue: hueOf("Rome") },
  ],
  handover: [
    { text: "Sent a commit", hue: "blue" },
    { text: "Asked for a new view", hue: "orange" },
  ],
} as const;

const REFUSED = "Refused: this bank won’t sign a second request for the same number";
const SIGNED = "Signature: this bank signed that city as #1";

const LOTS = 8;
const CITIES = ["Oslo", "Rome"] as const;

interface VoteProps {
  readonly city: string;
  readonly y: number;
  readonly isRefused: boolean;
  readonly isWide: boolean;
}

/** Draws a small bank's signature for a city. A phone has room only for the city's color. */
function Vote({ city, y, isRefused, isWide }: VoteProps) {
  const hue = hueOf(city);
  return (
    <Explained as={isRefused ? REFUSED : SIGNED}>
      {isWide ? (
        <Chip y={y} text={city} hue={hue} look={isRefused ? "gone" : "solid"} size={14} />
      ) : isRefused ? (
        <Mark kind="cross" y={y} size={17} />
      ) : (
        <circle cy={y} r={7.5} style={{ fill: color(hue) }} />
      )}
    </Explained>
  );
}

/** Returns a bank's name. In a handover, a bank in both loops also says what it does with its certificate. */
function labelOf(id: string, { topic, shared, liars }: Overlap): string {
  if (topic !== "handover") return id;
  return shared.includes(id) ? `${id} shows it` : liars.includes(id) ? `${id} hides it` : id;
}

function verdictOf({ topic, shared, liars }: Overlap): string {
  if (topic === "handover")
    return shared.length > 0 ? `${shared[0]} passes its certificate on` : "The certificate is lost";
  if (shared.length === 0) return "Only liars sign twice. The gold splits!";
  return liars.length > 1
    ? "Safe! n − 2f > f, so n ≥ 3f + 1"
    : `${shared[0]} won’t sign twice. Only Oslo wins.`;
}

function Picture({ facts, width, height }: PictureProps<Overlap>) {
  const { topic, street, shared, liars } = facts;
  const [n, f] = [street.length, liars.length];
  // With two liars, the street has empty lots on which the learner can build.
  const hasLots = liars.length > 1;
  const hasSignatures = topic === "contest" && !hasLots;
  const lots = Math.max(street.length, hasLots ? LOTS : 0);
  const room = (width - (hasLots ? 28 : 20)) / lots;
  const size = Math.min(0.72 * room, 0.26 * height);
  const front = hasSignatures ? 0.17 * height : 0.55 * size;
  const road = 0.38 * height + 0.55 * size + 24;
  const isWide = width > 500;
  const font = isWide ? 20 : 14;
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      {LOOPS[topic].map(({ text, hue }, i) => {
        const x = 10 + i * f * room;
        const span = (n - f) * room;
        return (
          <g key={text}>
            <rect
              x={x}
              y={(0.1 + 0.1 * i) * height}
              width={span}
              height={0.57 * height}
              rx={30}
              strokeWidth={4}
              fillOpacity={0.14}
              style={{ fill: color(hue), stroke: color(hue) }}
            />
            <Chip
              x={x + span / 2}
              y={(0.1 + 0.67 * i) * height}
              text={hasLots ? `${CITIES[i]}: ${n - f - i * shared.length} of ${n - f} votes` : text}
              hue={hue}
              look="solid"
              size={font}
            />
          </g>
        );
      })}
      {street.map((id, i) => (
        <At key={id} x={10 + room * (i + 0.5)} y={0.38 * height}>
          <Building
            width={size}
            height={front}
            roof={0.42 * size}
            columns={hasSignatures ? 2 : 5}
            hasHorns={liars.includes(id)}
          />
          {!hasLots && <Text y={front + 26} text={labelOf(id, facts)} size={font} />}
          {hasSignatures && i < n - f && (
            <Chip y={0.27 * front} text="Oslo" hue={hueOf("Oslo")} look="solid" size={font - 1} />
          )}
          {hasSignatures && i >= f && (
            <Explained as={shared.includes(id) ? REFUSED : SIGNED}>
              <Chip
                y={0.74 * front}
                text="Rome"
                hue={hueOf("Rome")}
                look={shared.includes(id) ? "gone" : "solid"}
                size={font - 1}
              />
            </Explained>
          )}
          {topic === "contest" && shared.includes(id) && (
            <Bubble y={-0.28 * size} text="No!" hue="good" size={hasLots && !isWide ? 13 : font} />
          )}
          {topic === "handover" && i < n - f && !liars.includes(id) && (
            <Explained as="Certificate: three banks signed the same request for the same number">
              <Emblem name="ticket" y={0.28 * size} size={0.7 * size} />
            </Explained>
          )}
          {hasLots &&
            CITIES.map(
              (city, k) =>
                (k === 0 ? i < n - f : i >= f) && (
                  <Vote
                    key={city}
                    y={front + (isWide ? 53 + 26 * k : 48 + 18 * k)}
                    isRefused={k > 0 && shared.includes(id)}
                    {...{ city, isWide }}
                  />
                ),
            )}
        </At>
      ))}
      {Array.from({ length: lots - street.length }, (_, i) => (
        <At key={i} x={10 + room * (street.length + i + 0.5)} y={0.38 * height} opacity={0.18}>
          <Building width={size} height={0.55 * size} roof={0.42 * size} hasHorns={false} />
        </At>
      ))}
      {hasLots && (
        <>
          <rect
            x={16}
            y={road - 12}
            width={room * street.length - 6}
            height={24}
            rx={6}
            style={{ fill: SCENERY.sand, stroke: color("gray") }}
          />
          <Text x={26} y={road} anchor="start" text={`${street.length} banks`} />
          <Handle setting="set replicas" at={(count) => [10 + room * count, road]} isBare />
        </>
      )}
      {hasLots &&
        isWide &&
        CITIES.map((city, k) => (
          <At key={city} x={k === 0 ? 52 : width - 52} y={height - 32}>
            <City name={city} scale={1.7} />
            <Text y={14} text={city} size={15} />
            {(k === 0 || shared.length === 0) && (
              <g transform={`scale(${k === 0 ? -1 : 1} 1) translate(-76 0)`}>
                <Truck hue={hueOf(city)} />
              </g>
            )}
          </At>
        ))}
      <Text
        x={width / 2}
        y={0.85 * height}
        text={
          hasLots
            ? `Shared: n − 2f = ${n} − ${2 * f} = ${n - 2 * f}. Liars: f = ${f}.`
            : `In both loops: ${f} liar and ${shared.length} honest ${shared.length === 1 ? "bank" : "banks"}`
        }
        size={isWide ? 18 : 13}
      />
      <Chip
        x={width / 2}
        y={0.93 * height}
        text={verdictOf(facts)}
        hue={shared.length > 0 ? "good" : "bad"}
        size={font}
      />
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `The two quorums share ${facts.shared.length} honest banks. ${verdictOf(facts)}`,
  Picture,
} satisfies Drawing<Overlap>;
