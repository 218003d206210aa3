/** A player and the screen that shows their membership list. In the child's story, it's a camper with a paper list. */
import type { Listing, Player } from "../../../../protocols/swim/table.ts";
import {
  At,
  Chip,
  Clickable,
  color,
  Crown,
  EDGE,
  Explained,
  Head,
  Mark,
  Person,
  SCENERY,
  SURFACE,
  Text,
  Timer,
  tint,
  useEnvironment,
  type Hue,
  type Mood,
} from "../../kit/index.ts";
import { Mustache } from "./Mustache.tsx";
import { Duck } from "./Pool.tsx";

/** The fee for rejoining, in dollars. */
export const FEE = 20;

/** The colors of a dot on a membership list. */
const DOTS = { alive: tint("good", 0.7), suspect: color("warning"), confirm: color("bad") };

interface Headline {
  readonly about: readonly string[];
  readonly text: string;
  readonly hue: Hue;
  /** Whether the member's failed entry is shown next to its new one. */
  readonly isNew?: boolean;
}

/** Returns the player's host if the picture is about hosts, or else the most serious news on their list. */
function headlineOf(
  { player: { id, list, awaits }, hasNumbers, host }: SeatProps,
  isForChild: boolean,
  hasWords: boolean,
): Headline | null {
  if (host)
    return {
      about: [host],
      text: `Host: ${host}`,
      hue: host === list[0]?.member ? "blue" : "purple",
    };
  const out = list.filter(({ status }) => status === "confirm");
  const suspects = list.filter(({ status }) => status === "suspect");
  const rejoined = list.filter(({ isNew }) => isNew);
  const refuted = list.findLast(({ incarnation }) => incarnation > 0);
  const about = (listings: readonly Listing[]) => listings.slice(0, 4).map(({ member }) => member);
  if (out[0])
    return {
      about: about(out),
      text: out[1] ? `${out.length} are out` : `${out[0].member} is out`,
      hue: "bad",
    };
  if (suspects[1])
    return { about: about(suspects), text: `${suspects.length} suspects`, hue: "warning" };
  if (suspects[0]) {
    const { member, incarnation } = suspects[0];
    const label = hasWords ? "suspect" : `${member}?`;
    return {
      about: [member],
      text: hasNumbers ? `${label} #${incarnation}` : label,
      hue: "warning",
    };
  }
  if (refuted) {
    const { member, incarnation } = refuted;
    return {
      about: [member],
      text: `${member === id ? "I’m alive" : hasWords ? "alive" : `${member} ✓`} #${incarnation}`,
      hue: "good",
    };
  }
  if (awaits !== null) return { about: [awaits], text: "no ack", hue: "blue" };
  if (rejoined.length !== 1) return null;
  const { member } = rejoined[0]!;
  if (isForChild) return { about: [member], text: `${member} is back`, hue: "good" };
  return { about: [member, member], text: `new ${member}`, hue: "good", isNew: true };
}

function moodOf({
  player: { id, status, awaits, list },
  host,
  isAccused,
  isUpset,
}: SeatProps): Mood {
  if (status === "crashed") return "asleep";
  if (isUpset) return "sad";
  if (host) return host === id ? "happy" : "neutral";
  const missing = list.filter((one) => one.status !== "alive").length;
  if (status === "paused" || isAccused || missing > 1) return "worried";
  if (missing > 0) return "waiting";
  return awaits === null ? "happy" : "worried";
}

interface SeatProps {
  readonly player: Player;
  /** Stacks the player above the screen, for a phone. */
  readonly isNarrow: boolean;
  /** The host that the player follows, if the picture is about hosts. */
  readonly host?: string | undefined;
  /** Whether the lesson has introduced incarnation numbers. */
  readonly hasNumbers: boolean;
  /** Whether the latest news came from the player's own countdown instead of a message. */
  readonly hasTimedOut: boolean;
  /** Whether anyone suspects the player, or has declared them failed. */
  readonly isAccused?: boolean;
  /** Whether the player just had to pay to rejoin. */
  readonly isUpset: boolean;
  readonly time: number;
  readonly timeout: number;
}

