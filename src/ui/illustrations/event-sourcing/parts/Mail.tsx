/** The path of a saved event: the outbox, the queue, and the projection's board. */
import type { Entry, Letter, Pipeline } from "../../../../protocols/event-sourcing/branch.ts";
import {
  At,
  Bubble,
  Chip,
  Clickable,
  color,
  EDGE,
  Emblem,
  Envelope,
  Explained,
  FAINT,
  Mark,
  SCENERY,
  shade,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  WHITE,
} from "../../kit/index.ts";
import { Countdown } from "./Countdown.tsx";
import { hueOfAmount, money, signed, type Area } from "./money.ts";

interface TrayProps extends Area {
  readonly events: readonly Entry[];
  /** The number of events, to show instead of the first one. */
  readonly count?: number | undefined;
}

/** Draws the outbox as a tray, from its top left corner. */
export function Tray({ events, count, width, height }: TrayProps) {
  const [first] = events;
  const isWide = width > 180;
  const more = events.length > 1 ? "…" : "";
  return (
    <>
      <path
        d={`M0 0 H${width} l-7 ${height} H7 Z`}
        strokeWidth={2}
        style={{ fill: SCENERY.metal, stroke: EDGE }}
      />
      <Text
        x={isWide ? 22 : 10}
        y={height / 2}
        text="Outbox"
        anchor="start"
        size={isWide ? 16 : 13}
      />
      {first && (
        <Chip
          x={width - (isWide ? 22 : 10)}
          y={height / 2}
          anchor="end"
          look="solid"
          hue={hueOfAmount(first.amount)}
          size={isWide ? 16 : 13}
          text={
            count
              ? `${count}${isWide ? " waiting" : ""}`
              : `v${first.version}${isWide ? `: ${signed(first.amount)}` : ""}${more}`
          }
        />
      )}
      {!first && isWide && (
        <Text x={width - 24} y={height / 2} text="empty" anchor="end" weight={500} />
      )}
    </>
  );
}

/** Draws the annex that houses the relay, in the store's color because they share a server. */
export function Garage({ isDown = false, ...area }: Area & { readonly isDown?: boolean }) {
  const hue = isDown ? "gray" : "brown";
  return (
    <rect {...area} rx={4} strokeWidth={3} style={{ fill: tint(hue, 0.3), stroke: shade(hue) }} />
  );
}

/** Draws the relay as a mail truck, from its bottom left corner. */
export function Truck({ isDown = false }: { readonly isDown?: boolean }) {
  return (
    <Explained as="Relay: runs on the store’s server and publishes its events">
      <g strokeWidth={2} style={{ stroke: EDGE }}>
        <path
          d="M76 -32 h14 l10 13 v12 H76 Z"
          style={{ fill: tint(isDown ? "gray" : "blue", 0.5) }}
        />
        <path d="M81 -27 h7 l6 8 H81 Z" strokeWidth={1} style={{ fill: SURFACE }} />
        <rect
          y={-40}
          width={76}
          height={33}
          rx={4}
          style={{ fill: isDown ? SCENERY.stone : `light-dark(${SCENERY.sun}, ${SCENERY.wood})` }}
        />
        {[16, 84].map((x) => (
          <circle key={x} cx={x} cy={-5} r={6} strokeWidth={4} style={{ fill: SCENERY.metal }} />
        ))}
        <g style={{ stroke: "none" }}>
          <Text x={38} y={-25} text="Relay" />
        </g>
      </g>
    </Explained>
  );
}

