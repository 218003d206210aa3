/** A queue with poison messages at its front, the workers that they tie up, and the one fan whose job is fine. */
import type { Mailroom } from "../../../protocols/message-queue/mailroom.ts";
import {
  At,
  Bubble,
  Chip,
  Envelope,
  Person,
  SCENERY,
  Scenery,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Door } from "./parts/Backdrops.tsx";
import { Belt } from "./parts/Belt.tsx";
import { Box } from "./parts/Box.tsx";
import { Robot } from "./parts/Staff.tsx";

const FAN = "Fay";

function Picture({ facts, width, height, time }: PictureProps<Mailroom>) {
  const isWide = width > 500;
  const [belt, room, zoom] = isWide ? [120, 540, 0.9] : [86, 222, 0.66];
  const isInside = facts.fans.some(({ name, tickets }) => name === FAN && tickets > 0);
  // On a phone, the belt takes the whole width, so the fan stands below it.
  const top = isWide ? 0 : belt + 4;
  const street = width - room;
  const x = room + street * (isInside ? 0.64 : 0.36);
  const hue = isInside ? "good" : "warning";
  return (
    <>
      <Scenery width={width} height={height} rx={10} fill={SCENERY.wall} />
      <At x={1} y={1}>
        <Belt
          facts={facts}
          width={isWide ? room - 8 : width - 2}
          height={belt}
          time={time}
          isDeciding={false}
        />
      </At>
      <rect y={height - 7} width={room - 4} height={7} rx={3} style={{ fill: SCENERY.wood }} />
      {facts.desks.map(({ id, job, work }, i) => (
        <At key={id} x={2 + ((room - 4) * (i + 0.5)) / facts.desks.length} y={height - 7}>
          <At x={-29 * zoom} scale={0.95 * zoom}>
            <Robot face={work === "stuck" ? "stuck" : "up"} />
          </At>
          {job && (
            <At x={25 * zoom} y={-21 * zoom}>
              {work === "sent" ? (
                <Envelope hue="good" size={36 * zoom} />
              ) : (
                <Box parcel={job} width={56 * zoom} />
              )}
            </At>
          )}
        </At>
      ))}
      <Scenery
        x={room}
        y={top}
        width={street}
        height={height - top}
        rx={10}
        fill={isInside ? SCENERY.velvet : SCENERY.night}
      />
      <At x={isInside ? room + 26 * zoom : width - 28 * zoom} y={height - 100 * zoom}>
        <Door width={48 * zoom} height={100 * zoom} />
      </At>
      <Person
        id={FAN}
        x={x}
        y={height - (isWide ? 72 : 49)}
        size={isWide ? 96 : 56}
        mood={isInside ? "happy" : "worried"}
      />
      <Chip
        key={hue}
        x={x}
        y={height - (isWide ? 16 : 13)}
        text={`${FAN}: ${isInside ? "1 ticket" : "waiting"}`}
        hue={hue}
        look="solid"
        size={isWide ? 15 : 13}
      />
      {isWide && (
        <Bubble
          x={x}
          y={height - 124}
          text={isInside ? "Finally,\nmy turn!" : "But my\njob is fine!"}
          size={18}
        />
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 196],
    [360, 170],
  ],
  describe: ({ facts: { queue, admitted } }) =>
    `Jobs in the queue: ${queue.map(({ name }) => name).join(", ") || "none"}. Fans with a ticket: ${admitted}.`,
  Picture,
} satisfies Drawing<Mailroom>;
