/** A hospital ward, with the database on the wall between two doctors, and the patients who depend on it. */
import type { Ward } from "../../../protocols/isolation/ward.ts";
import {
  At,
  Bubble,
  Chip,
  Clickable,
  EDGE,
  Emblem,
  Handle,
  Link,
  Mark,
  Person,
  SCENERY,
  Speech,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Arrivals } from "./parts/Arrivals.tsx";
import { Beds, isAbandoned, isSettled, outcomeOf, verdictOf } from "./parts/Beds.tsx";
import { checksOf, CommitCheck } from "./parts/CommitCheck.tsx";
import { Graph } from "./parts/Graph.tsx";
import { LevelChoices, LevelSign } from "./parts/LevelSign.tsx";
import { Clipboard, reasonOf, rowsIn, Sticky, Whiteboard, wordsFor } from "./parts/Papers.tsx";
import { knownTo, reactionOf } from "./parts/reactions.ts";
import { Request, useIsRuling } from "./parts/Request.tsx";
import { HUES, Schedule } from "./parts/Schedule.tsx";

type Props = PictureProps<Ward>;

/** Positions for the left half of the picture. The right half mirrors them. */
export const LAYOUTS = {
  wide: {
    size: 88,
    doctor: [62, 99],
    board: [156, 14, 196],
    wire: 104,
    clipboard: [112, 209],
    sticky: [230, 184],
    floor: 252,
    beds: 303,
    desk: 346,
  },
  narrow: {
    size: 48,
    doctor: [28, 38],
    board: [94, 6, 116],
    wire: 40,
    clipboard: [36, 114],
    sticky: [104, 104],
    floor: 158,
    beds: 207,
    desk: 240,
  },
  narrowStrip: {
    size: 48,
    doctor: [28, 38],
    board: [88, 6, 116],
    wire: 40,
    clipboard: [35, 114],
    sticky: [102, 104],
    floor: 154,
    beds: 0,
    desk: 0,
  },
} as const;

const BOARD_UNDER_SIGN = [156, 61, 168] as const;

/** A wide strip has the doctors in a room of this size, the beds to its right, and the schedule below. */
const ROOM = { width: 400, height: 116 };

/** The shortest and the longest network delay, in µs. */
const DELAYS = [20_000, 180_000] as const;

/** Returns where the left doctor stands, if the delay is the distance to the database. */
function standAt(delay: number): number {
  return 100 - (70 * (delay - DELAYS[0])) / (DELAYS[1] - DELAYS[0]);
}

function layoutOf({ facts: { delay }, width, height }: Props) {
  if (height >= 250) return width < 500 ? LAYOUTS.narrow : LAYOUTS.wide;
  const isRoom = height === ROOM.height;
  const strip = LAYOUTS.narrowStrip;
  const tall = isRoom ? 100 : 116;
  if (delay !== undefined)
    return {
      ...strip,
      doctor: [standAt(delay), isRoom ? 60 : 52],
      size: isRoom ? 58 : 44,
      wire: isRoom ? 60 : 52,
      clipboard: [35, 122],
      sticky: [102, 116],
      board: [72, 8, tall],
    } as const;
  return isRoom
    ? ({ ...strip, doctor: [42, 48], size: 62, wire: 52, board: [104, 8, tall] } as const)
    : strip;
}

/** Draws a house with a lit window, 80 units tall. */
function House() {
  return (
    <g strokeWidth={2} style={{ stroke: EDGE }}>
      <rect x={16} y={-38} width={10} height={22} style={{ fill: SCENERY.stone }} />
      <rect x={-34} y={-12} width={68} height={50} style={{ fill: SCENERY.wall }} />
      <rect x={-24} y={-6} width={48} height={44} rx={4} style={{ fill: SCENERY.sun }} />
      <path d="M-42 -10 L0 -42 L42 -10 Z" style={{ fill: tint("brown", 0.7) }} />
    </g>
  );
}

