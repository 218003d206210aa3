/** One server's track: its train, what the leader knows about it, and the message that is on it. */
import type { Train, Yard } from "../../../../lessons/raft-replication/illustrations.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  Clickable,
  color,
  Explained,
  Handle,
  Mark,
  SCENERY,
  SURFACE,
  useEnvironment,
  type Traveler,
} from "../../kit/index.ts";
import { hasKeptShow, hueOfVote, lacksShow } from "./stakes.ts";
import { Calendar, Car, Covered, Engine, Track, Wreck } from "./Stock.tsx";
import { hueOfMessage, isAboutVotes, isReply, wordFor } from "./traffic.ts";
import { withReason } from "./votes.ts";

export interface Layout {
  readonly isWide: boolean;
  readonly engine: number;
  readonly hasCalendars: boolean;
  /** The room in front of the engine. */
  readonly lead: number;
  /** Whether a chasm already shows which servers are cut off. */
  readonly isSplit: boolean;
  /** Whether the hall where the band arrived takes up the room for messages and labels. */
  readonly hasHall: boolean;
  /** Whether the hub's votes take up the end of its track. */
  readonly hasBallots: boolean;
  /** The distance between two cars, and a car's height. */
  readonly pitch: number;
  readonly car: number;
  /** The first index in view. */
  readonly first: number;
  /** The x coordinate of the end of the tracks. */
  readonly trunk: number;
  /** Returns the x coordinate of the middle of an index's column. */
  xOf(this: void, index: number): number;
}

/** Returns the index at which a train's log ends. */
export const endOf = ({ log, baseIndex }: Train): number => log.at(-1)?.index ?? baseIndex;

/** Returns the x coordinate just behind a train's last car. */
export const tailOf = (train: Train, { xOf, pitch, first }: Layout): number =>
  xOf(Math.max(endOf(train), first - 1)) + pitch / 2;

/** Returns where a train's messages start and stop, which is short of the gap that a consistency check is about. */
export const stopOf = (train: Train, { focus }: Yard, layout: Layout): number =>
  Math.max(tailOf(train, layout), focus === "check" ? layout.xOf(train.nextIndex - 0.5) : 0);

const placeOf = ({ index, term }: NonNullable<Train["after"]>) => `#${index}, term ${term}`;

/** Erasing a booking is a failure only if it was confirmed. */
const hueOfWreck = ({ erased }: Train, { show }: Yard) => (erased === show ? "bad" : "gray");

interface RowProps {
  readonly train: Train;
  readonly yard: Yard;
  readonly layout: Layout;
  readonly message: Traveler | undefined;
  /** The indexes whose copies the leader is counting. */
  readonly counted: readonly number[];
  readonly deciding: string | null;
}

