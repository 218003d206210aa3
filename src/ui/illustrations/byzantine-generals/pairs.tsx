/** A what-if: three generals play two roles each in an algorithm for six. One traitor then counts as two. */
import type { Siege } from "../../../protocols/byzantine-generals/siege.ts";
import {
  Arrow,
  At,
  Chip,
  Mark,
  Panel,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Officer } from "./parts/Props.tsx";

function Picture({ facts: { commander, lieutenants }, width, height }: PictureProps<Siege>) {
  const person = width > 500 ? 76 : 48;
  const size = width > 500 ? 18 : 13;
  const [roles, players] = [0.3 * height, 0.68 * height];
  return (
    <g>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.grass }} />
      <Text
        x={width / 2}
        y={0.08 * height}
        text="If six generals could beat two traitors…"
        size={size}
      />
      {[commander, ...lieutenants].slice(0, 3).map(({ id }, i) => {
        const hasHorns = i === 2;
        const hue = hasHorns ? "bad" : "gray";
        return (
          <At key={id} x={(width * (i + 0.5)) / 3}>
            <Panel
              x={-1.1 * person}
              y={roles - 0.75 * person}
              width={2.2 * person}
              height={1.4 * person}
              hue={hue}
              isDashed
            />
            {[-0.5, 0.5].map((side) => (
              <Officer
                key={side}
                {...{ id, hasHorns }}
                x={side * person}
                y={roles}
                size={person}
                mood="neutral"
              />
            ))}
            <Arrow from={[0, players - 0.62 * person]} to={[0, roles + 0.68 * person]} hue={hue} />
            <Text
              x={8}
              y={(roles + players) / 2 + 4}
              text={"plays\nboth"}
              anchor="start"
              size={13}
            />
            <Officer {...{ id, hasHorns }} y={players} size={person} mood="neutral" />
            <Chip y={players + person / 2 + 6} text={id} hue={hue} size={13} />
          </At>
        );
      })}
      <Mark kind="cross" x={width / 2 - 11.5 * size} y={0.91 * height} size={1.6 * size} />
      <Text
        x={width / 2}
        y={0.91 * height}
        text="…then three could beat one. They can’t."
        size={size}
      />
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "Three generals play two roles each, so one traitor plays two traitors. If six could beat two, three could beat one.",
  Picture,
} satisfies Drawing<Siege>;