/** Draws the faces of the members that the list has news about. In the lab, a row of dots shows the whole list. */
function Screen(props: SeatProps) {
  const { player, isNarrow, time, timeout } = props;
  const { isForChild, isLab } = useEnvironment();
  const [width, cell] = isNarrow ? [86, 16] : [98, 22];
  const height = 2 * cell + (isNarrow ? 24 : 32);
  const pitch = (width - 10) / Math.max(6, player.list.length);
  // A story is about one player, whose face is enough, so the screen has room to spell out the status.
  const headline = headlineOf(props, isForChild, !isForChild && !isLab);
  const isAboutSeveral = (headline?.about.length ?? 0) > 1 && headline?.isNew !== true;
  // Several faces would be too small to recognize, so a story lists their names instead.
  const hasNames = isAboutSeveral && !isLab;
  const middle = (isNarrow ? 25 : 35) - (isLab ? 0 : 5);
  const due = Math.min(...player.list.map((listing) => listing.due ?? Infinity));
  const face = Math.min(
    isNarrow ? 21 : 34,
    (width - (isNarrow && due < Infinity ? 46 : 14)) / (headline?.about.length ?? 1),
  );
  const isBlank = player.status === "crashed";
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
        style={{
          fill: isBlank ? SCENERY.metal : headline ? tint(headline.hue, 0.2) : SURFACE,
          stroke: EDGE,
        }}
      />
      {isBlank && (
        <g>
          <Mark kind="cross" y={0.36 * height} size={24} />
          <Text y={height - 13} text="crashed" size={13} />
        </g>
      )}
      {!isBlank && (
        <g>
          {isLab && (
            <Explained
              as="Membership list: one dot per player, from A to Z, green if believed alive"
              forChild="List: one dot for each friend, and green means awake"
            >
              {player.list.map(({ member, status }, i) => (
                <circle
                  key={member}
                  cx={pitch * (i - (player.list.length - 1) / 2)}
                  cy={isNarrow ? 8 : 10}
                  r={isNarrow ? 3 : 4}
                  style={{ fill: DOTS[status] }}
                />
              ))}
            </Explained>
          )}
          {headline?.about.map((member, i, { length }) => {
            const isOut = headline.hue === "bad" || (headline.isNew === true && i === 0);
            if (hasNames)
              return (
                <Text
                  key={i}
                  x={isNarrow ? 31 * (i % 2) - (due < Infinity ? 25 : 16) : 42 * (i % 2) - 21}
                  y={(isNarrow ? 15 : 20) * (Math.floor(i / 2) + (length > 2 ? 0.9 : 1.4))}
                  text={member}
                  size={isNarrow ? 13 : 16}
                  isStruck={isOut}
                />
              );
            const isNew =
              member === player.id
                ? player.rejoins > 0
                : player.list.some((one) => one.member === member && one.isNew);
            return (
              <At key={i} x={(face + (length > 2 ? 1 : 6)) * (i - (length - 1) / 2)} y={middle}>
                <At opacity={isOut ? 0.55 : 1}>
                  <Head
                    id={member}
                    size={face}
                    mood={
                      isOut
                        ? "asleep"
                        : headline.hue === "good"
                          ? "happy"
                          : props.host
                            ? "neutral"
                            : "waiting"
                    }
                  />
                </At>
                {isNew && !isOut && <Mustache y={0.2 * face} scale={face / 46} />}
                {isOut && <Mark kind="cross" x={0.3 * face} y={0.25 * face} size={0.5 * face} />}
              </At>
            );
          })}
          {!headline && (
            <path
              d={`M-9 ${middle} l6 6 l12 -13`}
              strokeWidth={4}
              style={{ fill: "none", stroke: DOTS.alive }}
            />
          )}
          <Explained
            as={
              headline?.hue === "warning" &&
              (isLab
                ? "Question mark: this member is suspected, and # is its incarnation number"
                : !props.hasNumbers && "Suspect: a member that may have crashed, but isn’t out yet")
            }
            forChild={headline?.hue === "warning" && "Maybe: this friend might be asleep"}
          >
            <Text
              y={height - (isNarrow ? 10 : 13)}
              size={13}
              text={headline?.text ?? "all alive"}
              hue={headline?.hue ?? "gray"}
              weight={headline ? 680 : 500}
            />
          </Explained>
        </g>
      )}
      {!isBlank && due < Infinity && (
        <Explained
          as="Suspicion timeout: time left for the suspect to object"
          forChild="Stopwatch: time left for a quiet friend to speak up"
        >
          <Timer
            x={width / 2 - (isNarrow ? 13 : 9)}
            y={isNarrow ? 27 : -13}
            size={isNarrow ? 18 : 24}
            left={(due - time) / timeout}
          />
        </Explained>
      )}
    </g>
  );
}

/** Draws a seat, centered on the origin. It's 176 × 112, or 90 × 100 if it's narrow. */
export function Seat(props: SeatProps) {
  const { player, isNarrow } = props;
  const { isForChild } = useEnvironment();
  const { id, incarnation, rejoins } = player;
  const isFrozen = player.status === "paused";
  const name = `${id}${incarnation > 0 ? ` #${incarnation}` : ""}`;
  const note = isFrozen
    ? "frozen"
    : rejoins > 0 && !isForChild
      ? `−$${FEE * rejoins}`
      : props.hasTimedOut
        ? isNarrow
          ? "ding!"
          : "time’s up"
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
        <Person id={id} size={70} mood={moodOf(props)} />
        {rejoins > 0 && <Mustache y={-7} scale={1} />}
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
        {props.host === id && (
          <Explained as="Host: the player who keeps score for a game">
            <Crown y={-42} size={38} />
          </Explained>
        )}
      </At>
      <Explained
        as={incarnation > 0 && "Incarnation number: a counter that only this member can raise"}
        forChild={incarnation > 0 && "Number: it tells one “I’m awake!” from the next"}
      >
        <Chip
          x={isNarrow ? 12 : -51}
          y={isNarrow ? -22 : 44}
          text={name}
          size={13}
          {...(incarnation > 0 ? { hue: "good", look: "solid" } : {})}
        />
      </Explained>
      <At x={isNarrow ? 0 : 35} y={isNarrow ? -8 : -32}>
        <Screen {...props} />
      </At>
      {!isNarrow && !isForChild && (
        <At x={46} y={-41} scale={0.62}>
          <Duck status={player.status} />
        </At>
      )}
      {note && (
        <Chip
          x={isNarrow ? 15 : 28}
          anchor={isNarrow ? "middle" : "end"}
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
