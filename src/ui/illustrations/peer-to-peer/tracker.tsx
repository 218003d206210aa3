/** Alice asks a central index, which either answers or is down. */
import type { Tracker } from "../../../protocols/peer-to-peer/searches.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  EDGE,
  Emblem,
  ExampleTag,
  Mark,
  Person,
  SCENERY,
  Scenery,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Rack } from "./parts/Station.tsx";

function Picture({ facts: { holders, isDown }, width, height }: PictureProps<Tracker>) {
  const isWide = width > 500;
  const [size, font] = isWide ? [112, 20] : [60, 13];
  const [asker, index, floor] = [0.12 * width, 0.46 * width, height - 32];
  const y = floor - size / 2;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={isDown ? SCENERY.night : SCENERY.sky} />
      <Scenery y={floor} width={width} height={height - floor} rx={10} fill={SCENERY.sand} />
      <Person id="Alice" x={asker} y={y} size={size} mood={isDown ? "worried" : "happy"} />
      <Bubble
        x={asker}
        y={floor - size - 2}
        shift={isWide ? 0 : 8}
        text={"Who has\nthe update?"}
        size={font}
      />
      <Chip x={asker} y={floor + 16} text="Alice" size={13} />
      <Arrow
        from={[asker + size / 2, y - 8]}
        to={[index - 0.6 * size, y - 8]}
        hue={isDown ? "bad" : "blue"}
        isLost={isDown}
      />
      {!isDown && (
        <Arrow from={[index - 0.6 * size, y + 12]} to={[asker + size / 2, y + 12]} hue="good" />
      )}
      <At x={index} y={y + 0.04 * size} opacity={isDown ? 0.4 : 1}>
        <Rack size={size} isDown={isDown} />
      </At>
      <Chip
        x={index}
        y={floor + 16}
        text={isDown ? "Index: down" : "Index"}
        hue={isDown ? "bad" : "gray"}
        size={13}
      />
      {!isDown && (
        <Bubble
          x={index}
          y={floor - size - 2}
          text={`${holders.join(" and ")}!`}
          hue="good"
          size={font}
        />
      )}
      {holders.map((name, i) => (
        <At key={name} x={width * (0.72 + 0.17 * i)}>
          <Person id={name} y={y} size={size} mood={isDown ? "neutral" : "happy"} />
          <Chip y={floor + 16} text={name} size={13} />
          <At y={floor - 1.38 * size}>
            <rect
              x={-0.4 * size}
              y={-0.28 * size}
              width={0.8 * size}
              height={0.56 * size}
              rx={6}
              strokeWidth={3}
              style={{ fill: SCENERY.paper, stroke: EDGE }}
            />
            <Emblem name="video-game" size={0.46 * size} />
            <Mark kind="check" x={0.4 * size} y={-0.28 * size} />
          </At>
        </At>
      ))}
      <ExampleTag x={width - 6} y={16} anchor="end" size={13} />
    </>
  );
}

export default {
  sizes: [
    [720, 320],
    [370, 200],
  ],
  describe: ({ facts }) =>
    facts.isDown
      ? `The index is down, so Alice can’t find ${facts.holders.join(" or ")}.`
      : `The index tells Alice that ${facts.holders.join(" and ")} have the update.`,
  Picture,
} satisfies Drawing<Tracker>;