function Slip({
  letter: { version, amount, state, isFalse },
  width,
  height,
}: Area & { readonly letter: Letter }) {
  const hue =
    state === "missing" || isFalse
      ? "bad"
      : state === "repeat" || state === "skipped" || state === "late"
        ? "warning"
        : hueOfAmount(amount);
  const size = width > 50 ? 17 : 13;
  const note = {
    missing: width > 50 ? "missing" : "gap",
    repeat: "again",
    skipped: width > 50 ? "skipped" : "skip",
    late: "late",
    read: null,
    unread: null,
  }[state];
  return (
    <>
      <path
        d={`M${-width / 2} 0 V${-height} h${width - 9} l9 9 V0 Z`}
        strokeWidth={1.8}
        strokeDasharray={state === "missing" ? "5 4" : undefined}
        style={{
          fill: state === "missing" ? SURFACE : tint(hue, state === "read" ? 0.1 : 0.3),
          stroke: color(hue),
        }}
      />
      <Text y={-0.7 * height} text={`v${version}`} size={size} weight={800} />
      <Text
        y={-0.28 * height}
        text={note ?? signed(amount)}
        size={state === "skipped" || state === "missing" ? 13 : size}
        hue={hue}
      />
      {isFalse && width > 50 && (
        <Chip y={-height - 21} text="not in log" hue="bad" look="solid" size={13} />
      )}
      {state === "read" && (
        <Explained
          as="Applied: the projection has counted this event"
          forChild="Check mark: Grandpa has read this note"
        >
          <Mark kind="check" x={3 - width / 2} y={-height} size={size} />
        </Explained>
      )}
    </>
  );
}

interface PipelineProps extends Area {
  readonly pipeline: Pipeline;
}

const PILE_ROWS = 5;

/** Draws the queue as a belt of slips, from its top left corner. A long backlog is a pile of envelopes instead. */
export function Belt({
  pipeline: { queue, letters, backlog },
  width,
  height,
  isUnseen,
  note,
  slots = 5,
}: PipelineProps & {
  readonly isUnseen: boolean;
  readonly slots?: number;
  readonly note?: string | undefined;
}) {
  const isDown = useEnvironment().nodeOf(queue)?.status === "crashed";
  const [pitch, floor] = [(width - 12) / slots, height - 22];
  const isPile = backlog > 5;
  const perRow = 14;
  return (
    <Clickable
      subject={{ type: "node", id: queue }}
      x={-3}
      y={-3}
      width={width + 6}
      height={height + 6}
    >
      <rect
        width={width}
        height={height - 4}
        rx={10}
        strokeWidth={1.5}
        style={{ fill: isDown ? SCENERY.stone : SURFACE, stroke: FAINT }}
      />
      <rect
        y={floor}
        width={width}
        height={22}
        rx={11}
        strokeWidth={2}
        style={{ fill: SCENERY.metal, stroke: EDGE }}
      />
      {slots > 2 &&
        [11, width - 11].map((x) => (
          <circle key={x} cx={x} cy={floor + 11} r={6} style={{ fill: EDGE }} />
        ))}
      <Text
        x={width / 2}
        y={floor + 11}
        text={isPile ? `${queue}: ${backlog} waiting` : note ? `${queue}: ${note}` : queue}
        size={width > 300 ? 15 : 13}
      />
      {isUnseen && <Mark kind="unknown" x={width / 2} y={floor / 2} size={34} />}
      {!isUnseen &&
        !isPile &&
        letters.slice(-slots).map((letter, i) => (
          <At
            key={`${letter.version} ${(letter.state === "repeat" || letter.state === "skipped") && i}`}
            x={6 + pitch * (i + 0.5)}
            y={floor - 2}
          >
            <Slip
              letter={letter}
              width={pitch - (pitch > 50 ? 12 : 3)}
              height={Math.min(62, floor - 14)}
            />
          </At>
        ))}
      {isPile &&
        Array.from({ length: Math.min(backlog, perRow * PILE_ROWS) }, (_, i) => (
          <At
            key={i}
            x={((i % perRow) + 1) * (width / (perRow + 1))}
            y={floor - (Math.floor(i / perRow) + 0.6) * (floor / (PILE_ROWS + 0.4))}
            rotate={((i * 37) % 21) - 10}
          >
            <Envelope hue="orange" size={Math.min(26, width / perRow)} />
          </At>
        ))}
      {isDown && <Mark kind="cross" x={width - 6} y={4} />}
    </Clickable>
  );
}

/**
 * Draws the projection as a board with one number on it. `sum` is what the log adds up to. The projection
 * can't know that, so with a `noteShift`, it goes in a note above the board.
 */
