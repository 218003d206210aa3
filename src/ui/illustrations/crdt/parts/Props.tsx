import type { ReactNode } from "react";
import {
  At,
  color,
  EDGE,
  Head,
  hueOf,
  Mark,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";
import { hueOfReplica } from "./Contents.tsx";

/** The height of a board's or a letter's heading. */
export const HEADING = 28;

interface FrameProps {
  readonly width: number;
  readonly height: number;
  readonly children: ReactNode;
}

/** Draws the party room's wall, floor, and bunting. */
export function Room({
  width,
  height,
  floor,
}: {
  readonly width: number;
  readonly height: number;
  readonly floor: number;
}) {
  const flags = Math.round(width / 30);
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <path
        d={`M0 ${floor} H${width} V${height - 12} q0 12 -12 12 H12 q-12 0 -12 -12 Z`}
        style={{ fill: SCENERY.sand }}
      />
      {Array.from({ length: flags - 1 }, (_, i) => (
        <path
          key={i}
          d={`M${((i + 1) * width) / flags - 11} 0 h22 l-11 ${0.045 * height} Z`}
          style={{ fill: tint(hueOf(i + 1), 0.5) }}
        />
      ))}
    </>
  );
}

/** Draws a replica as a notice board, on an easel if it has `legs`. The origin is its top center. */
export function Board({
  id,
  legs = 0,
  width,
  height,
  children,
}: FrameProps & { readonly id: string; readonly legs?: number }) {
  const { isForChild, you, nodeOf } = useEnvironment();
  const isDown = nodeOf(id)?.status === "crashed";
  const name = isForChild || width < 150 ? id : `Replica ${id}`;
  return (
    <>
      <g strokeWidth={2} style={{ stroke: EDGE }}>
        {legs > 0 &&
          [-1, 1].map((side) => (
            <path
              key={side}
              d={`M${side * 0.3 * width - 4} ${height} h8 l${side * 14} ${legs} h-8 Z`}
              style={{ fill: SCENERY.wood }}
            />
          ))}
        <rect
          x={-width / 2}
          width={width}
          height={height}
          rx={10}
          style={{ fill: tint(isDown ? "gray" : hueOfReplica(id), 0.4) }}
        />
        <rect
          x={5 - width / 2}
          y={HEADING}
          width={width - 10}
          height={height - HEADING - 5}
          rx={6}
          strokeWidth={1.2}
          style={{ fill: SURFACE }}
        />
      </g>
      <Text y={HEADING / 2 + 1} text={you === id ? `${name} (you)` : name} size={18} weight={800} />
      {isForChild && <Head id={id} x={18 - width / 2} y={10} size={width > 150 ? 42 : 28} />}
      <At y={HEADING + 3} opacity={isDown ? 0.5 : 1}>
        {children}
      </At>
      {isDown && <Mark kind="cross" x={width / 2 - 14} y={HEADING / 2} />}
    </>
  );
}

/** Draws a sheet of paper with a folded corner. Its heading is at the bottom, so that its rows line up with the boards'. The origin is its top center. */
export function Sheet({
  from,
  heading,
  width,
  height,
  children,
}: FrameProps & { readonly from: string; readonly heading: string }) {
  return (
    <>
      <path
        d={`M${-width / 2} -3 H${width / 2 - 12} l12 12 V${height} H${-width / 2} Z M${width / 2 - 12} -3 v12 h12`}
        strokeWidth={2}
        style={{ fill: SCENERY.paper, stroke: color(hueOfReplica(from)) }}
      />
      <Text
        y={height - HEADING / 2}
        text={heading}
        hue={hueOfReplica(from)}
        size={width > 150 ? 15 : 13}
      />
      {children}
    </>
  );
}
