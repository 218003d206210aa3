/** A dial under a leader's building, with which the learner sets its clock. */
import { Handle, Panel, Text, useEnvironment } from "../../kit/index.ts";

const OFFSETS = [-1000, -500, -200, -50, 0, 50, 200, 500, 1000].map((ms) => 1000 * ms);

export function Winder({ id, isWide }: { readonly id: string; readonly isWide: boolean }) {
  const setting = `clock ${id}`;
  const dial = useEnvironment().dialFor(setting, OFFSETS);
  if (!dial) return null;
  const reach = isWide ? 80 : 46;
  return (
    <>
      <Panel x={-reach - 16} y={-32} width={2 * reach + 32} height={48} />
      <Text y={-21} text={`Clock: ${dial.format(dial.value)}`} size={isWide ? 15 : 13} />
      <Handle
        setting={setting}
        stops={OFFSETS}
        // The square root spreads out the small offsets.
        at={(offset) => [reach * Math.sign(offset) * Math.sqrt(Math.abs(offset) / 1e6), 0]}
      />
    </>
  );
}
