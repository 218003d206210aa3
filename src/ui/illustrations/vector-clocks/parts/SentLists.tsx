/** The lists that have been sent so far, each stamped with its version. */
import type { History } from "../../../../protocols/vector-clocks/history.ts";
import { Arrow, At, Head, Text, type PictureProps } from "../../kit/index.ts";
import { List } from "./Groceries.tsx";
import { hueFor } from "./Vectors.tsx";

/** The origin is the middle of the table's top. */
export function SentLists({ facts: { flights, moments }, width }: PictureProps<History>) {
  const isLarge = width > 500;
  return flights.slice(0, 3).map(({ id, send, to, items = [] }, i) => {
    const { node, vector } = moments[send]!;
    return (
      <At key={id} x={(i - 1) * 0.325 * width} y={isLarge ? -28 : -22}>
        <At x={isLarge ? 34 : 0} scale={isLarge ? 1.1 : 1.3}>
          <List version={{ items, vector }} hasStamp isLarge={isLarge} />
        </At>
        {isLarge && (
          <At x={-62}>
            <Head id={node} mood="happy" y={-38} size={36} />
            <Arrow from={[0, -14]} to={[0, 16]} hue={hueFor(node)} width={3} />
            <Head id={to} mood="neutral" y={40} size={36} />
          </At>
        )}
        <Text y={isLarge ? 77 : 55} text={`${node} to ${to}`} size={isLarge ? 16 : 13} />
      </At>
    );
  });
}
