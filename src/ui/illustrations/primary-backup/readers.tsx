/** A puzzle in which the learner spreads readers over the servers, without hiding anyone's own upload from them. */
import { useState } from "react";
import { Cheer } from "../kit/Cheer.tsx";
import {
  At,
  Chip,
  Emblem,
  ExampleTag,
  Mark,
  Panel,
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
import { Photo } from "./parts/Photo.tsx";
import { READERS, resultsOf, SERVERS, type Result } from "./parts/routing.ts";

const LOOKS = {
  found: { mood: "happy", mark: "check" },
  stale: { mood: "sad", mark: "cross" },
  overloaded: { mood: "asleep", mark: "waiting" },
} as const;

function newsOf(choices: readonly number[], results: readonly Result[]) {
  const [stale, stuck] = [results.indexOf("stale"), results.indexOf("overloaded")];
  if (stale >= 0)
    return {
      text: `${READERS[stale]!.name}: “Where’s my ${READERS[stale]!.photo} photo?”`,
      hue: "bad",
    } as const;
  if (stuck >= 0)
    return {
      text: `${SERVERS[choices[stuck]!]!.id} has too many readers.`,
      hue: "warning",
    } as const;
  return { text: "Everyone sees their own upload!", hue: "good" } as const;
}

function Picture({ width, height }: PictureProps<null>) {
  const { nameOf } = useEnvironment();
  const [choices, setChoices] = useState<readonly number[]>(READERS.map(() => 0));
  const results = resultsOf(choices);
  const isWide = width > 500;
  const [top, column, text] = isWide ? [34, 86, 16] : [28, 49, 13];
  const pitch = (height - top - 36) / SERVERS.length;
  const rowOf = (i: number) => top + (i + 0.5) * pitch;
  const left = READERS.length * column + 18;
  const book = { width: width - left - 18, height: isWide ? 74 : 46 };
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <Cheer when={results.every((result) => result === "found")} />
      <ExampleTag x={width - 8} y={top / 2} anchor="end" size={13} />
      {SERVERS.map(({ id, photos, seats }, i) => {
        const count = choices.filter((choice) => choice === i).length;
        const hue = count > seats ? "warning" : undefined;
        return (
          <At key={id} y={rowOf(i)}>
            <Panel x={4} y={2 - pitch / 2} width={width - 8} height={pitch - 4} hue={hue} />
            <At x={left} y={isWide ? 14 : 13}>
              <Book
                album={{
                  ...HEALTHY,
                  id,
                  isPrimary: i === 0,
                  photos: photos.map((photo) => ({ photo, epoch: 1 })),
                }}
                {...book}
                epochs="none"
                cover={null}
                minSlots={READERS.length}
              />
            </At>
            <Text
              x={width - 18}
              y={text + 4 - pitch / 2}
              anchor="end"
              text={`${count} reading, room for ${seats}`}
              hue={hue}
              size={text}
            />
          </At>
        );
      })}
      {READERS.map(({ name, photo }, i) => {
        const { mood, mark } = LOOKS[results[i]!];
        const dial = createDial(
          `${name}’s server`,
          [...SERVERS.keys()],
          [choices[i]!, (choice) => setChoices((latest) => latest.with(i, choice))],
          (choice) => nameOf(SERVERS[choice]!.id),
        );
        const follow = (drag: Drag | null) => {
          const row = drag ? Math.floor((drag.at[1] - top) / pitch) : -1;
          if (row in SERVERS) void dial.set(row);
        };
        return (
          <At key={name} x={8 + (i + 0.5) * column}>
            <Text y={top / 2 + 2} text={name} size={text} />
            <Grab onMove={follow} onEnd={follow}>
              <At y={rowOf(choices[i]!)}>
                <rect
                  x={-column / 2}
                  y={-pitch / 2}
                  width={column}
                  height={pitch}
                  style={{ fill: "transparent" }}
                />
                <Person
                  id={name}
                  x={-0.12 * column}
                  y={-0.19 * pitch}
                  size={0.5 * pitch}
                  mood={mood}
                />
                <At x={-0.14 * column} y={0.22 * pitch}>
                  {photo ? (
                    <Photo photo={photo} size={0.58 * column} />
                  ) : (
                    <Emblem name="popcorn" size={0.55 * column} />
                  )}
                </At>
                <Mark kind={mark} x={0.31 * column} y={-0.34 * pitch} size={0.28 * column} />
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
        <Chip x={width / 2} y={height - 18} {...newsOf(choices, results)} look="solid" size={16} />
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
    [
      "This is an example.",
      ...READERS.map(({ name, photo }) => `${name} uploaded ${photo ?? "nothing"}.`),
      ...SERVERS.map(
        ({ id, photos, seats }) => `${id} has ${photos.join(", ")}, and room for ${seats}.`,
      ),
    ].join(" "),
  Picture,
} satisfies Drawing<null>;
