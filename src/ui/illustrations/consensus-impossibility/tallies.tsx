/** This drawing shows the votes of the latest rounds in a strip, next to how the trip turns out. */
import type { Tallies } from "../../../protocols/consensus-impossibility/close-ups.ts";
import { At, Head, Panel, Text, tint, type Drawing, type PictureProps } from "../kit/index.ts";
import { Backdrop } from "./parts/Backdrop.tsx";
import { describeFate, Fate, FATE_LAYOUTS } from "./parts/Fate.tsx";
import { Coin, Imp, Token } from "./parts/Places.tsx";
import { weatherAfter } from "./parts/weather.ts";

const COLUMNS = 3;

function Picture({ facts: { rounds, outcome }, width, height }: PictureProps<Tallies>) {
  const isWide = width > 500;
  const [right, bottom] = FATE_LAYOUTS[isWide ? "wide" : "narrow"].free;
  const [left, top] = isWide ? [110, 12] : [66, 4];
  const row = (bottom - 2 * top) / (outcome.hikers.length + 1);
  const span = (right - left - 1.4 * row - 6) / COLUMNS;
  const xOf = (column: number) => left + 1.4 * row + (column + 0.5) * span;
  const yOf = (i: number) => top + (i + 1.4) * row;
  return (
    <>
      <Backdrop
        width={width}
        height={height}
        horizon={0.42 * height}
        weather={weatherAfter(outcome)}
      />
      <At x={left / 2} y={bottom / 2} scale={isWide ? 1.3 : 0.85}>
        <Imp isBeaten={outcome.decision !== null} />
      </At>
      <Panel x={left} y={top} width={right - left - 6} height={bottom - 2 * top} />
      {outcome.hikers.map((id, i) => (
        <Head key={id} id={id} mood="neutral" x={left + 0.8 * row} y={yOf(i)} size={0.85 * row} />
      ))}
      {rounds.map(({ round, votes, flipped }, column) => (
        <g key={column}>
          {outcome.decision !== null && round === outcome.round && (
            <rect
              x={xOf(column) - span / 2 + 4}
              y={top + 3}
              width={span - 8}
              height={bottom - 2 * top - 6}
              rx={8}
              style={{ fill: tint("good", 0.3) }}
            />
          )}
          <Text x={xOf(column)} y={top + row / 2} text={`Round ${round}`} size={isWide ? 16 : 13} />
          {outcome.hikers.map((id, i) => (
            <At key={id} x={xOf(column)} y={yOf(i)}>
              {flipped.includes(id) && votes[id] !== undefined ? (
                <Coin value={votes[id]} size={0.76 * row} />
              ) : (
                <Token value={votes[id]} size={0.8 * row} />
              )}
            </At>
          ))}
        </g>
      ))}
      <Fate outcome={outcome} isWide={isWide} />
    </>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts }) => describeFate(facts.outcome),
  Picture,
} satisfies Drawing<Tallies>;
