/** One period's checks in SWIM, next to the ones that all-to-all heartbeats would take. */
import type { Load } from "../../../protocols/swim/close-ups.ts";
import {
  along,
  Arrow,
  At,
  Chip,
  color,
  Handle,
  Head,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Room } from "./parts/Room.tsx";

function Picture({ facts: { ids, pings }, width, height }: PictureProps<Load>) {
  const dial = useEnvironment().dialFor("set members");
  const isWide = width > 500;
  const radius = isWide ? 118 : 68;
  const size = Math.min(0.36 * radius, (5.8 * radius) / ids.length);
  const place = (id: string): Point => {
    const angle = (2 * Math.PI * ids.indexOf(id)) / ids.length;
    return [radius * Math.sin(angle), -radius * Math.cos(angle)];
  };
  /** A ping runs inside the circle of faces, and curves toward its center, so that no face hides it. */
  const pathOf = (sender: string, receiver: string) => {
    const inside = (id: string) => along(place(id), [0, 0], (0.55 * size) / radius);
    const [from, to] = [inside(sender), inside(receiver)];
    const depthOf = (bend: number) => Math.hypot(...along(from, to, 0.5, bend));
    const bend = (sender < receiver ? 0.08 : 0.14) * radius;
    return { from, to, bend: depthOf(bend) <= depthOf(-bend) ? bend : -bend };
  };
  const mesh = ids.flatMap((a, i) =>
    ids.slice(i + 1).map((b) => `M${place(a).join(" ")} L${place(b).join(" ")}`),
  );
  const sides = [
    { name: "SWIM", total: pings.length, each: 1, hue: "blue" },
    { name: "All-to-all", total: 2 * mesh.length, each: ids.length - 1, hue: "orange" },
  ] as const;
  const [left, right] = [isWide ? 200 : 140, width - 50];
  return (
    <g>
      <Room width={width} height={height} />
      {sides.map(({ name, total, each, hue }, i) => (
        <At key={name} x={width / 2 + (i - 0.5) * (width / 2 - 14)} y={0.45 * height}>
          <Text y={-radius - (isWide ? 52 : 38)} text={name} hue={hue} size={isWide ? 22 : 16} />
          {i === 0 ? (
            pings.map(([from, to]) => (
              <Arrow key={from} {...pathOf(from, to)} hue={hue} width={isWide ? 2 : 1.2} />
            ))
          ) : (
            <path
              d={mesh.join(" ")}
              strokeWidth={Math.min(2, 14 / ids.length)}
              style={{ stroke: color(hue) }}
            />
          )}
          {ids.map((id, seat) => (
            <Head
              key={id}
              id={id}
              look={seat}
              x={place(id)[0]}
              y={place(id)[1]}
              size={size}
              mood={i === 0 ? "happy" : "worried"}
            />
          ))}
          <Chip
            y={radius + (isWide ? 46 : 36)}
            text={`${total} pings, ${each} each`}
            hue={hue}
            look="solid"
            size={isWide ? 20 : 13}
          />
        </At>
      ))}
      <Text
        x={30}
        y={height - 40}
        anchor="start"
        text={`${ids.length} players`}
        size={isWide ? 22 : 16}
      />
      {dial && (
        <Handle
          setting="set members"
          at={(count) => [
            left +
              ((right - left) * (count - dial.stops[0]!)) / (dial.stops.at(-1)! - dial.stops[0]!),
            height - 40,
          ]}
        />
      )}
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { ids, pings } }) =>
    `SWIM sends ${pings.length} pings, and all-to-all would send ${ids.length * (ids.length - 1)}.`,
  Picture,
} satisfies Drawing<Load>;