/** Draws a message on its follower's track. Entries roll in as cars if there's room for them. */
function Delivery({ train, yard, layout, message }: RowProps & { message: Traveler }) {
  const { measure, isForChild } = useEnvironment();
  const { isWide, trunk, pitch, car } = layout;
  const [isBack, isCopy] = [isReply(message), message.label.startsWith("copy")];
  const [tail, last, size] = [tailOf(train, layout), train.log.at(-1), isWide ? 14 : 13];
  const cars =
    isWide && isCopy && tail + train.cargo.length * pitch + 120 < trunk ? train.cargo : [];
  const isFull = isWide && !isForChild;
  const label = isBack && message.label.includes("vote") ? wordFor(message) : message.label;
  // A route shows where cars come from and where a reply goes.
  const lines = cars.length > 0 ? [] : [isFull ? label : wordFor(message)];
  if (isFull && !isBack && cars.length === 0) lines.push(`from ${message.from}`);
  if (isFull && yard.focus === "check") {
    if (isCopy && train.after)
      lines.splice(0, 2, `${cars.length > 0 ? "goes" : label} after`, placeOf(train.after));
    if (message.label === "no match" && last && tail + 170 < trunk)
      lines[1] = `I end at ${placeOf(last)}`;
  }
  const asked = message.from === yard.hub && yard.compared;
  if (isFull && asked && tail + 170 < trunk && wordFor(message) === "vote?")
    lines[1] = `${message.from} ends at ${placeOf(asked)}`;
  const length =
    cars.length * pitch + Math.max(0, ...lines.map((line) => measure(line, size))) + 12;
  const far = trunk - length - (isBack && isWide ? 26 : 0);
  const stop = stopOf(train, yard, layout);
  const near = Math.min(far, stop + 26);
  const x = near + (far - near) * (isBack ? message.progress : 1 - message.progress);
  const isVote = isBack && message.to === yard.hub && isAboutVotes(message);
  const hue = isVote
    ? hueOfVote(wordFor(message), train, yard)
    : isBack
      ? message.label === "ok"
        ? "blue"
        : hueOfMessage(message)
      : "ink";
  const reach = isBack ? Math.min(26, trunk - x - length) : Math.min(26, x - stop);
  return (
    <At key={message.id} x={x}>
      {reach > 12 && (
        <Arrow
          from={[isBack ? length : 0, 0]}
          to={[isBack ? length + reach : -reach, 0]}
          hue={hue}
        />
      )}
      {cars.map((entry, i) => (
        <At key={i} x={(i + 0.5) * pitch}>
          <Car entry={entry} width={pitch - 7} height={car} isCommitted={false} conflicts={false} />
        </At>
      ))}
      {lines.length > 0 && (
        <Chip
          x={cars.length * pitch}
          anchor="start"
          text={lines.join("\n")}
          hue={isBack ? hue : "gray"}
          look={isBack ? "solid" : "soft"}
          size={size}
        />
      )}
    </At>
  );
}

/** Draws the message on a track or, without one, the server's vote or the reason for its silence. */
function Signal(props: RowProps) {
  const { train, yard, layout, message, deciding } = props;
  const { isWide, trunk } = layout;
  const place = { x: trunk - 6, anchor: "end", size: isWide ? 14 : 13 } as const;
  const { nodeOf, isForChild, isLab, you } = useEnvironment();
  if (layout.hasHall)
    return (
      train.erased && (
        <At x={trunk - 34}>
          <Wreck text={`${train.erased}\nerased!`} hue={hueOfWreck(train, yard)} size={13} />
        </At>
      )
    );
  if (layout.hasBallots && yard.isElecting && train.id === yard.hub) return null;
  if (nodeOf(train.id)?.status === "paused") return <Chip {...place} text="paused" />;
  const isVoting =
    message !== undefined && message.to === yard.hub && isReply(message) && isAboutVotes(message);
  const vote = isVoting ? wordFor(message) : !message && train.vote;
  const tail = tailOf(train, layout);
  if (vote && isWide && !isForChild && !you && train.role !== "down" && tail + 240 < trunk)
    return (
      <Bubble
        x={tail + 8}
        side="right"
        text={withReason(vote, train, yard)}
        hue={hueOfVote(vote, train, yard)}
        size={15}
      />
    );
  if (message) return <Delivery {...props} message={message} />;
  if (train.role === "down") return <Chip {...place} text="down" />;
  if (deciding !== null) return null;
  if (train.isCutOff && !layout.isSplit)
    return (
      <Chip
        {...place}
        text={isWide ? `cut off from ${yard.hub}` : "cut off"}
        hue="gray"
        look="open"
      />
    );
  if (train.vote)
    return (
      <Chip
        {...place}
        text={train.vote}
        hue={hueOfVote(train.vote, train, yard)}
        size={isWide ? 18 : 13}
      />
    );
  if (train.role === "asking")
    return (
      <Chip
        {...place}
        text={isWide ? (isForChild ? "Pick me!" : "wants votes") : "asks"}
        hue="ink"
        look="solid"
      />
    );
  if (isLab || tail + 66 > trunk) return null;
  const isRoomy = isWide && tail + 190 < trunk;
  const verdict = isRoomy ? ({ x: tail + 24, anchor: "start", size: 17 } as const) : place;
  const gap = isRoomy ? " " : "\n";
  // The leader's tallies need the same room as a verdict.
  const hasVerdict = yard.focus !== "copies";
  if (hasVerdict && yard.ruleOff !== null && train.role === "leader" && lacksShow(train, yard))
    return <Chip {...verdict} text={`no${gap}${yard.show}!`} hue="bad" look="solid" />;
  if (!train.erased)
    return (
      hasVerdict &&
      hasKeptShow(train, yard) && (
        <Chip {...verdict} text={`✓ ${yard.show}${gap}kept`} hue="good" look="solid" />
      )
    );
  const hue = hueOfWreck(train, yard);
  const text = `${train.erased}\nerased!`;
  if (!isWide) return <Chip {...place} text={text} hue={hue} look="solid" />;
  return (
    <At x={Math.min(tail + 70, trunk - 90)}>
      <Wreck text={text} hue={hue} size={13} />
    </At>
  );
}

