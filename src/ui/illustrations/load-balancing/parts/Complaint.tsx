/** A customer whom the store has let down, standing in a checkout. */
import { Bubble, Text } from "../../kit/index.ts";
import { Customer } from "./Customer.tsx";

interface ComplaintProps {
  readonly name: string;
  /** The text of the speech bubble, which is null if there's no room for one. */
  readonly words: string | null;
  readonly size: number;
}

export function Complaint({ name, words, size }: ComplaintProps) {
  return (
    <g pointerEvents="none">
      <Customer name={name} y={-7} size={0.8 * size} mood="sad" />
      <Text y={0.4 * size + 2} text={name} size={13} hue="bad" />
      {words && (
        <Bubble
          x={-0.45 * size}
          y={-4}
          side="left"
          text={words}
          hue="bad"
          size={size > 50 ? 18 : 13}
        />
      )}
    </g>
  );
}
