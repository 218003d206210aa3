/** What Bot got in on each side of the minute's end, for a picture that is too short for the limiter's panel. */
import type { Theater } from "../../../../protocols/api-gateway/theater.ts";
import {
  At,
  color,
  EDGE,
  Emblem,
  hueOf,
  shade,
  SURFACE,
  Text,
  useEnvironment,
} from "../../kit/index.ts";
import { countsByMinute } from "./counts.ts";

/** Draws a strip for each minute, which fills as Bot's requests get in. A second burst is red. */
export function Gauge({
  facts: { bursts, limit, limiter },
  length,
}: {
  readonly facts: Theater;
  readonly length: number;
}) {
  const { isForChild } = useEnvironment();
  const isWide = length > 200;
  const half = length / 2 - 3;
  const size = isWide ? 15 : 13;
  const strip = { y: 22, height: 23, rx: 4 };
  const isBucket = limiter === "bucket";
  const cause = isBucket ? "no reset" : "reset!";
  return countsByMinute(bursts, "bot").map((count, minute) => {
    const filled = count === 0 ? 0 : Math.max(5, half * Math.min(1, count / limit));
    const isSecond = minute === 1 && count > 0;
    const isFull = filled > half / 2;
    const hasCoin = isSecond && isBucket;
    return (
      <At key={minute} x={minute * (half + 6)}>
        <Text
          x={half / 2}
          y={12}
          text={`Minute ${minute + 1}${isSecond && isWide && !isForChild ? `: ${cause}` : ""}`}
          size={size}
        />
        <rect {...strip} width={half} style={{ fill: SURFACE }} />
        <rect
          {...strip}
          width={filled}
          style={{ fill: isSecond && !isBucket ? color("bad") : shade(hueOf("bot")) }}
        />
        <rect {...strip} width={half} strokeWidth={2} style={{ fill: "none", stroke: EDGE }} />
        <Text
          x={isFull ? filled / 2 : filled + 6}
          y={33.5}
          anchor={isFull ? "middle" : "start"}
          text={`${isSecond ? "+" : ""}${count}${isWide ? " got in" : ""}`}
          fill={isFull ? SURFACE : "var(--ink)"}
          size={size}
        />
        {hasCoin && <Emblem name="coin" x={half - 14} y={33.5} size={20} />}
      </At>
    );
  });
}
