/** A player and the screen that shows their membership list. In the child's story, it's a camper with a paper list. */
import type { Player } from "../../../../protocols/swim/table.ts";
import {
  At,
  Chip,
  Clickable,
  color,
  Crown,
  EDGE,
  Mark,
  Person,
  SCENERY,
  shade,
  SURFACE,
  Text,
  Timer,
  tint,
  useEnvironment,
  type Hue,
  type Mood,
} from "../../kit/index.ts";

/** The fee for rejoining, in dollars. */
const FEE = 20;

/** The colors of an initial on a membership list. */
const CELLS = {
  alive: { fill: tint("good", 0.25), ink: shade("good") },
  suspect: { fill: tint("warning", 0.55), ink: color("ink") },
  confirm: { fill: shade("bad"), ink: SURFACE },
};

/** Returns the most serious news on a player's list. */
function headlineOf({ list, awaits, incarnation: own }: Player): { text: string; hue: Hue } | null {
  const out = list.filter(({ status }) => status === "confirm");
  const suspects = list.filter(({ status }) => status === "suspect");
  const refuted = list.findLast(({ incarnation }) => incarnation > 0);
  if (out.length > 0)
    return {
      text: out.length > 1 ? `${out.length} are out` : `${out[0]!.member} is out`,
      hue: "bad",
    };
  if (suspects.length > 1) return { text: `${suspects.length} suspects`, hue: "warning" };
  if (suspects[0])
    return { text: `${suspects[0].member}? #${suspects[0].incarnation}`, hue: "warning" };
  if (own > 0) return { text: `I’m alive #${own}`, hue: "good" };
  if (refuted) return { text: `${refuted.member} ✓ #${refuted.incarnation}`, hue: "good" };
  return awaits === null ? null : { text: "no ack", hue: "warning" };
}

function moodOf({ player: { status, awaits }, isAccused, isUpset }: SeatProps): Mood {
  if (status === "crashed") return "asleep";
  if (isUpset) return "sad";
  return status === "paused" || awaits !== null || isAccused ? "worried" : "happy";
}

interface SeatProps {
  readonly player: Player;
  /** Stacks the player above the screen, for a phone. */
  readonly isNarrow: boolean;
  /** Hides everything that another member can't know. */
  readonly isHidden: boolean;
  readonly isHost: boolean;
  /** Whether the latest news came from the player's own countdown instead of a message. */
  readonly hasTimedOut: boolean;
  /** Whether anyone suspects the player, or has declared them failed. */
  readonly isAccused: boolean;
  /** Whether the player just had to pay to rejoin. */
  readonly isUpset: boolean;
  readonly time: number;
  readonly timeout: number;
}

/** Draws the list as two rows of initials, with a line of news under them. */
function Screen({ player, isNarrow, isHidden, time, timeout }: SeatProps) {
  const { nameOf, isForChild } = useEnvironment();
  const [width, cell] = isNarrow ? [86, 16] : [98, 22];
  const height = 2 * cell + (isNarrow ? 24 : 32);
  const columns = Math.max(2, Math.ceil(player.list.length / 2));
  const pitch = (width - 8) / columns;
  const headline = headlineOf(player);
  const due = Math.min(...player.list.map((listing) => listing.due ?? Infinity));
  const isBlank = isHidden || player.status === "crashed";
  return (
    <g>
      {!isForChild && !isNarrow && (
        <path d={`M-8 ${height} h16 l3 7 h12 v4 h-46 v-4 h12 Z`} style={{ fill: EDGE }} />
      )}
      <rect
        x={-width / 2}
        width={width}
        height={height}
        rx={isForChild ? 2 : 7}
        strokeWidth={isForChild ? 1.5 : 3}
        style={{ fill: isBlank ? SCENERY.metal : SURFACE, stroke: EDGE }}
      />
      {isHidden && <Text y={height / 2} text="?" size={26} />}
      {isBlank && !isHidden && (
        <g>
          <Mark kind="cross" y={0.36 * height} size={24} />
          <Text y={height - 13} text="crashed" size={13} />
        </g>
      )}
      {!isBlank &&
        player.list.map(({ member, status }, i) => (
          <At
            key={member}
            x={pitch * ((i % columns) - (columns - 1) / 2)}
            y={5 + cell * (Math.floor(i / columns) + 0.5)}
          >
            <rect
              x={1 - pitch / 2}
              y={0.5 - cell / 2}
              width={pitch - 2}
              height={cell - 1}
              rx={4}
              style={{ fill: CELLS[status].fill }}
            />
            <Text text={nameOf(member).slice(0, 1)} size={13} fill={CELLS[status].ink} />
          </At>
        ))}
      {!isBlank && headline && <Text y={height - (isNarrow ? 10 : 14)} size={13} {...headline} />}
      {!isBlank && due < Infinity && (
        <Timer x={width / 2 - 9} y={-13} size={isNarrow ? 18 : 24} left={(due - time) / timeout} />
      )}
    </g>
  );
}

