/** One lieutenant's reports in OM(2). Each column's majority becomes one vote, and the votes' majority decides. */
import type { Reports } from "../../../protocols/byzantine-generals/siege.ts";
import {
  Arrow,
  At,
  Chip,
  color,
  Crown,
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
import { Face, HUES, Officer, Token } from "./parts/Props.tsx";
import { tallyOf } from "./parts/Votes.tsx";

const WIDE = { top: 50, step: 36, votes: 298, person: 74, size: 16 };
const NARROW = { top: 48, step: 25, votes: 212, person: 50, size: 13 };

function Picture({
  facts: { id, order, branches, obeys, traitors },
  width,
  height,
  deciding,
}: PictureProps<Reports>) {
  const { top, step, votes, person, size } = width > 500 ? WIDE : NARROW;
  const { you } = useEnvironment();
  // The learner works out the first lieutenant's majority, and then all the others together.
  const isFirstCounted = branches.every(({ result }) => result);
  const isRevealed = (i: number) => you === null || obeys !== null || (i === 0 && isFirstCounted);
  const columns = [
    { about: order.from, versions: [order], result: order.plan },
    ...branches.map((branch, i) => (isRevealed(i) ? branch : { ...branch, result: null })),
  ];
  const tally = tallyOf(columns.map(({ about, result }) => ({ from: about, plan: result })));
  // In a role-play, the learner sees the traitors only once their lieutenant has decided.
  const exposed = you === null || (obeys && deciding === null) ? traitors : [];
  const isFooled = !traitors.includes(order.from) && obeys !== null && obeys !== order.plan;
  const rowOf = (speaker: string) => branches.findIndex(({ about }) => about === speaker);
  // The narration follows the commander's accomplice, or else the first loyal lieutenant.
  const featured = branches.find(
    ({ about }) => traitors.includes(about) === traitors.includes(order.from),
  );
  const room = width / columns.length;
  const floor = height - person / 2 - 8;
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sand} />
      <rect
        x={room / 2 - step}
        y={votes - 0.75 * step}
        width={width - room + 2 * step}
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
      {columns.map(({ about, versions, result }, i) => {
        const x = room * (i + 0.5);
        const bottom = top + step * versions.length + 4;
        const hue = result ? HUES[result] : "gray";
        const hasFaces = i === 0 || you !== null || about === featured?.about;
        const tokenX = hasFaces ? step / 2 : 0;
        const half = tokenX + 0.62 * step;
        return (
          <g key={about}>
            <Text x={x} y={top / 2} text={i === 0 ? "The\norder" : `${about}\nsaid…`} size={size} />
            <rect
              x={x - half}
              y={top - 3}
              width={2 * half}
              height={bottom - top + 3}
              rx={8}
              strokeWidth={1.6}
              style={{ fill: SCENERY.paper, stroke: EDGE }}
            />
            {versions.map(({ from, plan }) => {
              const isMisquote =
                exposed.includes(from) && !exposed.includes(about) && plan !== versions[0]!.plan;
              return (
                <At key={from} x={x} y={top + step * (i === 0 ? 0.5 : rowOf(from) + 0.5)}>
                  {isMisquote && (
                    <Explained as="Misquote: a traitor changed what a loyal lieutenant said">
                      <rect
                        x={tokenX - 1.58 * step}
                        y={-0.52 * step}
                        width={2.16 * step}
                        height={1.04 * step}
                        rx={4}
                        strokeWidth={1}
                        style={{ fill: tint("bad", 0.3), stroke: color("bad") }}
                      />
                    </Explained>
                  )}
                  {(hasFaces || isMisquote) && (
                    <Explained as="Face: who passed on this version">
                      <Face
                        id={from}
                        hasHorns={exposed.includes(from)}
                        x={tokenX - step}
                        size={0.66 * step}
                      />
                    </Explained>
                  )}
                  {i === 0 && <Crown x={-step / 2} y={-0.34 * step} size={0.42 * step} />}
                  <At opacity={hasFaces || isMisquote ? 1 : 0.6}>
                    <Token x={tokenX} plan={plan} size={0.84 * step} />
                  </At>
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
            {result && i > 0 && width > 500 && (
              <Text
                x={x + 12}
                y={bottom + 15}
                anchor="start"
                text={tallyOf(versions).count}
                hue={hue}
                size={size}
              />
            )}
          </g>
        );
      })}
      <Text
        x={room / 2 - step + 4}
        y={votes + 0.75 * step + 14}
        anchor="start"
        text="Each column’s majority"
        size={size}
      />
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
