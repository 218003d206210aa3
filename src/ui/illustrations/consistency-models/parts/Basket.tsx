import { At, Clickable, EDGE, Explained, SCENERY, Text, useEnvironment } from "../../kit/index.ts";
import { Dish } from "./Props.tsx";

/** The role-play's choice to keep an update waiting, and the place of its basket, by height. */
const HOLD = "Hold it";
export const BASKETS = {
  450: { x: 594, y: 300, width: 112, height: 52 },
  330: { x: 216, y: 206, width: 62, height: 48 },
};

/** Draws the basket for updates that have to wait, while the learner can put one there. */
export function Basket(area: Record<"x" | "y" | "width" | "height", number>) {
  const subject = { type: "choice", label: HOLD } as const;
  if (!useEnvironment().actionOn(subject)) return null;
  const { x, y, width, height } = area;
  return (
    <Clickable subject={subject} {...area}>
      <path
        d={`M${x + 5} ${y + 14} h${width - 10} l-6 ${height - 20} H${x + 11} Z`}
        strokeWidth={1.5}
        style={{ fill: SCENERY.wood, stroke: EDGE }}
      />
      <Text x={x + width / 2} y={y + height / 2 + 4} text="hold" />
    </Clickable>
  );
}

/** Draws a dish that has arrived but has to wait, in the wide layout's basket. */
export function Held({ food, causes }: Record<"food" | "causes", string>) {
  return (
    <At x={648} y={316}>
      <Explained
        as="Held back: it has arrived, but it isn’t applied yet"
        forChild="Basket: this news has to wait"
      >
        <At x={-22} y={-8} scale={1.3}>
          <Dish food={food} hasName={false} />
        </At>
        <path
          d="M-60 0 H60 l-6 25 H-54 Z"
          strokeWidth={1.5}
          style={{ fill: SCENERY.wood, stroke: EDGE }}
        />
      </Explained>
      <Text y={12} text={causes ? `waits for ${causes}` : "waits its turn"} size={15} />
    </At>
  );
}