export function Board({
  pipeline: { view, balance, version, verdict: actual, letters },
  isUnseen = false,
  isStuck = false,
  sum,
  time,
  noteShift,
  width,
  height,
}: PipelineProps & {
  readonly sum: number;
  readonly time: number;
  readonly isUnseen?: boolean;
  /** Whether the projection is waiting for an event that no one will publish. */
  readonly isStuck?: boolean;
  readonly noteShift?: number | undefined;
}) {
  const { nodeOf, isForChild, isLab } = useEnvironment();
  const isDown = nodeOf(view)?.status === "crashed";
  const isWide = width > 150;
  const verdict = isUnseen ? "right" : isStuck ? "stuck" : actual;
  const progress = isUnseen ? "up to ?" : version === 0 ? "empty" : `up to v${version}`;
  const hue = ({ right: "good", behind: "warning", stuck: "bad", wrong: "bad" } as const)[verdict];
  // A projection that is behind or wrong can have the right balance by chance.
  const truth =
    verdict === "right" || balance === sum
      ? progress
      : `log${isWide ? " says" : ":"} ${money(sum)}`;
  const last = letters.at(-1);
  const summary = isWide && verdict !== "right" ? `${verdict}: ${truth}` : truth;
  // A projection can agree with the log and still show a debt that the bank should have refused.
  const isOverdrawn = !isUnseen && verdict === "right" && balance < 0;
  const status = isOverdrawn
    ? isForChild
      ? "too low!"
      : "overdrawn"
    : noteShift === undefined
      ? summary
      : progress;
  const slate = isDown
    ? "gray"
    : hue === "bad" || isOverdrawn
      ? "bad"
      : isForChild
        ? "green"
        : "ink";
  return (
    <Clickable
      subject={{ type: "node", id: view }}
      x={-3}
      y={-3}
      width={width + 6}
      height={height + 6}
    >
      <rect
        width={width}
        height={height}
        rx={8}
        strokeWidth={2}
        style={
          verdict === "right"
            ? { fill: SCENERY.wood, stroke: EDGE }
            : { fill: tint(hue, 0.35), stroke: color(hue) }
        }
      />
      <rect
        x={6}
        y={22}
        width={width - 12}
        height={height - 28}
        rx={4}
        style={{
          fill: `light-dark(${shade(slate)}, ${tint(slate, slate === "ink" ? 0 : 0.3)})`,
        }}
      />
      <Text x={width / 2} y={12} text={view} size={isWide ? 15 : 13} />
      <Text
        x={width / 2}
        y={height / 2 - (isWide ? 7 : 3)}
        text={isUnseen ? "?" : money(balance)}
        size={Math.min(0.4 * height, 0.3 * width) - 4}
        weight={800}
        fill={WHITE}
      />
      <Explained
        as={
          !isOverdrawn &&
          (noteShift !== undefined || verdict === "right") &&
          "Projection’s version: the last event that it applied"
        }
      >
        <Chip
          x={width / 2}
          y={height - (isWide ? 20 : 17)}
          text={status}
          hue={isOverdrawn ? "bad" : noteShift === undefined && !isUnseen ? hue : "gray"}
          size={13}
        />
      </Explained>
      {!isUnseen && !isLab && (
        <Countdown
          id={view}
          label="work"
          time={time}
          x={width - (isWide ? 26 : 14)}
          y={height / 2 - 4}
          size={isWide ? 26 : 14}
        />
      )}
      {noteShift !== undefined && verdict !== "right" && (
        <Chip
          x={width / 2 + noteShift}
          y={-17}
          text={balance === sum ? verdict : summary}
          hue={hue}
          look="solid"
        />
      )}
      {noteShift !== undefined &&
        verdict === "right" &&
        !isDown &&
        !isUnseen &&
        last?.state === "skipped" && (
          <Bubble
            x={width - 24}
            y={-2}
            shift={56}
            text={`I already did v${last.version}. Skip!`}
            hue="good"
            size={16}
          />
        )}
      {isForChild && (isWide || !isLab) && (
        <Emblem
          name={isDown ? "sleeping-face" : "old-man-medium-light"}
          x={isWide ? 27 : width - 22}
          y={isWide ? height / 2 - 7 : -18}
          size={36}
        />
      )}
      {isDown && <Mark kind="cross" x={width - 4} y={4} />}
    </Clickable>
  );
}
