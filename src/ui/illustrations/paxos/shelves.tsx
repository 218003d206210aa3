/** One shelf for each ballot, with a place for every acceptor. A promise to a higher ballot bars the empty places below it. */
import type { Rounds } from "../../../protocols/paxos/factory.ts";
import {
  At,
  Chip,
  color,
  EDGE,
  Head,
  SCENERY,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Fruit } from "./parts/Fruit.tsx";

const [SHELVES, HEADER] = [3, 40];

/** Draws bars across a place, from its bottom center. */
function Bars({ width, height }: { readonly width: number; readonly height: number }) {
  return [-2, -1, 0, 1, 2].map((i) => (
    <path
      key={i}
      d={`M${(i * width) / 5} -2 v${-height}`}
      strokeWidth={4}
      style={{ stroke: color("gray") }}
    />
  ));
}

function Picture({ facts: { proposers, acceptors, rounds }, width, height }: PictureProps<Rounds>) {
  const isWide = width > 500;
  const [left, right] = isWide ? [110, width - 150] : [60, width - 68];
  const [span, pitch] = [(right - left) / acceptors.length, (height - HEADER - 8) / SHELVES];
  const needed = (acceptors.length >> 1) + 1;
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.wall }} />
      {acceptors.map((id, i) => (
        <Chip
          key={id}
          x={left + (i + 0.5) * span}
          y={22}
          text={id}
          hue="blue"
          size={18}
          width={0.6 * span}
        />
      ))}
      {rounds.map(({ ballot, value, accepted }, row) => {
        const laterOf = (id: string) =>
          rounds
            .slice(row + 1)
            .find((one) => one.promised.includes(id) || one.accepted.includes(id));
        const possible = acceptors.filter((id) => accepted.includes(id) || !laterOf(id)).length;
        const isChosen = accepted.length >= needed;
        const verdict = isChosen
          ? `${value} is\nchosen`
          : possible < needed
            ? "can never\nwin"
            : "still open";
        return (
          <At key={ballot} y={height - 20 - row * pitch}>
            {isChosen && (
              <rect
                x={6}
                y={18 - pitch}
                width={width - 12}
                height={pitch - 18}
                rx={8}
                style={{ fill: tint("good") }}
              />
            )}
            <rect
              x={6}
              width={width - 12}
              height={11}
              rx={3}
              strokeWidth={1.5}
              style={{ fill: SCENERY.wood, stroke: EDGE }}
            />
            <Head
              id={proposers[(ballot - 1) % proposers.length]!}
              mood="neutral"
              x={left / 2 + 3}
              y={-0.56 * pitch}
              size={0.36 * pitch}
            />
            <Text
              x={left / 2 + 3}
              y={-0.16 * pitch}
              text={`Ballot ${ballot}`}
              size={isWide ? 19 : 13}
            />
            {acceptors.map((id, i) => (
              <At key={id} x={left + (i + 0.5) * span}>
                {accepted.includes(id) ? (
                  <>
                    <Fruit value={value!} y={-0.25 * pitch} size={0.5 * pitch} />
                    <Text y={-0.64 * pitch} text={value!} size={isWide ? 17 : 13} />
                  </>
                ) : (
                  laterOf(id) && (
                    <>
                      <Bars width={0.8 * span} height={0.72 * pitch} />
                      <Chip
                        y={-0.38 * pitch}
                        text={`promised${isWide ? " " : "\n"}${laterOf(id)!.ballot}`}
                        hue="orange"
                        size={isWide ? 15 : 13}
                      />
                    </>
                  )
                )}
              </At>
            ))}
            <Text
              x={(right + width) / 2 - 4}
              y={-0.4 * pitch}
              text={verdict}
              hue={isChosen ? "good" : "gray"}
              size={isWide ? 19 : 13}
            />
          </At>
        );
      })}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    facts.rounds
      .map(
        ({ ballot, value, accepted }) =>
          `In ballot ${ballot}, ${accepted.join(" and ") || "no one"} accepted ${value ?? "a value"}.`,
      )
      .join(" ") || "There are no ballots yet.",
  Picture,
} satisfies Drawing<Rounds>;
