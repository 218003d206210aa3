import type { Store } from "../../../../protocols/vector-clocks/store.ts";
import { At, Panel, Text, useEnvironment } from "../../kit/index.ts";
import { Stamp } from "./Vectors.tsx";

interface MergeProps {
  readonly events: NonNullable<Store["merge"]>;
  readonly width: number;
  readonly height: number;
}

/** Lists the shopper's clock after each event that led to her merged list, from the top left corner. Her own entry numbers the events. */
export function Merge({ events, width, height }: MergeProps) {
  const { isForChild } = useEnvironment();
  const [cell, font, margin] = width > 200 ? [26, 17, 16] : [18, 13, 8];
  const [received, sent] = isForChild ? ["read one", "mail one"] : ["receive", "send"];
  return (
    <>
      <Panel x={0} y={0} width={width} height={height} />
      <Text x={width / 2} y={17} text={`p’s ${isForChild ? "numbers" : "clock"}`} size={font} />
      {events.map(({ kind, vector }, i) => (
        <At key={i} y={32 + ((i + 0.5) * (height - 38)) / events.length}>
          <Text
            x={margin}
            anchor="start"
            text={`${vector["p"]}. ${kind === "sent" ? sent : received}`}
            size={font}
            weight={500}
          />
          <At x={width - margin - 1.5 * cell}>
            <Stamp vector={vector} cell={cell} />
          </At>
        </At>
      ))}
    </>
  );
}
