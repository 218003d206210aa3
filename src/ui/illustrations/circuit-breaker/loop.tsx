/** A retry storm as a loop that feeds itself, with the run's numbers. */
import type { Store } from "../../../protocols/circuit-breaker/store.ts";
import {
  Arrow,
  At,
  Chip,
  Emblem,
  Envelope,
  Person,
  SCENERY,
  Scenery,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { hueFor, SECOND } from "./parts/Charts.tsx";

/** Draws a heap of envelopes with this many rows. */
function Heap({ rows, size }: { readonly rows: number; readonly size: number }) {
  return Array.from({ length: rows }, (_, row) =>
    Array.from({ length: rows - row }, (__, i) => (
      <Envelope
        key={`${row} ${i}`}
        x={size * (i + (row + 1 - rows) / 2)}
        y={-0.6 * size * row}
        size={size}
        hue={hueFor((i + 2 * row) % 4 < 3)}
      />
    )),
  );
}

function Picture({ facts: { queued, rates, config, speed }, width, height }: PictureProps<Store>) {
  const size = width > 500 ? 20 : 13;
  const at = (x: number, y: number): Point => [x * width, y * height];
  const place = (x: number, y: number) => ({ x: x * width, y: y * height });
  const wait = Math.round((queued * config.service) / config.workers / SECOND);
  const arrow = { hue: "bad", width: 0.4 * size, bend: size } as const;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      <At {...place(0.13, 0.1)} opacity={speed < 1 ? 1 : 0.35}>
        <Emblem name="snail" size={3 * size} />
      </At>
      <Chip {...place(0.13, 0.22)} text="slowdown" look={speed < 1 ? "soft" : "gone"} size={size} />
      <Arrow from={at(0.22, 0.12)} to={at(0.37, 0.16)} isDashed />
      <At {...place(0.5, 0.28)}>
        <Heap rows={Math.min(7, Math.ceil(queued / 55))} size={1.4 * size} />
      </At>
      <Chip {...place(0.5, 0.38)} text={`Long queue\n${wait} s of waiting`} size={size} hue="bad" />
      <Arrow from={at(0.68, 0.28)} to={at(0.8, 0.55)} {...arrow} />
      <Person look={3} {...place(0.78, 0.7)} size={5.4 * size} mood="sad" />
      <Emblem name="alarm-clock" {...place(0.88, 0.74)} size={3 * size} />
      <Chip
        {...place(0.79, 0.9)}
        text={`Timeouts\nafter ${config.timeout / SECOND} s`}
        size={size}
        hue="bad"
      />
      <Arrow from={at(0.66, 0.74)} to={at(0.34, 0.74)} {...arrow} />
      <At {...place(0.2, 0.76)}>
        <Heap rows={2} size={3.2 * size} />
      </At>
      <Chip
        {...place(0.2, 0.9)}
        text={`Retries\n${rates.retries} per second`}
        size={size}
        hue="bad"
      />
      <Arrow from={at(0.2, 0.58)} to={at(0.33, 0.3)} {...arrow} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `A queue of ${facts.queued} causes timeouts, whose ${facts.rates.retries} retries per second feed the queue.`,
  Picture,
} satisfies Drawing<Store>;
