/** One job and one crash in a single row, to compare two brokers: the broker's copy, two workers, and the fan. */
import type { Mailroom } from "../../../protocols/message-queue/mailroom.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  EDGE,
  Emblem,
  Mark,
  Person,
  SCENERY,
  Scenery,
  Text,
  Timer,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Door } from "./parts/Backdrops.tsx";
import { Box, TornBox } from "./parts/Box.tsx";
import { isJobLost } from "./parts/endings.ts";
import { Worker } from "./parts/Staff.tsx";
import { lookOfFan } from "./parts/Theater.tsx";

/** The broker's width, the places of the workers, the wall's right edge, and the sizes of a parcel, a fan, and a word. */
const WIDE = { house: 104, desks: [216, 422], wall: 528, parcel: 62, bust: 96, size: 18 };
const NARROW = { house: 128, desks: [62, 181], wall: 242, parcel: 40, bust: 72, size: 13 };

function Picture({ facts, width, height, time }: PictureProps<Mailroom>) {
  const { isForChild } = useEnvironment();
  const isWide = width > 500;
  const { house, desks, wall, parcel, bust, size } = isWide ? WIDE : NARROW;
  const [[fan], [copy]] = [facts.fans, facts.queue];
  if (!fan) return null;
  const [isLost, isInside] = [fan.state === "lost", fan.state === "inside"];
  const hue = isLost ? "bad" : "good";
  const side = width - wall;
  const slot = isWide ? { x: 6 + house / 2, y: 104 } : { x: 84, y: 44 };
  const isResent = facts.desks[1]?.job?.name === fan.name;
  return (
    <>
      <Scenery width={width} height={height} rx={10} fill={SCENERY.wall} />
      <rect
        x={6}
        y={6}
        width={house}
        height={isWide ? height - 12 : 62}
        rx={10}
        strokeWidth={2}
        style={{ fill: SCENERY.sky, stroke: EDGE }}
      />
      <Text
        x={isWide ? slot.x : 34}
        y={isWide ? 26 : 44}
        text={facts.broker}
        size={size}
        weight={800}
      />
      <At {...slot}>
        {copy ? (
          <Box parcel={copy} width={parcel} isHidden />
        ) : facts.waitsForAck ? (
          <Mark kind="check" size={0.7 * parcel} />
        ) : (
          <TornBox name={fan.name} width={parcel} />
        )}
        <Text
          y={-0.36 * parcel - 12}
          text={copy ? "kept a copy" : facts.waitsForAck ? "done" : "no copy"}
          hue={facts.waitsForAck ? "good" : isLost ? "bad" : undefined}
          size={isWide ? 16 : 13}
        />
        {copy?.visibleAt && (
          <Timer
            {...(isWide ? { y: 50 } : { x: 35, y: 4 })}
            left={Math.max(0, copy.visibleAt - time) / facts.visibility}
            size={0.5 * parcel}
          />
        )}
      </At>
      {isResent && (
        <Arrow
          from={[house + 8, 30]}
          to={[desks[1]! + (isWide ? 10 : 24), isWide ? 84 : 100]}
          bend={isWide ? 24 : 12}
          hue="good"
          width={4}
          label={isWide ? (isForChild ? "try again" : "redelivered") : undefined}
        />
      )}
      {facts.desks.slice(0, 2).map((desk, i) => (
        <At key={desk.id} x={desks[i]!} y={height - 6}>
          <Worker
            {...{ desk, time, isWide }}
            hasTimer={false}
            isUnseen={false}
            isStranded={isLost}
            isDuplicate={false}
            isJobLost={isJobLost(desk, facts)}
          />
        </At>
      ))}
      <Scenery
        x={wall}
        width={side}
        height={height}
        rx={10}
        fill={isInside ? SCENERY.velvet : SCENERY.night}
      />
      <At x={wall + (isInside ? 0.15 : 0.85) * side} y={0.45 * height}>
        <Door width={0.25 * side} height={0.55 * height} />
      </At>
      <At x={wall + (isInside ? 0.6 : 0.38) * side} y={height - 24 - bust / 2}>
        <Person
          id={fan.name}
          look={lookOfFan(fan.name)}
          size={bust}
          mood={isLost ? "sad" : isInside ? "happy" : "neutral"}
        />
        {isInside && <Emblem name="ticket" x={0.36 * bust} y={0.3 * bust} size={0.48 * bust} />}
        <Chip
          y={bust / 2 + 9}
          text={isLost ? "no ticket" : isInside ? "1 ticket" : "waiting"}
          hue={isLost || isInside ? hue : "gray"}
          look="solid"
          size={isWide ? 15 : 13}
        />
        {(isLost || isInside) && (
          <Bubble
            y={-bust / 2 - 4}
            text={isLost ? "But I paid!" : "I got it!"}
            hue={hue}
            size={isWide ? 20 : 14}
          />
        )}
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts: { queue, admitted } }) =>
    `Jobs that the broker still has: ${queue.length}. Fans with a ticket: ${admitted}.`,
  Picture,
} satisfies Drawing<Mailroom>;
