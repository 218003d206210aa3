/** A dining room in which each diner stands for 2% of the menus, above one of those menus. */
import type { Diners } from "../../../protocols/agents/restaurant.ts";
import {
  At,
  Chip,
  EDGE,
  Emblem,
  Explained,
  Head,
  Mark,
  SCENERY,
  Scenery,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";

const SEATS = 50;
const OUTCOMES = [
  ["right", "good"],
  ["wrong", "bad"],
  ["failed", "gray"],
] as const;

/** How a diner looks with a right menu, a wrong one, or none. */
const SEATINGS = [
  {
    hue: "good",
    mood: "happy",
    mark: "check",
    meaning: "Right: every dish is translated correctly",
  },
  { hue: "bad", mood: "sad", mark: "cross", meaning: "Wrong: printed with at least one mistake" },
  {
    hue: "gray",
    mood: "waiting",
    mark: null,
    meaning: "Failed: the agent gave up, so nothing was printed",
  },
] as const;

/** The most dishes that fit on the menu, and the height of its strip. */
const [MAX_DISHES, MENU] = [50, 36];

/** Draws the menu as a scroll that is centered on y = 0 and unrolls by one dish for each step. */
function Scroll({ menu, width }: { readonly menu: Diners["menu"]; readonly width: number }) {
  const left = width > 500 ? 92 : 70;
  const pitch = (width - left - 44) / MAX_DISHES;
  const dishes = menu.slice(0, MAX_DISHES);
  const endOf = (steps: number): number => left + 14 + pitch * steps;
  return (
    <>
      <Text
        x={left - 6}
        text={`${menu.length} step${menu.length > 1 ? "s" : ""}`}
        anchor="end"
        size={width > 500 ? 16 : 13}
      />
      <rect
        x={left}
        y={-16}
        width={endOf(dishes.length) - left}
        height={32}
        rx={4}
        style={{ fill: SCENERY.paper, stroke: EDGE }}
      />
      {dishes.map((name, i) => (
        <Emblem
          key={i}
          name={name}
          x={left + 7 + pitch * (i + 0.5)}
          y={i % 2 ? 7 : -7}
          size={Math.min(17, 2.2 * pitch)}
        />
      ))}
    </>
  );
}

function Picture({ facts, width, height }: PictureProps<Diners>) {
  const total = facts.right + facts.wrong + facts.failed;
  const [happy, served] = [facts.right, facts.right + facts.wrong].map((count) =>
    Math.round((SEATS * count) / (total || 1)),
  ) as [number, number];
  const columns = 10;
  const rows = Math.ceil(SEATS / columns);
  const [step, row] = [(width - 20) / columns, (height - 42 - MENU) / rows];
  // On a phone, there's no space for the diners to hold menus.
  const hasMenus = width > 500;
  const size = (hasMenus ? 0.6 : 0.72) * Math.min(step, row);
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      {OUTCOMES.map(([name, hue], i) => (
        <Chip
          key={name}
          x={(width * (i + 0.5)) / 3}
          y={19}
          text={`${facts[name]} ${name}`}
          hue={hue}
          look={facts[name] > 0 ? "solid" : "open"}
          size={width > 500 ? 17 : 14}
        />
      ))}
      {Array.from({ length: total > 0 ? SEATS : 0 }, (_, i) => {
        const { hue, mood, mark, meaning } = SEATINGS[i < happy ? 0 : i < served ? 1 : 2];
        return (
          <At
            key={i}
            x={10 + step * ((i % columns) + 0.5)}
            y={38 + row * (Math.floor(i / columns) + 0.5)}
          >
            <rect
              x={1 - step / 2}
              y={1.5 - row / 2}
              width={step - 2}
              height={row - 3}
              rx={6}
              style={{ fill: tint(hue, hasMenus ? 0.3 : 0.5) }}
            />
            <Explained as={!hasMenus && meaning}>
              <Head
                look={3 * i + Math.floor(i / columns)}
                mood={mood}
                x={hasMenus ? -0.1 * step : 0}
                y={hasMenus ? -0.1 * row : 0}
                size={size}
              />
            </Explained>
            {hasMenus && (
              <At x={0.3 * step} y={0.24 * row} scale={size / 50} rotate={8}>
                <Explained as={meaning}>
                  <rect
                    x={-11}
                    y={-14}
                    width={22}
                    height={28}
                    rx={2}
                    strokeWidth={1.5}
                    strokeDasharray={mark ? undefined : "4 3"}
                    style={{ fill: mark ? SCENERY.paper : tint(hue), stroke: EDGE }}
                  />
                  {mark && <Mark kind={mark} size={18} />}
                </Explained>
              </At>
            )}
          </At>
        );
      })}
      <At y={height - MENU / 2 - 2}>
        <Scroll menu={facts.menu} width={width} />
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `${facts.right} right, ${facts.wrong} wrong, and ${facts.failed} failed.`,
  Picture,
} satisfies Drawing<Diners>;