/** Draws a seat, centered on the origin. It's 176 × 112, or 90 × 100 if it's narrow. */
export function Seat(props: SeatProps) {
  const { player, isNarrow, isHidden } = props;
  const { isForChild, you } = useEnvironment();
  const { id, incarnation, rejoins } = player;
  const isFrozen = player.status === "paused" && !isHidden;
  const name = `${you === id ? "You" : id}${incarnation > 0 && !isHidden ? ` #${incarnation}` : ""}`;
  const note = isHidden
    ? null
    : isFrozen
      ? "frozen"
      : rejoins > 0 && !isForChild
        ? `−$${FEE * rejoins}`
        : props.hasTimedOut
          ? "time’s up"
          : null;
  const [width, height] = isNarrow ? [90, 100] : [172, 112];
  return (
    <Clickable
      subject={{ type: "node", id }}
      x={-width / 2}
      y={-height / 2}
      width={width}
      height={height}
    >
      <At x={isNarrow ? -28 : -51} y={isNarrow ? -27 : 0} scale={isNarrow ? 0.52 : 1}>
        {isForChild ? (
          <path
            d="M-38 36 L0 -56 L38 36 Z"
            strokeWidth={2}
            style={{ fill: tint("orange", 0.45), stroke: EDGE }}
          />
        ) : (
          <rect x={-27} y={-22} width={54} height={58} rx={14} style={{ fill: SCENERY.metal }} />
        )}
        <Person id={id} size={70} mood={isHidden ? "neutral" : moodOf(props)} />
        {isFrozen && !isForChild && (
          <g strokeWidth={2.5} style={{ stroke: color("cyan") }}>
            <rect
              x={-32}
              y={-40}
              width={64}
              height={76}
              rx={9}
              fillOpacity={0.6}
              style={{ fill: SCENERY.water }}
            />
            <path d="M-24 -18 l14 -14 M-24 -6 l7 -7 M12 26 l12 -12" style={{ stroke: SURFACE }} />
          </g>
        )}
        {props.isHost && <Crown y={-42} size={38} />}
      </At>
      <Chip
        x={isNarrow ? 12 : -51}
        y={isNarrow ? -22 : 44}
        text={name}
        hue={you === id ? "blue" : "gray"}
        look={you === id ? "solid" : "soft"}
        size={13}
      />
      <At x={isNarrow ? 0 : 35} y={isNarrow ? -8 : -32}>
        <Screen {...props} />
      </At>
      {note && (
        <Chip
          x={isNarrow ? 8 : 18}
          y={isNarrow ? -44 : -46}
          text={note}
          hue={isFrozen ? "cyan" : rejoins > 0 && !isForChild ? "bad" : "warning"}
          look="solid"
          size={13}
        />
      )}
    </Clickable>
  );
}
