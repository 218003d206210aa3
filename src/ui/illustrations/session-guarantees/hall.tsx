/** The party hall on the day that the latest client believes in, next to what each server says. */
import type { Street } from "../../../protocols/session-guarantees/illustrations.ts";
import {
  At,
  Bubble,
  Chip,
  EDGE,
  Emblem,
  hueOf,
  Panel,
  Person,
  SCENERY,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Page } from "./parts/Props.tsx";

const FLAGS = ["orange", "purple", "cyan", "lime"] as const;
const GUESTS = [-132, -92, -52, 52, 92, 132];

/** Returns the day on which the visitor comes, and the day of the write with the highest number. */
function daysOf({ counters, trail }: Street) {
  const copies = counters.flatMap(({ copies: { day } }) => day ?? []);
  const booked = copies.toSorted((a, b) => b.number - a.number)[0]?.value ?? "?";
  const today = trail.findLast(({ key }) => key === "day")?.value ?? "?";
  return { today, booked, isAgreed: copies.every(({ value }) => value === today) };
}

/** Draws the hall, 280 units wide, standing on the origin. */
function Hall({ isOpen }: { readonly isOpen: boolean }) {
  const light = isOpen ? SCENERY.sun : SCENERY.metal;
  return (
    <>
      <g strokeWidth={1.4} style={{ stroke: EDGE }}>
        <rect x={-126} y={-112} width={252} height={112} style={{ fill: SCENERY.wall }} />
        <path d="M-140 -112 L-104 -156 H104 L140 -112 Z" style={{ fill: SCENERY.velvet }} />
        {[-108, -68, 44, 84].map((x) => (
          <path
            key={x}
            d={`M${x} -48 v-26 a12 12 0 0 1 24 0 v26 Z m12 0 v-38 m-12 20 h24`}
            style={{ fill: light }}
          />
        ))}
        <path
          d={`M-28 0 v-56 a28 28 0 0 1 56 0 v56 Z${isOpen ? "" : " M0 0 v-84"}`}
          style={{ fill: isOpen ? light : SCENERY.wood }}
        />
      </g>
      {isOpen ? (
        <>
          {Array.from({ length: 12 }, (_, i) => (
            <path
              key={i}
              d={`M${21 * i - 124} -111 h17 l-8.5 15 Z`}
              style={{ fill: tint(FLAGS[i % 4]!, 0.7) }}
            />
          ))}
          <Emblem name="birthday-cake" y={-48} size={40} />
          {[-138, 138].map((x) => (
            <Emblem key={x} name="balloon" x={x} y={-84} size={44} />
          ))}
        </>
      ) : (
        <Emblem name="locked" y={-42} size={36} />
      )}
    </>
  );
}

function Picture({ facts, width, height }: PictureProps<Street>) {
  const { today, booked, isAgreed } = daysOf(facts);
  const isOpen = today === booked;
  const isWide = width > 500;
  const [scale, size] = isWide ? [1.5, 18] : [1, 13];
  const [x, ground] = isWide ? [270, 320] : [width / 2, 256];
  const visitor = facts.visit?.client;
  return (
    <>
      <rect
        width={width}
        height={height}
        rx={12}
        style={{ fill: isOpen ? SCENERY.dawn : SCENERY.night }}
      />
      <rect
        y={ground - 16}
        width={width}
        height={height - ground + 16}
        rx={12}
        style={{ fill: SCENERY.sand }}
      />
      <At x={x} y={ground} scale={scale}>
        <Hall isOpen={isOpen} />
        <Chip y={-134} text={`Booked for ${booked}`} hue={hueOf(booked)} look="solid" size={15} />
        {isAgreed &&
          GUESTS.map((at, i) => (
            <Person key={at} look={i + 1} x={at} y={-8} size={50} mood="happy" />
          ))}
      </At>
      <Chip
        x={isWide ? x : 62}
        y={isWide ? 44 : 48}
        text={`Today is${isWide ? " " : "\n"}${today}`}
        hue={hueOf(today)}
        size={size + 6}
      />
      {isWide && <Panel x={548} y={40} width={148} height={252} />}
      {facts.counters.map(({ id, copies: { day } }, i) => (
        <At
          key={id}
          x={isWide ? 646 : 170 + 74 * i}
          y={isWide ? 88 + 80 * i : 56}
          scale={isWide ? 1.35 : 1}
        >
          <Text {...(isWide ? { x: -46 } : { y: -38 })} text={id} size={13} />
          <Page value="?" {...day} />
        </At>
      ))}
      {visitor && (
        <At x={x} y={ground + 34 * scale}>
          <Person id={visitor} size={62 * scale} mood={isOpen ? "happy" : "sad"} />
          <Bubble
            x={28 * scale}
            y={10 * scale}
            side="right"
            text={
              isOpen
                ? isAgreed
                  ? "Everyone came!"
                  : "Is anyone coming?"
                : "Hello? Where\nis everybody?"
            }
            hue={isOpen ? "good" : "bad"}
            size={size}
          />
        </At>
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe({ facts }) {
    const { today, booked } = daysOf(facts);
    return `The hall is booked for ${booked}, and ${facts.visit?.client ?? "no one"} comes on ${today}.`;
  },
  Picture,
} satisfies Drawing<Street>;
