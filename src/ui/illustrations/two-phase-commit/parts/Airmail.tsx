/** This file draws the messages for which the street has no wire. */
import type { Street } from "../../../../protocols/two-phase-commit/street.ts";
import { along, Envelope, useEnvironment, type PictureProps, type Point } from "../../kit/index.ts";
import { hueOfWord } from "./Goods.tsx";
import { layoutOf } from "./layout.ts";
import { COORDINATOR, SECOND_CLIENT } from "./People.tsx";

/** On the full street, the visitor's messages go to a shop's padlock. On a strip, the coordinator's fly over the roofs. */
export function Airmail({ facts, width, height, messages }: PictureProps<Street>) {
  const { isCut } = useEnvironment();
  const { desk, columns, top, shopWidth, shopHeight, isFull, isNarrow } = layoutOf(width, height);
  // A phone's strip has no sky between the desk and the roofs.
  if (isNarrow && !isFull) return null;
  const caller = isFull ? SECOND_CLIENT : COORDINATOR;
  const size = isNarrow ? 16 : 26;
  const routeTo = (column: number): [Point, Point] => {
    const [side, sky] = [column + (shopWidth + size) / 2 - 3, top - 20];
    return isFull
      ? [
          [side, top + shopHeight],
          [side, top + shopHeight / 2],
        ]
      : [
          [desk[0], top],
          [column, sky],
        ];
  };
  return messages.map(({ id, from, to, fate, label, progress }) => {
    const column = columns[facts.shops.findIndex((shop) => shop.id === from || shop.id === to)];
    if (
      fate !== "flying" ||
      column === undefined ||
      ![from, to].includes(caller) ||
      isCut(from, to)
    )
      return null;
    const [x, y] = along(...routeTo(column), from === caller ? progress : 1 - progress);
    return <Envelope key={id} x={x} y={y} size={size} hue={hueOfWord(label)} />;
  });
}
