/** A close-up of the partition that separates the hall from the other two shops. */
import type { Islands } from "../../../protocols/three-phase-commit/illustrations.ts";
import {
  At,
  Bubble,
  Chip,
  color,
  Crown,
  Explained,
  Link,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { hueOfWord } from "../two-phase-commit/parts/Goods.tsx";
import { PosedShop } from "../two-phase-commit/parts/Vignette.tsx";
import { painted } from "../two-phase-commit/parts/Wires.tsx";
import { Seesaw } from "./parts/Seesaw.tsx";

/** These places and widths are fractions of the picture's width. */
const COLUMNS = [0.16, 0.54, 0.84];
const ISLANDS = [
  { left: 0.005, span: 0.31, text: "1 of 3:\ntoo few", hue: "warning" },
  { left: 0.385, span: 0.61, text: "2 of 3:\na majority", hue: "good" },
] as const;

function Picture({ facts, width, height, messages }: PictureProps<Islands>) {
  const { shops, attempts, isNumbered } = facts;
  const [zoom, size] = width > 500 ? [1.6, 20] : [1, 13];
  // The seesaw needs the bottom of the picture, so the shops move up.
  const [ground, road] = [(isNumbered ? 0.47 : 0.61) * height, 0.87 * height];
  const [older, newer] = shops.map(({ record }) => record);
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.water} />
      {ISLANDS.map(({ left, span, text, hue }) => (
        <At key={hue} x={left * width}>
          <Scenery y={8} width={span * width} height={height - 16} rx={28} fill={SCENERY.sand} />
          <Scenery
            x={6}
            y={14}
            width={span * width - 12}
            height={ground - 14}
            rx={24}
            fill={SCENERY.grass}
          />
          {!isNumbered && (
            <Text
              x={(span * width) / 2}
              y={0.12 * height}
              text={text}
              hue={hue}
              size={size + 3}
              weight={800}
            />
          )}
        </At>
      ))}
      <path
        d={`M${0.35 * width - 7} 0 ${`l14 ${height / 12} l-14 ${height / 12} `.repeat(6)}`}
        strokeWidth={4}
        style={{ fill: "none", stroke: color("bad") }}
      />
      {shops.slice(0, COLUMNS.length).map(({ id, state, record, isBackup }, i) => (
        <At key={id} x={COLUMNS[i]! * width}>
          <PosedShop
            index={i}
            x={0}
            ground={ground}
            width={0.26 * width}
            height={0.34 * height}
            state={state}
          />
          {isBackup && <Crown x={-0.09 * width} y={ground - 0.36 * height} size={26 * zoom} />}
          {isNumbered && isBackup && state === "abortable" && (
            <Explained as="Attempt: each takeover gets its own number, and a higher one is newer">
              <Chip
                x={-0.09 * width + 16 * zoom}
                y={ground - 0.375 * height}
                anchor="start"
                text={`${width > 500 ? "attempt " : ""}#${attempts[i]}`}
                hue="orange"
                size={width > 500 ? 16 : 13}
              />
            </Explained>
          )}
          {!isNumbered && <Text y={0.655 * height} text="Log" size={size} />}
          <Chip
            y={(isNumbered ? 0.53 : 0.73) * height}
            text={(isNumbered ? record : record?.replace(/ #\d+$/, "")) ?? "empty"}
            hue={hueOfWord(state)}
            look="solid"
            size={size}
          />
        </At>
      ))}
      {!isNumbered && shops[0]?.isBackup && (
        <Bubble
          x={COLUMNS[0]! * width}
          y={0.79 * height}
          side="below"
          text={"Anybody\nout there?"}
          size={size}
        />
      )}
      {isNumbered && older?.includes("#") && newer?.includes("#") && (
        <At x={width / 2} y={height - 3}>
          <Seesaw older={older} newer={newer} isWide={width > 500} />
        </At>
      )}
      {!isNumbered && (
        <At y={road} scale={zoom}>
          <Link
            a="p2"
            b="p3"
            from={[(0.5 * width) / zoom, 0]}
            to={[(0.88 * width) / zoom, 0]}
            messages={messages
              .filter(({ label }) => label !== "got it" && label !== "done")
              .map(painted)}
          />
        </At>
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
    `The hall is cut off. ${facts.shops.map(({ id, record }) => `${id}’s log: ${record ?? "empty"}.`).join(" ")}`,
  Picture,
} satisfies Drawing<Islands>;
