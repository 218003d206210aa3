/** Amy's ping to Bo is lost, so she asks Cy, who reaches him over the top of the mountain. */
import type { Detour } from "../../../lessons/failure-detection/notebook.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Climber, Peak } from "./parts/Scenery.tsx";

function Picture({ facts: { asker, helper, peer }, width, height }: PictureProps<Detour>) {
  const isWide = width > 500;
  const [size, font] = isWide ? [96, 17] : [56, 13];
  const low = height - 1.05 * size;
  const left: Point = [0.8 * size, low];
  const top: Point = [width / 2, 0.75 * size];
  const right: Point = [width - 0.8 * size, low];
  const hops = [
    {
      from: right,
      to: top,
      text: `2. Try ${peer}`,
      at: isWide ? [0.77, 0.38] : [0.82, 0.34],
      hue: "purple",
    },
    {
      from: top,
      to: left,
      text: "3. Ping",
      at: isWide ? [0.24, 0.38] : [0.2, 0.34],
      hue: "purple",
    },
    { from: left, to: top, text: "4. Ack", at: isWide ? [0.36, 0.55] : [0.38, 0.62], hue: "good" },
    { from: top, to: right, text: "5. Ack", at: isWide ? [0.64, 0.55] : [0.62, 0.62], hue: "good" },
  ] as const;
  return (
    <>
      <Peak width={width} height={height} isPale />
      <Arrow
        from={right}
        to={left}
        gap={0.65 * size}
        hue="purple"
        width={4}
        progress={0.75}
        isLost
      />
      <Chip x={0.55 * width} y={low + 1.5 * font} text="1. Ping (lost)" hue="bad" size={font} />
      {hops.map(({ from, to, text, at: [x, y], hue }) => {
        const shift = (hue === "good" ? 0.16 : -0.16) * size;
        return (
          <g key={text}>
            <Arrow
              from={[from[0], from[1] + shift]}
              to={[to[0], to[1] + shift]}
              gap={0.85 * size}
              hue={hue}
              width={4}
            />
            <Chip x={x! * width} y={y! * height} text={text} hue={hue} size={font} />
          </g>
        );
      })}
      {[
        { id: peer, at: left },
        { id: helper, at: top },
        { id: asker, at: right },
      ].map(({ id, at: [x, y] }) => (
        <At key={id} x={x} y={y}>
          <Climber id={id} mood="happy" size={size} />
          <Chip y={size / 2 + 12} text={id} size={font} />
        </At>
      ))}
      <Bubble x={right[0]} y={low - 0.6 * size} text="He’s fine" hue="green" size={font} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { asker, helper, peer } }) =>
    `${asker}’s ping to ${peer} is lost. She asks ${helper}, who pings him and relays his ack.`,
  Picture,
} satisfies Drawing<Detour>;
