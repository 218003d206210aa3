/** What the bakery does after a restart, given the last record in its log. */
import {
  At,
  Bubble,
  Chip,
  ExampleTag,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { hueOfWord } from "./parts/Goods.tsx";
import { Backdrop, PosedShop } from "./parts/Vignette.tsx";

const CASES = [
  {
    finds: "No promise",
    record: "empty",
    state: "aborted",
    says: "Party?\nWhat party?",
    action: "Safe to\nabort",
  },
  {
    finds: "A promise",
    record: "voted yes",
    state: "in doubt",
    says: "I said yes…\nDo I bake?",
    action: "Stay locked\nand ask",
  },
  {
    finds: "A decision",
    record: "commit",
    state: "committed",
    says: "One cake,\ncoming up!",
    action: "Apply it",
  },
] as const;

function Picture({ width, height }: PictureProps<null>) {
  const [column, ground] = [(width - 12) / 3, 0.8 * height];
  const [size, shopWidth, shopHeight] = width > 500 ? [21, 190, 200] : [14, 108, 136];
  return (
    <>
      {CASES.map(({ finds, record, state, says, action }, i) => (
        <At key={finds} x={i * (column + 6)}>
          <Backdrop width={column} height={height} ground={ground} />
          <At x={column / 2}>
            <Text y={0.08 * height} text={finds} size={size + 3} weight={800} />
            <Bubble y={ground - shopHeight - 8} text={says} size={size} />
            <PosedShop
              index={1}
              x={0}
              ground={ground}
              width={shopWidth}
              height={shopHeight}
              state={state}
              record={record}
            />
            <Chip
              y={0.9 * height}
              text={action}
              hue={hueOfWord(state)}
              size={size}
              width={shopWidth}
            />
          </At>
        </At>
      ))}
      <ExampleTag x={width - 6} y={0.145 * height} anchor="end" size={13} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () => CASES.map(({ finds, action }) => `${finds}: ${action}.`).join(" "),
  Picture,
} satisfies Drawing<null>;