/** Draws a doctor, who is replaced by a house (or a playground) after going off call. */
function Doctor({ side, ...props }: Props & { readonly side: number }) {
  const { facts, width, deciding } = props;
  const { isForChild, nodeOf } = useEnvironment();
  const layout = layoutOf(props);
  const { id, outcome, write } = knownTo(side, props);
  const { size, doctor } = layout;
  // A doctor waits for the reply before going home, but a child leaves as soon as the line is in ink.
  const isLeaving = !isForChild && outcome === "running" && write?.[id] === "off";
  const isAway =
    !isLeaving && (facts.showsAll ?? facts.table === "on call") && facts.rows[id] === "off";
  const node = nodeOf(id);
  const isDown = node?.status === "crashed";
  // The database reports no anomaly, so the doctor sees an ordinary answer. A lost update fools both.
  const isFooled =
    !facts.showsAll &&
    facts.steps.some(({ by, anomaly }) => anomaly === "lost update" || (by === id && anomaly));
  // One doctor's commit isn't a happy ending yet, so its bubble doesn't turn green.
  const isPlain = isFooled || (!facts.showsAll && outcome === "committed" && !isSettled(facts));
  const answer = isPlain && !node?.waitingSince ? node?.outcomes?.latest.text : undefined;
  const reaction = isDown || deciding !== null ? null : reactionOf(side, props);
  const isAnswered = props.messages.some(({ to, fate }) => to === id && fate === "flying");
  // A bubble about a read would lag behind the notes, which already show a later step.
  const isOutdated =
    !facts.showsAll && Boolean(node?.waitingSince) && (isAnswered || write !== null);
  const words = reaction?.text ?? answer;
  const isInCycle = facts.precede?.length === facts.doctors.length && !isAway;
  const bubble = { y: -size / 2 - 2, shift: side === 0 ? 20 : -20 };
  return (
    <At x={side === 0 ? doctor[0] : width - doctor[0]} y={doctor[1]}>
      <Clickable
        subject={{ type: "node", id }}
        x={-size / 2}
        y={-size / 2}
        width={size}
        height={size}
      >
        {isAway && (
          <At scale={size / 80}>
            {isForChild ? <Emblem name="playground-slide" y={-3} size={84} /> : <House />}
          </At>
        )}
        <At
          scale={(isAway ? 0.55 : 1) * (size / 80)}
          y={isAway ? 0.2 * size : 0}
          opacity={isDown && !isForChild ? 0.5 : 1}
        >
          <Person
            id={id}
            size={80}
            shirt={HUES[side]}
            mood={
              isInCycle
                ? "worried"
                : (reaction?.mood ??
                  (deciding === null ? (answer ? "waiting" : undefined) : "neutral"))
            }
          />
          {!isForChild && !isAway && (
            <g strokeWidth={2.2} style={{ fill: "none", stroke: EDGE }}>
              <path d="M-11 8 Q-16 28 -6 28 Q2 28 -1 16 M11 8 Q17 16 15 24" />
              <circle cx={15} cy={28} r={4} style={{ fill: SURFACE }} />
            </g>
          )}
        </At>
      </Clickable>
      <Chip y={size / 2 + 6} text={id} hue={HUES[side]} look="solid" size={size > 60 ? 15 : 13} />
      {isDown &&
        (isForChild ? (
          <Emblem name="zzz" x={0.42 * size} y={-0.36 * size} size={0.4 * size} />
        ) : (
          <Mark kind="cross" x={0.36 * size} y={-0.36 * size} size={0.34 * size} />
        ))}
      {node?.status === "paused" && (
        <Mark kind="waiting" x={0.36 * size} y={-0.2 * size} size={0.34 * size} />
      )}
      {layout === LAYOUTS.wide &&
        deciding === null &&
        !facts.precede &&
        (words ? (
          <Bubble text={words} hue={reaction?.hue} {...bubble} />
        ) : (
          !isOutdated && <Speech id={id} {...bubble} />
        ))}
    </At>
  );
}

