/** The shop's cables run under the street, and the sky compares the customer's hash power with what they reach. */
import type { Town } from "../../../../protocols/nakamoto/town.ts";
import { Chip, color, useEnvironment } from "../../kit/index.ts";

interface EclipseProps {
  readonly facts: Town;
  readonly xs: ReadonlyMap<string, number>;
  /** The shop and the miners that it can reach. */
  readonly connected: ReadonlySet<string>;
  readonly width: number;
  readonly height: number;
}

export function Eclipse({ facts, xs, connected, width, height }: EclipseProps) {
  const { isCutEitherWay } = useEnvironment();
  const { miners, shop, customer, customerShare } = facts;
  const isWide = width > 500;
  const rivals = miners.reduce((sum, { id, share }) => sum + (connected.has(id) ? share : 0), 0);
  const gap = isWide ? 7 : 5;
  return (
    <g>
      {miners
        .filter(({ neighbors }) => neighbors.includes(shop))
        .map(({ id }, i) => {
          const isCut = isCutEitherWay(id, shop);
          return (
            <path
              key={id}
              d={`M${xs.get(id)} ${height - 2.5 * gap} V${height - gap * (0.8 + i)} H${xs.get(shop)! + gap * (0.5 - i)} V${height - (isWide ? 18 : 23)}`}
              strokeWidth={isWide ? 3.5 : 2.5}
              strokeDasharray={isCut ? "3 7" : undefined}
              style={{ fill: "none", stroke: color(isCut ? "bad" : "good") }}
            />
          );
        })}
      <Chip
        x={width / 2}
        y={isWide ? 19 : 14}
        text={
          rivals > 0
            ? `The race: ${customer} ${customerShare}%, the shop’s miners ${rivals}%`
            : "No miner can confirm the payment"
        }
        hue={rivals > 0 ? "lime" : "bad"}
        size={isWide ? 16 : 13}
      />
    </g>
  );
}
