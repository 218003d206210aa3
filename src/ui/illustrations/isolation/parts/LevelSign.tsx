/** A sign that names the isolation level and says what it guarantees. */
import { At, Clickable, EDGE, Emblem, SCENERY, Text, useEnvironment } from "../../kit/index.ts";

const SIGNS: Readonly<Record<string, readonly [emblem: string, rule: string]>> = {
  "Read uncommitted": ["eyes", "reads see unfinished writes"],
  "Read committed": ["floppy-disk", "reads see only committed writes"],
  "Repeatable read": ["clipboard", "protects the rows already read"],
  Snapshot: ["camera", "reads from a photo of the data"],
  Serializable: ["shield", "as if the doctors took turns"],
};

/** Draws the sign, which hangs from its origin. */
export function LevelSign({ level }: { readonly level: string }) {
  const { isForChild } = useEnvironment();
  const sign = SIGNS[level];
  if (!sign) return null;
  return (
    <>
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
    </>
  );
}

/** Draws the levels that a role-play is offering, from the top left corner. */
export function LevelChoices({
  width,
  height,
}: {
  readonly width: number;
  readonly height: number;
}) {
  const { isOffered } = useEnvironment();
  const offered = Object.entries(SIGNS).filter(([label]) => isOffered(label));
  const step = width / offered.length;
  return offered.map(([label, [emblem]], i) => (
    <At key={label} x={step * (i + 0.5)}>
      <Clickable
        subject={{ type: "choice", label }}
        x={4 - step / 2}
        y={6}
        width={step - 8}
        height={height - 12}
      >
        <Emblem name={emblem} y={0.36 * height} size={0.45 * height} />
        <Text y={0.76 * height} text={label} size={width < 500 ? 13 : 18} />
      </Clickable>
    </At>
  ));
}
