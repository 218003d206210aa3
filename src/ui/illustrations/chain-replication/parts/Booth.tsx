import type { Board } from "../../../../protocols/chain-replication/airport.ts";
import {
  At,
  Chip,
  EDGE,
  Mark,
  SCENERY,
  shade,
  SURFACE,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";
import { hueOfGate } from "./gate-color.ts";

interface BoothProps {
  readonly servers: readonly Board[];
  readonly isWide: boolean;
}

const VERDICTS = [
  { text: "No one: a safe gap", forChild: "No one right now", hue: "good" },
  { text: "One tail", forChild: "Just one", hue: "good" },
  { text: "Two tails!", forChild: "Two of them!", hue: "bad" },
] as const;

/** Draws an information booth, staffed by the servers that answer reads. The origin is its window's center. */
export function Booth({ servers, isWide }: BoothProps) {
  const { isForChild } = useEnvironment();
  const { text, forChild, hue } = VERDICTS[Math.min(2, servers.length)]!;
  const [width, height] = isWide ? [190, 104] : [64, 48];
  const roof = isWide ? 36 : 32;
  const [left, top] = [-width / 2, -height / 2];
  const asks = isForChild ? "Who answers?" : "Who answers reads?";
  return (
    <>
      <g strokeWidth={2} style={{ stroke: EDGE }}>
        <rect
          x={left}
          y={top}
          width={width}
          height={height}
          style={{ fill: servers.length === 0 ? SCENERY.metal : tint(hue, 0.2) }}
        />
        {isWide && (
          <rect x={left} y={-top} width={width} height={58} rx={4} style={{ fill: SCENERY.wood }} />
        )}
        <rect
          x={left - (isWide ? 8 : 0)}
          y={top - roof}
          width={width + (isWide ? 16 : 0)}
          height={roof}
          rx={6}
          style={{ fill: SCENERY.sun }}
        />
      </g>
      <Text y={top - roof / 2} text={isWide ? asks : "Who\nanswers?"} size={isWide ? 18 : 13} />
      {servers.length === 0 && (
        <>
          <Text y={-0.2 * height} text="Closed" size={isWide ? 24 : 13} />
          <Mark kind="check" y={0.2 * height} size={0.38 * height} />
        </>
      )}
      {servers.map(({ id, committed }, i) => (
        <At key={id} x={(i - (servers.length - 1) / 2) * 0.48 * width} scale={isWide ? 2 : 1}>
          <Text y={-13} text={id} size={13} />
          <rect
            x={-14}
            y={-4}
            width={28}
            height={23}
            rx={3}
            style={{ fill: shade(committed ? hueOfGate(committed.gate) : "gray") }}
          />
          <Text y={8} text={committed?.gate ?? "–"} size={15} weight={800} fill={SURFACE} />
        </At>
      ))}
      {isWide && (
        <Chip y={29 - top} text={isForChild ? forChild : text} hue={hue} look="solid" size={16} />
      )}
    </>
  );
}
