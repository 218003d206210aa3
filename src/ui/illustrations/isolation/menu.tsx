/** An example of dirty writes, in which two orders for a patient's dinner overwrite each other. */
import {
  Arrow,
  At,
  Bubble,
  color,
  EDGE,
  Emblem,
  ExampleTag,
  Panel,
  Person,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { HUES } from "./parts/Schedule.tsx";

const ORDERS = [
  { id: "ann", words: "Cake with\ncherries!", foods: ["shortcake", "cherries"] },
  { id: "bob", words: "Pizza with\nolives!", foods: ["pizza", "olive"] },
];

/** Draws a row with both doctors' uncommitted writes, one on top of the other. */
function Row({ row, size }: { readonly row: number; readonly size: number }) {
  return (
    <>
      <Panel x={-4.2 * size} y={0} width={8.4 * size} height={10.6 * size} />
      <Text y={1.1 * size} text={row === 0 ? "Dish" : "Topping"} size={size} />
      {[row, 1 - row].map((side, turn) => (
        <At
          key={side}
          x={(side - 0.5) * 2.6 * size}
          y={(4.3 + 1.8 * turn) * size}
          rotate={14 * side - 7}
          scale={size / 18}
          opacity={0.5 + 0.5 * turn}
        >
          <rect
            x={-38}
            y={-38}
            width={76}
            height={76}
            strokeWidth={4}
            strokeDasharray="7 7"
            style={{ fill: SCENERY.sun, stroke: color(HUES[side]!) }}
          />
          <Emblem name={ORDERS[side]!.foods[row]!} size={58} />
        </At>
      ))}
      <Text
        y={9.5 * size}
        text={`${ORDERS[1 - row]!.id} overwrites`}
        hue={HUES[1 - row]}
        size={size}
      />
    </>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const size = width > 500 ? 20 : 13;
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.sky} />
      <Scenery y={0.62 * height} width={width} height={0.38 * height} fill={SCENERY.sand} />
      <ExampleTag x={width / 2} y={18} size={13} />
      {ORDERS.map(({ id, words }, side) => {
        const sign = 2 * side - 1;
        return (
          <At key={id} x={width / 2} y={40}>
            <At x={sign * 0.4 * width} y={7.5 * size}>
              <Person id={id} shirt={HUES[side]} mood="happy" size={5 * size} />
              <Text y={-4.2 * size} text={words} hue={HUES[side]} size={size} />
            </At>
            <At x={sign * 4.4 * size}>
              <Row row={side} size={size} />
            </At>
            <Arrow
              from={[sign * 4.4 * size, 11 * size]}
              to={[sign * 2.5 * size, 0.62 * height]}
              hue={HUES[1 - side]}
              width={4}
            />
          </At>
        );
      })}
      <At x={width / 2} y={0.84 * height}>
        <ellipse
          rx={4.5 * size}
          ry={2.6 * size}
          strokeWidth={2}
          style={{ fill: SURFACE, stroke: EDGE }}
        />
        <Emblem name="pizza" size={5 * size} />
        <Emblem name="cherries" x={0.3 * size} y={-0.8 * size} size={3 * size} />
        <Emblem name="nauseated-face" x={9.5 * size} y={size} size={4 * size} />
        <Bubble x={9.5 * size} y={-size} text={"No one\nordered this!"} hue="bad" size={size} />
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "An example: Ann orders cake with cherries, and Bob orders pizza with olives. Before either commits, he overwrites her dish and she overwrites his topping. The patient gets pizza with cherries.",
  Picture,
} satisfies Drawing<null>;
