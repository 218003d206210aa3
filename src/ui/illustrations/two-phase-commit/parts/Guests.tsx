/** The guests, who show up in party hats once the party is booked or ruined. */
import type { Street } from "../../../../protocols/two-phase-commit/street.ts";
import { At, EDGE, hueOf, Person, tint, type PictureProps } from "../../kit/index.ts";
import { layoutOf } from "./layout.ts";

/** These looks leave out the clients and the coordinator. */
const LOOKS = [2, 5, 4, 6, 7];

interface GuestsProps extends PictureProps<Street> {
  /** Whether they have to stand at the edges, because the road has wires on it. */
  readonly isAside: boolean;
}

export function Guests({ facts: { shops }, width, height, isAside }: GuestsProps) {
  const { columns, isNarrow } = layoutOf(width, height);
  const isRuined = shops.some(({ isMissing }) => isMissing);
  const size = isNarrow ? 38 : 50;
  const places = isAside
    ? (isNarrow ? [18] : [26, 68]).flatMap((x) => [x, width - x])
    : columns.flatMap((x) => (isNarrow ? [x - 16, x + 16] : [x - 54, x, x + 54]));
  return places.map((x, i) => (
    <At key={i} x={x} y={height - 0.42 * size} scale={size / 50}>
      <Person look={LOOKS[i % LOOKS.length]!} size={50} mood={isRuined ? "sad" : "happy"} />
      <At y={-10} rotate={isRuined ? 42 : 0}>
        <path
          d="M-7 -12 L0 -28 L7 -12 Z"
          strokeWidth={1.5}
          style={{ fill: tint(hueOf(i), 0.7), stroke: EDGE }}
        />
      </At>
    </At>
  ));
}
