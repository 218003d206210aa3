/** The final challenge's plan: how long two callers will wait, compared with their timeouts. */
import {
  At,
  color,
  EDGE,
  Emblem,
  Handle,
  Head,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";
import { delayOf, DELAYS } from "./delays.ts";
import { Paper } from "./Paper.tsx";
import { lookOf } from "./workers.ts";

/**
 * How long each call normally takes, and when its caller gives up, in seconds. The usual times are
 * the run's spans (51 and 176 ms) plus an 80 ms round trip, and the timeouts match service.ts.
 */
const BANK = { usual: 0.13, timeout: 2 };
const PAY = { usual: 0.26, timeout: 3 };
/** The seconds that the full width stands for. */
const LENGTH = 5;

export const describeScheme = (plan: readonly number[]): string =>
  `web waits up to ${PAY.timeout} s for pay, which waits up to ${BANK.timeout} s for bank. You delay the response from pay by ${delayOf("pay", plan)} s, and from bank by ${delayOf("bank", plan)} s.`;

export function Scheme({ width, height }: { readonly width: number; readonly height: number }) {
  const { plan, dialFor } = useEnvironment();
  const size = width > 450 ? 16 : 13;
  const xOf = (seconds: number) => 16 + ((width - 32) * seconds) / LENGTH;
  // Payments responds when it hears from Bank or gives up, so Web waits through that delay too.
  const inherited = Math.min(delayOf("bank", plan), BANK.timeout - BANK.usual);
  const calls = [
    { caller: "web", id: "pay", start: PAY.usual + inherited, timeout: PAY.timeout },
    { caller: "pay", id: "bank", start: BANK.usual, timeout: BANK.timeout },
  ].filter(({ id }) => dialFor(`${id}-delay`));
  return (
    <>
      <Paper width={width} height={height} />
      {calls.map(({ caller, id, start, timeout }, i) => {
        const end = start + delayOf(id, plan);
        const hue = end > timeout ? "bad" : "gray";
        const bar = { y: -size, height: 2 * size, rx: 4 };
        return (
          <At key={id} y={height * (0.53 + 0.48 * (i - (calls.length - 1) / 2))}>
            <Text
              x={16}
              y={-1.9 * size}
              anchor="start"
              text={`${id} answers in ${end.toFixed(1)} s${end > timeout ? ": too late!" : ""}`}
              size={size}
            />
            <rect
              {...bar}
              x={16}
              width={xOf(end) - 16}
              style={{ fill: tint("orange", 0.5), stroke: EDGE }}
            />
            <rect
              {...bar}
              x={16}
              width={xOf(start) - 16}
              style={{ fill: tint("gray", 0.25), stroke: EDGE }}
            />
            {start > 1 && (
              <Text x={xOf(start / 2) - 4} text={size > 13 ? "waits for bank" : "bank"} size={13} />
            )}
            {end > start && <Emblem name="snail" x={xOf(start) + 1.2 * size} size={1.7 * size} />}
            <path
              d={`M${xOf(timeout)} ${-size - 3} v${2 * size + 18}`}
              strokeWidth={3}
              style={{ stroke: color(hue) }}
            />
            <Text
              x={xOf(timeout) + 6}
              y={size + 11}
              anchor="start"
              text={`${caller} gives up at ${timeout} s`}
              size={Math.min(size, 14)}
              hue={hue}
            />
            <Head
              id={caller}
              look={lookOf(caller)}
              mood={end > timeout ? "sad" : "waiting"}
              x={xOf(timeout) - size - 2}
              y={1.75 * size + 2}
              size={1.4 * size}
            />
            <Handle setting={`${id}-delay`} at={(option) => [xOf(start + DELAYS[option]!), 0]} />
          </At>
        );
      })}
    </>
  );
}
