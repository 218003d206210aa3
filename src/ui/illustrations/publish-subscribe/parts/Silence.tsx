import { Explained, Timer } from "../../kit/index.ts";

/** A healthy mailer checks in while more than this fraction of its session timeout is left. */
const OVERDUE = 0.62;

/** Draws the broker's countdown for a mailer that has gone silent. `left` is a fraction of the timeout. */
export function Silence({ left, size }: { readonly left: number; readonly size: number }) {
  if (left > OVERDUE) return null;
  return (
    <Explained
      as="Timeout: how much longer the broker waits for a silent mailer"
      forChild="Timer: how long until another helper takes over"
    >
      <Timer left={left} size={size} />
    </Explained>
  );
}
