/** An app that retries at a fixed pace for as long as the box office is down. */
import { At, ExampleTag, type Drawing, type PictureProps } from "../kit/index.ts";
import { attemptsWith, FIRST_WAIT, REOPENS } from "./parts/backoff.ts";
import { Cards } from "./parts/props.tsx";
import { RetryRow, scaleOf } from "./parts/RetryRow.tsx";

function Picture({ width, height }: PictureProps<null>) {
  return (
    <>
      <Cards rows={1} width={width} height={height} />
      <At y={4}>
        <RetryRow
          title={`Retry every ${FIRST_WAIT} s`}
          attempts={attemptsWith(1, Infinity)}
          xOf={scaleOf(width)}
          height={height - 6}
          size={width > 500 ? 20 : 14}
        />
      </At>
      <ExampleTag x={width - 14} y={22} anchor="end" size={13} />
    </>
  );
}

export default {
  sizes: [
    [720, 320],
    [370, 220],
  ],
  describe: () =>
    `In this example, the box office is down for ${REOPENS} seconds, and Alice’s app retries every ${FIRST_WAIT} seconds.`,
  Picture,
} satisfies Drawing<null>;
