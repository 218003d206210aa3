/** This file draws the final challenge's plan as a row of bars for each proposer. */
import {
  At,
  Handle,
  hueOf,
  Mark,
  shade,
  SURFACE,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";
import { ROUND_TRIP, scheduleOf, STARTS } from "./schedule.ts";

const [START, LATEST] = [STARTS[0]!, STARTS.at(-1)!];
const BAR = 26;

export function Starts({ width, height, write }: Record<"width" | "height" | "write", number>) {
  const { dialFor, plan } = useEnvironment();
  const isWide = width > 500;
  const [left, size] = isWide ? [84, 16] : [66, 13];
  const span = ROUND_TRIP + write;
  // The axis has room for the latest start, a rejection, and both phases.
  const scale = (width - left - 8) / (LATEST - START + ROUND_TRIP + 2 * span);
  const xOf = (time: number) => left + (time - START) * scale;
  const bar = (time: number, length: number, fill: string) => (
    <rect
      x={xOf(time) + 1}
      y={-BAR / 2}
      width={length * scale - 2}
      height={BAR}
      rx={6}
      style={{ fill }}
    />
  );
  return scheduleOf(plan ?? [], span).map(({ id, start, prepare, ballot, fruit }, i) => (
    <At key={id} y={height * (0.27 + 0.46 * i)}>
      <Text x={8} anchor="start" text={id} size={size} />
      {dialFor(`start ${id}`) && (
        <path
          d={`M${left} 0 H${width - 8}`}
          strokeWidth={2}
          strokeDasharray="2 6"
          style={{ stroke: "var(--act)" }}
        />
      )}
      {prepare > start && (
        <>
          {bar(start, ROUND_TRIP, tint("bad", 0.3))}
          {isWide ? (
            <Text x={xOf(start + ROUND_TRIP / 2)} text="too low" size={13} />
          ) : (
            <Mark kind="cross" x={xOf(start + ROUND_TRIP / 2)} size={20} />
          )}
        </>
      )}
      {["prepare", "accept"].map((phase, k) => (
        <g key={phase}>
          {bar(prepare + k * span, span, shade(k === 0 ? "orange" : hueOf(fruit)))}
          <Text
            x={xOf(prepare + (k + 0.5) * span)}
            text={isWide ? `${phase} ${ballot}` : phase}
            fill={SURFACE}
            size={size}
          />
        </g>
      ))}
      <Handle setting={`start ${id}`} at={(option) => [xOf(STARTS[option]!) - 11, 0]} isBare />
    </At>
  ));
}
