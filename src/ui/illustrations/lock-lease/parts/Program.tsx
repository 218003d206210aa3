import { At, Chip, Emblem, Mark, Text, useEnvironment } from "../../kit/index.ts";

const STEPS = ["acquire", "read", "check lease", "write", "release"];
/** How many steps a holder has finished in each state. */
const FINISHED: Readonly<Record<string, number>> = {
  "holding.reading": 1,
  "holding.working": 2,
  "holding.sending": 3,
  "holding.writing": 3,
};
const [LEFT, PITCH] = [196, 115];

/** Lists a holder's steps in a row, and checks off the finished ones. The origin is the middle of the left edge. */
export function Program({ id }: { readonly id: string }) {
  const node = useEnvironment().nodeOf(id);
  const finished = FINISHED[node?.stateName ?? ""] ?? 0;
  return (
    <>
      <Text x={14} anchor="start" text={`${id}’s program`} size={15} />
      {STEPS.map((text, i) => (
        <At key={text} x={LEFT + i * PITCH}>
          <Chip
            text={text}
            width={PITCH - 18}
            hue={i < finished ? "good" : "gray"}
            look={i < finished ? "solid" : "open"}
            size={15}
          />
          {i < finished && <Mark kind="check" x={12 - PITCH / 2} y={-15} size={18} />}
        </At>
      ))}
      {node?.status === "paused" && (
        <Emblem name="snowflake" x={LEFT + (finished - 0.5) * PITCH} y={-22} size={24} />
      )}
    </>
  );
}
