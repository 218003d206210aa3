/** The three ways that a night can end, above a calendar in which each square is 1% of the nights. */
import type { Calendar } from "../../../protocols/two-generals/metrics.ts";
import {
  At,
  Chip,
  color,
  Explained,
  Handle,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Army, City, Tent } from "./parts/Armies.tsx";
import { Messenger } from "./parts/Messenger.tsx";

const CAMPS = (["cyan", "indigo"] as const).map((hue, i) => (
  <At key={hue} x={84 * i - 42} scale={1.6}>
    <Tent hue={hue} />
  </At>
));

const ENDS = [
  { end: "both", name: "Both attack", hue: "good", prop: <City flags={["cyan", "indigo"]} /> },
  { end: "alone", name: "One alone", hue: "bad", prop: <Army hue="indigo" hasFallen /> },
  { end: "nobody", name: "Neither", hue: "gray", prop: CAMPS },
] as const;

/** Draws a road with the copies of a message or, if the run isn't about copies, with the plan and its chain of acks. */
function Runners({
  facts,
  width,
  height,
}: Pick<PictureProps<Calendar>, "facts" | "width" | "height">) {
  const { confirmations, copies } = facts;
  const [left, size] = width < 500 ? [76, 13] : [110, 20];
  const pitch = (width - left - 30) / Math.max(11, confirmations + 1, copies);
  const hasCopies = useEnvironment().dialFor("set copies") !== null || copies > 1;
  // The chain has one runner more than its number of acks, because it starts with the plan.
  const { setting, count, extra, words } = hasCopies
    ? { setting: "set copies", count: copies, extra: 0, words: ["copy", "copies"] }
    : { setting: "set confirmations", count: confirmations, extra: 1, words: ["ack", "acks"] };
  const road = height - 16;
  const endOf = (value: number) => left + (value + extra) * pitch + 12;
  return (
    <>
      <Text
        x={8}
        y={0.58 * road}
        anchor="start"
        text={`${extra ? "plan +\n" : ""}${count} ${words[count === 1 ? 0 : 1]}${hasCopies ? "\neach way" : ""}`}
        size={size}
      />
      <rect
        x={left - 2}
        y={road - 6}
        width={endOf(count) - left + 2}
        height={12}
        rx={4}
        style={{ fill: SCENERY.sand, stroke: SCENERY.wood }}
      />
      {Array.from({ length: count + extra }, (_, i) => {
        const number = i * extra;
        const direction = number % 2 === 0 ? 1 : -1;
        return (
          <At
            key={i}
            x={left + (i + 0.5 - 0.12 * direction) * pitch}
            y={road - 3}
            scale={pitch / 47}
          >
            <Messenger hue={number === 0 ? "orange" : "blue"} direction={direction} />
          </At>
        );
      })}
      <Handle setting={setting} at={(value) => [endOf(value), road]} />
    </>
  );
}

function Picture({ facts, width, height }: PictureProps<Calendar>) {
  const [isTall, isNarrow] = [height > 250, width < 500];
  const rows = isTall ? 5 : 4;
  // A wide strip has its labels beside the squares, which leaves the squares more height.
  const aside = isTall || isNarrow ? 0 : 176;
  const cell = ((width - aside - 16) * rows) / 100;
  const isCounting = ENDS.every(({ end }) => facts[end] === 0);
  const top = height - rows * cell - 8;
  const size = isNarrow ? 13 : isTall ? 22 : 16;
  const ground = aside ? top : top - 3 * size - 4;
  // The lone attacks are rounded separately, because learners count those squares.
  const [won, lost] = [
    Math.min(Math.round(facts.both), 100 - Math.round(facts.alone)),
    Math.round(facts.alone),
  ];
  const scale = Math.min(ground / 150, width / 620);
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.dawn} />
      <Scenery y={ground - 14} width={width} height={height - ground + 14} fill={SCENERY.grass} />
      {!isTall && <Runners facts={facts} width={width} height={ground} />}
      {ENDS.map(({ end, name, hue, prop }, i) => (
        <At
          key={end}
          x={aside ? width - aside / 2 - 4 : (width * (i + 0.5)) / ENDS.length}
          y={aside ? top - 8 + 28.5 * i : ground}
        >
          {isTall && (
            <At y={-4} scale={scale}>
              {prop}
            </At>
          )}
          <Chip
            y={1.5 * size}
            text={`${name}${aside ? ": " : "\n"}${isCounting ? "…" : `${facts[end]}%`}`}
            width={Math.max(0, aside - 10)}
            hue={hue}
            look="solid"
            size={size}
          />
        </At>
      ))}
      {Array.from({ length: 100 }, (_, i) => {
        const { hue } = ENDS[i < won ? 0 : i < won + lost ? 1 : 2];
        const fill = isCounting ? SURFACE : hue === "gray" ? tint(hue, 0.55) : color(hue);
        const [x, y] = [9 + cell * Math.floor(i / rows), top + 3 + cell * (i % rows)];
        return (
          <Explained key={i} as="One square: 1% of the nights, colored by how they ended">
            <rect x={x} y={y} width={cell - 2} height={cell - 2} rx={cell / 6} style={{ fill }} />
            {hue === "bad" && (
              <path
                d="M3 3 L7 7 M7 3 L3 7"
                transform={`translate(${x} ${y}) scale(${(cell - 2) / 10})`}
                strokeWidth={1.2}
                style={{ stroke: SURFACE }}
              />
            )}
          </Explained>
        );
      })}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [720, 190],
    [370, 330],
    [360, 170],
  ],
  describe: ({ facts }) => ENDS.map(({ end, name }) => `${name}: ${facts[end]}%.`).join(" "),
  Picture,
} satisfies Drawing<Calendar>;
