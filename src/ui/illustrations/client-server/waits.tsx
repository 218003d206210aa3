/** Each customer's wait, drawn to scale and split into network, queue, and work. */
import type { Waits } from "../../../protocols/client-server/pictures.ts";
import {
  At,
  EDGE,
  Explained,
  Person,
  SCENERY,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Cards, SIGN, Ticket } from "./parts/props.tsx";

/** The time that fits across the picture, in simulated µs. */
const SPAN = 1_750_000;
const FILLS = { network: tint("blue", 0.4), queue: SCENERY.velvet, work: SIGN };
const seconds = (time: number): string => (time / 1e6).toFixed(1);

function Picture({ facts, width, height, time }: PictureProps<Waits>) {
  const { isForChild } = useEnvironment();
  const left = 0.18 * width;
  const xOf = (length: number) => (0.68 * width * Math.min(SPAN, Math.max(0, length))) / SPAN;
  const size = width > 500 ? 17 : 13;
  return (
    <>
      <Cards rows={3} width={width} height={height} />
      {facts.map(({ client, began, arrived = time, started = time, finished = time, ended }, i) => {
        const now = ended ?? time;
        const parts = [
          ["network", began, arrived],
          ["queue", arrived, started],
          ["work", started, finished],
          ["network", finished, now],
        ] as const;
        return (
          <At key={client} x={left} y={(0.165 + 0.329 * i) * height}>
            <Person
              id={client}
              x={-left / 2}
              size={0.18 * height}
              mood={now - began > 1_500_000 ? "worried" : undefined}
            />
            <Text x={-left / 2} y={0.09 * height + 10} text={client} size={size} />
            {parts.map(([name, from, to], k) => {
              const [x, length] = [
                xOf(from - began),
                Math.max(0, xOf(to - began) - xOf(from - began)),
              ];
              return (
                <g key={k}>
                  <Explained
                    as={name === "network" && "Network: a message’s travel time, 0.1 s each way"}
                    forChild={name === "network" && "Blue: flying across the park"}
                  >
                    <rect
                      x={x}
                      y={-1.8 * size}
                      width={length}
                      height={3.6 * size}
                      rx={4}
                      strokeWidth={1.8}
                      style={{ fill: FILLS[name], stroke: EDGE }}
                    />
                  </Explained>
                  {name === "network" && length > 26 && !isForChild && (
                    <Text x={x + length / 2} text={seconds(to - from)} size={13} />
                  )}
                  {length > 3.8 * size && (
                    <Text
                      x={x + length / 2}
                      text={isForChild ? name : `${name}\n${seconds(to - from)} s`}
                      size={size}
                    />
                  )}
                </g>
              );
            })}
            {ended !== undefined && (
              <Ticket
                x={xOf(now - began) + 0.065 * width}
                y={isForChild ? 0 : -14}
                size={0.08 * width}
              />
            )}
            {!isForChild && (
              <Text
                x={xOf(now - began) + 0.065 * width}
                y={18}
                text={`${seconds(now - began)} s`}
                size={size + 3}
              />
            )}
          </At>
        );
      })}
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
