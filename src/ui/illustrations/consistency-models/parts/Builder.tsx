/** The strip on which the learner puts a read into the order of the writes. */
import type { Request } from "../../../../lessons/consistency-models/requests.ts";
import { At, Chip, Clickable, hueOf, Text, useEnvironment } from "../../kit/index.ts";

/** Returns the role-play's choice to put the read right after this write. */
export const choiceAfter = ({ value }: Request): string => `After ${value}`;

interface BuilderProps {
  readonly writes: readonly Request[];
  readonly left: number;
  readonly right: number;
  readonly size: number;
}

export function Builder({ writes, left, right, size }: BuilderProps) {
  const { isOffered } = useEnvironment();
  const pitch = (right - left) / writes.length;
  return writes.map((write, i) => (
    <At key={write.from} x={left + pitch * i}>
      <Chip
        x={0.28 * pitch}
        text={`write\n${write.value}`}
        hue={hueOf(write.value ?? "")}
        look="solid"
        size={size}
      />
      {isOffered(choiceAfter(write)) && (
        <Clickable
          subject={{ type: "choice", label: choiceAfter(write) }}
          x={0.6 * pitch}
          y={-1.6 * size}
          width={0.36 * pitch}
          height={3.2 * size}
        >
          <Text x={0.78 * pitch} text="?" hue="blue" size={size} />
        </Clickable>
      )}
    </At>
  ));
}
