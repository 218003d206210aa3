/** A server as a departure board, and the things that stand beside it. */
import type { Desk } from "../../../../lessons/raft-reads/illustrations.ts";
import {
  At,
  Chip,
  Clickable,
  color,
  Crown,
  EDGE,
  Emblem,
  Explained,
  Handle,
  Head,
  hueOf,
  Mark,
  SCENERY,
  SHADOW,
  SURFACE,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";
import { Landmark } from "../../raft-replication/parts/Skyline.tsx";

const ROLE_HUES = { leader: "orange", follower: "blue", asking: "blue", down: "gray" } as const;
/** The speeds that an exercise can give a clock. */
const RATES = [0.7, 0.8, 0.9, 1, 1.1, 1.2, 1.3];

interface BoardProps {
  readonly desk: Desk;
  readonly width: number;
  readonly height: number;
  /** Hides everything but the name, from a learner who plays another server. */
  readonly isUnknown: boolean;
  readonly isStale: boolean;
  /** Whether it gave a client a stale answer. */
  readonly hasMisled: boolean;
  /** Points out that a follower's board is up to date. */
  readonly isCaughtUp?: boolean;
  /** Whether another server leads a newer term. */
  readonly isDeposed?: boolean;
  /** Leaves out the log, and gives its room to the screen. */
  readonly isPlain?: boolean;
}

/** Draws the end of a log as a row of tickets, each in its term's color. Long names leave room for fewer. */
function Tickets({ desk: { log, commitIndex, check }, width }: Pick<BoardProps, "desk" | "width">) {
  const { isForChild } = useEnvironment();
  const isWide = width > 150;
  const most = isWide ? 3 : 2;
  const count = log.slice(-most).some(({ text }) => text.length > 5) ? most - 1 : most;
  const shown = log.slice(-count);
  const pitch = (width - 6) / count;
  return shown.map(({ index, term, text }, i) => {
    return (
      <At key={index} x={3 - width / 2 + (i + 0.5) * pitch}>
        <Explained
          as={index > commitIndex && "Dashed entry: stored in the log, but not applied yet"}
          forChild={index > commitIndex && "Dotted box: only a maybe"}
        >
          <Chip
            text={text}
            width={pitch - 4}
            hue={hueOf(term)}
            look={index <= commitIndex ? "solid" : "open"}
            size={13}
          />
        </Explained>
        {index === check?.readIndex && !isForChild && (
          <Explained as="Read index: the entry that must be applied before the server answers">
            <rect
              x={-pitch / 2}
              y={-13}
              width={pitch}
              height={isWide ? 44 : 26}
              rx={7}
              strokeWidth={3}
              style={{ fill: "none", stroke: color("purple") }}
            />
          </Explained>
        )}
        {isWide && !isForChild && (
          <Explained as="Index and term: # is an entry’s place, and its color is its term">
            <Text y={21} text={`#${index}`} size={13} weight={500} />
          </Explained>
        )}
      </At>
    );
  });
}

/** Draws the lever that sets the speed of a server's clock, from slow to fast. */
function Throttle({ desk: { id, speed }, width }: Pick<BoardProps, "desk" | "width">) {
  const isWide = width > 150;
  const [reach, icon] = isWide ? [48, 22] : [40, 17];
  const end = width / 2 - icon / 2 - 3;
  return (
    <>
      <Emblem name="snail" x={-end} size={icon} />
      <Emblem name="high-voltage" x={end} size={icon} />
      {isWide && <Text y={22} text={`clock speed: ${speed}%`} size={13} />}
      <Handle
        setting={`drift ${id}`}
        stops={RATES}
        at={(rate) => [(reach * (rate - 1)) / 0.3, 0]}
      />
    </>
  );
}

/** Draws a server. Its screen shows the city that it has applied, and its log is underneath. */
export function Board({
  desk,
  width,
  height,
  isUnknown,
  isStale,
  hasMisled,
  isCaughtUp,
  isDeposed,
  isPlain,
}: BoardProps) {
  const { isForChild, isPlanning, you, nodeOf, dialFor } = useEnvironment();
  const { id, term, city } = desk;
  // The exercise about clocks leaves the first leader's clock alone.
  const Shelf = id !== "n1" && dialFor(`drift ${id}`, RATES) ? Throttle : Tickets;
  const role = isUnknown ? "follower" : desk.role;
  const hue = isUnknown ? "gray" : hasMisled ? "bad" : ROLE_HUES[role];
  const isWide = width > 150;
  const [right, low] = [width / 2, height / 2];
  const [header, screen] = isWide ? [26, 48] : [22, 32];
  const hasShelf = !isPlain || Shelf === Throttle;
  const tall = hasShelf ? screen : height - header - 6;
  const middle = header + tall / 2 - low;
  const fault = role === "down" ? "down" : nodeOf(id)?.status === "paused" ? "paused" : null;
  const isLit = !isUnknown && fault === null && city !== null;
  // Without room in the header, the sign for a stale board takes the landmark's place.
  const isSignOnScreen = isStale && (!isWide || isForChild);
  return (
    <>
      <ellipse cy={low + 9} rx={0.45 * width} ry={4} style={{ fill: SHADOW }} />
      <path
        d={`M${-0.6 * right} ${low} v8 m-9 0 h18 M${0.6 * right} ${low} v8 m-9 0 h18`}
        strokeWidth={4}
        style={{ stroke: EDGE }}
      />
      <Clickable
        subject={{ type: "node", id }}
        x={-right - 5}
        y={-low - 5}
        width={width + 10}
        height={height + 10}
      >
        <g strokeWidth={2} style={{ stroke: EDGE }}>
          <rect
            x={-right}
            y={-low}
            width={width}
            height={height}
            rx={9}
            style={{ fill: tint(hue, hasMisled ? 0.45 : 0.26) }}
          />
          <rect
            x={6 - right}
            y={header - low}
            width={width - 12}
            height={tall}
            rx={5}
            style={{ fill: isLit ? SURFACE : SCENERY.stone }}
          />
        </g>
        {isForChild && (
          <Head
            id={id}
            mood={role === "down" ? "asleep" : "happy"}
            x={18 - right}
            y={4 - low}
            size={isWide ? 38 : 28}
          />
        )}
        <Text
          x={isForChild ? 0 : 18 - right}
          y={header / 2 - low}
          text={id}
          size={isWide ? 19 : 15}
        />
        {!isUnknown && !isForChild && role !== "down" && (
          <Text
            x={right - (isPlanning ? 26 : 8)}
            y={header / 2 - low}
            anchor="end"
            text={`term ${term}`}
            size={isWide ? 14 : 13}
          />
        )}
        {isLit && !isSignOnScreen && (
          <Landmark city={city} x={-0.56 * right} y={middle} size={screen - 10} />
        )}
        <Text
          x={isLit ? (isSignOnScreen ? 0.37 : 0.24) * right : 0}
          y={middle}
          text={isLit ? city : (fault ?? (isUnknown ? "?" : "no show"))}
          size={(isWide ? 27 : 19) * (isLit && city.length > 5 ? 0.8 : 1)}
          hue={!isLit ? "gray" : hasMisled ? "bad" : undefined}
        />
      </Clickable>
      {hasShelf && !isUnknown && role !== "down" && (
        <At y={header + screen + 15 - low}>
          <Shelf desk={desk} width={width} />
        </At>
      )}
      {isLit && isStale && (
        <Explained
          as="Stale: this board is out of date, though its server might not know it"
          forChild="Old: the plan has changed since then"
        >
          <Chip
            x={isSignOnScreen ? -0.5 * right : -12}
            y={isSignOnScreen ? middle : header / 2 - low}
            text={isForChild ? "old" : "stale"}
            hue={hasMisled ? "bad" : "ink"}
            look="solid"
            size={13}
          />
        </Explained>
      )}
      {isLit && isCaughtUp && isWide && !isForChild && (
        <Chip x={-12} y={header / 2 - low} text="caught up" hue="good" look="solid" size={13} />
      )}
      {role === "leader" && (
        <Explained
          as={Boolean(isDeposed) && "Gray crown: this leader was replaced, but doesn’t know it"}
          forChild={Boolean(isDeposed) && "Gray crown: the old captain"}
        >
          <At y={-low - (isDeposed && isWide ? 14 : 9)} rotate={isDeposed ? -14 : 0}>
            <Crown size={isWide ? 36 : 26} isGray={Boolean(isDeposed)} />
          </At>
        </Explained>
      )}
      {role === "down" && <Mark kind="cross" x={right} y={-low} />}
      {you === id && <Chip x={-right - 18} y={4} text="You" hue="blue" look="solid" size={13} />}
    </>
  );
}

/** Draws the two questions of ReadIndex on a clipboard, with the servers that have confirmed a leader, or with how far a follower has applied its log. */
export function Checklist({
  desk: { role, commitIndex, log },
  check,
  ids,
  isWide,
}: {
  desk: Desk;
  check: NonNullable<Desk["check"]>;
  ids: readonly string[];
  isWide: boolean;
}) {
  const { isForChild } = useEnvironment();
  const { readIndex, backers } = check;
  const [isLeader, isNoted] = [role === "leader", readIndex !== null];
  const isBacked = 2 * backers.length > ids.length;
  const isReady = readIndex !== null && (isLeader ? isBacked : commitIndex >= readIndex);
  const hue = isReady ? "good" : "warning";
  const noOp = log.findLast(({ text }) => text === "no-op");
  // Only a wide board numbers its entries.
  const wait = noOp && isWide && !isForChild ? `waits for #${noOp.index}` : "no-op first";
  const status = isReady ? "can answer" : isLeader && !isNoted ? wait : "must wait";
  if (!isWide) {
    const progress = isLeader
      ? `Still leader?\n${backers.length} of ${ids.length} agree`
      : `Needs #${readIndex}\nApplied #${commitIndex}`;
    return (
      <Chip text={isNoted && (isLeader || !isForChild) ? progress : status} hue={hue} size={13} />
    );
  }
  const question = (y: number, isDone: boolean, text: string) => (
    <At y={y}>
      <Mark kind={isDone ? "check" : "waiting"} x={-46} size={17} />
      <Text x={-34} anchor="start" text={text} />
    </At>
  );
  return (
    <>
      <g strokeWidth={2} style={{ stroke: EDGE }}>
        <rect x={-59} y={-72} width={118} height={148} rx={7} style={{ fill: SCENERY.paper }} />
        <rect x={-20} y={-78} width={40} height={12} rx={4} style={{ fill: SCENERY.metal }} />
      </g>
      {!isForChild && (
        <>
          {question(-54, isNoted, "Read index?")}
          {/* A server applies an entry as soon as it's committed, so a leader's read index is always applied. */}
          <Text
            y={-36}
            text={isNoted ? `#${readIndex}${isLeader ? ", applied" : ""}` : "not sure yet"}
            hue="purple"
          />
        </>
      )}
      {isLeader ? question(-13, isBacked, "Still leader?") : question(-3, isReady, "Caught up?")}
      {!isLeader && !isForChild && <Text y={17} text={`applied #${commitIndex}`} hue="purple" />}
      <Chip y={60} text={status} hue={hue} look="solid" size={13} />
      {isLeader &&
        ids.map((id, i) => (
          <At key={id} x={34 * (i - 1)} y={11}>
            {backers.includes(id) ? (
              <Explained
                as="Confirmation: this server still accepts the leader"
                forChild="Raised hand: “You’re still the captain!”"
              >
                <Emblem name="raised-hand" size={24} />
              </Explained>
            ) : (
              <Mark kind="unknown" size={18} />
            )}
            <Text y={22} text={id} size={13} />
          </At>
        ))}
    </>
  );
}

/** Draws how many servers store the read at the end of a leader's log, and whether that read has committed. */
export function LoggedRead({ desk, desks }: { desk: Desk; desks: readonly Desk[] }) {
  const read = desk.log.at(-1);
  if (desk.role !== "leader" || read?.text !== "read") return null;
  const copies = desks.filter(({ log }) =>
    log.some(({ index, term }) => index === read.index && term === read.term),
  );
  const isCommitted = read.index <= desk.commitIndex;
  return (
    <Chip
      text={`read is in\n${copies.length} of ${desks.length} logs:\n${isCommitted ? "can answer" : "must wait"}`}
      hue={isCommitted ? "good" : "warning"}
      size={15}
    />
  );
}
