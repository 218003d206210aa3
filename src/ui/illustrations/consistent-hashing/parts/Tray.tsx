/** A tray carries recipes to their new server. */
import { color, Explained, SURFACE, type Hue } from "../../kit/index.ts";
import { Food } from "./Food.tsx";

/** A tray with more recipes than this has several rows. */
export const TRAY_ROW = 3;
const TURNS = { right: 0, down: 90, left: 180, up: 270 };

const columnsFor = (count: number) => Math.min(count, Math.max(TRAY_ROW, Math.ceil(count / 3)));
export const trayWidth = (count: number, size: number) => size * columnsFor(count) + 10;

interface TrayProps {
  readonly emblems: readonly string[];
  /** The width of one recipe. */
  readonly size: number;
  readonly hue: Hue;
  readonly points: keyof typeof TURNS;
}

/** Draws the tray around the origin. */
export function Tray({ emblems, size, hue, points }: TrayProps) {
  const columns = columnsFor(emblems.length);
  const rows = Math.ceil(emblems.length / columns);
  const [width, height] = [trayWidth(emblems.length, size), size * (rows + 0.3)];
  const reach = (points === "up" || points === "down" ? height : width) / 2;
  return (
    <Explained
      as="Handoff: keys in flight to their new server"
      forChild="Tray: books on their way to another friend"
    >
      <rect
        x={-width / 2}
        y={-height / 2}
        width={width}
        height={height}
        rx={9}
        strokeWidth={3}
        style={{ fill: SURFACE, stroke: color(hue) }}
      />
      <path
        d={`M${reach + 1} -8 l10 8 l-10 8 Z`}
        transform={`rotate(${TURNS[points]})`}
        style={{ fill: color(hue) }}
      />
      {emblems.map((name, i) => (
        <Food
          key={name}
          name={name}
          x={size * ((i % columns) - (columns - 1) / 2)}
          y={size * (Math.floor(i / columns) - (rows - 1) / 2)}
          size={size}
        />
      ))}
    </Explained>
  );
}
