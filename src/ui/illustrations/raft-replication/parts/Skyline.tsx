/** The stakes of the tour: the band, the sold-out show, and the empty hall that a stale answer leads to. */
import type { Tour, TourClient } from "../../../../protocols/raft/tour.ts";
import {
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  Emblem,
  Head,
  LabNode,
  Person,
  SCENERY,
  Scenery,
  tint,
  useEnvironment,
  type Mood,
} from "../../kit/index.ts";

/** Each city's emblem, and that of the place that stands in for it in the child's story. */
const LANDMARKS: Readonly<Record<string, readonly [string, string]>> = {
  Rome: ["classical-building", "lion"],
  Oslo: ["snow-capped-mountain", "deciduous-tree"],
  Lima: ["beach-with-umbrella", "beach-with-umbrella"],
  Paris: ["artist-palette", "sailboat"],
  Kyiv: ["castle", "cow"],
};

const MOODS: Readonly<Record<TourClient["state"], Mood>> = {
  idle: "neutral",
  waiting: "neutral",
  served: "happy",
  failed: "worried",
  misled: "sad",
};
const HUES = {
  idle: undefined,
  waiting: undefined,
  served: "good",
  failed: "warning",
  misled: "bad",
} as const;

function moodOf({ state, isStuck }: TourClient): Mood {
  return state === "waiting" && isStuck ? "worried" : MOODS[state];
}

/** Draws a city's landmark. */
export function Landmark({ city, ...place }: { city: string; x: number; y: number; size: number }) {
  const { isForChild } = useEnvironment();
  return <Emblem name={LANDMARKS[city]?.[isForChild ? 1 : 0] ?? "world-map"} {...place} />;
}

interface VenueProps {
  readonly city: string;
  readonly isShow: boolean;
  /** Whether someone in the band flew to the wrong city. */
  readonly isStoodUp: boolean;
  /** Whether the show's sign is green. */
  readonly isOn: boolean;
  readonly visitors: readonly TourClient[];
  readonly width: number;
  readonly height: number;
}

/** Draws a stage with its fans and the clients who flew there. The origin is the middle of its base. */
function Venue({ city, isShow, isStoodUp, isOn, visitors, width, height }: VenueProps) {
  const { isForChild } = useEnvironment();
  const [half, top] = [width / 2, 12 - height];
  const isEmpty = !isShow && visitors.some(({ state }) => state === "misled");
  // A narrow hall's sign has no room for both the word and one of the lab's long names.
  const saysEmpty = isEmpty && (width > 100 || city.length < 6);
  const fans = Math.floor(width / 19);
  // The landmark and the visitors share one row, with the landmark between two visitors.
  const pitch = Math.min(0.5 * height, (0.8 * width) / (visitors.length + 1));
  const shift = visitors.length === 1 ? -pitch / 2 : 0;
  return (
    <>
      <g strokeWidth={2} style={{ stroke: isEmpty ? color("bad") : EDGE }}>
        <rect
          x={-half}
          y={top}
          width={width}
          height={-top}
          rx={6}
          style={{
            fill: isShow
              ? isForChild
                ? SCENERY.grass
                : SCENERY.dawn
              : isEmpty
                ? tint("bad", 0.25)
                : SCENERY.stone,
          }}
        />
        {!isForChild &&
          [-1, 1].map((side) => (
            <path
              key={side}
              d={`M${side * half} ${top} h${-side * 0.2 * width} q0 ${-0.5 * top} ${side * 0.14 * width} ${-0.7 * top} V0 H${side * half} Z`}
              style={{ fill: isShow ? SCENERY.velvet : SCENERY.metal }}
            />
          ))}
      </g>
      <Landmark city={city} x={shift} y={-0.44 * height} size={0.84 * pitch} />
      {visitors.map(({ id, state }, i) => (
        <Head
          key={id}
          id={id}
          mood={MOODS[state]}
          x={shift + (1 - 2 * i) * pitch}
          y={-0.44 * height}
          size={0.72 * pitch}
        />
      ))}
      {isShow &&
        Array.from({ length: fans }, (_, i) => (
          <Head
            key={i}
            look={(i % 5) + 3}
            mood={isStoodUp ? "sad" : visitors.length > 0 ? "happy" : "neutral"}
            x={(i - (fans - 1) / 2) * 18}
            y={-9}
            size={17}
          />
        ))}
      <Chip
        y={top}
        text={isShow ? `show: ${city}` : saysEmpty ? `${city}: empty` : city}
        hue={isEmpty ? "bad" : isShow && isOn ? "good" : "gray"}
        look="solid"
        size={13}
      />
    </>
  );
}

