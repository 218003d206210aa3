import { At, EDGE, Panel, SCENERY, shade, SURFACE, Text } from "../../kit/index.ts";
import { hueOfWord } from "../../two-phase-commit/parts/Goods.tsx";

interface SeesawProps {
  /** These are two log records, such as “pre-commit #0” and “pre-abort #4.” */
  readonly older: string;
  readonly newer: string;
  readonly isWide: boolean;
}

/** Draws a record as a weight, with the origin at the center of its base. */
function Weight({ record, isHeavy }: { readonly record: string; readonly isHeavy: boolean }) {
  const [word = "", number = ""] = record.split(" ");
  const height = isHeavy ? 58 : 42;
  const fill = shade(hueOfWord(word));
  return (
    <>
      <circle cy={-height - 2} r={7} strokeWidth={4} style={{ fill: "none", stroke: fill }} />
      <path
        d={`M-47 0 L-38 ${-height} H38 L47 0 Z`}
        strokeWidth={2}
        style={{ fill, stroke: fill }}
      />
      <Text
        y={isHeavy ? -39 : -30}
        text={number}
        size={isHeavy ? 28 : 15}
        fill={SURFACE}
        weight={800}
      />
      <Text y={-11} text={word} size={13} fill={SURFACE} />
    </>
  );
}

/** Weighs two records by their attempts' numbers. The origin is at the bottom center. */
export function Seesaw({ older, newer, isWide }: SeesawProps) {
  const [half, reach] = isWide ? [240, 165] : [180, 122];
  const drop = 13;
  return (
    <At scale={isWide ? 1.45 : 1}>
      <Panel x={-half} y={-122} width={2 * half} height={120} />
      <Text
        y={isWide ? -100 : -94}
        text={isWide ? "A later backup weighs the records." : "A later backup\nweighs the records."}
        size={13}
      />
      <Text
        y={isWide ? -76 : -64}
        text="Higher number wins"
        hue="cyan"
        size={isWide ? 17 : 14}
        weight={800}
      />
      <g strokeWidth={2} style={{ fill: SCENERY.wood, stroke: EDGE }}>
        <path d="M0 -32 L18 -8 H-18 Z" />
        <path
          d={`M${-reach} ${-36 - drop} L${reach} ${-36 + drop} v7 L${-reach} ${-29 - drop} Z`}
        />
        {[-1, 1].map((side) => (
          <rect
            key={side}
            x={side * reach - 50}
            y={-40 + side * drop}
            width={100}
            height={7}
            rx={3}
          />
        ))}
      </g>
      <At x={-reach} y={-42 - drop}>
        <Weight record={older} isHeavy={false} />
      </At>
      <At x={reach} y={-42 + drop}>
        <Weight record={newer} isHeavy />
      </At>
    </At>
  );
}