/** Draws a doctor's link to the database, and what their transaction has read and written. */
function Transaction({ side, ...props }: Props & { readonly side: number }) {
  const { facts, width, messages } = props;
  const { nodeOf, isForChild } = useEnvironment();
  const layout = layoutOf(props);
  const { size, doctor, board, wire, clipboard, sticky } = layout;
  const attempt = facts.doctors[side]!;
  const mirror = (x: number) => (side === 0 ? x : width - x);
  const other = facts.doctors[1 - side]!;
  const known = knownTo(side, props);
  const count = known.reads.at(-1)?.["patients"];
  // A count that matches only the other doctor's uncommitted write came from that note.
  const isDirty =
    count !== undefined &&
    count !== facts.rows["patients"] &&
    count === other.write?.["patients"] &&
    other.outcome === "running" &&
    !attempt.write;
  // A committed write is on the whiteboard, so its notes stay only if they help to explain the outcome.
  const isFiled =
    (!isForChild || facts.table === "on call") &&
    attempt.outcome === "committed" &&
    attempt.write !== null;
  const isLast = other.outcome !== "running" && facts.steps.at(-1)?.by === attempt.id;
  const isForgotten = !isForChild && nodeOf(attempt.id)?.status === "crashed";
  const showsReads =
    !isForgotten &&
    (!isFiled ||
      (isLast && facts.table !== "on call") ||
      facts.steps.some(({ anomaly }) => anomaly === "lost update"));
  const note = { attempt, hue: HUES[side]!, isSmall: width < 500 };
  // The notes show the values, so the messages only need short labels in the doctor's color.
  const flying = messages
    .filter(
      ({ fate, to }) => fate === "flying" && (to === "db" || nodeOf(to)?.status !== "crashed"),
    )
    .map((one) => ({
      ...one,
      value: undefined,
      // A crashed doctor can't ask for a rollback. The database only notices that the connection closed.
      label:
        one.label === "roll back" && nodeOf(one.from)?.status === "crashed"
          ? width < 500
            ? "hung up"
            : "disconnected"
          : shorten(one.label, one.to === "db", width < 500),
    }));
  return (
    <>
      <Link
        a={attempt.id}
        b="db"
        from={[mirror(doctor[0] + size / 2), wire]}
        to={[mirror((width - board[0]) / 2 - 2), wire]}
        messages={flying}
        // In the toy, a label wouldn't fit between the handle and the database.
        hasLabel={facts.delay === undefined}
      />
      {isDirty && layout === LAYOUTS.wide && !facts.showsAll && (
        <Chip
          x={mirror(sticky[0] - 4)}
          y={clipboard[1]}
          text={`from\n${other.id}’s\nnote`}
          points={side === 0 ? "left" : "right"}
          hue="warning"
          look="solid"
          size={15}
        />
      )}
      {props.height > ROOM.height && (
        <>
          <At x={mirror(clipboard[0])} y={clipboard[1]}>
            {showsReads && <Clipboard {...note} attempt={known} source={facts.source} />}
          </At>
          <At x={mirror(sticky[0])} y={sticky[1]}>
            {!isFiled && <Sticky {...note} isSmall={layout !== LAYOUTS.wide} />}
          </At>
        </>
      )}
    </>
  );
}

/** Shortens a message's label to fit its link. */
function shorten(label: string, isRequest: boolean, isNarrow: boolean): string {
  if (label.startsWith("read") || (isNarrow && label.endsWith("?"))) return "read";
  if (isRequest) return label;
  if (label.includes(",") && !label.includes("ICU")) return isNarrow ? "rows" : label;
  return label
    .replace("patients ", "")
    .replaceAll(" ICU", "")
    .replace("committed", isNarrow ? "saved" : "committed");
}

/** Draws the doctors and the database between them. */
function Room(props: Props) {
  const { facts, width } = props;
  const layout = layoutOf(props);
  const { size, wire, floor } = layout;
  const hasSign = facts.showsLevel && layout === LAYOUTS.wide;
  const board = hasSign ? BOARD_UNDER_SIGN : layout.board;
  const isRuling = useIsRuling();
  const { isForChild } = useEnvironment();
  // The learner carries the commit that is about to reach the database.
  const request = props.messages
    .filter(({ to, fate }) => isRuling && to === "db" && fate === "flying")
    .toSorted((a, b) => b.progress - a.progress)[0];
  const messages = props.messages.filter((one) => one !== request);
  return (
    <>
      {facts.precede ? (
        <Graph {...props} layout={layout} />
      ) : (
        <At x={width / 2} y={board[1]}>
          <Whiteboard facts={facts} outcome={outcomeOf(facts)} width={board[0]} height={board[2]} />
        </At>
      )}
      {hasSign && (
        <At x={width / 2} y={6}>
          <LevelSign level={facts.level} />
        </At>
      )}
      {facts.showsLevel && !hasSign && !request && props.height > ROOM.height && (
        <Text x={width / 2} y={136} text={facts.level} size={13} weight={800} />
      )}
      {facts.doctors.map(({ id }, side) => (
        <g key={id}>
          <Doctor side={side} {...props} />
          {!facts.precede && <Transaction side={side} {...props} messages={messages} />}
        </g>
      ))}
      {facts.spareMs !== undefined && !isForChild && (
        <Chip
          x={(3 * width + board[0]) / 4}
          y={15}
          text={`${Math.abs(facts.spareMs)} ms ${facts.spareMs < 0 ? "too soon" : "to spare"}`}
          hue={facts.spareMs < 0 ? "warning" : "good"}
          size={width < ROOM.width ? 13 : 15}
        />
      )}
      <Handle setting="set delay" at={(delay) => [standAt(delay) + size / 2 + 10, wire]} isBare />
      {request && (
        <Request
          from={request.from}
          side={facts.doctors.findIndex(({ id }) => id === request.from)}
          {...{ width, board, wire, floor }}
        />
      )}
    </>
  );
}

