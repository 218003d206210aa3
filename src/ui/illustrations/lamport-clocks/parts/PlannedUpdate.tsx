/** The updates of the final challenge, two of which the learner schedules. */
import type { Bank } from "../../../../protocols/lamport-clocks/banks.ts";
import { Chip, Handle, SURFACE, useEnvironment } from "../../kit/index.ts";
import { hueFor } from "./people.ts";

/** These match final-challenge.md, in which Paula's time is fixed. */
const UPDATES: Readonly<Record<string, string>> = { p: "+$50", q: "+$10", r: "×2" };
const FIXED_TIME = "1.0 s";

/** Draws a slider for the update's time, with a label above it until the receipt needs the room. */
export function PlannedUpdate({
  bank,
  isLarge,
}: {
  readonly bank: Bank;
  readonly isLarge: boolean;
}) {
  const { isPlanning, dialFor } = useEnvironment();
  if (!isPlanning) return null;
  const setting = `update ${bank.id}`;
  const dial = dialFor(setting);
  const half = isLarge ? 88 : 44;
  return (
    <>
      {bank.entries.length < 3 && (
        <Chip
          y={isLarge ? -30 : -23}
          text={`${UPDATES[bank.id]} at ${dial?.format(dial.value) ?? FIXED_TIME}`}
          hue={hueFor(bank.id)}
          size={isLarge ? 20 : 13}
        />
      )}
      {dial && (
        <>
          <path d={`M${-half} 0 H${half}`} strokeWidth={16} style={{ stroke: SURFACE }} />
          <Handle
            setting={setting}
            at={(time) => [
              half * ((2 * dial.stops.indexOf(time)) / (dial.stops.length - 1) - 1),
              0,
            ]}
          />
        </>
      )}
    </>
  );
}
