/** A fence surrounds each run of miners that the shop can't reach. */
import type { Miner, Town } from "../../../../protocols/nakamoto/town.ts";
import { At, Panel, Text, useEnvironment } from "../../kit/index.ts";
import type { Layout } from "./layout.ts";

interface PartitionProps {
  readonly facts: Town;
  /** The shop and the miners that it can reach. */
  readonly connected: ReadonlySet<string>;
  readonly layout: Layout;
  readonly width: number;
  readonly height: number;
}

const powerOf = (miners: readonly Miner[]): number =>
  miners.reduce((sum, { share }) => sum + share, 0);

export function Partition({ facts, connected, layout, width, height }: PartitionProps) {
  const { miners, hasShopCables, headline } = facts;
  const { street, mines, scale } = layout;
  const { you } = useEnvironment();
  const isWide = width > 500;
  const pitch = mines / miners.length;
  const isCutOff = (i: number): boolean => i in miners && !connected.has(miners[i]!.id);
  const top = street + 16 * scale;
  // The shop's cables run under the fence, and the news of a sale takes the labels' place above it.
  const bottom = height - (hasShopCables ? (isWide ? 19 : 14) : 3);
  const hasLabels = !hasShopCables || headline === null;
  return miners.map(({ id }, i) => {
    if (!isCutOff(i) || isCutOff(i - 1)) return null;
    let count = 1;
    while (isCutOff(i + count)) count++;
    const others = miners.slice(count);
    const hasTotals =
      !hasShopCables &&
      you === null &&
      i === 0 &&
      count > 2 &&
      others.length > 1 &&
      others.every((one) => connected.has(one.id));
    const label = hasTotals
      ? `cut off: ${powerOf(miners.slice(0, count))}%${isWide ? " of the hash power" : ""}`
      : pitch * count > 60
        ? "cut off"
        : "cut";
    return (
      <At key={id} x={4 + pitch * (i + count / 2)}>
        <Panel
          x={(-pitch * count) / 2 + 4}
          y={top}
          width={pitch * count - 8}
          height={bottom - top}
          hue="bad"
          isDashed
        />
        {hasLabels && (
          <Text
            y={isWide && !hasShopCables ? height - 13 : street + (isWide ? 6 : 21)}
            text={label}
            hue="bad"
            size={13}
          />
        )}
        {hasTotals && isWide && (
          <Text
            x={mines / 2}
            y={height - 13}
            text={`the shop’s side: ${powerOf(others)}%`}
            hue="good"
            size={13}
          />
        )}
      </At>
    );
  });
}
