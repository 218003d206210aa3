/** One acceptor's promise as a wall. Each message flies at the height of its ballot, so a lower one hits the wall. */
import type { Factory } from "../../../protocols/paxos/factory.ts";
import {
  Arrow,
  At,
  Chip,
  Envelope,
  hueOf,
  Machine,
  Mark,
  Person,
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

/** The picture has room for this many ballots, one for each proposer. */
const LEVELS = 2;

function Picture({ facts, width, height, messages }: PictureProps<Factory>) {
  const { isForChild } = useEnvironment();
  const { id, promised, accepted } = facts.acceptors[0]!;
  const [scale, size] = width > 500 ? [1.5, 20] : [0.9, 13];
  const [floor, wall] = [0.85 * height, 0.62 * width];
  const yOf = (ballot: number) => floor - height * (0.39 * ballot - 0.19);
  const top = promised === 0 ? floor - 2 : yOf(Math.min(LEVELS, promised)) + 0.13 * height;
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <Scenery y={floor} width={width} height={height - floor} rx={12} fill={SCENERY.sand} />
      <At x={wall} y={floor}>
        <Bricks width={60 * scale} height={floor - top} />
        {promised > 0 && (
          <At y={(top - floor) / 2}>
            <Sign ballot={promised} radius={Math.min(20 * scale, (floor - top) / 2)} />
          </At>
        )}
      </At>
      {promised > 0 && (
        <Chip
          x={wall}
          y={0.925 * height}
          text={`Promise: nothing below ${promised}`}
          hue="orange"
          look="solid"
          size={size}
        />
      )}
      {facts.proposers.map((proposer, i) => {
        const letter = messages.findLast(({ from, to }) => from === proposer.id && to === id);
        const fruit = letter?.label.startsWith("accept") ? proposer.wants : null;
        const isLow = i + 1 < promised && fruit !== null;
        const isRejected = isLow && letter?.fate === "arrived";
        const end = isLow ? wall - 52 * scale : (i === 0 ? 0.66 : 0.86) * width;
        const x = 0.3 * width + (letter?.progress ?? 0) * (end - 0.3 * width);
        return (
          <At key={proposer.id} y={yOf(i + 1)}>
            <Person
              id={proposer.id}
              x={0.1 * width}
              size={64 * scale}
              mood={isRejected ? "worried" : undefined}
            />
            <Text
              x={0.1 * width}
              y={32 * scale + 1.1 * size}
              text={`${proposer.id}’s\n${isForChild ? "number" : "ballot"} ${i + 1}`}
              size={Math.max(13, size - 3)}
            />
            {i + 1 < promised && !isLow && !isForChild && (
              <Text
                x={0.2 * width}
                anchor="start"
                text={`Ballot ${i + 1} is\npreempted.`}
                hue="orange"
                size={size}
              />
            )}
            {letter && (i + 1 >= promised || isLow) && (
              <>
                <Arrow from={[0.18 * width, 0]} to={[x - 20 * scale, 0]} isDashed />
                <At x={x} scale={scale}>
                  {isRejected && (
                    <path
                      d="M22 -34 q-10 -10 -12 8 q-22 -14 -16 6 q-28 0 -12 16 q-20 16 4 20 q-4 22 16 12 q6 26 12 6 q6 14 8 0 Z"
                      style={{ fill: tint(hueOf(fruit), 0.5) }}
                    />
                  )}
                  {fruit === null ? (
                    <Envelope hue="orange" size={36} />
                  ) : (
                    <Fruit value={fruit} size={40} />
                  )}
                </At>
                <Text
                  x={0.2 * width}
                  y={-34 * scale}
                  anchor="start"
                  text={isRejected ? "Too low!" : isForChild ? "" : letter.label}
                  hue={isRejected ? "orange" : undefined}
                  size={size}
                />
              </>
            )}
            {isRejected && accepted && (
              <At x={0.86 * width} y={0.475 * height - yOf(i + 1) - 27}>
                <Mark kind="check" y={-36 * scale} size={40 * scale} />
                <Chip text={`${accepted.value} is safe`} hue="good" look="solid" size={size} />
              </At>
            )}
          </At>
        );
      })}
      <Machine id={id} x={0.86 * width} y={0.66 * height} width={90 * scale} height={0.37 * height}>
        {accepted ? (
          <Fruit value={accepted.value} size={56 * scale} />
        ) : (
          <Text text="empty" size={size} weight={500} />
        )}
      </Machine>
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) => {
    const { id, promised, accepted } = facts.acceptors[0]!;
    return `${id} rejects ballots below ${promised}, and has accepted ${accepted?.value ?? "nothing"}.`;
  },
  Picture,
} satisfies Drawing<Factory>;
