/** Sampled traces as photos on a line. Each service supplies one strip, unless it threw its span away. */
import type { Darkroom } from "../../../protocols/observability/rooms.ts";
import {
  At,
  color,
  EDGE,
  Emblem,
  Explained,
  Mark,
  Person,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Sampler } from "./parts/Sampler.tsx";
import { lookOf } from "./parts/workers.ts";

/** The most paper balls in a heap, and how many discarded spans one ball stands for. */
const [MAX_BALLS, PER_BALL] = [21, 18];

/** Each ball's row and column in a heap that grows from the bottom. */
const HEAP = [6, 5, 4, 3, 2, 1].flatMap((count, row) =>
  Array.from({ length: count }, (_, i) => [row, i - (count - 1) / 2] as const),
);

type Props = Pick<PictureProps<Darkroom>, "facts" | "width" | "height">;

/** Draws the latest traces, with each service's picture next to its strips. An example shows what a whole one looks like. */
function Photos({
  facts: { services, traces },
  hasExample,
  width,
  height,
}: Props & { readonly hasExample: boolean }) {
  const isWide = width > 500;
  const [left, count] = !isWide ? [28, 5] : hasExample ? [112, 6] : [36, 7];
  const photos = hasExample
    ? [{ id: 0, spans: services.map(({ id }) => id) }, ...traces.slice(1 - count)]
    : traces.slice(-count);
  const step = (width - left - 4) / count;
  const wide = step - 16;
  const strip = (height - 42) / services.length;
  const tall = strip * services.length;
  return (
    <>
      <path d={`M0 6 H${width}`} strokeWidth={2} style={{ stroke: EDGE }} />
      {services.map(({ id, emblem }, i) => (
        <At key={id} x={isWide ? 19 : 14} y={16 + strip * (i + 0.5)}>
          <Emblem name={emblem} size={Math.min(22, strip)} />
          {left > 100 && <Text x={16} anchor="start" text={id} />}
        </At>
      ))}
      {traces.length === 0 && (
        <Text
          x={(width + left + (hasExample ? step : 0)) / 2}
          y={height / 2}
          text="No span has arrived yet."
          size={16}
        />
      )}
      {photos.map(({ id, spans }, n) => {
        const isExample = hasExample && n === 0;
        const isComplete = services.every((one) => spans.includes(one.id));
        return (
          <At key={n} x={left + step * (n + 0.5)} y={16}>
            <rect
              x={-wide / 2 - 5}
              y={-6}
              width={wide + 10}
              height={tall + 29}
              rx={3}
              strokeDasharray={isExample ? "6 4" : undefined}
              strokeWidth={isComplete ? 3 : 1.5}
              style={{ fill: SURFACE, stroke: isComplete ? color("good") : EDGE }}
            />
            <svg x={-wide / 2} width={wide} height={tall}>
              <rect width={wide} height={tall} style={{ fill: SCENERY.sun }} />
              <Person
                // The workers and the collector use all of the other looks.
                look={Math.abs(id) % 2}
                shirt="orange"
                mood="happy"
                x={wide / 2}
                y={0.53 * tall}
                size={tall}
              />
            </svg>
            {services.map(
              (one, i) =>
                !spans.includes(one.id) && (
                  <Explained key={one.id} as="Missing span: that service threw it away">
                    <rect
                      x={-wide / 2 - 0.5}
                      y={strip * i - 0.5}
                      width={wide + 1}
                      height={strip + 1}
                      style={{ fill: SCENERY.stone, stroke: SURFACE }}
                    />
                    <Mark kind="unknown" y={strip * (i + 0.5)} size={Math.min(16, 0.8 * strip)} />
                  </Explained>
                ),
            )}
            <rect
              x={-4}
              y={-15}
              width={8}
              height={14}
              rx={2}
              style={{ fill: SCENERY.wood, stroke: EDGE }}
            />
            <Text
              y={tall + 11}
              text={isExample ? "Goal" : `${spans.length} of ${services.length}`}
              size={13}
              hue={isComplete ? "good" : "bad"}
            />
          </At>
        );
      })}
    </>
  );
}

/** Draws each service with its die, behind the heap of spans that it threw away. */
function Heaps({ facts: { services }, width, height }: Props) {
  const step = width / services.length;
  const [size, scale] = width > 500 ? [15, 1] : [13, 0.52];
  return services.map(({ id, made, kept }, i) => (
    <At key={id} x={step * (i + 0.5)} y={height - 2.9 * size}>
      <At scale={scale}>
        <Person
          id={id}
          look={lookOf(id)}
          shirt="blue"
          mood={made > PER_BALL * MAX_BALLS ? "worried" : "happy"}
          y={-104}
          size={84}
        />
        <At x={48} y={-112} rotate={(made * 47) % 360}>
          <Emblem name="game-die" size={32} />
        </At>
        <rect
          x={-42}
          y={-66}
          width={84}
          height={66}
          rx={4}
          strokeWidth={2}
          style={{ fill: SCENERY.wood, stroke: EDGE }}
        />
        {HEAP.slice(0, Math.ceil((made - kept) / PER_BALL)).map(([row, column], n) => (
          <At key={n} x={21 * column} y={-9 - 15 * row} rotate={n * 67}>
            <Explained as="Paper heap: spans that weren’t kept">
              <path
                d="M-11 -4 l6 -7 l9 1 l7 6 l-1 9 l-7 6 l-10 -2 Z M-5 -4 l6 3 l-2 6"
                strokeWidth={1.4}
                style={{ fill: SCENERY.paper, stroke: EDGE }}
              />
            </Explained>
          </At>
        ))}
      </At>
      <Text y={0.9 * size} text={id} size={size} weight={800} />
      <Text
        y={2.1 * size}
        text={`${width > 500 ? "kept " : ""}${kept} of ${made}`}
        size={size}
        weight={550}
      />
    </At>
  ));
}

function Picture({ facts, width, height }: PictureProps<Darkroom>) {
  const hasRoom = height > 250;
  const split = hasRoom ? 0.5 * height : height - 32;
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.wall} />
      {hasRoom && (
        <rect
          y={0.85 * height}
          width={width}
          height={0.15 * height}
          style={{ fill: SCENERY.stone }}
        />
      )}
      <At y={hasRoom ? 12 : 2}>
        <Photos
          facts={facts}
          hasExample={hasRoom}
          width={width}
          height={split - (hasRoom ? 8 : 0)}
        />
      </At>
      {hasRoom ? (
        <Heaps facts={facts} width={width} height={height} />
      ) : (
        <At y={height - 16}>
          <Sampler rate={facts.rate} width={width} />
        </At>
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
    [720, 180],
    [360, 170],
    [360, 125],
  ],
  describe: ({ facts: { traces } }) =>
    `Spans per trace: ${traces.map(({ spans }) => spans.length).join(", ") || "none"}.`,
  Picture,
} satisfies Drawing<Darkroom>;
