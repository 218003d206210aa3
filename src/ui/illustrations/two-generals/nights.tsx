/** The impossibility proof: one small space-time diagram per night, joined wherever a general can't tell two apart. */
import type { Proof, ProofNight } from "../../../protocols/two-generals/proof.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  color,
  Emblem,
  Explained,
  Head,
  SCENERY,
  SURFACE,
  Text,
  tint,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";
import { Army, Tent } from "./parts/Armies.tsx";
import { Captives } from "./parts/Messenger.tsx";

const HUES: readonly Hue[] = ["cyan", "indigo"];
/** The columns share the width, which is split at least this many ways. */
const MIN_COLUMNS = 2;

const nameOf = (number: number): string => (number === 0 ? "plan" : `ack ${number}`);

function placesOf({ width, height, facts }: PictureProps<Proof>) {
  const isNarrow = width < 500;
  const left = isNarrow ? 38 : 70;
  // Each step compares two nights, which get more room than the others.
  const latest = Math.min(facts.proven || Infinity, facts.nights.length) - 1;
  const isCompared = (i: number) => i === latest || i === latest - 1;
  const shares = Array.from({ length: Math.max(MIN_COLUMNS, facts.nights.length) }, (_, i) =>
    !isNarrow && isCompared(i) ? 2.2 : 1,
  );
  const sumTo = (end: number) => shares.slice(0, end).reduce((sum, share) => sum + share, 0);
  const xOf = (i: number) => left + ((width - left - 4) * sumTo(i)) / sumTo(shares.length);
  return {
    isNarrow,
    left,
    latest,
    isCompared,
    xOf,
    tracks: [0.33 * height, 0.73 * height],
    reach: 0.15 * height,
  };
}

interface InboxProps {
  readonly side: number;
  readonly received: number;
  readonly isNarrow: boolean;
}

/** Lists what one general received in a night, which is all that they have to go on. */
function Inbox({ side, received, isNarrow }: InboxProps) {
  const own = Array.from({ length: received + 1 }, (_, number) => number).filter(
    (number) => number % 2 !== side,
  );
  const names = own.map(nameOf).join(isNarrow ? ",\n" : ", ");
  return (
    <Chip
      text={`got\n${names || "nothing"}`}
      hue={HUES[side]}
      look={own.length > 0 ? "soft" : "open"}
      width={isNarrow ? 62 : 118}
      size={isNarrow ? 13 : 19}
    />
  );
}

interface NightProps extends PictureProps<Proof> {
  readonly night: ProofNight;
  readonly column: number;
  readonly isCompared: boolean;
}

function Night({ night, column, isCompared, ...props }: NightProps) {
  const { isNarrow, tracks, reach } = placesOf(props);
  const { received, last, isLost, attacks } = night;
  const step = (column - 26) / (last + 1);
  const sent = night.night === null ? 0 : Math.min(last, received + 1) + 1;
  const flying = props.messages.find(({ fate }) => fate === "flying");
  const horizon = tracks[0]! - reach;
  const isRoomy = !isNarrow && isCompared;
  // A phone has room to label only the two nights that are being compared.
  const hasLabels = !isNarrow || isCompared;
  // The general who has to join on this night never heard of the attack.
  const isBlind = (side: number) => side === 1 && received < 0;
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
        opacity={night.night === null ? 1 : 0.7}
      />
      <path
        d={`M3 ${horizon} q${(column - 6) / 4} -18 ${(column - 6) / 2} 0 t${(column - 6) / 2} 0 V${props.height - 16} q0 10 -10 10 H13 q-10 0 -10 -10 Z`}
        style={{ fill: `color-mix(in srgb, ${SCENERY.grass} 45%, ${SURFACE})` }}
      />
      <Text x={column / 2} y={24} text={title} size={isNarrow ? 13 : 17} />
      {isRoomy && (
        <path
          d="M6 -15 A16 16 0 1 0 14 8 A13 13 0 0 1 6 -15"
          transform={`translate(${column / 2 - 43} 24) scale(0.5)`}
          style={{ fill: "var(--star)" }}
        />
      )}
      {tracks.map((y) => (
        <path
          key={y}
          d={`M13 ${y} H${column - 13}`}
          strokeWidth={14}
          style={{ stroke: SCENERY.sand }}
        />
      ))}
      {Array.from({ length: sent }, (_, number) => {
        const [from, to] = [tracks[number % 2]!, tracks[1 - (number % 2)]!];
        const [x, hasArrived] = [13 + number * step, number <= received];
        const hue = number === 0 ? "orange" : "blue";
        const progress = hasArrived ? 1 : isLost ? 0.62 : (flying?.progress ?? 0);
        return (
          <g key={number}>
            <Arrow
              from={[x, from]}
              to={[x + step, to]}
              gap={7}
              hue={hue}
              progress={progress}
              isLost={!hasArrived && isLost && !isRoomy}
              label={isNarrow || !isCompared || progress < 0.39 ? undefined : nameOf(number)}
              labelAt={0.39}
            />
            {isRoomy && !hasArrived && isLost && (
              <At x={x + 0.62 * step + 6} y={from + 0.76 * (to - from) + 20} scale={0.8}>
                <Captives count={1} hue={hue} direction={1} isCaptured />
              </At>
            )}
            {hasArrived && (
              <Explained
                as="Received: a message that reached this general"
                forChild="Dot: a plane that landed"
              >
                <circle
                  cx={x + step}
                  cy={to}
                  r={7}
                  strokeWidth={2}
                  style={{ fill: color(hue), stroke: SURFACE }}
                />
              </Explained>
            )}
          </g>
        );
      })}
      {night.night === null && (
        <At x={column / 2} y={0.6 * props.height}>
          <Head id={props.facts.generals[0]!} mood="asleep" size={isNarrow ? 30 : 54} />
          {isNarrow ? (
            <Text y={-42} text={"sends\nnothing"} size={13} />
          ) : (
            <Bubble y={-36} text={"Not tonight.\nI’ll send nothing."} size={16} />
          )}
        </At>
      )}
      {!attacks &&
        hasLabels &&
        tracks.map((y, side) => (
          <At key={side} x={column / 2} y={y + (side === 0 ? -0.8 : 0.8) * reach}>
            <Inbox side={side} received={received} isNarrow={isNarrow || !isCompared} />
          </At>
        ))}
      {attacks?.map((isAttacking, side) => (
        <At key={side} x={column / 2} y={tracks[side]! + (side === 0 ? -1 : 1) * reach - 8}>
          <Explained
            as={attacks[0] === true && "Forced attack: what a perfect protocol would have to do"}
          >
            {!isNarrow && isAttacking ? (
              <At y={15} scale={0.66}>
                <Army hue={HUES[side]!} hasFallen={!attacks[0]} />
              </At>
            ) : isAttacking ? (
              <Emblem name={attacks[0] ? "crossed-swords" : "skull"} size={24} />
            ) : (
              <At y={isNarrow ? 10 : 16} scale={isNarrow ? 0.5 : 0.9}>
                <Tent hue={HUES[side]!} />
              </At>
            )}
          </Explained>
          {hasLabels && (
            <Text
              y={isNarrow ? 20 : 28}
              text={
                !isAttacking
                  ? "in camp"
                  : attacks[0]
                    ? night.sameFor === 1 - side
                      ? isBlind(side) && isRoomy
                        ? "joins without the plan!"
                        : "must join"
                      : "attacks"
                    : "alone!"
              }
              hue={
                !isAttacking
                  ? undefined
                  : !attacks[0]
                    ? "bad"
                    : isBlind(side)
                      ? "warning"
                      : undefined
              }
              size={isNarrow ? 13 : 15}
            />
          )}
        </At>
      ))}
    </>
  );
}

