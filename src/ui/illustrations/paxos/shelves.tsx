/** One shelf for each ballot, with a place for every acceptor. A promise to a higher ballot walls off the empty places below it. */
import type { Rounds } from "../../../protocols/paxos/factory.ts";
import {
  Arrow,
  At,
  Chip,
  color,
  EDGE,
  Explained,
  Head,
  Mark,
  SCENERY,
  Scenery,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Bricks } from "./parts/Bricks.tsx";
import { Sign } from "./parts/Cast.tsx";
import { Fruit } from "./parts/Fruit.tsx";

const [FEWEST_SHELVES, HEADER] = [2, 40];

function Picture({
  facts: { proposers, acceptors, rounds },
  width,
  height,
  messages,
}: PictureProps<Rounds>) {
  const { isCut, nodeOf } = useEnvironment();
  const isWide = width > 500;
  const [left, right] = isWide ? [110, width - 150] : [60, width - 68];
  const [span, pitch] = [
    (right - left) / acceptors.length,
    (height - HEADER - 8) / Math.max(FEWEST_SHELVES, rounds.length),
  ];
  const fruit = Math.min(0.5 * pitch, 0.7 * span);
  const needed = (acceptors.length >> 1) + 1;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      {acceptors.map((id, i) => (
        <g key={id}>
          <rect
            x={left + (i + 0.05) * span}
            y={22}
            width={0.9 * span}
            height={height - 42}
            rx={8}
            style={{ fill: tint("blue", 0.1) }}
          />
          <Chip
            x={left + (i + 0.5) * span}
            y={22}
            text={id}
            hue="blue"
            size={18}
            width={0.6 * span}
          />
        </g>
      ))}
      {rounds.map(({ ballot, value, promised, accepted }, row) => {
        const isBarred = (id: string) =>
          rounds
            .slice(row + 1)
            .some((one) => one.promised.includes(id) || one.accepted.includes(id));
        const possible = acceptors.filter((id) => accepted.includes(id) || !isBarred(id)).length;
        const isChosen = accepted.length >= needed;
        const owner = proposers[(ballot - 1) % proposers.length]!;
        const verdict = isChosen
          ? `${value} is\nchosen`
          : possible < needed
            ? `${value ?? "it"} can’t\nget ${needed}\nvotes`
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
                fillOpacity={0.16}
                style={{ fill: color("good") }}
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
              id={owner}
              x={left / 2 + 3}
              y={-0.62 * pitch}
              size={Math.min(0.36 * pitch, 0.6 * left)}
              mood={
                possible < needed && nodeOf(owner)?.status !== "crashed" ? "worried" : undefined
              }
            />
            <Text
              x={left / 2 + 3}
              y={-0.22 * pitch}
              text={`${owner}’s\nballot ${ballot}`}
              size={isWide ? 17 : 13}
            />
            {acceptors.map((id, i) => (
              <At key={id} x={left + (i + 0.5) * span}>
                {accepted.includes(id) ? (
                  <>
                    <Fruit value={value!} y={-fruit / 2} size={fruit} />
                    <Text y={-fruit - 14} text={value!} size={isWide ? 17 : 13} />
                  </>
                ) : isBarred(id) ? (
                  <>
                    <Explained as="Wall: this acceptor promised a higher ballot, so it rejects this one">
                      <Bricks width={0.8 * span} height={0.72 * pitch} />
                    </Explained>
                    <Chip
                      y={-0.38 * pitch}
                      text={`rejects ${ballot}`}
                      hue="orange"
                      size={isWide ? 15 : 13}
                    />
                  </>
                ) : (
                  promised.includes(id) && (
                    <>
                      <Text y={-0.76 * pitch} text="promised" size={isWide ? 17 : 13} />
                      <At y={-0.48 * pitch}>
                        <Sign ballot={ballot} radius={0.16 * pitch} />
                      </At>
                      {row > 0 && !rounds[row - 1]!.accepted.includes(id) && (
                        <Arrow
                          from={[0, -0.29 * pitch]}
                          to={[0, 0.24 * pitch]}
                          hue="orange"
                          width={4}
                        />
                      )}
                    </>
                  )
                )}
              </At>
            ))}
            {/* A proposal rolls in only near its acceptor, so that it never sits in another one's place. */}
            {messages
              .filter(
                ({ from, to, label, fate, progress }) =>
                  fate === "flying" &&
                  progress > 0.5 &&
                  label.startsWith(`accept ${ballot}:`) &&
                  !isCut(from, to) &&
                  nodeOf(to)?.status !== "crashed",
              )
              .map((one) => (
                <Fruit
                  key={one.id}
                  value={one.value ?? ""}
                  x={left + (acceptors.indexOf(one.to) + 0.5 - 0.7 * (1 - one.progress)) * span}
                  y={-0.12 * pitch}
                  size={0.22 * pitch}
                />
              ))}
            {isWide && isChosen && <Mark kind="check" x={right + 18} y={-0.4 * pitch} size={28} />}
            <Text
              x={(right + width) / 2 + (isWide ? 10 : -4)}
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
