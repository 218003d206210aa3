/** The votes that a candidate has to collect to get the crown. */
import { At, Chip } from "../../kit/index.ts";

interface BallotsProps {
  /** The servers whose votes have arrived, followed by those whose votes are in flight. */
  readonly voters: readonly string[];
  readonly arrived: number;
  readonly needed: number;
  readonly isWide: boolean;
}

/** Draws one ballot for each vote that a majority needs. The origin is the right end of the row. */
export function Ballots({ voters, arrived, needed, isWide }: BallotsProps) {
  const pitch = isWide ? 34 : 23;
  return (
    <At x={-needed * pitch}>
      {isWide && <Chip x={-3} anchor="end" text="votes" />}
      {Array.from({ length: needed }, (_, i) => (
        <Chip
          key={i}
          x={(i + 0.5) * pitch}
          width={pitch - 3}
          text={voters[i] ?? "?"}
          hue={voters[i] ? "blue" : "gray"}
          look={i < arrived ? "solid" : "open"}
          size={isWide ? 18 : 13}
        />
      ))}
    </At>
  );
}
