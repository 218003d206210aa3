/** What remains of Bot's allowance, for a picture that is too short for the limiter's panel. */
import type { Theater } from "../../../../protocols/api-gateway/theater.ts";
import { color, EDGE, Emblem, hueOf, SURFACE, Text, useEnvironment } from "../../kit/index.ts";

const MINUTE = 60e6;

interface GaugeProps {
  readonly facts: Theater;
  readonly time: number;
  readonly length: number;
}

/** Draws a strip that drains as Bot's requests get in. A fixed window refills it all at once. */
export function Gauge({ facts: { gates, limit, limiter }, time, length }: GaugeProps) {
  const { isForChild } = useEnvironment();
  const left = Math.floor(gates[0]!.left["bot"] ?? limit);
  const isBucket = limiter === "bucket";
  const period = `${time < MINUTE ? "First" : "New"} ${isForChild ? "page" : "minute"}`;
  const name = isBucket ? `${time < MINUTE ? "One" : "Same"} bucket` : period;
  const strip = { y: 25, height: 16, rx: 4 };
  return (
    <>
      <Text y={13} anchor="start" text={`${name}: ${left} left`} size={length > 150 ? 16 : 13} />
      <rect {...strip} width={length} strokeWidth={2} style={{ fill: SURFACE, stroke: EDGE }} />
      <rect {...strip} width={(length * left) / limit} style={{ fill: color(hueOf("bot")) }} />
      {isBucket && <Emblem name="coin" x={length + 16} y={33} size={22} />}
    </>
  );
}
