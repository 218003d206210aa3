/** A sign that names the isolation level and says what it guarantees. */
import { Clickable, EDGE, Emblem, SCENERY, Text, useEnvironment } from "../../kit/index.ts";

const SIGNS: Readonly<Record<string, readonly [emblem: string, rule: string]>> = {
  "Read uncommitted": ["eyes", "reads see unfinished writes"],
  "Read committed": ["floppy-disk", "reads see only committed writes"],
  "Repeatable read": ["clipboard", "repeats reads, rechecks at commit"],
  Snapshot: ["camera", "reads see a photo from the start"],
  Serializable: ["shield", "as if the doctors took turns"],
};

/** Draws the sign, which hangs from its origin. */
export function LevelSign({ level }: { readonly level: string }) {
  const { isForChild } = useEnvironment();
  const sign = SIGNS[level];
  if (!sign) return null;
  return (
    <Clickable subject={{ type: "choice", label: "level" }} x={-153} y={-3} width={306} height={50}>
      <rect
        x={-149}
        width={298}
        height={44}
        rx={8}
        strokeWidth={2}
        style={{ fill: SCENERY.paper, stroke: EDGE }}
      />
      <Emblem name={sign[0]} x={-122} y={22} size={32} />
      <Text
        x={20}
        y={isForChild ? 22 : 13}
        text={isForChild ? level : `Level: ${level}`}
        size={18}
        weight={800}
      />
      {!isForChild && <Text x={20} y={33} text={sign[1]} size={14} weight={500} />}
    </Clickable>
  );
}
