/** A participant's state diagram, drawn as a board game with one piece for each shop. */
import type { Shop, ShopState } from "../../../protocols/two-phase-commit/street.ts";
import type { States } from "../../../protocols/three-phase-commit/illustrations.ts";
import {
  Arrow,
  At,
  Bubble,
  color,
  Explained,
  Mark,
  SCENERY,
  Scenery,
  Text,
  tint,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Good, hueOfWord } from "../two-phase-commit/parts/Goods.tsx";
import { Barrier } from "./parts/Barrier.tsx";
import { Grandma } from "./parts/Grandma.tsx";

type Move = readonly [from: ShopState, to: ShopState, label: string];

const MOVES: readonly Move[] = [
  ["free", "uncertain", "vote yes"],
  ["free", "aborted", "vote no"],
  ["uncertain", "aborted", "abort"],
  ["uncertain", "committable", "pre-commit"],
  ["committable", "aborted", "abort (rare)"],
  ["committable", "committed", "commit"],
];
/** The column of each state in the top row. “Aborted” is below them. */
const COLUMNS: Partial<Record<ShopState, number>> = {
  free: 0,
  uncertain: 1,
  committable: 2,
  committed: 3,
};

/** A phone's arrows are too short for labels, so the words go beside them, at this x and this far below the top row. */
const PHONE_LABELS = [
  ["yes", "uncertain", 89, -16],
  ["no", "aborted", 88, 66],
  ["pre-\ncommit", "committable", 185, 34],
  ["commit", "committed", 280, 39],
  ["abort", "aborted", 184, 68],
] as const;

/** What a participant knows in each state. */
const KNOWLEDGE: Partial<Record<ShopState, string>> = {
  free: "I haven’t\nvoted.",
  uncertain: "I know only\nmy own vote.",
  committable: "Everyone\nvoted yes.",
  committed: "The party\nis on!",
};
const SHOPS = ["hall", "bakery", "band"];
/** The legend's entry for each shop's piece. */
const PIECES = ["Balloons: the hall", "Cake: the bakery", "Drum: the band"] as const;

/** Returns the space on which a shop's piece stands. */
const spaceOf = ({ state }: Shop): ShopState => (state === "abortable" ? "uncertain" : state);

/** Draws the guest of honor, who is tired of waiting. */
function Commentary({ width, height }: PictureProps<States>) {
  const size = 0.2 * height + 28;
  return (
    <At x={width - 0.65 * size} y={height - 0.64 * size}>
      <Grandma size={0.64 * size} mood="neutral" />
      <Bubble x={-0.5 * size} side="left" size={17} text={"I’m not getting\nany younger."} />
    </At>
  );
}

function Picture(props: PictureProps<States>) {
  const {
    facts: { shops },
    width,
    height,
  } = props;
  const isNarrow = width < 500;
  const spaces = [...new Set(MOVES.flatMap(([from, to]) => [from, to]))];
  const radius = isNarrow ? 31 : 47;
  const [top, bottom] = [0.42 * height, 0.82 * height];
  const margin = isNarrow ? 42 : 64;
  const placeOf = (state: ShopState): Point => [
    margin + ((width - 2 * margin) * (COLUMNS[state] ?? (isNarrow ? 1.5 : 1))) / 3,
    state === "aborted" ? bottom : top,
  ];
  const laggards = shops.filter(({ state, isDown }) => state === "uncertain" && !isDown);
  const [laggard] = laggards;
  const gate = (placeOf("committable")[0] + placeOf("committed")[0]) / 2;
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.wall} />
      {!isNarrow && <Commentary {...props} />}
      {MOVES.map(([from, to, label]) => (
        <Explained
          key={from + to}
          as={
            from === "committable" &&
            to === "aborted" &&
            "Dashed arrow: a shop was down while its peers aborted"
          }
        >
          <Arrow
            from={placeOf(from)}
            to={placeOf(to)}
            gap={radius + 2}
            width={3.5}
            hue={hueOfWord(to)}
            isDashed={from === "committable" && to === "aborted"}
            labelAt={0.48}
            label={isNarrow || (laggard && to === "committed") ? undefined : label}
          />
        </Explained>
      ))}
      {isNarrow &&
        PHONE_LABELS.map(([text, to, x, y]) => (
          <Text key={text} x={x} y={top + y} text={text} hue={hueOfWord(to)} size={13} />
        ))}
      {laggard && (
        <At x={gate} y={top}>
          <Barrier height={1.7 * radius} />
          <Bubble
            y={isNarrow ? 52 : 46}
            side="below"
            shift={isNarrow ? 14 : 0}
            text={`No commit yet:\n${laggards.length > 1 ? "the shops are" : `the ${SHOPS[shops.indexOf(laggard)] ?? "last shop"} is`}\nstill uncertain`}
            hue="bad"
            size={isNarrow ? 14 : 17}
          />
        </At>
      )}
      {spaces.map((state) => {
        const [x, y] = placeOf(state);
        const knowledge = KNOWLEDGE[state];
        const isFinal = state === "aborted" || state === "committed";
        const hue = hueOfWord(state);
        const name =
          state === "aborted"
            ? ({ x: radius + 8, y: 0.5 * radius, anchor: "start" } as const)
            : { y: -radius - 12 };
        return (
          <At key={state} x={x} y={y}>
            <circle
              r={radius}
              strokeWidth={isFinal ? 5 : 2}
              style={{ fill: tint(hue, 0.16), stroke: color(hue) }}
            />
            <Text
              {...name}
              text={state === "free" ? "initial" : state}
              hue={hue}
              size={isNarrow ? 13 : 19}
            />
            {knowledge && (
              <Bubble y={-radius - 30} text={knowledge} hue={hue} size={isNarrow ? 13 : 17} />
            )}
          </At>
        );
      })}
      {shops.map((shop, i) => {
        const [x, y] = placeOf(spaceOf(shop));
        const group = shops.filter((other) => spaceOf(other) === spaceOf(shop));
        const angle =
          (2 * Math.PI * group.indexOf(shop)) / group.length +
          (group.length === 2 ? Math.PI / 2 : 0);
        const [reach, size] =
          group.length === 1 ? [0, 1.25 * radius] : [0.46 * radius, 0.78 * radius];
        return (
          <At key={shop.id} x={x - reach * Math.sin(angle)} y={y - reach * Math.cos(angle)}>
            <Explained as={PIECES[i] ?? false}>
              <Good index={i} size={size} isFaded={shop.isDown} />
            </Explained>
            {shop.isDown && <Mark kind="cross" x={size / 2} y={size / 3} size={16} />}
          </At>
        );
      })}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    facts.shops
      .map(({ id, state, isDown }) => `${id} is ${isDown ? "down and " : ""}${state}.`)
      .join(" "),
  Picture,
} satisfies Drawing<States>;
