/** The link from Rosa to Quinn as a tube that is too narrow for one message to pass another. */
import type { Banks } from "../../../protocols/lamport-clocks/banks.ts";
import {
  At,
  Bubble,
  Chip,
  EDGE,
  SCENERY,
  Scenery,
  shade,
  SURFACE,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Friend } from "./parts/Friend.tsx";
import { hueFor } from "./parts/people.ts";

function Letter({ stamp, radius }: { readonly stamp: string; readonly radius: number }) {
  return (
    <>
      <rect
        x={-radius}
        y={-0.8 * radius}
        width={2 * radius}
        height={1.6 * radius}
        rx={4}
        style={{ fill: shade(hueFor("r")), stroke: SURFACE }}
      />
      <path
        d={`M${-radius} ${-0.8 * radius} L0 ${-0.25 * radius} L${radius} ${-0.8 * radius}`}
        strokeWidth={2}
        style={{ fill: "none", stroke: SURFACE }}
      />
      <Text y={0.3 * radius} text={stamp} fill={SURFACE} size={0.85 * radius} />
    </>
  );
}

function Picture({ facts, width, height, messages }: PictureProps<Banks>) {
  const [size, font] = width > 500 ? [150, 24] : [80, 15];
  const [y, radius] = [0.56 * height, 1.3 * font];
  const received = messages.filter(({ fate }) => fate === "arrived");
  const latest = received.at(-1);
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.wall} />
      <Scenery y={y + size / 2} width={width} height={height} fill={SCENERY.wood} />
      <g strokeWidth={3} style={{ stroke: EDGE, fill: SCENERY.metal }}>
        <rect
          x={size}
          y={y - radius - 4}
          width={width - 2 * size}
          height={2 * radius + 8}
          style={{ fill: SCENERY.water }}
        />
        {[size, width - size].map((x) => (
          <rect
            key={x}
            x={x - 8}
            y={y - radius - 12}
            width={16}
            height={size / 2 + radius + 12}
            rx={5}
          />
        ))}
      </g>
      <Chip x={width / 2} y={y + 0.75 * size} text="← No passing" size={font} />
      {["q", "r"].map((id, i) => (
        <At key={id} x={size / 2 + i * (width - size)} y={y}>
          <Friend id={id} size={size} mood="happy" />
          <Chip y={0.55 * size} text={id} hue={hueFor(id)} look="solid" size={font} />
        </At>
      ))}
      {facts.mail.map(({ id, ts }) => {
        const progress = messages.find((one) => one.id === id)?.progress ?? 0;
        return (
          <At key={id} x={width - size - progress * (width - 2 * size)} y={y}>
            <Letter stamp={String(ts)} radius={radius} />
          </At>
        );
      })}
      {received.slice(-3).map(({ id, label }, i) => (
        <At key={id} x={(1.4 + 2.3 * i) * radius} y={y + 0.55 * size + 2.1 * radius}>
          <Letter stamp={label.replace("stamp ", "")} radius={radius} />
        </At>
      ))}
      {latest && (
        <Bubble
          x={size / 2}
          y={y - 0.6 * size}
          shift={1.1 * size}
          text={`I have ${latest.label}, so nothing\nlower is left in the tube.`}
          size={font}
        />
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `Stamps in the tube from r to q, in order: ${facts.mail.map(({ ts }) => ts).join(", ") || "none"}.`,
  Picture,
} satisfies Drawing<Banks>;