/** Draws a track. The origin is at its left end, level with the middle of the cars. */
export function Row(props: RowProps) {
  const { train, yard, layout, message, counted, deciding } = props;
  const { isForChild, isLab, you } = useEnvironment();
  const { isWide, engine, lead, pitch, car, first, trunk, xOf } = layout;
  const hub = yard.trains.find(({ id }) => id === yard.hub);
  const leader = hub?.role === "leader" && deciding === null ? hub : undefined;
  // An acknowledgment tells a leader what its follower stores.
  const hasAcknowledged =
    deciding === yard.hub && (message?.label === "ok" || train.matchIndex > 0);
  const isUnknown = deciding !== null && deciding !== train.id && !hasAcknowledged;
  // A request for a vote, or a rejection, tells the learner the term at the end of its sender's log.
  const told = (train.role === "asking" || message?.label === "no match") && train.log.at(-1);
  const covered = told ? (told.index - first) * pitch - 7 : (isWide ? 4 : 2) * pitch;
  const width = pitch - (isWide ? 7 : 3);
  const isLeftBehind = isLab && first > 1 && endOf(train) < first;
  const compacted = train.baseIndex - first + 1;
  const isChecking = yard.focus === "check" && deciding === null;
  const checked =
    isChecking &&
    (train === leader ? yard.trains.find(({ after, role }) => after && role !== "down") : train)
      ?.after;
  const compared =
    yard.compared &&
    yard.hub !== deciding &&
    !train.isCutOff &&
    endOf(train) >= first &&
    train.log.at(-1);
  const rejected = isChecking &&
    message?.label === "no match" &&
    train.nextIndex > first && { index: train.nextIndex - 1 };
  const framed = train.role !== "down" && !isUnknown && (checked || compared || rejected);
  // Old entries turn pale once there are newer ones.
  const hasNews = !isForChild && !you && yard.trains.some((one) => endOf(one) > 2);
  const isBehind =
    leader &&
    train !== leader &&
    train.role !== "down" &&
    train.matchIndex < (leader.log.at(-1)?.index ?? 0);
  return (
    <>
      {train.role === "leader" && (
        <rect
          y={-car / 2 - 6}
          width={trunk}
          height={car + 12}
          opacity={0.3}
          style={{ fill: SCENERY.sun }}
        />
      )}
      <Track width={trunk} height={car} />
      {layout.hasCalendars && !isUnknown && (
        <At x={36} opacity={train.role === "down" ? 0.4 : 1}>
          <Calendar city={train.city} />
        </At>
      )}
      <At x={lead + engine / 2 + 6}>
        <Engine server={train} width={engine} height={car} />
      </At>
      {isUnknown && covered > 0 && (
        <At x={xOf(first - 0.45) + covered / 2}>
          <Covered width={covered} height={car} />
        </At>
      )}
      {isUnknown && told && (
        <At x={xOf(told.index)}>
          <Car
            entry={{ ...told, text: "?" }}
            width={width}
            height={car}
            isCommitted={false}
            conflicts={false}
          />
        </At>
      )}
      {isLeftBehind && (
        <Chip
          x={xOf(first) - width / 2}
          anchor="start"
          text={`‹ ends at ${endOf(train)}`}
          size={13}
        />
      )}
      {compacted > 0 && (
        <Chip
          x={xOf((first + train.baseIndex) / 2)}
          width={width + (compacted - 1) * pitch}
          text={isForChild ? "older" : isWide || compacted > 1 ? "snapshot" : "snap-\nshot"}
          size={13}
        />
      )}
      {!isUnknown &&
        train.log
          .filter(({ index }) => index >= first)
          .map((entry, i, log) => {
            const { index, term, text } = entry;
            const rival = leader?.log.find((one) => one.index === index);
            // In a role-play, finding a conflict is the learner's job, unless the entry was already applied.
            const conflicts =
              (!you || index <= train.commitIndex) &&
              rival !== undefined &&
              (rival.term !== term || rival.text !== text);
            const next = log[i + 1];
            // Every scene starts with the same entries. In the lab, the last car of each term shows that term.
            const isOld = isLab
              ? index < train.commitIndex && next?.term === term
              : index === 1 || text === "Rome";
            const isPale = hasNews && isOld && !conflicts && index !== (framed && framed.index);
            const drawn = (
              <Explained
                as={
                  conflicts
                    ? "Conflict: the newest leader has a different entry here"
                    : index > train.commitIndex
                      ? "Dashed entry: this server doesn’t know if it’s final"
                      : text === "no-op"
                        ? "No-op: an empty entry that starts a term"
                        : "Solid outline: this entry is final"
                }
              >
                <Car
                  entry={entry}
                  width={width}
                  height={car}
                  isCommitted={index <= train.commitIndex}
                  conflicts={conflicts}
                  isPromised={index <= train.commitIndex || text === yard.show}
                  isPale={isPale}
                />
              </Explained>
            );
            return (
              <At key={index} x={xOf(index)}>
                {you === train.id ? (
                  <Clickable
                    subject={{ type: "choice", label: `Entry ${index}` }}
                    x={-pitch / 2}
                    y={-car / 2 - 5}
                    width={pitch}
                    height={car + 14}
                  >
                    {drawn}
                  </Clickable>
                ) : (
                  drawn
                )}
                {counted.includes(index) && (train === leader || train.matchIndex >= index) && (
                  <Explained as="Check mark: a copy that the leader counts">
                    <Mark
                      kind="check"
                      x={width / 2}
                      y={-car / 2 - (isWide ? 3 : 5)}
                      size={isWide ? 17 : 13}
                    />
                  </Explained>
                )}
              </At>
            );
          })}
      {framed && (
        <Explained as="Frame: the entry that the servers compare">
          <rect
            x={xOf(framed.index) - pitch / 2}
            y={-car / 2 - 4}
            width={pitch}
            height={car + 11}
            rx={8}
            strokeWidth={3}
            style={{ fill: "none", stroke: color("ink") }}
          />
        </Explained>
      )}
      {isChecking && isBehind && !isForChild && (
        <At x={xOf(train.nextIndex)} y={-car / 2}>
          <Explained as="nextIndex: the next entry that the leader will send">
            <path
              d="M-8 -11 h16 l-8 9 Z"
              strokeWidth={1.5}
              style={{ fill: color("ink"), stroke: SURFACE }}
            />
          </Explained>
        </At>
      )}
      <Signal {...props} />
      {/* In final-challenge.md, B starts with three cars, and C and D with two. */}
      <Handle
        setting={`log ${train.id}`}
        at={(i) => [xOf(i + (train.id === "n2" ? 3.5 : 2.5)), car / 2]}
      />
    </>
  );
}
