/** Two routes through the banks' balances: the one that the run took, and the one through the snapshot. */
import type { Paths } from "../../../protocols/global-snapshot/history.ts";
import {
  Arrow,
  At,
  Chip,
  SCENERY,
  Scenery,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Bank, Photo } from "./parts/Bank.tsx";

function Picture({
  facts: { banks, states, recorded, occurred, money },
  width,
  height,
}: PictureProps<Paths>) {
  const isNarrow = width < 500;
  const [scale, step, size] = isNarrow ? [0.44, 58, 13] : [0.68, 94, 17];
  const margin = step + (isNarrow ? 4 : 12);
  const last = Math.max(1, states.length - 1);
  const placeOf = (i: number): Point => [
    margin + (i * (width - 2 * margin)) / last,
    height * (i % last === 0 ? 0.47 : 0.22),
  ];
  const snapshot: Point = [width / 2, 0.77 * height];
  const xOf = (i: number) => (i - (banks.length - 1) / 2) * step;
  const [start, end] = [placeOf(0), placeOf(last)];
  const [rise, drop] = [70 * scale, 54 * scale + 26];
  /** Names the bank whose balance fell. */
  const changeOf = (before: readonly number[], after: readonly number[]) => {
    const payer = banks.find((_, i) => after[i]! < before[i]!);
    return payer === undefined ? undefined : `${payer} pays`;
  };
  const changes = [
    changeOf(states[0]!, states[1]!),
    changeOf(states[1]!, states[last]!),
    changeOf(states[0]!, recorded),
    changeOf(recorded, states[last]!),
  ];
  // A narrow picture's arrows are too short to carry their labels.
  const labels = isNarrow ? [] : changes;
  const inTransit = (state: readonly number[]) => ({
    text: `+ ${state.reduce((rest, balance) => rest - balance, money)} in transit`,
    hue: "warning" as const,
    size: isNarrow ? 13 : 15,
  });
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.sky} />
      <Scenery
        y={0.26 * height}
        width={width}
        height={0.74 * height}
        opacity={0.7}
        fill={SCENERY.grass}
      />
      <Arrow
        from={[start[0], start[1] - rise]}
        to={[width / 2 - margin, 0.2 * height]}
        label={labels[0]}
        bend={16}
        hue="blue"
        width={4}
      />
      <Arrow
        from={[width / 2 + margin, 0.2 * height]}
        to={[end[0], end[1] - rise]}
        label={labels[1]}
        bend={16}
        hue="blue"
        width={4}
      />
      <Arrow
        from={[start[0], start[1] + drop]}
        to={[snapshot[0] - margin, snapshot[1]]}
        label={labels[2]}
        bend={-16}
        hue="purple"
        width={4}
        isDashed
      />
      <Arrow
        from={[snapshot[0] + margin, snapshot[1] + 12]}
        to={[end[0], end[1] + drop + 28]}
        label={labels[3]}
        bend={-16}
        hue="purple"
        width={4}
        isDashed
      />
      {isNarrow &&
        changes.map(
          (text, i) =>
            text && (
              <Chip
                key={i}
                x={i % 2 === 0 ? 6 : width - 6}
                y={height * (i < 2 ? 0.16 : 0.85)}
                anchor={i % 2 === 0 ? "start" : "end"}
                text={text}
                hue={i < 2 ? "blue" : "purple"}
                size={size}
              />
            ),
        )}
      {states.map((state, i) => (
        <At key={i} x={placeOf(i)[0]} y={placeOf(i)[1]}>
          {banks.map((id, k) => (
            <At key={id} x={xOf(k)}>
              <Bank id={id} balance={state[k]!} scale={scale} />
            </At>
          ))}
        </At>
      ))}
      <Chip x={6} y={start[1] - rise - size} anchor="start" text="Start" look="solid" size={size} />
      <Chip
        x={width - 6}
        y={end[1] - rise - size}
        anchor="end"
        text={isNarrow ? "Later" : "Both paid"}
        look="solid"
        size={size}
      />
      {recorded.map((balance, k) => (
        <At key={k} x={snapshot[0] + xOf(k)} y={snapshot[1]}>
          <Photo
            photo={{ balance, isOld: false }}
            scale={isNarrow ? 0.66 : 1.05}
            isHidden={false}
          />
        </At>
      ))}
      <Chip x={width / 2} y={placeOf(1)[1] + drop + 10} {...inTransit(states[1]!)} />
      <Chip x={end[0]} y={end[1] + drop + 10} {...inTransit(states[last]!)} />
      <Chip x={width / 2} y={snapshot[1] - (isNarrow ? 40 : 57)} {...inTransit(recorded)} />
      <Chip x={width / 2} y={0.055 * height} text="What happened" hue="blue" size={size} />
      <Chip
        x={width / 2}
        y={0.93 * height}
        text={occurred ? "The snapshot" : "The snapshot: what could have happened"}
        hue="purple"
        look="solid"
        size={size}
      />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { states, recorded, occurred } }) =>
    `The balances were ${states.map((state) => state.join(" and ")).join(", then ")}. The snapshot has ${recorded.join(" and ")}, which ${occurred ? "occurred" : "never occurred"}.`,
  Picture,
} satisfies Drawing<Paths>;
