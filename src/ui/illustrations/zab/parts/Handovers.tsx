import type { Booth } from "../../../../protocols/zab/box-office.ts";
import { Arrow, At, Text, useEnvironment, type Traveler } from "../../kit/index.ts";

interface HandoversProps {
  readonly booths: readonly Booth[];
  readonly messages: readonly Traveler[];
  readonly xOf: (index: number) => number;
  readonly y: number;
  /** The width of a booth. */
  readonly width: number;
}

/** Returns whether a message is a leader's history, or its acknowledgment, in flight. */
export const isCopying = ({ fate, label }: Traveler): boolean =>
  fate === "flying" && /^cop(y|ied)/.test(label);

/** Draws an arrow from one stack to its neighbor while a leader's whole history is being copied there. */
export function Handovers({ booths, messages, xOf, y, width }: HandoversProps) {
  const { isForChild } = useEnvironment();
  return booths.slice(1).map(({ id }, i) => {
    const pair = [booths[i]!.id, id];
    const copy = messages.find(
      (one) => isCopying(one) && pair.includes(one.from) && pair.includes(one.to),
    );
    if (!copy) return null;
    const receiver = copy.label.startsWith("copied") ? copy.from : copy.to;
    const reach = (receiver === id ? 1 : -1) * ((xOf(i + 1) - xOf(i) - width) / 2 - 7);
    return (
      <At key={id} x={(xOf(i) + xOf(i + 1)) / 2} y={y}>
        <Text
          y={-34}
          text={isForChild ? "whole\ntower" : "whole\nhistory"}
          hue="purple"
          size={16}
        />
        <Arrow from={[-reach, 0]} to={[reach, 0]} hue="purple" width={9} />
      </At>
    );
  });
}
