/** The run's rounds as stops on a trail, which the scheduler leads past the cabin and the bridge. */
import type { Trail } from "../../../protocols/consensus-impossibility/valence.ts";
import {
  Arrow,
  At,
  Chip,
  Explained,
  Head,
  Panel,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Backdrop } from "./parts/Backdrop.tsx";
import { Bridge, Cabin, hueFor, Imp, Token } from "./parts/Places.tsx";

function Picture({ facts: { rounds }, width, height }: PictureProps<Trail>) {
  const [scale, font] = width > 500 ? [1, 16] : [0.58, 13];
  const [middle, half] = [height / 2, 68 * scale];
  const xOf = (i: number) => width * (0.135 + 0.255 * i);
  return (
    <g>
      <Backdrop width={width} height={height} horizon={0.22 * height} />
      <At x={xOf(1)} y={0.21 * height} scale={scale}>
        <Cabin />
      </At>
      <At x={xOf(1)} y={0.94 * height} scale={scale}>
        <Bridge />
      </At>
      {rounds.map(({ round, votes, reachable }, i) => (
        <g key={round}>
          {reachable.map((value) => (
            <Explained key={value} as="Dashed trail: some timing could still lead to this decision">
              <Arrow
                from={[xOf(i), middle + (value === 1 ? -1 : 1) * (half - 6)]}
                to={[xOf(1) + 66 * scale * (i - 1), (value === 1 ? 0.23 : 0.81) * height]}
                hue={hueFor(value)}
                isDashed
              />
            </Explained>
          ))}
          <At x={xOf(i)} y={middle}>
            <Arrow
              from={[half, 0]}
              to={[0.255 * width - half - 2, 0]}
              hue="orange"
              width={5 * scale}
            />
            <Panel x={-half} y={-0.9 * half} width={2 * half} height={1.8 * half} />
            <Text y={-40 * scale} text={`Round ${round}`} size={font} />
            {votes.map(({ id, value }, k) => (
              <At key={id} x={42 * scale * (k - 1)} scale={scale}>
                <Head id={id} y={-4} size={32} mood="worried" />
                <Token y={36} value={value} size={32} />
              </At>
            ))}
          </At>
        </g>
      ))}
      <At x={xOf(rounds.length) - 14 * scale} y={middle}>
        <At scale={1.3 * scale}>
          <Imp isBeaten={false} />
        </At>
        <Chip y={50 * scale + 16} text="Again!" hue="orange" size={font} />
      </At>
    </g>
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
        ({ round, reachable }) =>
          `Round ${round} can go ${reachable.length > 1 ? "either" : "only one"} way.`,
      )
      .join(" ") || "No one has voted yet.",
  Picture,
} satisfies Drawing<Trail>;
