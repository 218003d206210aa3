/** What the shops can see after the coordinator crashes, and the guess that would be wrong in this run. */
import type { Street } from "../../../../protocols/two-phase-commit/street.ts";
import { At, Chip, Panel, SCENERY, Scenery, Text, type PictureProps } from "../../kit/index.ts";
import { Good, Padlock } from "./Goods.tsx";
import { Client, Desk } from "./People.tsx";
import { LogSlip } from "./Storefront.tsx";

const WIDE = { left: 272, warning: 21, top: 42, goods: 104, size: 56 };
const NARROW = { left: 3, warning: 72, top: 88, goods: 115, size: 42 };

export function Guess(props: PictureProps<Street>) {
  const { facts, width, height } = props;
  const isWide = width > 500;
  const { left, warning, top, goods, size } = isWide ? WIDE : NARROW;
  const span = width - left - (isWide ? 8 : 3);
  const isStuck = facts.isDown && facts.shops.every(({ state }) => state === "in doubt");
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.sky} />
      <Scenery y={height - 14} width={width} height={14} fill={SCENERY.sand} />
      <Desk {...props} />
      <Client {...props} />
      <Panel x={left} y={top} width={span} height={height - top - 3} hue="purple" isDashed />
      {facts.shops.map(({ id, lock, record }, i) => (
        <At key={id} x={left + (span * (i + 0.5)) / 3}>
          {isWide && <Text y={top + 16} text={id} size={15} />}
          <Good index={i} x={-0.55 * size} y={goods - 2} size={size} />
          <At x={0.6 * size} y={goods + 5} scale={isWide ? 1.2 : 1}>
            <Padlock day={lock} />
          </At>
          <At y={height - 20}>
            <LogSlip text={record ?? "empty"} width={isWide ? 124 : 104} />
          </At>
        </At>
      ))}
      {isStuck && (
        <Chip
          x={left + span / 2}
          y={warning}
          text={
            facts.log.includes("commit")
              ? "Guess “abort”? But Alice heard “Booked.”"
              : "Guess “commit”? But the coordinator may abort."
          }
          hue="bad"
          size={isWide ? 17 : 13}
        />
      )}
    </>
  );
}
