/** A replica's clock, which appears if it's wrong or if the learner can set it. The origin is the replica's top center. */
import { At, Chip, Emblem, Handle, useEnvironment } from "../../kit/index.ts";
import type { Layout } from "./layout.ts";

export const OFFSETS = [-3, -2, -1, -0.5, 0, 0.5, 1, 2, 3].map((seconds) => 1e6 * seconds);

export function Clock({
  id,
  layout: { body, isWide, width, xOf },
}: {
  readonly id: string;
  readonly layout: Layout;
}) {
  const { nodeOf, dialFor } = useEnvironment();
  const clock = nodeOf(id)?.clock;
  const skew = clock ? Math.round((clock.local - clock.since) / 1e5) / 10 : 0;
  const text = skew === 0 ? "on time" : `${Math.abs(skew)} s ${skew > 0 ? "fast" : "slow"}`;
  const setting = `clock ${id}`;
  if (dialFor(setting, OFFSETS)) {
    const reach = isWide ? 62 : 40;
    return (
      <At y={isWide ? -12 : -8}>
        <At y={isWide ? -27 : -21}>
          <Chip
            x={8}
            width={isWide ? 80 : 68}
            text={text}
            hue={skew === 0 ? "gray" : "bad"}
            size={13}
          />
          <Emblem name="alarm-clock" x={isWide ? -44 : -35} size={isWide ? 30 : 18} />
        </At>
        <Handle
          setting={setting}
          stops={OFFSETS}
          // The square root spreads out the small offsets.
          at={(offset) => [
            reach * Math.sign(offset) * Math.sqrt(Math.abs(offset) / OFFSETS.at(-1)!),
            0,
          ]}
        />
      </At>
    );
  }
  if (skew !== 0 && isWide && body > 100)
    return (
      <At x={26} y={14}>
        <Chip x={14} anchor="start" text={text} hue="bad" size={13} />
        <Emblem name="alarm-clock" size={22} />
      </At>
    );
  // On a phone, the label stays clear of the messages between neighbors.
  if (skew !== 0 && !isWide && body > 80)
    return (
      <>
        <Chip y={-12} text={text} hue="bad" size={13} />
        <Emblem name="alarm-clock" x={body / 2 - 14} y={12} size={20} />
      </>
    );
  return (
    skew !== 0 && (
      <At x={Math.min(body / 2, width - xOf(id) - 16)} y={-4}>
        <Emblem name="alarm-clock" y={isWide ? 4 : 8} size={isWide ? 44 : 28} />
        <Chip
          x={Math.min(0, width - xOf(id) - body / 2 - 26)}
          y={isWide ? -28 : -16}
          text={text}
          hue="bad"
          size={13}
        />
      </At>
    )
  );
}
