/** A toy in which the learner stretches the waits between three retries, so that they outlast an outage. */
import { At, ExampleTag, type Drawing, type PictureProps } from "../kit/index.ts";
import { Thumb } from "../kit/Thumb.tsx";
import { useDial } from "../kit/use-dial.ts";
import { attemptsWith, FIRST_WAIT, REOPENS, SHOWTIME } from "./parts/backoff.ts";
import { LIMIT, RetryRow, scaleOf } from "./parts/RetryRow.tsx";
import { Cards } from "./parts/props.tsx";

const FACTORS = [1, 1.5, 2, 2.5, 3];

function Picture({ width, height }: PictureProps<null>) {
  const dial = useDial("Backoff", FACTORS, 1, (factor) => `× ${factor}`);
  const size = width > 500 ? 18 : 14;
  const xOf = scaleOf(width);
  const row = { xOf, size, height: (height - 6) / 2 };
  const lastOf = (factor: number) => attemptsWith(factor, LIMIT).sends.at(-1)!;
  return (
    <>
      <Cards rows={2} width={width} height={height} />
      <At y={4}>
        <RetryRow
          title={`Retry every ${FIRST_WAIT} s`}
          attempts={attemptsWith(1, Infinity)}
          {...row}
        />
      </At>
      <ExampleTag x={width - 14} y={22} anchor="end" size={13} />
      <At y={4 + row.height}>
        <RetryRow
          title={`${LIMIT} retries, each wait × ${dial.value}`}
          attempts={attemptsWith(dial.value, LIMIT)}
          {...row}
        />
      </At>
      <Thumb dial={dial} at={(factor) => [xOf(lastOf(factor) + 1.7) + 15, 4 + 1.73 * row.height]} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    `In this example, the box office is down for ${REOPENS} seconds, and the movie starts in ${SHOWTIME}. One app retries every ${FIRST_WAIT} seconds. Yours has ${LIMIT} retries, and you set how fast its waits grow.`,
  Picture,
} satisfies Drawing<null>;
