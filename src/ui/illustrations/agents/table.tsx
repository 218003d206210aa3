/** Ten diners at one table, who get soup, soap, or nothing. The menu under them unrolls as it gets longer. */
import type { Diners } from "../../../protocols/agents/restaurant.ts";
import {
  At,
  Chip,
  EDGE,
  Emblem,
  Explained,
  Handle,
  Person,
  SCENERY,
  Scenery,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { percentagesOf } from "./parts/percentages.ts";
import { SEATS, seatsOf } from "./parts/seats.ts";

const SERVINGS = {
  right: { hue: "good", mood: "happy", dish: "pot-of-food", meaning: "Soup: a correct menu" },
  wrong: { hue: "bad", mood: "sad", dish: "soap", meaning: "Soap: a menu with a mistake" },
  failed: {
    hue: "gray",
    mood: "waiting",
    dish: "fork-and-knife-with-plate",
    meaning: "Empty plate: the task failed, so there’s no menu",
  },
} as const;
const CAKES = { right: "birthday-cake", wrong: "wastebasket", failed: SERVINGS.failed.dish };

const MAX_STEPS = 50;

/** Draws the menu as a strip of paper that is centered on y = 0, with one line for each step. */
function Menu({ steps, width }: Record<"steps" | "width", number>) {
  const left = width > 500 ? 92 : 70;
  const endOf = (count: number) => left + 8 + ((width - left - 40) * count) / MAX_STEPS;
  const shown = Math.min(steps, MAX_STEPS);
  return (
    <>
      <Text
        x={left - 6}
        text={`${steps} step${steps > 1 ? "s" : ""}`}
        anchor="end"
        size={width > 500 ? 16 : 13}
      />
      <path
        d={`M${left} 0 H${endOf(MAX_STEPS) + 10}`}
        strokeWidth={3}
        style={{ stroke: SCENERY.wood }}
      />
      <rect
        x={left}
        y={-9}
        width={endOf(shown) - left}
        height={18}
        rx={4}
        style={{ fill: SCENERY.paper, stroke: EDGE }}
      />
      <path
        d={Array.from({ length: shown }, (_, i) => `M${endOf(i + 0.5) - 4} -4 v8`).join(" ")}
        style={{ stroke: tint("gray", 0.6) }}
      />
      <Handle setting="set steps" isBare at={(count) => [endOf(count) + 10, 0]} />
    </>
  );
}

function Picture({ facts, width, height }: PictureProps<Diners>) {
  const { isForChild } = useEnvironment();
  const [body, dish, font] = width > 500 ? [70, 40, 19] : [44, 28, 14];
  const [pitch, table] = [(width - 16) / SEATS, height - 42 - dish];
  const { wrong, failed } = percentagesOf(facts);
  const seats = seatsOf(facts);
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <rect
        x={6}
        y={table}
        width={width - 12}
        height={dish + 6}
        rx={6}
        style={{ fill: SCENERY.paper, stroke: EDGE }}
      />
      {seats.map((outcome, i) => {
        const { hue, mood, meaning, ...serving } = SERVINGS[outcome];
        return (
          <At key={i} x={8 + pitch * (i + 0.5)} y={table}>
            <Person look={3 * i} y={-body / 2} size={body} mood={mood} shirt={hue} />
            <Explained as={meaning}>
              <Emblem
                name={isForChild ? CAKES[outcome] : serving.dish}
                y={dish / 2 + 3}
                size={dish}
              />
            </Explained>
          </At>
        );
      })}
      {seats.length > 0 && (
        <Chip
          x={10}
          y={20}
          anchor="start"
          text={`${wrong}% wrong`}
          hue={facts.wrong > 0 ? "bad" : "good"}
          look="solid"
          size={font}
        />
      )}
      {failed > 0 && (
        <Text
          x={width - 12}
          y={20}
          anchor="end"
          text={`${failed}% failed`}
          hue="gray"
          size={font - 1}
        />
      )}
      <At y={height - 18}>
        <Menu steps={facts.menu.length} width={width} />
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts }) =>
    `${facts.right} right, ${facts.wrong} wrong, and ${facts.failed} failed.`,
  Picture,
} satisfies Drawing<Diners>;
