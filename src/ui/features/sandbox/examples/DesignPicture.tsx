import { sizeOf, type Component, type Design } from "../../../../sandbox/design/design.ts";
import { KindPicture } from "../KindPicture.tsx";

const [WIDTH, HEIGHT] = [300, 120];
/** The size of a `KindPicture`. */
const ICON = { width: 56, height: 36 };

/** Sorts the components into columns, so that every wire points to the right. */
function columnsOf({ components, wires }: Design): Component[][] {
  const depthOf = (name: string): number =>
    Math.max(-1, ...wires.filter(({ to }) => to === name).map(({ from }) => depthOf(from))) + 1;
  const columns: Component[][] = [];
  for (const component of components)
    if (component.kind !== "region") (columns[depthOf(component.name)] ??= []).push(component);
  return columns;
}

/** A thumbnail of a design: its components and wires, without labels. */
export function DesignPicture({ design }: { readonly design: Design }) {
  const columns = columnsOf(design);
  const stepX = Math.min(92, (WIDTH - 8) / columns.length);
  const spots = columns.flatMap((column, i) => {
    const stepY = Math.min(54, (HEIGHT - 8) / column.length);
    return column.map((component, j) => ({
      component,
      x: WIDTH / 2 + (i - (columns.length - 1) / 2) * stepX,
      y: HEIGHT / 2 + (j - (column.length - 1) / 2) * stepY,
      scale: Math.min(1, stepX / 68, stepY / 42),
    }));
  });
  const spotOf = (name: string) => spots.find(({ component }) => component.name === name)!;
  return (
    <svg aria-hidden="true" viewBox={`0 0 ${WIDTH} ${HEIGHT}`}>
      {design.wires.map(({ from, to }) => {
        const [a, b] = [spotOf(from), spotOf(to)];
        const [left, right] = [a.x + 16 * a.scale, b.x - 16 * b.scale];
        const middle = (left + right) / 2;
        return (
          <path
            key={`${from}>${to}`}
            d={`M${left} ${a.y}C${middle} ${a.y} ${middle} ${b.y} ${right} ${b.y}`}
            fill="none"
            stroke="var(--term-1)"
            strokeOpacity="0.6"
            strokeWidth="2"
          />
        );
      })}
      {spots.map(({ component, x, y, scale }) => {
        // The pictures of the other stores already show several nodes.
        const copies = ["quorum", "raft"].includes(component.kind) ? 1 : sizeOf(component);
        return (
          <g key={component.name} transform={`translate(${x} ${y}) scale(${scale})`}>
            {Array.from({ length: copies }, (_, i) => {
              const shift = ((copies - 1) / 2 - i) * 5;
              return (
                <svg key={i} x={shift - ICON.width / 2} y={-shift - ICON.height / 2} {...ICON}>
                  <KindPicture kind={component.kind} />
                </svg>
              );
            })}
          </g>
        );
      })}
    </svg>
  );
}
