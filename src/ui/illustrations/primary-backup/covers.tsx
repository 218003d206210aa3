/** A puzzle in which two clients upload at the same moment, and the learner picks each one's server. */
import { useState } from "react";
import { Cheer } from "../kit/Cheer.tsx";
import {
  Arrow,
  At,
  Chip,
  ExampleTag,
  Mark,
  Person,
  SCENERY,
  Scenery,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Grab, type Drag } from "../kit/Grab.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Book, HEALTHY } from "./parts/Book.tsx";
import { isAgreed, logsOf, SERVERS, UPLOADS } from "./parts/ordering.ts";
import { Photo } from "./parts/Photo.tsx";

const WIDE = { column: 108, left: 266, book: [310, 88], cover: 88, text: 16 } as const;
const NARROW = { column: 58, left: 138, book: [160, 56], cover: 50, text: 13 } as const;
const TOP = 34;

function Picture({ width, height }: PictureProps<null>) {
  const { nameOf } = useEnvironment();
  const [choices, setChoices] = useState<readonly number[]>([0, 2]);
  const { column, left, book, cover, text } = width > 500 ? WIDE : NARROW;
  const logs = logsOf(choices);
  const isSolved = isAgreed(logs);
  const pitch = (height - TOP - 36) / SERVERS.length;
  const rowOf = (i: number) => TOP + (i + 0.5) * pitch;
  const coverX = width - 0.7 * cover;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <Cheer when={isSolved} />
      <ExampleTag x={left + book[0]} y={TOP / 2} anchor="end" size={13} />
      <Text x={coverX} y={TOP / 2 + 2} text="Cover" size={text} />
      {SERVERS.map((id, i) => {
        const photos = logs[i]!.map((photo) => ({ photo, epoch: 1 }));
        return (
          <At key={id} y={rowOf(i)}>
            <At x={left}>
              <Book
                album={{ ...HEALTHY, id, isPrimary: choices.includes(i), photos }}
                width={book[0]}
                height={book[1]}
                epochs="none"
                cover={null}
              />
            </At>
            <Photo x={coverX} photo={logs[i]!.at(-1)!} size={cover} />
            <Mark
              kind={isSolved ? "check" : "alert"}
              x={coverX + cover / 2}
              y={-cover / 2}
              size={0.3 * cover}
            />
          </At>
        );
      })}
      {UPLOADS.map(({ name, photo }, i) => {
        const dial = createDial(
          `${name}’s server`,
          [...SERVERS.keys()],
          [choices[i]!, (choice) => setChoices((latest) => latest.with(i, choice))],
          (choice) => nameOf(SERVERS[choice]!),
        );
        const follow = (drag: Drag | null) => {
          const row = drag ? Math.floor((drag.at[1] - TOP) / pitch) : -1;
          if (row in SERVERS) void dial.set(row);
        };
        const x = 6 + (i + 0.5) * column;
        // When they share a server, one arrow serves them both.
        const hasArrow = i > 0 || choices[0] !== choices[1];
        return (
          <At key={name} x={x}>
            <Text y={TOP / 2 + 2} text={name} size={text} />
            <Grab onMove={follow} onEnd={follow}>
              <At y={rowOf(choices[i]!)}>
                <rect
                  x={-column / 2}
                  y={-pitch / 2}
                  width={column}
                  height={pitch}
                  fillOpacity={0}
                />
                {hasArrow && (
                  <Arrow from={[0.4 * column, 0]} to={[left - x - 4, 0]} hue="blue" width={3} />
                )}
                <Person
                  id={name}
                  y={-0.16 * pitch}
                  size={0.62 * pitch}
                  mood={isSolved ? "happy" : "worried"}
                />
                <Photo x={-0.14 * column} y={0.25 * pitch} photo={photo} size={0.5 * column} />
              </At>
            </Grab>
            <Thumb
              dial={dial}
              at={(choice) => [0.3 * column, rowOf(choice) + 0.3 * pitch]}
              isBare
            />
          </At>
        );
      })}
      <g aria-live="polite">
        <Chip
          x={width / 2}
          y={height - 18}
          text={
            isSolved ? "One primary, one order, one cover" : "Two primaries, two different covers"
          }
          hue={isSolved ? "good" : "bad"}
          look="solid"
          size={16}
        />
      </g>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "A puzzle: Alice uploads Wedding just as Bob uploads Beach. Choose their servers so that all three albums have the same order.",
  Picture,
} satisfies Drawing<null>;
