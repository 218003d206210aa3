/** The final challenge's chart shows what the shoppers got in each second, and how long they waited. */
import type { Store } from "../../../../protocols/circuit-breaker/store.ts";
import {
  At,
  color,
  EDGE,
  SCENERY,
  Text,
  useEnvironment,
  type PictureProps,
} from "../../kit/index.ts";
import { SECOND } from "./Charts.tsx";

const KINDS = [
  { kind: "page", label: "Pages", hue: "good" },
  { kind: "quickError", label: "Quick errors", hue: "blue" },
  { kind: "slowError", label: "Slow errors", hue: "bad" },
] as const;

export function Scoreboard({ facts: { results, past }, width, height }: PictureProps<Store>) {
  const { isForChild } = useEnvironment();
  const { total, bySecond, waited } = results;
  const isWide = width > 500;
  const size = isWide ? 17 : 13;
  const [left, right, top, base] = [12, (isWide ? 0.68 : 0.57) * width, 26, height - 22];
  const pitch = (right - left) / bySecond.length;
  const sumOf = (counts: typeof total) => counts.page + counts.quickError + counts.slowError;
  const unit = (base - top - 18) / Math.max(16, ...bySecond.map(sumOf));
  const outage = past.flatMap(({ isSlow, isFrozen }, t) => (isSlow || isFrozen ? t : []));
  const finished = sumOf(total);
  const average = finished > 0 ? waited / finished / SECOND : 0;
  return (
    <>
      <Text
        x={left}
        y={14}
        anchor="start"
        text="Shoppers, by arrival time"
        size={isWide ? 15 : 13}
      />
      {outage.length > 0 && (
        <At x={left + pitch * outage[0]!} y={top}>
          <rect width={pitch * outage.length} height={base - top} style={{ fill: SCENERY.dawn }} />
          <Text
            x={4}
            y={9}
            anchor="start"
            text={past.some(({ isFrozen }) => isFrozen) ? "frozen" : "slow"}
            size={13}
          />
        </At>
      )}
      {bySecond.map((counts, t) =>
        KINDS.map(({ kind, hue }, i) => (
          <rect
            key={`${t} ${kind}`}
            x={left + pitch * (t + 0.1)}
            y={base - unit * KINDS.slice(0, i + 1).reduce((sum, one) => sum + counts[one.kind], 0)}
            width={0.8 * pitch}
            height={unit * counts[kind]}
            style={{ fill: color(hue) }}
          />
        )),
      )}
      <path d={`M${left} ${base} H${right}`} strokeWidth={2} style={{ stroke: EDGE }} />
      {[5, 10, 15].map((t) => (
        <Text key={t} x={left + pitch * t} y={base + 11} text={`${t} s`} size={13} hue="gray" />
      ))}
      <At x={right + size}>
        {KINDS.map(({ kind, label, hue }, i) => (
          <At key={kind} y={height * (0.17 + 0.2 * i)}>
            <rect y={-size / 2} width={size} height={size} rx={3} style={{ fill: color(hue) }} />
            <Text
              x={1.4 * size}
              anchor="start"
              text={`${isForChild && kind === "page" ? "Pancakes" : label}: ${total[kind]}`}
              size={size}
              hue={hue}
            />
          </At>
        ))}
        <Text
          y={0.82 * height}
          anchor="start"
          text={`Average wait: ${average.toFixed(average < 1 ? 2 : 1)} s`}
          size={size}
        />
      </At>
    </>
  );
}
