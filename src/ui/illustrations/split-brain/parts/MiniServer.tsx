import { At, Crown, EDGE, Emblem, SCENERY, SURFACE, Text, tint } from "../../kit/index.ts";

interface MiniServerProps {
  readonly name: string;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly status?: "primary" | "standby" | "down";
  /** A small picture in the place of the server's status. */
  readonly emblem?: string;
}

/** Draws a server for a sketch. It looks like the ones in the runs, but it fits in less space. */
export function MiniServer({ name, x, y, width, status = "standby", emblem }: MiniServerProps) {
  const half = width / 2;
  const paint =
    status === "down" ? tint("gray") : tint(status === "primary" ? "orange" : "blue", 0.45);
  return (
    <At x={x} y={y}>
      <g strokeWidth={2} style={{ stroke: EDGE, fill: paint }}>
        <rect
          x={-half - 3}
          y={half - 2}
          width={width + 6}
          height={6}
          rx={3}
          style={{ fill: SCENERY.wood }}
        />
        <rect x={-half} y={-half} width={width} height={half} rx={6} />
        <rect x={-half} width={width} height={half} rx={6} style={{ fill: SURFACE }} />
        <path
          d={[0.7, 0.5, 0.3].map((up) => `M${-0.78 * half} ${-up * half} h${0.25 * half}`).join("")}
        />
      </g>
      <Text y={-half / 2} text={name} size={Math.max(14, 0.7 * half)} />
      {emblem && <Emblem name={emblem} y={half / 2} size={0.82 * half} />}
      {status === "primary" && <Crown y={-1.26 * half} size={half} />}
    </At>
  );
}
