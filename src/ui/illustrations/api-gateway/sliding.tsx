/** A sliding window that the learner drags across three logged requests. */
import { useState } from "react";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  Envelope,
  ExampleTag,
  hueOf,
  Panel,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Entrance } from "./parts/Cast.tsx";

/** All times are in seconds. */
const LOG = [22, 37, 52];
const WINDOW = 60;
const STOPS = Array.from({ length: 9 }, (_, i) => WINDOW + 5 * i);
/** The first stop at which the oldest request has left the window. */
const EARLIEST = STOPS.find((at) => at >= LOG[0]! + WINDOW);

function Picture({ width, height }: PictureProps<null>) {
  const [now, setNow] = useState(WINDOW);
  const count = LOG.filter((at) => at > now - WINDOW).length;
  const isFull = count === LOG.length;
  const hue = now === EARLIEST ? "good" : "warning";
  const welcome =
    now === EARLIEST ? "There’s room. I’m in!" : "I’m in, but I waited\nlonger than I had to.";
  const xOf = (at: number) => 14 + ((width - 60) * at) / 100;
  const dial = createDial("The current time", STOPS, [now, setNow], (at) => `${at} s`);
  return (
    <>
      <Scenery width={width} height={height} rx={6} fill={SCENERY.wall} />
      <Cheer when={now === EARLIEST} />
      <ExampleTag x={width - 6} y={16} anchor="end" size={13} />
      {/* On a phone, Alice's bubble needs this corner. */}
      {width > 400 && (
        <At x={58} y={66}>
          <Entrance
            gate={{ id: "g1", forwarded: LOG.length + (isFull ? 0 : 1), isShut: isFull, left: {} }}
            width={92}
            height={116}
            isHidden={false}
            isUndecided={false}
          />
        </At>
      )}
      <Panel x={xOf(now - WINDOW)} y={134} width={xOf(WINDOW) - xOf(0)} height={106} hue={hue} />
      <Text
        x={xOf(now - WINDOW / 2)}
        y={152}
        text={`Last 60 s: ${count} of ${LOG.length}`}
        hue={hue}
        size={16}
      />
      {LOG.map((at) => (
        <At key={at} x={xOf(at)} y={198} opacity={at > now - WINDOW ? 1 : 0.35}>
          <Envelope size={36} hue={hueOf("alice")} />
          <Chip y={27} text={`${at} s`} size={13} />
        </At>
      ))}
      <Arrow from={[10, 252]} to={[width - 8, 252]} />
      <At x={xOf(now)}>
        <Person id="alice" y={94} size={74} mood={now === EARLIEST ? "happy" : "worried"} />
        <Bubble
          x={-34}
          y={84}
          side="left"
          text={isFull ? "429! Can I\ncome in yet?" : welcome}
          hue={hue}
        />
        <Text y={280} text={`Now: ${now} s`} />
      </At>
      <Thumb dial={dial} at={(at) => [xOf(at), 252]} isBare />
    </>
  );
}

export default {
  sizes: [
    [480, 300],
    [360, 300],
  ],
  describe: () =>
    "In this example, the log has requests at 22, 37, and 52 seconds. With a limit of 3, there’s room again after 82 seconds.",
  Picture,
} satisfies Drawing<null>;
