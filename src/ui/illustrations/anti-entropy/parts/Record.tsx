/** Fay's row in one replica: an index card, a tombstone, or an empty slot. */
import type { Copy, Forgetting } from "../../../../protocols/anti-entropy/shop.ts";
import {
  At,
  Chip,
  color,
  EDGE,
  Explained,
  hueOf,
  SCENERY,
  SURFACE,
  Text,
  useEnvironment,
} from "../../kit/index.ts";
import { GARBLED, House } from "./Street.tsx";
import { Trash } from "./Trash.tsx";

export const formatTime = (micros: number): string => `${(micros / 1e6).toFixed(1)} s`;

const EMPTY = {
  missing: "No row\nfor Fay",
  erased: "Row erased,\nno record",
  purged: "Tombstone\npurged",
};

interface RecordProps {
  readonly copy: Copy | null;
  readonly isHidden: boolean;
  /** Whether a repair brought the row back after it was deleted. */
  readonly isZombie?: boolean;
  /** Why there is no row, if the replica forgot a delete. */
  readonly forgot?: Forgetting | undefined;
  readonly width: number;
  readonly height: number;
}

/** Draws the row, centered on the origin, in front of the cards of the other customers. */
export function Record({ copy, isHidden, isZombie = false, forgot, width, height }: RecordProps) {
  const { isForChild, measure } = useEnvironment();
  const [left, top, low] = [-width / 2, -height / 2, height / 2];
  const card = { x: left, y: top, width, height, rx: 6, strokeWidth: 2 };
  const paper = { fill: SCENERY.paper, stroke: EDGE };
  const isBig = width > 140;
  const otherRows = (
    <rect
      {...card}
      x={left + 8}
      y={top - 8}
      width={width - 16}
      style={{ ...paper, fill: SCENERY.sand }}
    />
  );
  if (isHidden) return <Text text="?" size={48} hue="gray" />;
  if (!copy)
    return (
      <g>
        {otherRows}
        <rect {...card} strokeDasharray="7 7" style={{ fill: SURFACE, stroke: color("gray") }} />
        {forgot && (
          <At y={top + 0.32 * height} scale={isBig ? 1 : 0.62}>
            <Trash how={forgot} hasWord={isBig} />
          </At>
        )}
        <Text
          y={forgot ? 0.3 * height : 0}
          text={isForChild ? "Erased" : EMPTY[forgot ?? "missing"]}
          size={(isBig ? 20 : 15) - (forgot ? 2 : 0)}
          hue="gray"
        />
      </g>
    );
  const { value, at, checksums } = copy;
  const stamp = !isForChild && (
    <Explained as="Timestamp: when this version of the row was written">
      <Text y={low - 13} text={`written ${formatTime(at)}`} size={13} />
    </Explained>
  );
  if (value === null && !isForChild)
    return (
      <g>
        {otherRows}
        <rect {...card} style={{ ...paper, fill: SCENERY.sky }} />
        <Explained as="Tombstone: a version of the row that says “deleted”">
          <path
            d={`M${0.72 * left} ${low - 24} V${top + 0.4 * height} a${-0.72 * left} ${0.34 * height} 0 0 1 ${-1.44 * left} 0 V${low - 24} Z`}
            strokeWidth={2.5}
            style={{ fill: SCENERY.stone, stroke: EDGE }}
          />
        </Explained>
        <rect {...card} y={low - 26} height={26} style={{ ...paper, fill: SCENERY.grass }} />
        {isBig && <Text y={top + 27} text="R.I.P." size={14} hue="gray" />}
        <Text y={isBig ? 2 : -6} text={"Fay:\ndeleted"} size={isBig ? 21 : 16} />
        {stamp}
      </g>
    );
  const size = isBig ? 26 : value === GARBLED ? 16 : 18;
  const isCaught = checksums !== null && checksums[0] !== checksums[1];
  return (
    <g>
      {otherRows}
      <rect {...card} style={paper} />
      {value === null ? (
        <Text text="Fay" size={38} isStruck />
      ) : (
        <g>
          <At y={top + (isBig ? 22 : 14)}>
            {value === GARBLED ? (
              <At x={measure("Fay: Rom", size) / 2 - 0.5 * size}>
                <Text anchor="end" text="Fay: Rom" size={size} hue={hueOf("Rome")} />
                <Chip x={2} anchor="start" text="g" size={size - 3} hue="bad" look="solid" />
              </At>
            ) : (
              <Text text={`Fay: ${value}`} size={size} hue={hueOf(value)} />
            )}
          </At>
          {checksums ? (
            <Explained as="Checksum: saved at the write, and recomputed now">
              <Chip
                y={isBig ? 8 : 2}
                text={
                  isBig
                    ? `saved hash: ${checksums[0]}\nhash now: ${checksums[1]}`
                    : `saved: ${checksums[0]}\nnow: ${checksums[1]}`
                }
                hue={isCaught ? "bad" : "good"}
                look={isCaught ? "solid" : "soft"}
                size={isBig ? 16 : 13}
              />
            </Explained>
          ) : (
            <At y={low - 25} scale={(height - (isBig ? 66 : 52)) / 78}>
              <Explained
                as={isZombie && "Zombie: a deleted row that a repair brought back"}
                forChild={isZombie && "Zombie house: an old address that came back"}
              >
                <House city={value} isZombie={isZombie} />
              </Explained>
            </At>
          )}
        </g>
      )}
      {stamp}
    </g>
  );
}
