import { At, Chip, Emblem, Mark, Text, useEnvironment } from "../../kit/index.ts";

const STEPS = ["acquire", "read", "check lease", "write", "release"];
/** How many steps a holder has finished in each state. */
const FINISHED: Readonly<Record<string, number>> = {
  "holding.reading": 1,
  "holding.working": 2,
  "holding.sending": 3,
  "holding.writing": 3,
};
/** A phone has room for only the steps around the check. */
const WIDE = { first: 0, count: 5, left: 196, pitch: 115, size: 15 };
const NARROW = { first: 2, count: 2, left: 60, pitch: 112, size: 13 };

/** Lists a holder's steps in a row, and checks off the finished ones. The origin is the middle of the left edge. */
export function Program({ id, isLarge }: { readonly id: string; readonly isLarge: boolean }) {
  const node = useEnvironment().nodeOf(id);
  const { first, count, left, pitch, size } = isLarge ? WIDE : NARROW;
  const finished = (FINISHED[node?.stateName ?? ""] ?? 0) - first;
  return (
    <>
      {isLarge && <Text x={14} anchor="start" text={`${id}’s program`} size={size} />}
      {STEPS.slice(first, first + count).map((text, i) => (
        <At key={text} x={left + i * pitch}>
          <Chip
            text={isLarge ? text : `${id} ${text.split(" ")[0]}s`}
            width={pitch - 18}
            hue={i < finished ? "good" : "gray"}
            look={i < finished ? "solid" : "open"}
            size={size}
          />
          {i < finished && <Mark kind="check" x={12 - pitch / 2} y={-size} size={1.2 * size} />}
        </At>
      ))}
      {node?.status === "paused" && finished > 0 && (
        <Emblem
          name="snowflake"
          x={left + (finished - 0.5) * pitch}
          y={isLarge ? -22 : 0}
          size={isLarge ? 24 : 18}
        />
      )}
    </>
  );
}