function Picture(props: Props) {
  const { facts, width, height } = props;
  const { text, isBad, isGood } = verdictOf(facts);
  const isWon = isGood ?? isSettled(facts);
  const isStrip = width >= 500 && height < 250;
  const { floor, beds, desk } = isStrip
    ? { floor: 22, beds: 78, desk: ROOM.height }
    : layoutOf(props);
  const left = isStrip ? ROOM.width : 0;
  const middle = (left + width) / 2;
  const top = isStrip ? 0 : floor;
  const { isForChild, isOffered } = useEnvironment();
  const isRuling = useIsRuling();
  // On a phone, the verdict would crowd the level's name, so it waits until there is an outcome.
  const isQuiet = width < 500 && facts.showsLevel && !isForChild && !isBad && !isWon;
  // A phone's whiteboard has no room for the reason behind an abort, so it takes the verdict's place.
  const reason = isQuiet && reasonOf(facts)?.replace("\n", " ");
  const checks = height < 250 && !isForChild ? checksOf(facts) : null;
  // The graph sits directly above the schedule that its arrows come from. A child's picture keeps the dog.
  if (facts.precede && height >= 250 && !isForChild)
    return (
      <>
        <rect width={width} height={height} style={{ fill: SCENERY.sky }} />
        <At y={floor + 10}>
          <Schedule facts={facts} width={width} height={height - floor - 10} />
        </At>
        <Room {...props} />
      </>
    );
  return (
    <>
      <rect
        width={width}
        height={height}
        style={{ fill: isAbandoned(facts) ? SCENERY.night : SCENERY.sky }}
      />
      <rect
        x={left}
        y={top}
        width={width - left}
        height={height - top}
        style={{ fill: SCENERY.wall }}
      />
      {!isStrip && (
        <path d={`M0 ${floor} H${width}`} strokeWidth={6} style={{ stroke: SCENERY.metal }} />
      )}
      {desk > 0 && !facts.tests && (
        <>
          <At x={middle} y={beds}>
            {!checks && (
              <Beds facts={facts} width={width - left - (isStrip ? 12 : 0)} isStrip={isStrip} />
            )}
            {!isStrip && <Arrivals facts={facts} width={width} />}
          </At>
          <At y={desk}>
            {props.deciding !== null && isOffered("Serializable") ? (
              <LevelChoices width={width} height={height - desk} />
            ) : (
              <Schedule facts={facts} width={width} height={height - desk} />
            )}
          </At>
        </>
      )}
      {!isRuling && !isQuiet && (
        <Chip
          x={middle}
          y={floor}
          text={text}
          hue={isBad ? "bad" : isWon ? "good" : "gray"}
          look={isBad || isWon ? "solid" : "soft"}
          size={width < 500 ? 13 : 16}
        />
      )}
      {reason && !isRuling && (
        <Chip x={middle} y={floor} text={reason} hue="blue" look="solid" size={13} />
      )}
      {checks && (
        <At x={isStrip ? middle : 67} y={isStrip ? 76 : 111}>
          <CommitCheck checks={checks} isSmall={!isStrip} />
        </At>
      )}
      <Room {...props} {...(isStrip && ROOM)} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [720, 190],
    [370, 330],
    [360, 170],
  ],
  describe: ({ facts }) =>
    [
      ...(facts.showsLevel ? [`${facts.level}.`] : []),
      ...(facts.tests ?? []).flatMap(({ result }, i) =>
        result ? `Test ${i + 1}: ${result}.` : [],
      ),
      `The database says ${wordsFor(rowsIn(facts)).replace("\n", ", ")}.`,
      ...facts.steps.map(({ by, text }) => `${by}: ${text}.`),
      ...(facts.precede ?? []).map((id) => `${id} comes first.`),
      verdictOf(facts).text,
    ].join(" "),
  Picture,
} satisfies Drawing<Ward>;
