/** When a client that never gives up would retry, with a fixed wait and with one that doubles. */
import {
  Arrow,
  At,
  Bubble,
  Chip,
  Person,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Cards, Note } from "./parts/props.tsx";

/** The moments of each client's requests, in timeouts since the first. */
const SCHEDULES = [
  { name: "Same wait", sends: Array.from({ length: 16 }, (_, i) => i) },
  { name: "Double the wait", sends: [0, 1, 3, 7, 15] },
];

function Picture({ facts: timeout, width, height, time }: PictureProps<number>) {
  /** The timeouts that have passed since the first request. */
  const now = Math.min(15, time / 1e6 / timeout);
  const retriesIn = (sends: readonly number[]): string => {
    const count = sends.findLastIndex((at) => at <= now);
    return `${count} ${count === 1 ? "retry" : "retries"}`;
  };
  // The clerks react only once the two schedules are clearly different.
  const hasVerdict = now > 4;
  const step = (0.88 * width) / 15;
  const size = width > 500 ? 19 : 14;
  return (
    <>
      <Cards rows={2} width={width} height={height} />
      {SCHEDULES.map(({ name, sends }, row) => (
        <At key={name} x={0.06 * width} y={(0.37 + 0.49 * row) * height}>
          <Person
            id="c1"
            x={step / 2}
            y={-0.22 * height}
            size={0.16 * height}
            mood={row ? "neutral" : "worried"}
          />
          {width > 500 && (
            <At x={0.81 * width} y={-0.23 * height}>
              <Person
                look={4}
                size={0.16 * height}
                mood={hasVerdict ? (row ? "happy" : "sad") : "neutral"}
              />
              {hasVerdict && (
                <Bubble x={-36} side="left" text={row ? "Thank you!" : "Please stop!"} size={16} />
              )}
            </At>
          )}
          <Chip
            x={0.1 * width}
            y={-0.23 * height}
            anchor="start"
            text={`${name}: ${retriesIn(sends)}${width > 500 ? ` in ${Math.floor(now * timeout)} s` : ""}`}
            size={size}
            hue={hasVerdict ? (row ? "good" : "bad") : "gray"}
          />
          {sends.map((at, i) => {
            const gap = at - (sends[i - 1] ?? 0);
            if (i > 0 && now <= at - gap) return null;
            const rise = Math.min(0.11 * height, 0.3 * gap * step);
            return (
              <g key={at}>
                {at <= now && <Note x={at * step} size={0.85 * step} isRetry={i > 0} />}
                {i > 0 && (
                  <Arrow
                    from={[(at - gap) * step, -0.4 * step]}
                    to={[at * step, -0.4 * step]}
                    bend={rise}
                    progress={1 - (at - now) / gap}
                    width={1.8}
                  />
                )}
                {i > 0 && (row > 0 || i === 1) && (
                  <Text
                    x={(at - gap / 2) * step}
                    y={0.3 * step + 14}
                    text={`${gap * timeout} s`}
                    size={size - 1}
                  />
                )}
              </g>
            );
          })}
        </At>
      ))}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: timeout }) =>
    `In ${15 * timeout} seconds, a fixed wait sends 15 retries, and a doubling wait sends 4.`,
  Picture,
} satisfies Drawing<number>;
