/** The learner writes the orders and the last lieutenant's reports, and the other lieutenants weigh their votes. */
import type { Siege } from "../../../protocols/byzantine-generals/siege.ts";
import {
  At,
  Chip,
  Crown,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Balance } from "./parts/Balance.tsx";
import { Battle } from "./parts/Battle.tsx";
import { Decision } from "./parts/Decision.tsx";
import { Envelope, useDrafts } from "./parts/Envelope.tsx";
import { HUES, Officer, Token } from "./parts/Props.tsx";

/** `left` is where the columns start, `pitch` is a traitor's row, and `pivot` is the scales' height. */
const WIDE = {
  left: 150,
  pitch: 100,
  envelope: [140, 68],
  pivot: 320,
  scale: 1.2,
  font: 16,
} as const;
const NARROW = {
  left: 98,
  pitch: 70,
  envelope: [80, 52],
  pivot: 235,
  scale: 0.84,
  font: 13,
} as const;

function Picture({ facts, width, height }: PictureProps<Siege>) {
  const { commander, lieutenants, outcome } = facts;
  const isWide = width > 500;
  const { left, pitch, envelope, pivot, scale, font } = isWide ? WIDE : NARROW;
  const draftOf = useDrafts(commander.id);
  const loyal = lieutenants.slice(0, -1);
  const xOf = (i: number) => left + ((width - left - 8) * (i + 0.5)) / loyal.length;
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.grass} />
      <Scenery width={width} height={2 * pitch + 12} rx={12} fill={SCENERY.wood} />
      {[commander, lieutenants.at(-1)!].map(({ id: from, isTraitor }, row) => (
        <At key={from} y={8 + pitch * (row + 0.5)}>
          <At x={left / 2 + 4}>
            <Officer
              id={from}
              y={-4}
              size={0.6 * pitch}
              hasHorns={isTraitor}
              mood={!outcome ? "neutral" : outcome === "split" ? "happy" : "sad"}
            />
            {row === 0 && <Crown y={-0.34 * pitch - 3} size={0.22 * pitch} />}
            <Chip y={0.33 * pitch} text={from} hue="bad" size={13} />
          </At>
          {loyal.map(({ id: to }, i) => {
            const plan = draftOf(from, to);
            return (
              <At key={to} x={xOf(i)}>
                <Envelope
                  {...{ from, to, plan }}
                  topic={row === 0 ? "order" : "report"}
                  width={envelope[0]}
                  height={envelope[1]}
                >
                  <Token plan={plan} y={-0.17 * envelope[1]} size={0.48 * envelope[1]} />
                  <Text
                    y={0.28 * envelope[1]}
                    text={`${isWide ? (row === 0 ? "Order to" : "Report to") : "To"} ${to}`}
                    hue={HUES[plan]}
                    size={font}
                  />
                </Envelope>
              </At>
            );
          })}
        </At>
      ))}
      <Text x={left / 2} y={2 * pitch + 54} text={"A tie means\n“retreat.”"} size={font} />
      {isWide && (
        <At x={left / 2 + 8} y={height - 46}>
          <Battle facts={facts} />
        </At>
      )}
      {loyal.map((general, i) => {
        const { id, votes, obeys } = general;
        const mood = outcome !== "split" ? "neutral" : obeys === "attack" ? "sad" : "worried";
        return (
          <At key={id} x={xOf(i)}>
            <At y={pivot} scale={scale}>
              <Balance votes={votes} />
            </At>
            <Officer
              id={id}
              y={height - (isWide ? 76 : 58)}
              size={isWide ? 58 : 40}
              hasHorns={false}
              mood={mood}
            />
            <At y={height - (isWide ? 42 : 34)}>
              <Chip text={id} size={13} />
              <At y={isWide ? 26 : 22}>
                <Decision {...{ general, facts }} isTight={false} />
              </At>
            </At>
          </At>
        );
      })}
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    facts.lieutenants
      .slice(0, -1)
      .map(
        ({ id, votes, obeys }) =>
          `${id} has ${votes.flatMap(({ plan }) => plan ?? []).join(", ") || "no votes"}, and ${obeys ?? "wait"}s.`,
      )
      .join(" "),
  Picture,
} satisfies Drawing<Siege>;
