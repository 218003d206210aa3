/** An example of synchronous consensus, in which a second round repairs what a crash did to the first. */
import type { Cast } from "../../../protocols/consensus-impossibility/valence.ts";
import {
  Arrow,
  At,
  Chip,
  EDGE,
  ExampleTag,
  Explained,
  Person,
  SCENERY,
  SURFACE,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Backdrop } from "./parts/Backdrop.tsx";
import { EmptyBattery } from "./parts/Phone.tsx";
import { hueFor, Token as Ballot } from "./parts/Places.tsx";

const ROUNDS = [
  "Round 1: Carol’s phone dies after she texts Bob.",
  "Round 2: No one crashes, so the lists match.",
];

function Inputs({ isDead, hasBoth }: Record<"isDead" | "hasBoth", boolean>) {
  return (
    <>
      <rect
        x={-28}
        y={-48}
        width={56}
        height={96}
        rx={10}
        strokeWidth={4}
        style={{ fill: isDead ? SCENERY.metal : SURFACE, stroke: EDGE }}
      />
      {isDead ? (
        <EmptyBattery y={0} />
      ) : (
        <Explained as="List: the inputs that this hiker has seen">
          <Ballot y={-21} value={1} size={36} />
          <Ballot y={21} value={hasBoth ? 0 : undefined} size={36} />
        </Explained>
      )}
    </>
  );
}

function Picture({ facts: { ids }, width, height }: PictureProps<Cast>) {
  const [scale, size] = width > 500 ? [1, 19] : [0.56, 13];
  const row = (height - 24) / 2;
  const xOf = (i: number) => width * (0.14 + 0.365 * i);
  return (
    <g>
      <ExampleTag x={width / 2} y={14} size={13} />
      {ROUNDS.map((text, round) => (
        <At key={text} y={30 + round * row}>
          <Backdrop width={width} height={row - 6} horizon={0.6 * row} />
          <Text x={width / 2} y={0.11 * row} text={text} size={size} />
          <At y={0.56 * row}>
            <Arrow
              from={[xOf(2 - round), 0]}
              to={[xOf(1 - round), 0]}
              gap={76 * scale}
              hue={hueFor(0)}
              width={4}
            />
            <Ballot x={xOf(1.5 - round)} y={-28 * scale} value={0} size={38 * scale} />
            {ids.map((id, i) => {
              const [isDead, hasBoth] = [i === 2, i + round > 0];
              return (
                <At key={id} x={xOf(i)}>
                  <At scale={scale}>
                    <Person
                      id={id}
                      x={-36}
                      size={96}
                      mood={isDead ? "asleep" : hasBoth ? "happy" : "worried"}
                    />
                    <At x={38}>
                      <Inputs isDead={isDead} hasBoth={hasBoth} />
                    </At>
                  </At>
                  <Chip x={-36 * scale} y={48 * scale + 14} text={id} />
                </At>
              );
            })}
          </At>
        </At>
      ))}
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () => ROUNDS.join(" "),
  Picture,
} satisfies Drawing<Cast>;
