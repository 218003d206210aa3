/** An hour of false alarms, as helicopters stacked above the minutes in which they took off. */
import type { Hour } from "../../../protocols/failure-detection/forecast.ts";
import {
  At,
  Chip,
  Explained,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Helicopter, Peak } from "./parts/Scenery.tsx";

const [MINUTES_PER_STACK, STACKS, MAX_HEIGHT] = [10, 6, 12];

const totalOf = (counts: readonly number[]): number =>
  counts.reduce((sum, count) => sum + count, 0);

function Picture({ facts: { perMinute }, width, height }: PictureProps<Hour>) {
  const size = width < 500 ? 13 : 18;
  const [ground, column] = [height - 3.6 * size, (width - 36) / STACKS];
  const stacks = Array.from({ length: STACKS }, (_, i) =>
    totalOf(perMinute.slice(i * MINUTES_PER_STACK, (i + 1) * MINUTES_PER_STACK)),
  );
  const cell = Math.min(
    0.5 * column,
    (ground - 4.5 * size) / Math.min(MAX_HEIGHT, Math.max(1, ...stacks)),
  );
  return (
    <>
      <Peak width={width} height={ground} isPale />
      <rect y={ground} width={width} height={height - ground} style={{ fill: SCENERY.paper }} />
      <Chip
        x={width / 2}
        y={1.6 * size}
        text={`${totalOf(perMinute)} false alarms in an hour`}
        hue="bad"
        look="solid"
        size={size + 3}
      />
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
      <Text x={width / 2} y={height - size} text="minutes" size={size} hue="gray" />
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
