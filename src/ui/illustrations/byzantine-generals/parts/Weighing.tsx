import type { Reports } from "../../../../protocols/byzantine-generals/siege.ts";
import {
  Arrow,
  At,
  Chip,
  Crown,
  EDGE,
  SCENERY,
  Scenery,
  Text,
  tint,
  type PictureProps,
} from "../../kit/index.ts";
import { Balance } from "./Balance.tsx";
import { Battle } from "./Battle.tsx";
import { featuredColumn } from "./featured-column.ts";
import { Face, HUES, Officer, Token } from "./Props.tsx";
import { tallyOf } from "./Votes.tsx";

/** `left` is the room for the commander's order, `pivot` is where the scales rest, and `board` is where the results go. */
const WIDE = {
  left: 100,
  face: 40,
  pivot: 226,
  scale: 1.1,
  board: 304,
  token: 38,
  person: 76,
  font: 16,
};
const NARROW = {
  left: 46,
  face: 28,
  pivot: 168,
  scale: 0.75,
  board: 232,
  token: 28,
  person: 52,
  font: 13,
};

/** Draws OM(2) as one scale for each lieutenant's story. The heavier side of each scale becomes one vote on the board. */
export function Weighing({ facts, width, height }: PictureProps<Reports>) {
  const { id, order, branches, obeys, traitors, army } = facts;
  const isWide = width > 500;
  const { left, face, pivot, scale, board, token, person, font } = isWide ? WIDE : NARROW;
  const room = (width - left - 6) / branches.length;
  const featured = featuredColumn(facts, false);
  const isFooled = !traitors.includes(order.from) && obeys !== null && obeys !== order.plan;
  const tally = tallyOf([
    order,
    ...branches.map(({ about, result }) => ({ from: about, plan: result })),
  ]);
  const edge = board - 0.65 * token;
  const label = 1.4 * face + font + 4;
  const floor = height - person / 2 - 8;
  const center = (isWide ? 0.4 : 0.32) * width;
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.grass} />
      <rect
        x={6}
        y={edge}
        width={width - 12}
        height={1.3 * token}
        rx={10}
        strokeWidth={1.6}
        style={{ fill: SCENERY.paper, stroke: EDGE }}
      />
      <At x={left / 2 + 3}>
        <Face id={order.from} hasHorns={traitors.includes(order.from)} y={0.9 * face} size={face} />
        <Crown y={0.36 * face} size={0.5 * face} />
        <Text y={label} text={"The\norder"} size={font} />
        <Arrow
          from={[0, label + 1.6 * font]}
          to={[0, edge - 3]}
          hue={order.plan ? HUES[order.plan] : "gray"}
          isDashed={!order.plan}
        />
        <Token y={board} plan={order.plan} size={token} />
      </At>
      {branches.map(({ about, versions, result }, i) => {
        const { count } = tallyOf(versions);
        const isTied =
          2 * versions.filter(({ plan }) => plan === "attack").length === versions.length;
        const hue = result ? HUES[result] : "gray";
        const countY = pivot + 16 * scale + font;
        return (
          <At key={about} x={left + room * (i + 0.5)}>
            {about === featured && (
              <rect
                x={-room / 2}
                y={4}
                width={room}
                height={edge - 6}
                rx={10}
                style={{ fill: tint("orange", 0.3) }}
              />
            )}
            <Face id={about} hasHorns={traitors.includes(about)} y={0.9 * face} size={face} />
            <Text y={label} text={`${about}\nsaid…`} size={font} />
            <At y={pivot} scale={scale}>
              <Balance votes={versions} liars={traitors} />
            </At>
            {result && (
              <Chip
                y={countY}
                text={isTied ? `${count} tie` : count}
                hue={isTied ? "bad" : hue}
                look={isTied ? "solid" : "soft"}
                size={13}
              />
            )}
            <Arrow
              from={[0, countY + 12]}
              to={[0, board - token / 2 - 1]}
              hue={hue}
              isDashed={!result}
            />
            <Token y={board} plan={result} size={token} />
          </At>
        );
      })}
      <Text
        x={12}
        y={board + 0.65 * token + font}
        anchor="start"
        text={isWide ? `${id}’s board` : "Board"}
        size={font}
      />
      <Arrow
        from={[center, board + 0.65 * token + 2]}
        to={[center, floor - person / 2 - 6]}
        hue={obeys ? HUES[obeys] : "gray"}
        isDashed={!obeys}
        width={3}
      />
      <Officer
        id={id}
        x={center}
        y={floor}
        size={person}
        hasHorns={false}
        mood={isFooled ? "worried" : obeys ? "happy" : "neutral"}
      />
      <Chip
        x={center + person / 2}
        y={floor + 10}
        anchor="start"
        text={obeys ? `${id} ${obeys}s ${tally.count}` : id}
        hue={obeys ? HUES[obeys] : "gray"}
        look={obeys ? "solid" : "soft"}
        size={font}
      />
      {isWide && (
        <At x={width - 100} y={height - 26}>
          <Battle facts={army} />
        </At>
      )}
    </g>
  );
}
