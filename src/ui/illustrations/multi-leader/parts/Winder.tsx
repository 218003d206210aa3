/** A dial under a leader's building, with which the learner sets its clock. Otherwise, a wrong clock gets a label there. */
import { Chip, Handle, Panel, Text, useEnvironment } from "../../kit/index.ts";

const OFFSETS = [-1000, -500, -200, -50, 0, 50, 200, 500, 1000].map((ms) => 1000 * ms);

/** The options for East's clock in final-challenge.md, in seconds. */
const PLANNED = [-1, 0, 1, 3];

/** Returns an offset's place on a dial from -1 to 1. The square root spreads out the small offsets. */
const placeOf = (offset: number, most: number) =>
  Math.sign(offset) * Math.sqrt(Math.abs(offset) / most);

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
  if (!dial && !(isPlanning && id === "n2")) {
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
      <Handle setting={`skew ${id}`} at={(stop) => [reach * placeOf(PLANNED[stop]!, 3), 1]} />
      <Handle
        setting={setting}
        stops={OFFSETS}
        at={(offset) => [reach * placeOf(offset, 1e6), 0]}
      />
    </>
  );
}
