/** The work that arrives, against what the box office can handle. */
import type { Office } from "../../../../protocols/client-server/pictures.ts";
import { color, EDGE, hueOf, Panel, Text, useEnvironment } from "../../kit/index.ts";

/** The load at the bar's right end, in percent, unless the total is higher. */
const FULL = 150;

interface Props {
  readonly facts: Office;
  readonly isWide: boolean;
  readonly hidesTotal: boolean;
}

/** Draws a sign below and to the left of the origin. A customer who is cut off adds no load. */
export function Load({ facts, isWide, hidesTotal }: Props) {
  const { isForChild, isCut } = useEnvironment();
  const { customers, requests, timeout } = facts;
  const connected = customers.filter(({ id }) => !isCut(id, "s1"));
  const load = Math.round((facts.load * connected.length) / customers.length);
  const [width, size] = isWide ? [330, 16] : [244, 13];
  const [row, left] = [isWide ? 24 : 17, 12 - width];
  const total = hidesTotal ? load : requests * load;
  const lengthOf = (percent: number) => ((width - 24) * percent) / Math.max(FULL, total);
  const bar = { x: left, y: 1.25 * row, height: 0.7 * row, rx: 3 };
  const extra = hidesTotal ? "retries = ?" : `${total - load}% retries = ${total}%`;
  const sum = requests > 1 ? `${load}% + ${extra}` : `${load}%`;
  return (
    <>
      <Panel x={-width} y={0} width={width} height={(isForChild ? 2.4 : 3.2) * row} />
      <Text
        x={left}
        y={0.68 * row}
        anchor="start"
        text={isForChild ? "Load" : `Load: ${sum}`}
        size={size}
        hue={total > 100 ? "bad" : undefined}
      />
      <rect {...bar} width={lengthOf(total)} style={{ fill: color(hueOf("retry")) }} />
      <rect {...bar} width={lengthOf(load)} style={{ fill: color(hueOf("request")) }} />
      <rect
        {...bar}
        width={lengthOf(100)}
        strokeWidth={2.5}
        style={{ fill: "none", stroke: EDGE }}
      />
      <path
        d={`M${left + lengthOf(100)} ${bar.y - 1} v${bar.height + 3}`}
        strokeWidth={4}
        style={{ stroke: color("ink") }}
      />
      {!isForChild && (
        <>
          <Text
            x={left}
            y={2.55 * row}
            anchor="start"
            text={timeout === null ? "No timeout" : `Timeout: ${timeout / 1e6} s`}
            size={size}
            weight={500}
          />
          <Text
            x={left + ((width - 24) * 100) / FULL}
            y={2.55 * row}
            text={isWide ? "Server’s limit: 100%" : "Limit: 100%"}
            size={size}
          />
        </>
      )}
    </>
  );
}
