/** The cuts and restarts that the learner has planned in the final challenge. */
import type { Street } from "../../../../protocols/two-phase-commit/street.ts";
import { along, Chip, Emblem, useEnvironment, type PictureProps } from "../../kit/index.ts";
import { layoutOf } from "./layout.ts";
import { wiresOf } from "./Wires.tsx";

// Both lists follow the options in final-challenge.md. Times are in seconds.
const RESTARTS = [
  { band: 1.6, coordinator: 1.6 },
  { band: 1.6, coordinator: 3 },
  { band: 3, coordinator: 1.6 },
];
const CUTS: readonly string[][] = [[], ["tm-p2"], ["tm-p3"], ["tm-p2", "tm-p3"]];

export function Plan(props: PictureProps<Street>) {
  const { plan, isCut, actionOn } = useEnvironment();
  // The cuts and the restart order unlock in the same round.
  if (!plan || !actionOn({ type: "link", from: "tm", to: "p3" })) return null;
  const [bandCrash = 0, coordinatorCrash = 0, order = 0, cuts = 0] = plan;
  const { band, coordinator } = RESTARTS[order]!;
  const { desk, columns, top, isNarrow } = layoutOf(props.width, props.height);
  const restart = (x: number, y: number, time: number) => (
    <Chip x={x} y={y} text={`back at ${time} s`} hue="cyan" size={isNarrow ? 13 : 15} />
  );
  return (
    <g pointerEvents="none">
      {wiresOf(props)
        .filter(({ a, b }) => CUTS[cuts]!.includes(`${a}-${b}`) && !isCut(a, b))
        .map(({ b, from, to }) => {
          const [x, y] = along(from, to, 0.5);
          return <Emblem key={b} name="scissors" x={x} y={y} size={isNarrow ? 22 : 32} />;
        })}
      {bandCrash > 0 &&
        restart(columns[2]! + (isNarrow ? 0 : 60), top + (isNarrow ? 34 : -38), band)}
      {coordinatorCrash > 0 &&
        restart(desk[0] - (isNarrow ? 0 : 164), desk[1] - (isNarrow ? 9 : 60), coordinator)}
    </g>
  );
}
