/** The strip on which the learner puts a read into the order of the writes. */
import type { Request } from "../../../../lessons/consistency-models/requests.ts";
import { At, Chip, Clickable, hueOf, Text, useEnvironment } from "../../kit/index.ts";

/** Returns the role-play's choice to put the read right after this operation. */
export const choiceAfter = ({ f, value }: Request): string => `After ${f} ${value}`;

interface BuilderProps {
  readonly requests: readonly Request[];
  readonly left: number;
  readonly right: number;
  readonly size: number;
}

/** The width of an open place, as a fraction of an operation's. */
const OPENING = 0.55;

export function Builder({ requests, left, right, size }: BuilderProps) {
  const { isOffered } = useEnvironment();
  // A finished read follows the write that it saw, which is its earliest possible place.
  const cells = requests
    .filter(({ f }) => f === "write")
    .flatMap((write) => [
      write,
      ...requests.filter(
        ({ f, to, value }) => f === "read" && to !== null && value === write.value,
      ),
    ])
    .flatMap((request) => [request, ...[choiceAfter(request)].filter(isOffered)]);
  const widthOf = (some: typeof cells) =>
    some.reduce((sum, cell) => sum + (typeof cell === "string" ? OPENING : 1), 0);
  const pitch = (right - left + 14) / widthOf(cells);
  const opening = 0.9 * OPENING * pitch;
  return cells.map((cell, i) => (
    <At key={i} x={left - 6 + pitch * (widthOf(cells.slice(0, i)) + widthOf([cell]) / 2)}>
      {typeof cell === "string" ? (
        <Clickable
          subject={{ type: "choice", label: cell }}
          x={-opening / 2}
          y={-1.6 * size}
          width={opening}
          height={3.2 * size}
        >
          <Text text="?" hue="blue" size={size} />
        </Clickable>
      ) : (
        <Chip
          text={`${cell.f}\n${cell.value}`}
          hue={hueOf(cell.value ?? "")}
          look={cell.f === "write" ? "solid" : "soft"}
          size={size}
        />
      )}
    </At>
  ));
}
