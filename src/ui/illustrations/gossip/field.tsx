/** The lab's whole cluster, as rows of fans at a festival. A fence marks a partition. */
import type { Field } from "../../../protocols/epidemic/crowd.ts";
import {
  along,
  At,
  Chip,
  color,
  Envelope,
  hueOf,
  Link,
  Mark,
  SCENERY,
  Scenery,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Face } from "./parts/Face.tsx";
import { FanWithPhone } from "./parts/Fan.tsx";

const [HEADER, MARGIN] = [40, 6];
/** The most fans that have room for their names and phones. */
const MAX_NAMED = 20;

/** The label of a request for news, which is drawn as a dot because it carries none. */
const ASK = "any news?";

const tallyOf = ({ city, informed, fans }: Field): string =>
  city === null ? "No news" : `${informed} of ${fans.length} know: ${city}`;

function Picture({ facts, width, height, messages }: PictureProps<Field>) {
  const { isForChild, nodeOf } = useEnvironment();
  const { fans, city, sides, spreading } = facts;
  const hasNames = fans.length <= MAX_NAMED;
  const Figure = hasNames ? FanWithPhone : Face;
  const rows = Math.round(Math.sqrt(fans.length / 1.6));
  const columns = Math.ceil(fans.length / rows);
  const [across, down] = [(width - 2 * MARGIN) / columns, (height - HEADER - MARGIN) / rows];
  const size = Math.min(across / 1.3, (down - (hasNames ? 20 : 2)) / 1.15);
  const cornerOf = (i: number): Point => [
    MARGIN + across * (i % columns),
    HEADER + down * Math.floor(i / columns),
  ];
  const placeOf = (id: string): Point => {
    const [x, y] = cornerOf(Number(id.slice(1)) - 1);
    return [x + across / 2, y + down / 2 - (hasNames ? 7 : 0)];
  };
  const areApart = (i: number, j: number) =>
    sides[i] !== sides[j] && Math.min(sides[i] ?? -1, sides[j] ?? -1) >= 0;
  const fence = fans.flatMap((_, i) => {
    const corner = cornerOf(i).join(" ");
    return [
      ...(i % columns > 0 && areApart(i, i - 1) ? [`M${corner} v${down}`] : []),
      ...(areApart(i, i - columns) ? [`M${corner} h${across}`] : []),
    ];
  });
  const cities = new Set(fans.map(({ news }) => news?.city));
  const hue = city === null ? "gray" : hueOf(city);
  const font = width > 500 ? 17 : 13;
  return (
    <g>
      <Scenery
        width={width}
        height={height}
        rx={14}
        fill={isForChild ? SCENERY.sky : SCENERY.wall}
      />
      <Chip x={10} y={20} anchor="start" text={tallyOf(facts)} hue={hue} size={font} />
      <Chip
        x={width - 10}
        y={20}
        anchor="end"
        text={`${spreading} spreading it`}
        hue={spreading > 0 ? hue : "gray"}
        look={spreading > 0 ? "solid" : "soft"}
        size={font}
      />
      {fans.map((fan) => {
        const [x, y] = placeOf(fan.id);
        return (
          <At key={fan.id} x={x} y={y}>
            <Figure fan={fan} audience={facts} size={size} />
            {nodeOf(fan.id)?.status === "paused" && <Mark kind="waiting" x={0.45 * size} />}
          </At>
        );
      })}
      <g pointerEvents="none">
        <path
          d={fence.join(" ")}
          strokeWidth={5}
          strokeDasharray="8 8"
          style={{ fill: "none", stroke: color("bad") }}
        />
        {messages
          .filter(({ fate, label }) => fate === "flying" && (cities.has(label) || label === ASK))
          .map(({ id, from, to, label, progress }) => {
            const [x, y] = along(placeOf(from), placeOf(to), progress);
            if (label === ASK)
              return (
                <circle key={id} cx={x} cy={y} r={font / 5} style={{ fill: color("orange") }} />
              );
            return (
              <Envelope
                key={id}
                x={x}
                y={y}
                hue={hueOf(label)}
                size={hasNames ? font + 2 : 0.36 * size}
              />
            );
          })}
      </g>
      {facts.cuts.map(([a, b]) => (
        <Link key={`${a} ${b}`} a={a} b={b} from={placeOf(a)} to={placeOf(b)} />
      ))}
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) => `${tallyOf(facts)}. Still spreading it: ${facts.spreading}.`,
  Picture,
} satisfies Drawing<Field>;
