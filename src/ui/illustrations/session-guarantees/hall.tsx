/** The party hall on the day that the latest client believes in, next to what each server says. */
import type { Street } from "../../../protocols/session-guarantees/illustrations.ts";
import {
  along,
  At,
  Bubble,
  Chip,
  EDGE,
  Emblem,
  Envelope,
  hueOf,
  Panel,
  SCENERY,
  Scenery,
  Text,
  tint,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { daysOf, Hall } from "./parts/Hall.tsx";
import { Guests, Partygoer } from "./parts/Partygoer.tsx";
import { GROUND, Page } from "./parts/Props.tsx";

function Picture({ facts, width, height, messages }: PictureProps<Street>) {
  const { today, booked, isAgreed } = daysOf(facts);
  // The visitor doesn't come on any day until the booking is acknowledged.
  const booking =
    facts.visit?.f === "write" && facts.visit.status !== "served" ? facts.visit : null;
  const isOpen = !booking && today === booked;
  const isLockedOut = !booking && !isOpen;
  const isWide = width > 500;
  const [scale, size] = isWide ? [1.5, 18] : [1, 13];
  const [x, ground] = isWide ? [isLockedOut ? width / 2 : 270, 320] : [width / 2, 256];
  const visitor = facts.visit?.client;
  // A guest who is locked out comes days later, when the servers have long since synced.
  const calendars = isLockedOut ? [] : facts.counters;
  const ids = calendars.map(({ id }) => id);
  /** Returns the point beside a server's calendar where its messages start and end. */
  const portOf = (id: string): Point =>
    isWide ? [698, 88 + 80 * ids.indexOf(id)] : [170 + 74 * ids.indexOf(id), 90];
  const remark = isOpen
    ? ({ text: isAgreed ? "Everyone came!" : "Is anyone coming?", hue: "good" } as const)
    : ({ text: "Well, at least\nI’m first in line.", hue: "bad" } as const);
  return (
    <>
      <Scenery
        width={width}
        height={height}
        rx={12}
        fill={isLockedOut ? SCENERY.night : SCENERY.sky}
      />
      <rect
        y={ground - 16}
        width={width}
        height={height - ground + 16}
        rx={12}
        style={{ fill: GROUND }}
      />
      <At x={x} y={ground} scale={scale}>
        <Hall isOpen={isOpen} />
        <Chip y={-134} text={`Booked for ${booked}`} hue={hueOf(booked)} look="solid" size={15} />
        {isOpen && isAgreed && visitor && <Guests visitor={visitor} />}
      </At>
      {!booking && (
        <Chip
          x={isWide || isLockedOut ? x : 62}
          y={isWide ? 44 : 48}
          text={`Today is${isWide || isLockedOut ? " " : "\n"}${today}`}
          hue={hueOf(today)}
          size={size + 6}
        />
      )}
      {isWide && !isLockedOut && <Panel x={522} y={40} width={174} height={252} />}
      {calendars.map(({ id, copies: { day } }, i) => (
        <At
          key={id}
          x={isWide ? 646 : 170 + 74 * i}
          y={isWide ? 88 + 80 * i : 56}
          scale={isWide ? 1.35 : 1}
        >
          <Text
            {...(isWide ? { x: -56 } : { y: -38 })}
            text={isWide ? `${id} has` : id}
            max={56}
            size={13}
          />
          <Page value="?" {...day} />
        </At>
      ))}
      {messages.map(({ id, from, to, fate, value, progress }) => {
        if (fate !== "flying" || value === undefined || !ids.includes(from) || !ids.includes(to))
          return null;
        const [left, top] = along(portOf(from), portOf(to), progress);
        return <Envelope key={id} x={left} y={top} hue={hueOf(value)} size={22 * scale} />;
      })}
      {visitor && (
        <At x={x} y={ground + 34 * scale}>
          {isLockedOut && (
            <>
              <At x={-112 * scale} y={30 * scale} scale={scale}>
                <g strokeWidth={1.4} style={{ stroke: EDGE }}>
                  <path d="M-42 0 L5 -59 M-5 -59 L42 0" />
                  <path d="M-42 0 L0 -53 L42 0 Z" style={{ fill: tint("green", 0.6) }} />
                  <path d="M-17 0 Q-4 -14 0 -38 Q4 -14 17 0 Z" style={{ fill: SCENERY.sun }} />
                </g>
              </At>
              <Emblem name="wrapped-gift" x={-46 * scale} y={14 * scale} size={34 * scale} />
            </>
          )}
          <Partygoer
            id={visitor}
            size={62 * scale}
            mood={isOpen ? "happy" : booking ? "neutral" : "sad"}
          />
          <Bubble
            x={28 * scale}
            y={10 * scale}
            side="right"
            {...(booking ? { text: `Book ${booking.value}, please` } : remark)}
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
