/** What a crash erases and what it spares: the memory and the disk of the manager or of a lone agent. */
import type { Restaurant } from "../../../../protocols/agents/restaurant.ts";
import {
  At,
  Chip,
  color,
  EDGE,
  Emblem,
  SCENERY,
  Text,
  tint,
  useEnvironment,
  type PictureProps,
} from "../../kit/index.ts";
import { isPoll } from "./trail.ts";

interface StoreProps {
  readonly text: string | null;
  readonly width: number;
  readonly height: number;
  readonly size: number;
}

/** Draws a memory chip below the origin. Without a text, a crash has erased it. */
function Memory({ text, width, height, size }: StoreProps) {
  const hue = text === null ? "bad" : "blue";
  return (
    <>
      <path
        d={`M${8 - width / 2} ${height - 4} h${width - 16}`}
        strokeWidth={9}
        strokeLinecap="butt"
        strokeDasharray="6 4"
        style={{ stroke: SCENERY.sun }}
      />
      <rect
        x={-width / 2}
        width={width}
        height={height - 8}
        rx={6}
        strokeWidth={2}
        style={{ fill: tint(hue, 0.22), stroke: color(hue) }}
      />
      <Text y={0.15 * height} text="Memory" size={size} weight={800} />
      {text === null ? (
        <>
          <Emblem name="collision" y={0.46 * height} size={0.38 * height} />
          <Text y={0.76 * height} text="erased" size={size} hue="bad" />
        </>
      ) : (
        <Text y={0.56 * height} text={text} size={size} weight={500} />
      )}
    </>
  );
}

/** Draws a disk below the origin. Its record stands out while its owner is relying on it. */
function Disk({ text, width, height, size, isRead }: StoreProps & { readonly isRead: boolean }) {
  const [radius, lid] = [width / 2, 0.14 * height];
  return (
    <>
      <g strokeWidth={2} style={{ stroke: EDGE, fill: tint("blue", 0.12) }}>
        <path
          d={`M${-radius} ${lid} V${height - lid} a${radius} ${lid} 0 0 0 ${width} 0 V${lid}`}
        />
        <ellipse cy={lid} rx={radius} ry={lid} style={{ fill: tint("blue", 0.35) }} />
      </g>
      <Text y={lid} text="Disk" size={size} weight={800} />
      {isRead && text ? (
        <Chip y={0.61 * height} text={text} hue="blue" look="solid" size={size} />
      ) : (
        <Text y={0.61 * height} text={text ?? "empty"} size={size} weight={500} />
      )}
    </>
  );
}

export function Disks({
  facts: { contract, contractors, heard, dishes, state, opened },
  messages,
  width,
  height,
}: PictureProps<Restaurant>) {
  const { nodeOf } = useEnvironment();
  const { id, tickets } = contractors[0]!;
  const ticket = tickets.at(-1);
  const size = width > 500 ? 19 : 14;
  const box = { width: (width > 500 ? 0.32 : 0.44) * width, height: height - 2 * size, size };
  const done = dishes.filter(({ result }) => result !== null).length;
  // A manager that polls after a restart can only know the contractor from her disk.
  const isRecalled = state === "completed" && messages.some(isPoll);
  const isManager = opened === "c1";
  const news = heard ? `${id} said\n“${heard}”` : "no news";
  const work = state === "failed" ? null : `${done} of ${dishes.length}\ndishes`;
  const award = contract && `task ${contract.number ?? "?"}\nawarded to ${contract.agent}`;
  const task = ticket ? `task ${ticket.number}\n${ticket.state}` : null;
  return (
    <At x={width / 2} y={1.7 * size}>
      <Text y={-0.9 * size} text={`Inside ${opened}${isManager ? "’s program" : ""}`} size={size} />
      <At x={-box.width / 2 - 5}>
        <Memory
          {...box}
          text={nodeOf(opened)?.status === "crashed" ? null : isManager ? news : work}
        />
      </At>
      <At x={box.width / 2 + 5}>
        <Disk {...box} text={isManager ? award : task} isRead={isManager && isRecalled} />
      </At>
    </At>
  );
}