function Picture(props: PictureProps<Proof>) {
  const { generals, nights, proven } = props.facts;
  const { isNarrow, left, latest, isCompared, xOf, tracks, reach } = placesOf(props);
  // An arrow carries this general's decision over to the night that looks the same.
  const forced = proven > 0 ? (nights[latest]?.sameFor ?? null) : null;
  const newest = nights.at(-1);
  // Before the proof, a badge joins the inboxes of the general who can't tell the last two nights apart.
  const matching = proven === 0 && newest?.isLost ? newest.sameFor : null;
  const decisionOf = (side: number) => tracks[side]! + (side === 0 ? -reach : reach) - 8;
  return (
    <>
      {generals.map((id, side) => (
        <At key={id} x={left / 2 + 1} y={tracks[side]!}>
          <Head
            id={id}
            mood={side === 1 && nights.at(-1)?.night === null ? "sad" : "neutral"}
            size={isNarrow ? 26 : 42}
          />
          <Text y={isNarrow ? 25 : 36} text={id} size={isNarrow ? 13 : 15} hue={HUES[side]} />
        </At>
      ))}
      {nights.map((night, i) => (
        <At key={night.night} x={xOf(i)} opacity={isCompared(i) ? 1 : 0.7}>
          <Night night={night} column={xOf(i + 1) - xOf(i)} isCompared={isCompared(i)} {...props} />
        </At>
      ))}
      {matching !== null && (
        <Chip
          x={xOf(latest)}
          y={tracks[matching]! + (matching === 0 ? -0.8 : 0.8) * reach}
          text={isNarrow ? "=" : "same"}
          hue={HUES[matching]}
          look="solid"
          size={isNarrow ? 13 : 21}
        />
      )}
      {!isNarrow && forced !== null && (
        <Arrow
          from={[xOf(latest) - 40, decisionOf(forced)]}
          to={[xOf(latest) + 40, decisionOf(forced)]}
          hue={HUES[forced]!}
          width={4}
        />
      )}
      {forced !== null && (
        <>
          <rect
            x={xOf(latest - 1) + 3}
            y={tracks[forced]! - 11}
            width={xOf(latest + 1) - xOf(latest - 1) - 6}
            height={22}
            rx={11}
            fillOpacity={0.25}
            strokeWidth={3}
            style={{ fill: color(HUES[forced]!), stroke: color(HUES[forced]!) }}
          />
          <Explained
            as={
              isNarrow &&
              "Indistinguishable: this general received the same messages on both nights"
            }
          >
            <Chip
              x={xOf(latest)}
              y={tracks[forced]! + (forced === 0 ? -1 : 1) * 21}
              text={isNarrow ? "=" : `looks the same to ${generals[forced]}`}
              hue={HUES[forced]}
              look="solid"
              size={13}
            />
          </Explained>
        </>
      )}
      <At x={left / 2 + 1} y={0.55 * props.height}>
        <Text text="time" hue="gray" size={13} />
        <Arrow from={[-14, 14]} to={[16, 14]} gap={0} hue="gray" width={1.6} />
      </At>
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
