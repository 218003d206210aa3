import type { ReactNode } from "react";
import type { Board, Countdown } from "../../../../protocols/chain-replication/airport.ts";
import {
  At,
  Chip,
  Clickable,
  EDGE,
  Emblem,
  Explained,
  Head,
  Mark,
  SCENERY,
  shade,
  SURFACE,
  Text,
  Timer,
  tint,
  useEnvironment,
} from "../../kit/index.ts";
import { hueOfGate } from "./gate-color.ts";
import type { stalenessOf } from "./staleness.ts";

interface DisplayProps {
  readonly board: Board;
  readonly width: number;
  readonly height: number;
  readonly isCraq: boolean;
  /** Whether the row has so many boards that a version number would cover the gate. */
  readonly isCrowded: boolean;
  /** Whether the learner plays another server, and so can't see this one's data. */
  readonly isHidden: boolean;
  /** An uncommitted gate that this server gave Bob. */
  readonly leaked?: string | undefined;
  readonly staleness?: ReturnType<typeof stalenessOf>;
  /** Takes the place of an empty Sent list. */
  readonly children?: ReactNode;
}

/** The labels of a server that still believes it has a position in the chain. */
const FORMER_ROLES: Readonly<Record<string, string>> = {
  head: "old head",
  middle: "removed",
  tail: "old tail",
  "both ends": "removed",
};

