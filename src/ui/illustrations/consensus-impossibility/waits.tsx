/** Each round's wait as a bar that grows toward the scheduler's limit. */
import type { Waits } from "../../../protocols/consensus-impossibility/close-ups.ts";
import {
  At,
  Chip,
  color,
  Emblem,
  Mark,
  Person,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Backdrop } from "./parts/Backdrop.tsx";
import { Imp } from "./parts/Places.tsx";

function Picture({ facts: { waits, limit, isDecided }, width, height }: PictureProps<Waits>) {
  const [scale, font] = width > 500 ? [1, 17] : [0.62, 13];
  const [left, top] = [100 * scale, 0.29 * height];
  // The scale leaves room past the limit, so that the limit stays put when a wait exceeds it.
  const unit = (0.78 * width - left) / Math.max(1.1 * limit, ...waits);
  const wall = left + limit * unit;
  return (
    <g>
      <Backdrop width={width} height={height} horizon={top} />
      <path
        d={`M${wall} ${top - 20} V${height - 14}`}
        strokeWidth={4}
        strokeDasharray="8 8"
        style={{ stroke: color("orange") }}
      />
      <At x={wall} y={top - 56 * scale} scale={1.2 * scale}>
        <Imp isBeaten={isDecided} />
      </At>
      <Chip
        x={wall - 46 * scale}
        y={top - 56 * scale}
        anchor="end"
        text={`Secret limit: ${limit} ms`}
        hue="orange"
        size={font}
      />
      {waits.map((wait, i) => {
        const hasWon = isDecided && i === waits.length - 1;
        const end = left + wait * unit;
        return (
          <At key={i} y={top + 0.17 * height * (i + 0.55)}>
            <Person id="n2" x={left / 2} size={62 * scale} mood={hasWon ? "happy" : "worried"} />
            <Text
              x={left}
              y={-16}
              anchor="start"
              text={`Round ${i + 1}: wait ${wait} ms`}
              size={font}
            />
            <rect
              x={left}
              width={end - left}
              height={26 * scale}
              rx={5}
              style={{ fill: color("blue") }}
            />
            {(hasWon || i < waits.length - 1) && (
              <Mark
                kind={hasWon ? "check" : "cross"}
                x={end + 22 * scale}
                y={13 * scale}
                size={26 * scale}
              />
            )}
            {hasWon && <Emblem name="helicopter" x={end + 84 * scale} size={76 * scale} />}
          </At>
        );
      })}
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `The limit is ${facts.limit} ms. The waits so far, in ms: ${facts.waits.join(", ") || "none"}.`,
  Picture,
} satisfies Drawing<Waits>;
