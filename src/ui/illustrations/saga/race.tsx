/** A sequence diagram in which a cancellation can overtake the booking that it cancels. */
import type { Letter, Race } from "../../../protocols/saga/diagrams.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  Emblem,
  Envelope,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Booking } from "./parts/Bookings.tsx";

/** How much time the diagram covers, in µs. */
const SPAN = 2_000_000;
/** A lost message is drawn this far, so that its cross stays clear of the slow request. */
const LOST_AT = 0.13;

/** These words replace the short names of the hotel's deeds. */
const REMARKS: Readonly<Record<string, string>> = {
  "A1 canceled": "Noted:\nA1 is\ncanceled.",
  ignored: "Too late!\nI’ll ignore\nthis one.",
};

/** Returns whether this letter has told the agent that the trip is canceled. */
const isConfirmation = ({ type, ended, isLost }: Letter): boolean =>
  type === "Cancelled" && ended !== null && !isLost;

function placesOf({ facts, width, height, time }: PictureProps<Race>) {
  const isNarrow = width < 500;
  const left = isNarrow ? 80 : 160;
  const start = facts.letters[0]?.sent ?? time;
  return {
    isNarrow,
    left,
    top: 0.25 * height,
    bottom: 0.74 * height,
    xOf: (at: number) => left + (width - left - 30) * Math.max(0, Math.min(1, (at - start) / SPAN)),
  };
}

function Message({ letter, ...props }: PictureProps<Race> & { readonly letter: Letter }) {
  const { xOf, top, bottom, isNarrow } = placesOf(props);
  const { id, type, sent, ended, isLost } = letter;
  const isRequest = type === "Book" || type === "Cancel";
  const [from, to] = isRequest ? [top, bottom] : [bottom, top];
  const flown = props.messages.find((message) => message.id === id)?.progress ?? 0;
  const share = isLost ? LOST_AT : ended === null ? flown : 1;
  const hue = isLost ? "gray" : type.startsWith("Book") ? "orange" : "blue";
  return (
    <>
      {share > 0.05 && (
        <Arrow
          from={[xOf(sent), from]}
          to={[xOf(ended ?? props.time), from + share * (to - from)]}
          hue={hue}
          width={isRequest && !isLost ? 5 : 2}
          isLost={isLost}
          isDashed={!isRequest}
        />
      )}
      {isLost && !isNarrow && (
        <Text
          x={xOf(ended ?? sent) + 14}
          y={from + share * (to - from)}
          anchor="start"
          text="lost"
          hue="bad"
        />
      )}
      {isRequest && ended === null && share > 0.05 && (
        <Envelope
          x={xOf(props.time)}
          y={from + share * (to - from)}
          hue={hue}
          size={isNarrow ? 28 : 44}
        />
      )}
      {type === "Book" && !isLost && share > 0.5 && (
        <At
          x={(xOf(sent) + xOf(ended ?? props.time)) / 2 - (isNarrow ? 22 : 24)}
          y={from + (share * (to - from)) / 2 + (isNarrow ? 18 : 26)}
        >
          <g transform="scale(-1 1)">
            <Emblem name="snail" size={isNarrow ? 28 : 44} />
          </g>
          <Text
            x={-20}
            y={isNarrow ? 24 : 34}
            text="very slow"
            hue={hue}
            size={isNarrow ? 13 : 18}
          />
        </At>
      )}
      {type === "Cancel" && ended === null && (
        <Bubble x={xOf(sent)} y={top - 38} text="No answer. I give up." size={isNarrow ? 13 : 18} />
      )}
      {isConfirmation(letter) && (
        <Text x={xOf(ended!) + 4} y={top + 48} anchor="start" text="confirmed" hue={hue} />
      )}
      {isRequest && (
        <Chip
          x={xOf(sent)}
          y={top - 20}
          text={type === "Book" && id !== props.facts.letters[0]?.id ? "retry" : type.toLowerCase()}
          hue={hue}
          look={isLost ? "soft" : "solid"}
          size={props.width < 500 ? 13 : 18}
        />
      )}
    </>
  );
}

function Picture(props: PictureProps<Race>) {
  const { facts, width, height } = props;
  const { xOf, left, top, bottom, isNarrow } = placesOf(props);
  const x = isNarrow ? 30 : 64;
  const hasRetried = facts.letters.filter(({ type }) => type === "Book").length > 1;
  const isConfirmed = facts.letters.some(isConfirmation);
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.sky} />
      <Scenery width={width} height={top} fill={SCENERY.wall} />
      <Scenery y={bottom} width={width} height={height - bottom} fill={SCENERY.grass} />
      {[top, bottom].map((y) => (
        <path
          key={y}
          d={`M${left - 18} ${y} H${width - 10}`}
          strokeWidth={3}
          style={{ stroke: EDGE }}
        />
      ))}
      <Text x={width - 12} y={top + 16} anchor="end" text="time →" hue="gray" />
      <Person
        id="o1"
        look={3}
        mood={hasRetried && !isConfirmed ? "worried" : "neutral"}
        x={x}
        y={top - (isNarrow ? 23 : 38)}
        size={isNarrow ? 46 : 76}
      />
      <Text x={x} y={top + 14} text="o1" size={isNarrow ? 13 : 16} />
      <At x={x} y={bottom + 20}>
        <Booking index={1} guests={[]} scale={isNarrow ? 0.4 : 0.8} />
        <Text y={14} text="hotel" size={isNarrow ? 13 : 16} />
      </At>
      {facts.letters.map((letter) => (
        <Message key={letter.id} letter={letter} {...props} />
      ))}
      {facts.deeds.map(({ at, text }, i) => (
        <At key={i} x={xOf(at)} y={bottom}>
          <circle r={7} style={{ fill: color("ink") }} />
          <Bubble
            y={9}
            side="below"
            shift={isNarrow ? (i === 0 ? -24 : -10) : -22}
            text={REMARKS[text] ?? text}
            hue={text === "ignored" ? "good" : "blue"}
            size={isNarrow ? 13 : 18}
          />
        </At>
      ))}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { letters, deeds } }) =>
    `Messages between o1 and hotel: ${letters.length}. At the hotel: ${deeds.map(({ text }) => text).join(", then ") || "nothing yet"}.`,
  Picture,
} satisfies Drawing<Race>;
