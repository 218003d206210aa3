/** The three banks, with a spotlight on the one that acted last and a sign with the rules that it followed. */
import type { Town } from "../../../protocols/global-snapshot/town.ts";
import {
  Chip,
  color,
  SCENERY,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { latestMove, type Move } from "./parts/latest-move.ts";
import { endsOf, layoutOfThree } from "./parts/layouts.ts";
import { describeTown, Street } from "./parts/Street.tsx";

type Props = PictureProps<Town>;

const PHOTO = [
  "Rule 1: Take a photo, send\nmarkers, and start recording.",
  "1. Photo, markers,\nthen record pipes",
] as const;
const STOP = ["Rule 2: Stop recording\nthe marker’s pipe.", "2. That pipe’s done"] as const;
const CATCH = [
  "The pipe is being recorded,\nso the coins count.",
  "The pipe is orange,\nso the coins count.",
] as const;

/** Each move has a title and some rules, all in a long and a short version. */
const SIGNS = {
  start: { title: [" starts the audit", " starts"], rules: [PHOTO] },
  "first marker": { title: [" gets its first marker", ": 1st marker"], rules: [PHOTO, STOP] },
  "later marker": { title: [" gets another marker", ": a marker"], rules: [STOP] },
  catch: { title: [" gets a payment", " gets coins"], rules: [CATCH] },
} as const;

function Sign({
  facts: { banks, audit },
  width,
  move,
}: Props & { readonly move: Move | undefined }) {
  const { isForChild } = useEnvironment();
  const isNarrow = width < 500;
  const [x, y, size] = isNarrow ? [299, 232, 13] : [width / 2, 186, 20];
  if (isForChild)
    return (
      <Chip x={x} y={y} text={"1. Count\n2. Roll notes\n3. Watch pipes"} hue="purple" size={size} />
    );
  if (audit.total !== null) {
    const count = banks.flatMap(({ inlets }) => inlets).length;
    return <Chip x={x} y={y} text={`Markers in:\n${count} of ${count}`} hue="good" size={size} />;
  }
  if (!move) return null;
  const { title, rules } = SIGNS[move.kind];
  const hue = move.kind === "catch" ? "orange" : "purple";
  const cards = isNarrow ? [rules.map((rule) => rule[1]).join("\n")] : rules.map((rule) => rule[0]);
  const top = isNarrow ? 218 + 8 * cards[0]!.split("\n").length + 5 : 181;
  return (
    <>
      <Chip
        x={x}
        y={isNarrow ? 205 : 145}
        text={move.bank + title[isNarrow ? 1 : 0]}
        hue={hue}
        look="solid"
        size={isNarrow ? 13 : 15}
      />
      {cards.map((text, i) => (
        <Chip key={text} x={x} y={top + 44 * i} text={text} hue={hue} size={isNarrow ? 13 : 14} />
      ))}
    </>
  );
}

/** Lights up the bank that made a move, and the pipe that caused it. */
function Spotlight({ facts: { banks }, width, move }: Props & { readonly move: Move }) {
  const layout = layoutOfThree(width);
  const indexOf = (id: string) => banks.findIndex((bank) => bank.id === id);
  const [x, y] = layout.banks[indexOf(move.bank)]!;
  const pipe = move.from === null ? null : endsOf(layout, indexOf(move.from), indexOf(move.bank));
  const { scale, radius } = layout;
  const stroke = color(move.kind === "catch" ? "orange" : "purple");
  return (
    <>
      <rect
        x={x - 70 * scale}
        y={y - 73 * scale}
        width={140 * scale}
        height={127 * scale + 26}
        rx={14}
        strokeWidth={3}
        fillOpacity={0.55}
        style={{ fill: SCENERY.sun, stroke }}
      />
      {pipe && (
        <path
          d={`M${pipe.from.join(" ")} L${pipe.to.join(" ")}`}
          strokeWidth={2.1 * radius + 5}
          style={{ stroke }}
        />
      )}
    </>
  );
}

function Picture(props: Props) {
  const { diagram, audit, banks } = props.facts;
  const move = latestMove(diagram);
  return (
    <>
      <Street {...props}>
        {move && audit.total === null && banks.length > 2 && <Spotlight {...props} move={move} />}
      </Street>
      <Sign {...props} move={move} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: describeTown,
  Picture,
} satisfies Drawing<Town>;
