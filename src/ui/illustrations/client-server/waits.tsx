/** Each customer's wait, drawn to scale and split into network, queue, and work. */
import type { Waits } from "../../../protocols/client-server/pictures.ts";
import {
  At,
  Chip,
  EDGE,
  Person,
  SCENERY,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Street, Ticket } from "./parts/props.tsx";

/** The time that fits across the picture, in simulated µs. */
const SPAN = 1_700_000;
const FILLS = { network: tint("blue", 0.4), queue: SCENERY.velvet, work: SCENERY.sun };
const seconds = (time: number): string => (time / 1e6).toFixed(1);

function Picture({ facts, width, height, time }: PictureProps<Waits>) {
  const left = 0.18 * width;
  const xOf = (length: number) => (0.68 * width * Math.min(SPAN, Math.max(0, length))) / SPAN;
  const size = width > 500 ? 17 : 13;
  return (
    <>
      <Street width={width} height={height} />
      {facts.map(({ client, began, arrived = time, started = time, finished = time, ended }, i) => {
        const now = ended ?? time;
        const parts = [
          ["network", began, arrived],
          ["queue", arrived, started],
          ["work", started, finished],
          ["network", finished, now],
        ] as const;
        return (
          <At key={client} x={left} y={(0.16 + 0.27 * i) * height}>
            <Person id={client} x={-left / 2} size={0.18 * height} />
            <Text x={-left / 2} y={0.09 * height + 10} text={client} size={size} />
            {parts.map(([name, from, to], k) => {
              // A request's time at the server can be split only once its sale is done.
              const isKnown = k === 0 || finished < time;
              const [x, length] = [
                xOf(from - began),
                Math.max(0, xOf(to - began) - xOf(from - began)),
              ];
              return (
                <g key={k}>
                  <rect
                    x={x}
                    y={-22}
                    width={length}
                    height={44}
                    rx={4}
                    strokeWidth={1.8}
                    style={{ fill: isKnown ? FILLS[name] : SCENERY.stone, stroke: EDGE }}
                  />
                  {isKnown && length > 50 && (
                    <Text
                      x={x + length / 2}
                      text={`${name}\n${seconds(to - from)} s`}
                      size={size - (size > 13 ? 2 : 0)}
                    />
                  )}
                </g>
              );
            })}
            {ended !== undefined && (
              <Ticket x={xOf(now - began) + 0.065 * width} y={-14} size={0.08 * width} />
            )}
            <Text
              x={xOf(now - began) + 0.065 * width}
              y={18}
              text={`${seconds(now - began)} s`}
              size={size + 3}
            />
          </At>
        );
      })}
      <Chip
        x={width / 2}
        y={0.94 * height}
        text="Blue: flying over the network"
        hue="blue"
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
  describe: ({ facts, time }) =>
    facts
      .map(
        ({ client, began, ended = time }) => `${client} waited ${seconds(ended - began)} seconds.`,
      )
      .join(" "),
  Picture,
} satisfies Drawing<Waits>;
