/** A dial under a leader's building, with which the learner sets its clock. Otherwise, a wrong clock gets a label there. */
import { Chip, Handle, Panel, Text, useEnvironment } from "../../kit/index.ts";

const OFFSETS = [-1000, -500, -200, -50, 0, 50, 200, 500, 1000].map((ms) => 1000 * ms);

const describeSkew = (seconds: number) =>
  seconds === 0
    ? "Clock: correct"
    : `Clock: ${Math.abs(seconds)} s ${seconds > 0 ? "fast" : "slow"}`;

export function Winder({ id, isWide }: { readonly id: string; readonly isWide: boolean }) {
  const setting = `clock ${id}`;
  const { dialFor, nodeOf, isPlanning } = useEnvironment();
  const dial = dialFor(setting, OFFSETS);
  const clock = nodeOf(id)?.clock;
  const skew = clock ? Math.round((clock.local - clock.since) / 1e5) / 10 : 0;
  if (!dial && !isPlanning) {
    return (
      skew !== 0 && (
        <Chip
          x={isWide ? (id === "n1" ? -16 : 16) : 0}
          y={-14}
          text={describeSkew(skew)}
          hue="warning"
          look="solid"
          size={isWide ? 16 : 13}
        />
      )
    );
  }
  const reach = isWide ? 80 : 46;
  return (
    <>
      <Panel x={-reach - 16} y={-32} width={2 * reach + 32} height={48} />
      <Text y={-21} text={describeSkew(dial ? dial.value / 1e6 : skew)} size={isWide ? 15 : 13} />
      {/* Each clock has three options in final-challenge.md, numbered from 0. */}
      <Handle setting={`skew ${id}`} at={(stop) => [reach * (stop - 1), 1]} />
      <Handle
        setting={setting}
        stops={OFFSETS}
        // The square root spreads out the small offsets.
        at={(offset) => [reach * Math.sign(offset) * Math.sqrt(Math.abs(offset) / 1e6), 0]}
      />
    </>
  );
}
