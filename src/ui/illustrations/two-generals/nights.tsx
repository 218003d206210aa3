/** The impossibility proof: one small space-time diagram per night, joined wherever a general can't tell two apart. */
import type { Proof, ProofNight } from "../../../protocols/two-generals/proof.ts";
import {
  Arrow,
  At,
  Chip,
  color,
  Emblem,
  FAINT,
  Head,
  SCENERY,
  SURFACE,
  Text,
  tint,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";

const HUES: readonly Hue[] = ["cyan", "indigo"];
/** There is a column for each simulated night, and then one for the imagined night without a plan. */
const COLUMNS = 5;

const nameOf = (number: number): string => (number === 0 ? "plan" : `ack ${number}`);

function placesOf({ width, height, facts }: PictureProps<Proof>) {
  const isNarrow = width < 500;
  const left = isNarrow ? 38 : 70;
  const column = (width - left - 4) / Math.max(COLUMNS - 1, facts.nights.length);
  return { isNarrow, left, column, tracks: [0.33 * height, 0.73 * height], reach: 0.15 * height };
}

function Night({ night, ...props }: PictureProps<Proof> & { readonly night: ProofNight }) {
  const { isNarrow, column, tracks, reach } = placesOf(props);
  const { received, last, isLost, attacks } = night;
  const step = (column - 26) / (last + 1);
  const sent = night.night === null ? 0 : Math.min(last, received + 1) + 1;
  const title = night.night === null ? "No plan" : `Night ${night.night}`;
  return (
    <>
      <rect
        x={3}
        y={6}
        width={column - 6}
        height={props.height - 12}
        rx={10}
        style={{ fill: night.night === null ? tint("bad", 0.1) : SCENERY.night }}
        opacity={night.night === null ? 1 : 0.4}
      />
      <Text x={column / 2} y={24} text={title} size={isNarrow ? 13 : 17} />
      {tracks.map((y) => (
        <path key={y} d={`M9 ${y} H${column - 9}`} strokeWidth={3} style={{ stroke: FAINT }} />
      ))}
      {Array.from({ length: sent }, (_, number) => {
        const [from, to] = [tracks[number % 2]!, tracks[1 - (number % 2)]!];
        const [x, hasArrived] = [13 + number * step, number <= received];
        const hue = number === 0 ? "orange" : "blue";
        return (
          <g key={number}>
            <Arrow
              from={[x, from]}
              to={[x + step, to]}
              gap={7}
              hue={hue}
              progress={hasArrived ? 1 : 0.62}
              isLost={!hasArrived && isLost}
              label={isNarrow ? undefined : nameOf(number)}
              labelAt={0.28}
            />
            {hasArrived && (
              <circle
                cx={x + step}
                cy={to}
                r={7}
                strokeWidth={2}
                style={{ fill: color(hue), stroke: SURFACE }}
              />
            )}
          </g>
        );
      })}
      {attacks?.map((isAttacking, side) => (
        <At
          key={side}
          x={column / 2}
          y={tracks[side]! + (side === 0 ? -1 : 1) * reach - (side === 0 ? 0 : 8)}
        >
          <Emblem
            name={!isAttacking ? "tent" : attacks[0] ? "crossed-swords" : "skull"}
            size={isNarrow ? 24 : 36}
          />
          <Text
            y={isNarrow ? 20 : 28}
            text={!isAttacking ? "in camp" : attacks[0] ? "attacks" : "alone!"}
            hue={isAttacking && !attacks[0] ? "bad" : undefined}
            size={isNarrow ? 13 : 15}
          />
        </At>
      ))}
    </>
  );
}

function Picture(props: PictureProps<Proof>) {
  const { generals, nights, proven } = props.facts;
  const { isNarrow, left, column, tracks } = placesOf(props);
  return (
    <>
      {generals.map((id, side) => (
        <At key={id} x={left / 2 + 1} y={tracks[side]!}>
          <Head id={id} mood="neutral" size={isNarrow ? 26 : 42} />
          <Text y={isNarrow ? 25 : 36} text={id} size={isNarrow ? 13 : 15} hue={HUES[side]} />
        </At>
      ))}
      {nights.map((night, i) => (
        <At key={night.night} x={left + i * column}>
          <Night night={night} {...props} />
        </At>
      ))}
      {nights
        .slice(0, proven)
        .map(
          ({ night, sameFor }, i) =>
            sameFor !== null && (
              <Chip
                key={night}
                x={left + i * column}
                y={tracks[sameFor]! + (sameFor === 0 ? -22 : 24)}
                text={isNarrow ? "=" : "looks\nthe same"}
                hue={HUES[sameFor]}
                look="solid"
                size={13}
              />
            ),
        )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { nights, generals, proven } }) =>
    nights
      .map(({ night, received, sameFor, attacks }, i) =>
        [
          night === null
            ? "On another night, there is no plan."
            : `Night ${night}: ${received < 0 ? "nothing" : `everything through ${nameOf(received)}`} arrives.`,
          sameFor !== null &&
            i < proven &&
            `To ${generals[sameFor]}, it looks like the night before.`,
          attacks && (attacks[0] ? "Both must attack." : `${generals[1]} attacks alone.`),
        ]
          .filter(Boolean)
          .join(" "),
      )
      .join(" "),
  Picture,
} satisfies Drawing<Proof>;
