/** Two sloping stands on either side of the stage, with one dot per fan. */
import { At, color, SCENERY, Scenery, tint, useEnvironment, type Hue } from "../../kit/index.ts";
import { Snowman, Stage } from "./Venue.tsx";

const [COLUMNS, ROWS] = [32, 16];

interface StadiumProps {
  /** Whether each fan has the update. */
  readonly seats: readonly boolean[];
  readonly hue: Hue;
  readonly width: number;
  readonly height: number;
}

export function Stadium({ seats, hue, width, height }: StadiumProps) {
  const { isForChild } = useEnvironment();
  const pitch = width / 90;
  const place = (side: number, column: number, row: number) =>
    `${width / 2 + side * (12 + column) * pitch} ${height - (2 + row + 0.14 * column) * pitch}`;
  const seatOf = (i: number) =>
    place(
      i % 2 === 0 ? -1 : 1,
      COLUMNS - 1 - (Math.floor(i / 2) % COLUMNS),
      Math.floor(i / 2 / COLUMNS),
    );
  const dots = (knows: boolean) =>
    seats.map((seat, i) => (seat === knows ? `M${seatOf(i)}h0.01` : "")).join("");
  const stands = [-1, 1].map(
    (side) =>
      `M${place(side, -1, -1)} L${place(side, -1, ROWS)} L${place(side, COLUMNS, ROWS)} V${height - pitch} Z`,
  );
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.night} />
      <Scenery y={height - pitch} width={width} height={pitch} fill={SCENERY.grass} />
      <path
        d={stands.join(" ")}
        strokeWidth={2}
        style={{ fill: SCENERY.wall, stroke: SCENERY.wood }}
      />
      <g strokeWidth={0.8 * pitch}>
        <path d={dots(false)} style={{ stroke: tint("orange", 0.45) }} />
        <path d={dots(true)} style={{ stroke: color(hue) }} />
      </g>
      <At x={width / 2} y={height - pitch} scale={pitch / 10}>
        {isForChild ? <Snowman /> : <Stage hue={hue} isOpen />}
      </At>
    </>
  );
}
