import type { Library } from "../../../../protocols/scatter-gather/library.ts";
import { At, Mark, Text, tint } from "../../kit/index.ts";
import { Frame } from "./Desk.tsx";
import { shardHue } from "./props.tsx";

interface Props {
  readonly facts: Library;
  readonly width: number;
  readonly height: number;
}

/** Draws the root's board, from its top left corner, with a check mark for each response that the root counts. */
export function Checklist({ facts: { waits, began, ended }, width, height }: Props) {
  const isRoomy = width > 250;
  const row = (height - 12) / waits.length;
  const [left, size, check] = isRoomy ? [20, 18, 26] : [9, 13, 18];
  const column = isRoomy ? 116 : 68;
  return (
    <>
      <Frame width={width} height={height} />
      {waits.map(({ shard, answered, isCountedTwice }, i) => {
        const isMissing = answered === null && ended !== null;
        const isWrong = isMissing || isCountedTwice;
        return (
          <At key={shard} y={6 + (i + 0.5) * row}>
            {isWrong && (
              <rect
                x={4}
                y={1 - row / 2}
                width={width - 8}
                height={row - 2}
                rx={4}
                style={{ fill: tint("bad") }}
              />
            )}
            <Text
              x={left}
              anchor="start"
              text={`Shard ${shard}`}
              hue={shardHue(shard)}
              size={size}
            />
            {answered !== null && <Mark kind="check" x={column} size={check} />}
            {isCountedTwice && <Mark kind="check" x={column + 1.05 * check} size={check} />}
            {began !== null && (answered === null || isCountedTwice) && (
              <Text
                x={width - left}
                anchor="end"
                text={isCountedTwice ? "twice!" : isMissing ? "missing" : "waiting"}
                hue={isWrong ? "bad" : "gray"}
                size={size}
              />
            )}
          </At>
        );
      })}
    </>
  );
}