/** Draws a server as a departure board, with its committed gate above its Sent list. The origin is its top center. */
export function Display({
  board,
  width,
  height,
  isCraq,
  isCrowded,
  isHidden,
  leaked,
  staleness,
  children,
}: DisplayProps) {
  const { isForChild, you, isPlanning } = useEnvironment();
  const { id, isDown, isReplaced, committed, sent } = board;
  const role = (isReplaced && FORMER_ROLES[board.role]) || board.role;
  const [left, header, tray] = [-width / 2, height > 110 ? 28 : 20, height > 110 ? 36 : 24];
  const screen = height - header - tray;
  const isWide = width > 110;
  // A narrow heading has to leave room for the plan's sticker.
  const longestRole = isPlanning ? 4 : 8;
  const hasVersions = isCraq && !isForChild;
  const hue =
    isDown || isReplaced || role === "removed"
      ? "gray"
      : role === "head"
        ? "orange"
        : role === "middle"
          ? "blue"
          : "purple";
  const hasNotice = Boolean(children) && sent.length === 0;
  // When the writes fill the tray, the “dirty” badge moves to the top of the board.
  const isTrayFull = sent.length >= (isWide ? 2 : 1);
  const name = you === id ? "You" : id;
  const screenHue =
    staleness === "served"
      ? "bad"
      : isForChild || isHidden || isDown || staleness || !committed
        ? null
        : hueOfGate(committed.gate);
  return (
    <Clickable
      subject={{ type: "node", id }}
      x={left - 6}
      y={-6}
      width={width + 12}
      height={height + 12}
    >
      <g strokeWidth={2} style={{ stroke: EDGE }}>
        <rect x={left} width={width} height={height} rx={8} style={{ fill: tint(hue, 0.35) }} />
        <rect
          x={left + 5}
          y={header}
          width={width - 10}
          height={screen}
          rx={4}
          style={{
            fill: screenHue ? shade(screenHue) : isDown ? SCENERY.stone : SCENERY.paper,
          }}
        />
      </g>
      <Text
        y={header / 2 + 1}
        text={
          isWide || (width > 85 && role.length <= longestRole && !isForChild)
            ? `${name} · ${role}`
            : name
        }
        size={isWide && (width > 140 || role.length < 8) ? 15 : 13}
      />
      {isForChild && (
        <Head
          id={id}
          x={left + (isWide ? 6 : 13)}
          y={isWide ? header + 6 : 13}
          size={isWide ? 42 : 26}
        />
      )}
      <Text
        x={hasVersions && !isWide && !isCrowded && !isHidden ? 11 : 0}
        y={header + screen / 2}
        text={isHidden ? "?" : (committed?.gate ?? "–")}
        size={0.72 * screen}
        weight={800}
        fill={screenHue ? SURFACE : staleness ? shade("gray") : "var(--ink)"}
      />
      {staleness && width > 140 && !hasVersions && (
        <Text
          x={-left - 28}
          y={header + 12}
          text={isForChild ? "old" : "stale"}
          size={13}
          fill={screenHue ? SURFACE : shade("gray")}
        />
      )}
      {!isHidden && hasVersions && committed && !isCrowded && (
        <Explained as="Version: the write’s number, counting from the first">
          <Chip
            x={left + (isWide ? 22 : 20)}
            y={header + 15}
            text={`v${committed.seq}`}
            size={13}
          />
        </Explained>
      )}
      {!isHidden && hasNotice && (
        <At x={left + (isWide ? 24 : 2)} y={height - tray / 2 + 1}>
          {children}
        </At>
      )}
      {!isHidden && !hasNotice && (
        <At y={height - tray / 2}>
          {hasVersions && (
            <Explained
              as={
                sent.length > 0
                  ? "Dirty: holds a write that has no ack yet"
                  : "Clean: holds only acknowledged writes"
              }
            >
              <Chip
                x={left + 5}
                y={isTrayFull ? tray / 2 - height - 10 : 0}
                anchor="start"
                text={sent.length > 0 ? "dirty" : "clean"}
                hue={sent.length > 0 ? "orange" : "good"}
                look="solid"
                size={width > 140 ? 16 : 13}
              />
            </Explained>
          )}
          {!hasVersions && sent.length < 2 && (
            <Text
              x={left + 7}
              anchor="start"
              size={13}
              text={
                isForChild
                  ? isWide && sent.length > 0
                    ? "in pencil"
                    : ""
                  : isWide
                    ? sent.length > 0
                      ? "Sent list"
                      : "Sent list: empty"
                    : width > 80 && sent.length > 0
                      ? "Sent"
                      : ""
              }
            />
          )}
          {sent.map(({ seq, gate }, i) => (
            <Explained
              key={seq}
              as={
                gate !== leaked &&
                !hasVersions &&
                "Sent list entry: a write that’s stored here but isn’t on the board yet"
              }
              forChild={gate !== leaked && "Pencil: a new gate that isn’t for sure yet"}
            >
              <Chip
                x={-left - 5 - (sent.length - 1 - i) * Math.min(66, 0.47 * width)}
                anchor="end"
                text={
                  hasVersions && (isWide || (sent.length < 2 && width > 60))
                    ? `v${seq}: ${gate}`
                    : gate
                }
                width={0.36 * width}
                hue={gate === leaked ? "bad" : hueOfGate(gate)}
                look={gate === leaked ? "solid" : "open"}
                size={isWide && tray > 30 ? (hasVersions ? 15 : 19) : 13}
              />
            </Explained>
          ))}
        </At>
      )}
      {isDown &&
        (isForChild ? (
          <Emblem name="zzz" x={-left - 12} size={30} />
        ) : (
          <Mark
            kind="cross"
            x={-left - (isWide ? 2 : 8)}
            y={isWide ? -4 : -7}
            size={isWide ? 26 : 22}
          />
        ))}
    </Clickable>
  );
}

interface StopwatchProps {
  readonly countdown: Countdown;
  /** The simulated µs since the countdown was read. */
  readonly elapsed: number;
  readonly label: string;
  readonly over: string;
  readonly size: number;
}

/** Draws a countdown as its own node sees it, with the words to the right of the origin. */
export function Stopwatch({ countdown, elapsed, label, over, size }: StopwatchProps) {
  const { isForChild } = useEnvironment();
  const left = countdown.left - elapsed * countdown.rate;
  const seconds = isForChild ? `${Math.ceil(left / 1e6)}…` : `${(left / 1e6).toFixed(1)} s`;
  return (
    <>
      <Timer left={left / countdown.span} size={size} />
      <Chip
        x={size / 2 + 3}
        anchor="start"
        text={left > 0 ? `${label} ${seconds}` : over}
        hue={left > 0 ? "orange" : "gray"}
        size={13}
      />
    </>
  );
}
