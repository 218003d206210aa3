/** One lieutenant's reports in OM(2). Each column's majority becomes one vote, and the votes' majority decides. */
import type { Reports } from "../../../protocols/byzantine-generals/siege.ts";
import {
  Arrow,
  At,
  Chip,
  color,
  EDGE,
  Explained,
  SCENERY,
  Scenery,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Battle } from "./parts/Battle.tsx";
import { featuredColumn } from "./parts/featured-column.ts";
import { Face, HUES, Officer, Token } from "./parts/Props.tsx";
import { tallyOf } from "./parts/Votes.tsx";
import { Weighing } from "./parts/Weighing.tsx";

/** `left` is the room for the rows' labels. */
const WIDE = { left: 124, top: 50, step: 34, votes: 312, person: 70, size: 16 };
const NARROW = { left: 68, top: 44, step: 24, votes: 233, person: 48, size: 13 };

/** Draws the reports as a table, so that the learner has to do the counting. */
function Notes({ facts, width, height, deciding }: PictureProps<Reports>) {
  const { id, order, branches, obeys, traitors, army } = facts;
  const { left, top, step, votes, person, size } = width > 500 ? WIDE : NARROW;
  const { you } = useEnvironment();
  // The learner works out the first lieutenant's majority, and then all the others together.
  const isFirstCounted = branches.every(({ result }) => result);
  const isRevealed = (i: number) => obeys !== null || (i === 0 && isFirstCounted);
  const columns = [
    { about: order.from, versions: [order], result: order.plan },
    ...branches.map((branch, i) => (isRevealed(i) ? branch : { ...branch, result: null })),
  ];
  const tally = tallyOf(columns.map(({ about, result }) => ({ from: about, plan: result })));
  // In a role-play, the learner sees the traitors only once their lieutenant has decided.
  const exposed = obeys && deciding === null ? traitors : [];
  const isFooled = !traitors.includes(order.from) && obeys !== null && obeys !== order.plan;
  // The first row is what the lieutenant heard directly, and each other row is what one witness passed on.
  const rows = [id, ...branches.map(({ about }) => about)];
  const yOf = (row: number) => top + step * (row + 0.5);
  const featured = featuredColumn(facts, true);
  const room = (width - left - 6) / columns.length;
  const floor = height - person / 2 - 8;
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sand} />
      <rect
        x={left + room / 2 - step}
        y={votes - 0.75 * step}
        width={room * (columns.length - 1) + 2 * step}
        height={1.5 * step}
        rx={10}
        strokeWidth={1.6}
        style={{ fill: SCENERY.paper, stroke: EDGE }}
      />
      <Arrow
        from={[width / 2, votes + 0.75 * step + 3]}
        to={[width / 2, floor - person / 2 - 6]}
        hue={obeys ? HUES[obeys] : "gray"}
        isDashed={!obeys}
        width={3}
      />
      {rows.map((witness, row) => (
        <At key={witness} y={yOf(row)}>
          <rect
            x={4}
            y={1 - step / 2}
            width={width - 8}
            height={step - 2}
            rx={6}
            opacity={0.5}
            style={{ fill: SCENERY.paper }}
          />
          {width > 500 && (
            <Face id={witness} hasHorns={exposed.includes(witness)} x={24} size={24} />
          )}
          <Text
            x={width > 500 ? 44 : 9}
            anchor="start"
            text={row === 0 ? "directly" : `via ${witness}`}
            hue={exposed.includes(witness) ? "bad" : undefined}
            size={size}
          />
        </At>
      ))}
      {columns.map(({ about, versions, result }, i) => {
        const x = left + room * (i + 0.5);
        const bottom = top + step * (i === 0 ? 1 : rows.length) + 3;
        const hue = result ? HUES[result] : "gray";
        const isFeatured = about === featured;
        const half = 0.7 * step;
        return (
          <g key={about}>
            {isFeatured && (
              <rect
                x={x - room / 2}
                y={4}
                width={room}
                height={votes - 0.75 * step - 6}
                rx={10}
                style={{ fill: tint("orange", 0.4) }}
              />
            )}
            <Text
              x={x}
              y={top / 2}
              text={i === 0 ? "The\norder" : `${about}\nsaid…`}
              hue={i > 0 && exposed.includes(about) ? "bad" : undefined}
              size={size}
            />
            <rect
              x={x - half}
              y={top - 3}
              width={2 * half}
              height={bottom - top + 3}
              rx={8}
              strokeWidth={1.6}
              style={{ fill: SCENERY.paper, stroke: EDGE }}
            />
            {versions.map(({ from, plan }, k) => {
              const isMisquote =
                exposed.includes(from) && !exposed.includes(about) && plan !== versions[0]!.plan;
              return (
                <At key={from} x={x} y={yOf(k === 0 ? 0 : rows.indexOf(from))}>
                  {isMisquote && (
                    <Explained as="Misquote: a traitor changed what a loyal lieutenant said">
                      <rect
                        x={-0.9 * step}
                        y={-0.48 * step}
                        width={1.8 * step}
                        height={0.96 * step}
                        rx={4}
                        strokeWidth={1.5}
                        style={{ fill: tint("bad", 0.3), stroke: color("bad") }}
                      />
                    </Explained>
                  )}
                  <Token plan={plan} size={0.84 * step} />
                  {isMisquote && width > 500 && (
                    <Text x={0.9 * step + 4} anchor="start" text="lie" hue="bad" size={size} />
                  )}
                </At>
              );
            })}
            <Arrow
              from={[x, bottom + 2]}
              to={[x, votes - 0.8 * step]}
              hue={hue}
              isDashed={!result}
            />
            <Token x={x} y={votes} plan={result} size={1.2 * step} />
            {result && i > 0 && (
              <Text
                x={width > 500 ? x + 12 : x - 8}
                y={bottom + (width > 500 ? 15 : 12)}
                anchor={width > 500 ? "start" : "end"}
                text={tallyOf(versions).count}
                hue={hue}
                size={size}
              />
            )}
          </g>
        );
      })}
      <Text
        x={9}
        y={votes}
        anchor="start"
        text={width > 500 ? "1. Majority of\neach column" : "Majority"}
        size={size}
      />
      {width > 500 && (
        <Text
          x={width / 2 - 14}
          y={votes + 0.75 * step + 18}
          anchor="end"
          text="2. Majority of that row"
          size={size}
        />
      )}
      {width > 500 && (
        <At x={width - 88} y={height - 26}>
          <Battle facts={army} />
        </At>
      )}
      <Officer
        id={id}
        x={width / 2}
        y={floor}
        size={person}
        hasHorns={false}
        mood={isFooled ? "worried" : obeys ? "happy" : "neutral"}
      />
      <Chip
        x={width / 2 + person / 2}
        y={floor + 14}
        anchor="start"
        text={obeys ? `${id} ${obeys}s ${tally.count}` : id === you ? "You" : id}
        hue={obeys ? HUES[obeys] : "gray"}
        look={obeys ? "solid" : "soft"}
        size={size}
      />
    </g>
  );
}

function Picture(picture: PictureProps<Reports>) {
  return useEnvironment().you === null ? <Weighing {...picture} /> : <Notes {...picture} />;
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts, deciding }) =>
    deciding !== null || facts.obeys === null
      ? facts.branches
          .map(
            ({ about, versions }) =>
              `About ${about}: ${versions.map(({ plan }) => plan ?? "nothing yet").join(", ")}.`,
          )
          .join(" ")
      : `${facts.id} counts ${facts.branches.map(({ about, result }) => `${result ?? "nothing yet"} for ${about}`).join(", ")}.`,
  Picture,
} satisfies Drawing<Reports>;
