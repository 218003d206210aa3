/** The impossibility proof. Nights that a general can't tell apart share a box, and an attack spreads from box to box. */
import type { Proof, ProofNight } from "../../../protocols/two-generals/proof.ts";
import {
  Arrow,
  At,
  Chip,
  Emblem,
  Explained,
  Head,
  Mark,
  SCENERY,
  Scenery,
  Text,
  tint,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";
import { Army, Tent } from "./parts/Armies.tsx";
import { Captives } from "./parts/Messenger.tsx";
import { ViewBox } from "./parts/ViewBox.tsx";
import { nameOf, viewsOf } from "./parts/views.ts";

const HUES: readonly Hue[] = ["cyan", "indigo"];
/** The columns share the width, which is split at least this many ways. */
const MIN_COLUMNS = 2;

/** `rows` has the centers of the generals' boxes, and `row` is the height of each. The proof needs room for armies. */
const LAYOUTS = {
  wide: {
    nights: { rows: [108, 392], row: 84 },
    proof: { rows: [116, 302], row: 104 },
  },
  narrow: {
    nights: { rows: [88, 290], row: 62 },
    proof: { rows: [92, 222], row: 68 },
  },
};

function placesOf({ width, facts }: PictureProps<Proof>) {
  const isNarrow = width < 500;
  const { rows, row } = LAYOUTS[isNarrow ? "narrow" : "wide"][facts.proven ? "proof" : "nights"];
  const [left, font] = isNarrow ? [42, 13] : [76, 19];
  const column = (width - left - 6) / Math.max(MIN_COLUMNS, facts.nights.length);
  return {
    isNarrow,
    left,
    font,
    column,
    rows,
    row,
    xOf: (night: number) => left + night * column,
    /** The edges of the boxes that face each other. */
    edges: [rows[0]! + row / 2, rows[1]! - row / 2],
  };
}

interface NightProps extends PictureProps<Proof> {
  readonly night: ProofNight;
}

function fateOf({ night, received, last, isLost }: ProofNight): string {
  if (night === null) return "silence";
  if (received === last) return "all arrive";
  return isLost ? `${nameOf(received + 1)} lost` : "";
}

/** Draws one night's messages between the generals' boxes. The origin is the middle of the night's column. */
function Messages({ night: { night, received, last, isLost }, ...props }: NightProps) {
  const { isNarrow, column, edges } = placesOf(props);
  const step = (0.8 * column) / (last + 1);
  const flying = props.messages.find(({ fate }) => fate === "flying");
  const hasLabels = column > 150 && props.facts.nights.slice(-2).some((one) => one.night === night);
  const cage = isNarrow ? 0.6 : 0.95;
  return Array.from({ length: Math.min(last, received + 1) + 1 }, (_, number) => {
    const [from, to] = [edges[number % 2]!, edges[1 - (number % 2)]!];
    const [x, hasArrived] = [number * step - 0.4 * column, number <= received];
    const hue = number === 0 ? "orange" : "blue";
    const progress = hasArrived ? 1 : isLost ? 0.58 : (flying?.progress ?? 0);
    return (
      <g key={number}>
        <Arrow
          from={[x, from]}
          to={[x + step, to]}
          gap={3}
          hue={hue}
          width={isNarrow ? 2.5 : 3.5}
          progress={progress}
          label={hasLabels && progress >= 0.28 ? nameOf(number) : undefined}
          labelAt={0.28}
        />
        {!hasArrived && isLost && (
          <At x={x + 0.75 * step} y={from + 0.77 * (to - from) + 25 * cage} scale={cage}>
            <Captives count={1} hue={hue} direction={1} />
          </At>
        )}
      </g>
    );
  });
}

/** Draws what a perfect protocol must do on one night, and why. The origin is the middle of the night's column. */
function Decisions({ night: { attacks, sameFor }, ...props }: NightProps) {
  const { isNarrow, column, rows, row, edges, font } = placesOf(props);
  const yOf = (side: number) => rows[side]! + 0.15 * row;
  if (!attacks)
    return rows.map((_, side) => <Mark key={side} kind="unknown" y={yOf(side)} size={0.3 * row} />);
  const isAlone = !attacks[0];
  const clearance = isNarrow ? 17 : 42;
  return (
    <>
      {attacks.map((isAttacking, side) => (
        <At key={side} y={yOf(side)}>
          {!isAttacking ? (
            <At y={0.25 * row} scale={row / 95}>
              <Tent hue={HUES[side]!} />
            </At>
          ) : isNarrow ? (
            <Emblem name="crossed-swords" size={30} />
          ) : (
            <At x={isAlone ? 12 : 0} y={isAlone ? 14 : 24} scale={isAlone ? 0.7 : 0.85}>
              <Explained as={!isAlone && "Army: a perfect protocol would have to attack"}>
                <Army hue={HUES[side]!} hasFallen={isAlone} />
              </Explained>
            </At>
          )}
        </At>
      ))}
      {sameFor !== null && (
        <Explained as="Looks the same: this general must make the same decision">
          <Arrow
            from={[clearance - column, yOf(sameFor)]}
            to={[-clearance, yOf(sameFor)]}
            hue={HUES[sameFor]}
            width={isNarrow ? 3.5 : 5}
          />
        </Explained>
      )}
      {sameFor !== null && !isAlone && (
        <>
          <Arrow
            from={[0, edges[sameFor]!]}
            to={[0, edges[1 - sameFor]!]}
            gap={2}
            hue={HUES[sameFor]}
            width={isNarrow ? 3.5 : 5}
          />
          <Chip
            y={(edges[0]! + edges[1]!) / 2 + (sameFor === 0 ? -7 : 7)}
            text={isNarrow ? "must\njoin" : `${props.facts.generals[1 - sameFor]} must join`}
            hue={HUES[sameFor]}
            look="solid"
            size={isNarrow ? 13 : 14}
          />
        </>
      )}
      <Emblem name={isAlone ? "skull" : "trophy"} y={0.87 * props.height} size={2.2 * font} />
      <Text y={0.955 * props.height} text={isAlone ? "Alone!" : "Victory"} size={font} />
    </>
  );
}

/** Draws a general and a box for each group of nights that look the same to them. */
function Row({ side, ...props }: PictureProps<Proof> & { readonly side: number }) {
  const { generals, nights, proven } = props.facts;
  const { isNarrow, left, column, rows, row, font, xOf } = placesOf(props);
  const id = generals[side]!;
  const isDoomed = side === 1 && nights.at(-1)?.night === null;
  return (
    <At y={rows[side]!}>
      <Head
        id={id}
        x={left / 2}
        y={-0.6 * font}
        mood={isDoomed ? "sad" : "neutral"}
        size={2.3 * font}
      />
      <Text x={left / 2} y={1.5 * font} text={id} size={font} />
      {viewsOf(nights, side).map(({ from, to, text }) => {
        const width = (to - from) * column - (isNarrow ? 2 : 8);
        const attacks = nights[from]!.attacks?.[side] === true;
        // The second general ends up attacking without ever hearing the plan.
        const isBlind = attacks && side === 1 && nights[from]!.received < 0;
        const isNewMatch = proven === 0 && to - from > 1 && to === nights.length;
        return (
          <At key={from} x={xOf((from + to) / 2)}>
            <ViewBox
              width={width}
              height={row}
              hue={isBlind ? "warning" : HUES[side]!}
              isLit={isNewMatch || attacks}
            />
            <Text
              y={proven ? -0.33 * row : isNewMatch ? -0.22 * row : 0}
              text={text}
              max={proven ? Infinity : width - 4}
              size={font}
            />
            {isNewMatch && (
              <Chip
                y={0.2 * row}
                text={`looks the same to ${id}`}
                hue={HUES[side]}
                look="solid"
                size={font}
              />
            )}
          </At>
        );
      })}
    </At>
  );
}

function Picture(props: PictureProps<Proof>) {
  const { width, height } = props;
  const { generals, nights, proven } = props.facts;
  const { isNarrow, left, column, font, xOf } = placesOf(props);
  // Before the proof, each step compares the last two nights.
  const isInFocus = (i: number) => (proven ? i < proven : i >= nights.length - 2);
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.night} />
      <Scenery y={0.81 * height} width={width} height={height} fill={SCENERY.grass} />
      {nights.map(({ night }, i) => (
        <rect
          key={night}
          x={xOf(i) + 1}
          y={5}
          width={column - 2}
          height={height - 9}
          rx={10}
          opacity={night === null ? 1 : isInFocus(i) ? 0.6 : 0}
          style={{ fill: night === null ? tint("bad", 0.3) : tint("blue", 0.08) }}
        />
      ))}
      {generals.map((id, side) => (
        <Row key={id} side={side} {...props} />
      ))}
      {nights.map((night, i) => (
        <At key={night.night} x={xOf(i + 0.5)}>
          <Text
            y={1.2 * font}
            text={night.night === null ? "No plan" : `Night ${night.night}`}
            size={font}
          />
          <Text
            y={isNarrow ? 40 : 46}
            text={fateOf(night)}
            max={isNarrow && column < 70 ? 44 : column}
            size={Math.max(13, font - 3)}
            weight={500}
          />
          {proven ? (
            <Decisions night={night} {...props} />
          ) : (
            <At opacity={isInFocus(i) ? 1 : 0.7}>
              <Messages night={night} {...props} />
            </At>
          )}
        </At>
      ))}
      {proven === 0 && (
        <At x={left / 2} y={0.55 * height}>
          <Text text="time" size={13} />
          <Arrow from={[-14, 14]} to={[16, 14]} hue="gray" width={1.6} />
        </At>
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
