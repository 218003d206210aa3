import type { Library } from "../../../../protocols/scatter-gather/library.ts";
import {
  Arrow,
  At,
  color,
  EDGE,
  Emblem,
  Explained,
  Mark,
  SCENERY,
  Text,
  tint,
  useEnvironment,
  type Point,
} from "../../kit/index.ts";
import { LATE, shardHue, wasHedged } from "./props.tsx";

interface Props {
  readonly facts: Library;
  /** Where messages leave the root's desk. */
  readonly desk: Point;
  readonly area: Readonly<Record<"x" | "y" | "width" | "height", number>>;
}

const SPINES = [0.8, 0.6, 0.75];

/** Draws the leaves small enough for a pair of runs, with an arrow for each response that the root used. */
export function Shelves({ facts: { leaves, waits, began, hedged }, desk, area }: Props) {
  const { nodeOf, isForChild } = useEnvironment();
  const lot = area.width / leaves.length;
  const [half, shelf] = [0.34 * lot, (area.height - 3) / 2];
  const spine = (2 * half - 8) / SPINES.length;
  return leaves.map(({ id, shards, isSlow }, i) => {
    const x = area.x + (i + 0.5) * lot;
    const [own, spare] = [waits[i], waits.at(i - 1)];
    const isDown = nodeOf(id)?.status === "crashed";
    const isLate = isSlow || (began !== null && (own?.original ?? began) - began > LATE);
    const isAsked = wasHedged(spare, hedged);
    const hasHelped =
      isAsked &&
      spare!.answered !== null &&
      (spare!.answered !== spare!.original || spare!.isCountedTwice);
    const hasResponded =
      own !== undefined && own.answered !== null && own.answered === own.original;
    const ends = { from: [x, area.y - 2], to: [desk[0] + 14 * (i - 1.5), desk[1] + 2] } as const;
    return (
      <g key={id}>
        {hasHelped || hasResponded ? (
          <Arrow
            {...ends}
            hue={shardHue(shards[hasHelped ? 1 : 0]!)}
            width={hasHelped ? 4.5 : 2.5}
          />
        ) : (
          <path
            d={`M${ends.from.join(" ")} L${ends.to.join(" ")}`}
            strokeWidth={2.5}
            strokeDasharray="1 6"
            style={{ stroke: color("gray") }}
          />
        )}
        <At x={x} y={area.y}>
          <At opacity={isDown ? 0.55 : 1}>
            <rect
              x={-half}
              width={2 * half}
              height={area.height}
              rx={4}
              strokeWidth={1.5}
              style={{ fill: SCENERY.wood, stroke: EDGE }}
            />
            {shards.map((shard, row) => {
              const isLit = row > 0 && isAsked && !isDown;
              return (
                <At key={row} x={3 - half} y={(row + 1) * shelf}>
                  <Explained
                    as={isLit && "Lit shelf: a spare copy that the root asked for"}
                    forChild={isLit && "Yellow shelf: a friend checks it too"}
                  >
                    <rect
                      y={3 - shelf}
                      width={2 * half - 6}
                      height={shelf - 3}
                      strokeWidth={isLit ? 2.5 : 0}
                      style={{
                        fill: isLit ? SCENERY.sun : SCENERY.paper,
                        stroke: color("warning"),
                      }}
                    />
                    {SPINES.map((tall, k) => (
                      <rect
                        key={k}
                        x={1.5 + k * spine}
                        y={-tall * (shelf - 1)}
                        width={spine - 1}
                        height={tall * (shelf - 1)}
                        rx={1}
                        style={{
                          fill: row && !isLit ? tint(shardHue(shard), 0.3) : color(shardHue(shard)),
                        }}
                      />
                    ))}
                  </Explained>
                </At>
              );
            })}
          </At>
          {isLate && !isDown && <Emblem name="zzz" x={half - 4} y={-2} size={26} />}
          {isDown && <Mark kind="cross" y={area.height / 2} size={1.4 * half} />}
          <Text
            y={area.height + 11}
            text={lot > 40 || isForChild ? id : String(i + 1)}
            hue={isDown || isLate ? "bad" : undefined}
            size={13}
          />
        </At>
      </g>
    );
  });
}
