/** An hour of false alarms, as helicopters stacked above the minutes in which they took off. */
import type { Hour } from "../../../protocols/failure-detection/forecast.ts";
import {
  At,
  Bubble,
  ExampleTag,
  Explained,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Climber, Helicopter, Peak } from "./parts/Scenery.tsx";

const [MINUTES_PER_STACK, STACKS, MAX_HEIGHT] = [10, 6, 12];

const totalOf = (counts: readonly number[]): number =>
  counts.reduce((sum, count) => sum + count, 0);

function Picture({ facts: { perMinute }, width, height }: PictureProps<Hour>) {
  const size = width < 500 ? 13 : 18;
  const [ground, column] = [height - 3.6 * size, (0.72 * width - 18) / STACKS];
  const stacks = Array.from({ length: STACKS }, (_, i) =>
    totalOf(perMinute.slice(i * MINUTES_PER_STACK, (i + 1) * MINUTES_PER_STACK)),
  );
  const cell = Math.min(
    0.56 * column,
    (ground - 1.5 * size) / Math.min(MAX_HEIGHT, Math.max(1, ...stacks)),
  );
  return (
    <>
      <Peak width={width} height={ground} isPale />
      <rect y={ground} width={width} height={height - ground} style={{ fill: SCENERY.paper }} />
      <At x={0.86 * width} y={ground - 0.1 * width}>
        <Climber id="n1" mood="sad" size={0.2 * width} />
        <Bubble
          y={-0.11 * width}
          text={`${totalOf(perMinute)} false\nalarms in\none hour?!`}
          hue="bad"
          size={width < 500 ? 14 : 26}
        />
      </At>
      {stacks.map((count, i) =>
        Array.from({ length: Math.min(count, MAX_HEIGHT) }, (_, k) => (
          <At key={`${i} ${k}`} x={18 + (i + 0.5) * column} y={ground - 4 - (k + 0.5) * cell}>
            <Explained as="False alarm: a $5,000 flight for a climber who was fine">
              <Helicopter size={1.6 * cell} />
            </Explained>
          </At>
        )),
      )}
      {Array.from({ length: STACKS + 1 }, (_, i) => (
        <Text
          key={i}
          x={18 + i * column}
          y={ground + size}
          text={String(i * MINUTES_PER_STACK)}
          size={size}
        />
      ))}
      <Text x={0.37 * width} y={height - size} text="minutes" size={size} hue="gray" />
      <ExampleTag x={width - 6} y={16} anchor="end" size={13} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `False alarms in an hour: ${totalOf(facts.perMinute)}. Expected: ${Math.round(facts.expected)}.`,
  Picture,
} satisfies Drawing<Hour>;
