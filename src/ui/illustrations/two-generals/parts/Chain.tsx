/** The messages that the generals have agreed to exchange, in order, with the fate of each so far. */
import type { Valley } from "../../../../protocols/two-generals/valley.ts";
import { At, Chip, Mark, type PictureProps } from "../../kit/index.ts";
import { fatesOf } from "./fates.ts";

const MARKS = { arrived: "check", lost: "cross" } as const;

export function Chain({ facts, width, deciding }: PictureProps<Valley>) {
  const fates = fatesOf(facts, deciding);
  const [pitch, size] = width < 500 ? [70, 13] : [112, 19];
  return fates.map((fate, number) => (
    <At key={number} x={width / 2 + pitch * (number - facts.acks / 2)} y={1.8 * size}>
      <Chip
        text={number === 0 ? "plan" : `ack ${number}`}
        points={number % 2 === 0 ? "right" : "left"}
        hue={number === 0 ? "orange" : "blue"}
        width={0.76 * pitch}
        size={size}
      />
      {fate && <Mark kind={MARKS[fate]} y={1.35 * size} size={1.2 * size} />}
    </At>
  ));
}
