/** Passive and active replication side by side: what the primary ships, and which servers do the work. */
import type { Designs } from "../../../lessons/primary-backup/illustrations.ts";
import {
  along,
  Arrow,
  At,
  Chip,
  Emblem,
  Machine,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Photo } from "./parts/Photo.tsx";

interface DesignProps {
  readonly isActive: boolean;
  readonly width: number;
  readonly height: number;
}

/** Draws one design around the vertical line through the origin. A gear marks each server that runs the request. */
function Design({ isActive, width, height }: DesignProps) {
  const unit = height / 450;
  const box = { width: Math.min(140, 0.44 * width), height: 92 * unit };
  const [upper, lower, aside] = [0.25 * height, 0.77 * height, Math.min(150, 0.25 * width)];
  const icon = Math.min(0.32 * box.width, box.height - 32);
  const servers = [
    ["n1", 0, upper],
    ["n2", -aside, lower],
    ["n3", aside, lower],
  ] as const;
  return (
    <>
      <rect
        x={3 - width / 2}
        width={width - 6}
        height={height}
        rx={12}
        style={{ fill: isActive ? SCENERY.sky : SCENERY.wall }}
      />
      <Text y={22 * unit} text={isActive ? "Active" : "Passive"} size={22 * unit} />
      {servers.map(([id, x, y], i) => {
        const isWorking = isActive || i === 0;
        const [from, to]: [Point, Point] = [
          [0.3 * x, upper + box.height / 2],
          [x, y - box.height / 2],
        ];
        const [midX, midY] = along(from, to, 0.45);
        return (
          <g key={id}>
            {i > 0 && (
              <>
                <Arrow from={from} to={to} gap={4} width={3} hue={isActive ? "blue" : "orange"} />
                {isActive ? (
                  <Chip
                    x={midX}
                    y={midY}
                    text={unit < 1 ? "resize" : "resize\nthis one"}
                    hue="blue"
                    look="solid"
                    size={unit < 1 ? 13 : 18}
                  />
                ) : (
                  <Photo x={midX} y={midY} photo="Wedding" size={icon} />
                )}
              </>
            )}
            <Machine id={id} x={x} y={y} {...box} isLeader={i === 0} isDown={false}>
              {isWorking && <Emblem name="gear" x={-0.62 * icon} size={1.1 * icon} />}
              <Photo x={isWorking ? 0.62 * icon : 0} photo="Wedding" size={icon} />
            </Machine>
          </g>
        );
      })}
      <Text
        y={0.94 * height}
        text={isActive ? "All three do the work" : "Only n1 does the work"}
        size={unit < 1 ? 14 : 18}
      />
    </>
  );
}

function Picture({ facts, width, height }: PictureProps<Designs>) {
  const designs = facts.hasActive ? [false, true] : [false];
  const each = width / designs.length;
  return designs.map((isActive, i) => (
    <At key={i} x={(i + 0.5) * each}>
      <Design isActive={isActive} width={each} height={height} />
    </At>
  ));
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `A passive primary resizes the photo and ships the result.${facts.hasActive ? " An active one ships the request, and every server resizes it." : ""}`,
  Picture,
} satisfies Drawing<Designs>;
