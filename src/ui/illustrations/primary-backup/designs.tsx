/** Passive and active replication side by side, with a request whose result is random. The filters are a fixed example. */
import type { Designs } from "../../../lessons/primary-backup/illustrations.ts";
import {
  along,
  Arrow,
  At,
  Chip,
  Crown,
  EDGE,
  Explained,
  FAINT,
  SCENERY,
  Scenery,
  Text,
  tint,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Die } from "./parts/Die.tsx";
import { FilteredPhoto } from "./parts/FilteredPhoto.tsx";
import { Photo } from "./parts/Photo.tsx";

interface DesignProps {
  readonly isActive: boolean;
  /** How far the primary's update has traveled, from 0 to 1. */
  readonly progress: number;
  readonly width: number;
  readonly height: number;
}

/** Draws one design around the vertical line through the origin. A die marks each server that runs the request. */
function Design({ isActive, progress, width, height }: DesignProps) {
  const isShipped = progress === 1;
  const isWide = height > 400;
  const [right, low] = [Math.min(80, 0.21 * width), isWide ? 50 : 30];
  const [upper, lower, aside] = [0.27 * height, 0.73 * height, Math.min(170, 0.245 * width)];
  const spine = 0.55 * right;
  const servers = [
    ["n1", 0, upper],
    ["n2", -aside, lower],
    ["n3", aside, lower],
  ] as const;
  return (
    <>
      {isActive && <path d={`M${-width / 2} 0 V${height}`} style={{ stroke: FAINT }} />}
      <Text
        y={0.06 * height}
        text={isActive ? "Active: ship the request" : "Passive: ship the result"}
        size={isWide ? 22 : 13}
      />
      {servers.map(([id, x, y], i) => {
        const from: Point = [(isWide ? 0.4 : 0.55) * x, upper + low + 8];
        const to: Point = [x, y - low];
        const [midX, midY] = along(from, to, isShipped ? 0.42 : 0.3 + 0.45 * progress);
        const isWorking = (isActive && isShipped) || i === 0;
        return (
          <g key={id}>
            {i > 0 && progress > 0 && (
              <>
                <Arrow from={from} to={to} gap={4} width={3} />
                <At key={String(isShipped)} x={midX} y={midY}>
                  {isActive ? (
                    <Chip text={"random\nfilter"} hue="ink" look="open" size={isWide ? 16 : 13} />
                  ) : (
                    <FilteredPhoto filter={0} size={0.95 * low} />
                  )}
                </At>
              </>
            )}
            <At x={x} y={y}>
              <g strokeWidth={2} style={{ stroke: EDGE }}>
                <rect
                  x={-right - 4}
                  y={low}
                  width={2 * right + 8}
                  height={7}
                  rx={3}
                  style={{ fill: SCENERY.wood }}
                />
                <rect
                  x={-right}
                  y={-low}
                  width={2 * right}
                  height={2 * low}
                  rx={8}
                  style={{ fill: tint(i === 0 ? "orange" : "blue", 0.45) }}
                />
                <rect
                  x={spine - right}
                  y={4 - low}
                  width={2 * right - spine - 4}
                  height={2 * low - 8}
                  rx={4}
                  style={{ fill: SCENERY.paper }}
                />
              </g>
              <Text x={spine / 2 - right} text={id} size={0.6 * low} weight={800} />
              <At x={spine / 2 - 2}>
                {isShipped || i === 0 ? (
                  <FilteredPhoto filter={isWorking ? i : 0} size={isWide ? 84 : 40} />
                ) : (
                  <Photo photo="Puppy" size={isWide ? 84 : 40} />
                )}
              </At>
              {i === 0 && <Crown x={spine / 2 - right} y={-low - 9} size={0.8 * low} />}
              {isWorking && (
                <Explained as="Die: this server runs the request and makes a random choice">
                  <At x={right - 0.24 * low} y={-1.14 * low}>
                    <Die roll={i + 1} size={0.64 * low} />
                  </At>
                </Explained>
              )}
            </At>
          </g>
        );
      })}
      {isShipped && (
        <Chip
          y={0.93 * height}
          text={isActive ? "The copies differ" : "The copies match"}
          hue={isActive ? "bad" : "good"}
          look="solid"
          size={isWide ? 18 : 14}
        />
      )}
    </>
  );
}

function Picture({ facts, width, height, messages }: PictureProps<Designs>) {
  const update = messages.find(
    ({ label, fate }) => fate === "flying" && label.startsWith("Update"),
  );
  const progress = facts.isShipped ? 1 : (update?.progress ?? 0);
  const designs = facts.hasActive ? [false, true] : [false];
  const each = width / designs.length;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      {designs.map((isActive, i) => (
        <At key={i} x={(i + 0.5) * each}>
          <Design isActive={isActive} progress={progress} width={each} height={height} />
        </At>
      ))}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `A passive primary picks a random filter and ships the result, so the copies match.${facts.hasActive ? " An active one ships the request, and each server picks a different filter." : ""}`,
  Picture,
} satisfies Drawing<Designs>;
