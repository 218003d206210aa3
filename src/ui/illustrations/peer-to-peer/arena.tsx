/** Rows of players with progress bars, who all hang off the server's one cable. */
import type { Crowd } from "../../../protocols/peer-to-peer/pictures.ts";
import {
  At,
  Bubble,
  color,
  EDGE,
  Person,
  SCENERY,
  SURFACE,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Rack } from "./parts/Station.tsx";

const PER_ROW = 10;

function Picture({ facts: { members, serverRate }, width, height }: PictureProps<Crowd>) {
  const { isForChild } = useEnvironment();
  const [pitch, font, rack] = [(width - 16) / PER_ROW, width > 500 ? 20 : 13, 0.2 * height];
  const rise = 0.24 * height;
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sky }} />
      <At x={width / 2} y={0.13 * height}>
        {!isForChild && (
          <path d={`M0 0 V${0.82 * height}`} strokeWidth={7} style={{ stroke: color("orange") }} />
        )}
        {isForChild ? <Person id="server" size={rack} /> : <Rack size={rack} />}
        <Bubble
          x={0.55 * rack}
          side="right"
          text={
            isForChild
              ? "I’m writing as\nfast as I can!"
              : `I can only send ${serverRate}\ncopies per hour!`
          }
          size={font}
        />
      </At>
      {members.map(({ share }, i) => (
        <At
          key={i}
          x={8 + pitch * ((i % PER_ROW) + 0.5)}
          y={0.47 * height + rise * Math.floor(i / PER_ROW)}
        >
          {!isForChild && (
            <path
              d={`M${-pitch / 2} 0 h${pitch} M0 0 v-10`}
              strokeWidth={3}
              style={{ stroke: color("orange") }}
            />
          )}
          <Person
            look={3 * i}
            y={-22 - 0.45 * pitch}
            size={0.95 * pitch}
            mood={share > 0.1 + 0.06 * (i % 7) ? "asleep" : "neutral"}
          />
          <rect
            x={-0.4 * pitch}
            y={-24}
            width={0.8 * pitch}
            height={15}
            rx={3}
            strokeWidth={2}
            style={{ fill: SURFACE, stroke: EDGE }}
          />
          <rect
            x={-0.4 * pitch + 1}
            y={-23}
            width={share * (0.8 * pitch - 2)}
            height={13}
            style={{ fill: color("blue") }}
          />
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
  describe: ({ facts: { members } }) =>
    `${members.length} players wait for one server. ${members.filter(({ share }) => share === 1).length} are done.`,
  Picture,
} satisfies Drawing<Crowd>;