interface SkylineProps {
  readonly tour: Tour;
  readonly width: number;
  readonly height: number;
  /** The x coordinate at which the room for the venues begins. */
  readonly from: number;
  /** Hides the venues, for a learner who can't know where the show is. */
  readonly isHidden: boolean;
  /** Keeps the show's sign gray until someone in the band gets there and no one is stranded. */
  readonly awaitsBand?: boolean;
}

/** Draws the sky, the city of the confirmed show, and another city if someone flew there. */
export function Skyline({ tour, width, height, from, isHidden, awaitsBand }: SkylineProps) {
  const { show, clients } = tour;
  const astray = clients.find(({ flewTo, state }) => flewTo !== show && state === "misled");
  const cities = isHidden ? [] : [astray?.flewTo, show].filter((city) => typeof city === "string");
  const slot = Math.min(170, (width - from) / 2);
  const right = Math.min(width, (width + from) / 2 + slot);
  return (
    <>
      <Scenery width={width} height={height} rx={10} fill={SCENERY.sky} />
      <path
        d={`M0 ${height} v-16 Q${0.2 * width} ${height - 44} ${0.45 * width} ${height - 18} T${width} ${height - 26} V${height} Z`}
        style={{ fill: tint("green", 0.28) }}
      />
      {cities.map((city) => (
        <At key={city} x={right - (city === show ? 0.5 : 1.5) * slot} y={height - 3}>
          <Venue
            city={city}
            isShow={city === show}
            isStoodUp={Boolean(astray?.flewTo)}
            isOn={!awaitsBand || (!astray && clients.some(({ flewTo }) => flewTo === show))}
            visitors={clients.filter(({ flewTo }) => flewTo === city)}
            width={slot - 12}
            height={height - 5}
          />
        </At>
      ))}
    </>
  );
}

interface BandmateProps {
  readonly client: TourClient;
  readonly x: number;
  readonly y: number;
  readonly size: number;
  readonly side: "above" | "right";
  readonly shift?: number;
}

/** Draws a client with their name and what they're saying. */
export function Bandmate({ client, x, y, size, side, shift = 0 }: BandmateProps) {
  const { id, state, says } = client;
  const tail = side === "above" ? { y: -0.58 * size } : { x: 0.36 * size, y: -0.2 * size };
  return (
    <At x={x} y={y}>
      <LabNode id={id} x={-0.45 * size} y={-0.55 * size} width={0.9 * size} height={size + 12}>
        <Person id={id} mood={moodOf(client)} size={size} />
        <Chip y={0.42 * size} text={id} size={13} />
      </LabNode>
      {says !== null && (
        <Bubble
          {...tail}
          side={side}
          shift={shift}
          text={says}
          hue={HUES[state]}
          size={size > 50 ? 14 : 13}
        />
      )}
    </At>
  );
}

/** Draws the skyline with the band on its left. In a lesson, the second client appears once they have something to say. */
export function Banner(props: Omit<SkylineProps, "from">) {
  const { tour, width, height } = props;
  const isWide = width > 500;
  const { isLab } = useEnvironment();
  const clients = tour.clients.filter(({ says }, i) => isLab || i === 0 || says !== null);
  return (
    <>
      <Skyline {...props} from={isWide ? 400 : width - 200} />
      {clients.map((client, i) =>
        isWide ? (
          <Bandmate
            key={client.id}
            client={client}
            x={36 + 190 * i}
            y={0.54 * height}
            size={0.72 * height}
            side="right"
          />
        ) : (
          <At key={client.id} x={19} y={(0.26 + 0.48 * i) * height}>
            <LabNode id={client.id} x={-17} y={-15} width={34} height={30}>
              <g data-person={client.id}>
                <Head id={client.id} mood={moodOf(client)} size={28} />
              </g>
            </LabNode>
            {client.says !== null && (
              <Bubble x={15} side="right" text={client.says} hue={HUES[client.state]} size={13} />
            )}
          </At>
        ),
      )}
    </>
  );
}

/** Returns where the show is and what the clients say, for screen readers. */
export function describeTour({ show, clients }: Tour): string {
  // An ID inside quotation marks wouldn't get its display name.
  const speech = clients.flatMap(({ id, says }) =>
    says === null ? [] : [`${id} says: ${says.replace(/\w$/, "$&.")}`],
  );
  return [`Confirmed: ${show ?? "nothing"}.`, ...speech].join(" ");
}
