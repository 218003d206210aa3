import { At, Explained, Text, Timer, useEnvironment } from "../../kit/index.ts";

/** A healthy mailer checks in while more than this fraction of its session timeout is left. */
const OVERDUE = 0.62;

/** Draws the broker's countdown for a mailer that has gone silent. `left` is a fraction of the timeout. */
export function Silence({ left, isWide }: { readonly left: number; readonly isWide: boolean }) {
  const hasLabel = !useEnvironment().isForChild && isWide;
  if (left > OVERDUE) return null;
  return (
    <>
      <At y={hasLabel ? -8 : 0}>
        <Explained
          as="Timeout: how much longer the broker waits for a silent mailer"
          forChild="Timer: how long until another helper takes over"
        >
          <Timer left={left} size={isWide ? 30 : 26} />
        </Explained>
      </At>
      {hasLabel && <Text y={18} text="timeout" hue="warning" size={14} />}
    </>
  );
}
