/** A server as a clipboard that holds its list of voters. */
import type { Member } from "../../../../lessons/raft-membership/illustrations.ts";
import {
  At,
  Bubble,
  Chip,
  Clickable,
  color,
  Crown,
  EDGE,
  Emblem,
  Explained,
  Head,
  hueOf,
  Mark,
  SCENERY,
  shade,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Hue,
} from "../../kit/index.ts";
import { Landmark } from "../../raft-replication/parts/Skyline.tsx";

/** The colors of the lists that meet in one run. */
const LIST_HUES: Readonly<Record<string, Hue>> = {
  "n1 n2 n3": "blue",
  "n1 n2 n3 n4": "cyan",
  "n1 n2 n3 n4 n5": "purple",
  "n1 n2 n4": "lime",
  "n1 n3 n4 n5": "indigo",
};

export const hueOfList = (voters: readonly string[]): Hue =>
  LIST_HUES[voters.join(" ")] ?? "purple";

/** Draws a list of voters. It's dashed until the server knows that it's committed. */
function List({
  voters,
  width,
  isCommitted,
}: {
  voters: readonly string[];
  width: number;
  isCommitted: boolean;
}) {
  const { isForChild } = useEnvironment();
  const [hue, isWide] = [hueOfList(voters), width > 80];
  const pitch = Math.min(isWide ? 26 : 16, (width - 3) / voters.length);
  const height = isWide ? 25 : 19;
  return (
    <>
      <rect
        x={-width / 2}
        y={-height / 2}
        width={width}
        height={height}
        rx={5}
        strokeWidth={2}
        strokeDasharray={isCommitted ? undefined : "5 4"}
        style={{ fill: tint(hue, isCommitted ? 0.38 : 0.14), stroke: color(hue) }}
      />
      {isForChild ? (
        voters.map((id, i) => (
          <Head
            key={id}
            id={id}
            mood="happy"
            x={(i - (voters.length - 1) / 2) * pitch}
            size={pitch - 2}
          />
        ))
      ) : (
        <Letters ids={voters} size={isWide ? 18 : 13} gap={isWide ? " " : ""} />
      )}
    </>
  );
}

function Letters({ ids, size, gap }: { ids: readonly string[]; size: number; gap: string }) {
  return <Text text={ids.map(useEnvironment().nameOf).join(gap)} size={size} />;
}

/** Draws the end of a log as small blocks, each with its term. An ellipsis stands for the earlier entries. */
function Log({ member: { log, commitIndex }, width }: { member: Member; width: number }) {
  const pitch = (width > 80 ? 10 : 7) + 8 * String(log.at(-1)?.term ?? 0).length;
  const count = Math.floor(width / pitch);
  return log.slice(-count).map(({ index, term, text }, i) => {
    const x = (i - (count - 1) / 2) * pitch;
    if (i === 0 && index > 1 && log.length > 1)
      return <Text key={index} x={x} text="…" size={13} />;
    const [hue, isCommitted] = [hueOf(term), index <= commitIndex];
    return (
      <At key={index} x={x}>
        <rect
          x={1 - pitch / 2}
          y={-8.5}
          width={pitch - 2}
          height={17}
          rx={text === "new list" ? 9 : 1}
          strokeWidth={1.3}
          strokeDasharray={isCommitted ? undefined : "3 2"}
          style={{ fill: isCommitted ? shade(hue) : SURFACE, stroke: shade(hue) }}
        />
        <Text text={String(term)} size={13} fill={isCommitted ? SURFACE : shade(hue)} />
      </At>
    );
  });
}

interface ClipboardProps {
  readonly member: Member;
  readonly width: number;
  readonly height: number;
  /** Hides what a learner who plays another server can't see. */
  readonly isUnknown: boolean;
  /** Whether a leader counts this server as a voter, even if its own list is behind. */
  readonly isSeated: boolean;
  /** Whether another leader has a higher term, and this one has no majority. */
  readonly isPowerless: boolean;
}

/** Draws a server's name and term, its lists, the last city in its log, and the log. The origin is the top's middle. */
export function Clipboard({
  member,
  width,
  height,
  isUnknown,
  isSeated,
  isPowerless,
}: ClipboardProps) {
  const { isForChild, isLab, you, nodeOf } = useEnvironment();
  const { id, role, term, lists, write, commitIndex, isLearner, isListCommitted } = member;
  const [right, isWide] = [width / 2, width > 100];
  const header = isWide ? 25 : 21;
  const inner = width - (isWide ? 18 : 8);
  // The learner has to work out whether a leader counts itself.
  const isOutsider = role !== "leader" && !isSeated && !lists.flat().includes(id);
  const outsider = member.isRemoved
    ? "removed"
    : !isOutsider
      ? null
      : isWide
        ? "not a voter"
        : "no vote";
  const note = isLearner ? "learner" : outsider;
  // The lab marks every crash, but in a lesson, a removed server is no longer a failure.
  const isRetired = member.isRemoved && !isLab && !isForChild;
  const says = member.isRefusing
    ? "Not yet, a1!"
    : isRetired && isOutsider && role !== "down"
      ? "So long!"
      : null;
  const rows = isWide ? [42, 69, 96] : [34, 55, 77];
  // The frame has the color of the newest list, which shows who agrees with whom.
  const newest = isUnknown ? undefined : lists.at(-1);
  const fill =
    role === "down" ? SCENERY.stone : newest ? tint(hueOfList(newest), 0.42) : SCENERY.wood;
  return (
    <>
      <Clickable
        subject={{ type: "node", id }}
        x={-right - 3}
        y={-4}
        width={width + 6}
        height={height + 8}
      >
        <rect
          x={-right}
          width={width}
          height={height}
          rx={8}
          strokeWidth={2}
          style={{ fill, stroke: EDGE }}
        />
        <rect
          x={-inner / 2 - 2}
          y={header}
          width={inner + 4}
          height={height - header - 4}
          rx={3}
          style={{ fill: role === "down" ? SCENERY.stone : SCENERY.paper }}
        />
        {isForChild && isWide && (
          <Head
            id={id}
            mood={role === "down" ? "asleep" : "happy"}
            x={20 - right}
            y={6}
            size={34}
          />
        )}
        <Text
          x={isForChild ? (isWide ? 14 : 0) : (isWide ? 18 : 13) - right}
          y={header / 2 + 1}
          text={id}
          size={isWide && !isForChild ? 20 : 15}
        />
        {!isForChild && !isUnknown && (
          <Text
            x={right - 7}
            y={header / 2 + 1}
            anchor="end"
            text={isWide ? `term ${term}` : `t${term}`}
            size={13}
          />
        )}
        {isUnknown ? (
          <Text y={height / 2 + 10} text="?" size={28} hue="gray" />
        ) : role === "down" ? (
          <>
            {isForChild && <Head id={id} mood="asleep" y={0.45 * height} size={0.3 * height} />}
            {isRetired && <Emblem name="luggage" y={0.45 * height} size={0.36 * height} />}
            <Text
              y={(isForChild || isRetired ? 0.78 : 0.58) * height}
              text={isForChild ? "asleep" : isRetired ? "removed" : "down"}
              size={isWide ? 20 : 14}
              hue="gray"
            />
          </>
        ) : (
          <>
            {lists.map((voters, i) => (
              <At key={i} y={rows[i]!}>
                <Explained
                  as={
                    isListCommitted
                      ? "Configuration: this server’s list of voters"
                      : "Dashed list: this server doesn’t know if it’s committed"
                  }
                  forChild="List: who this friend thinks is on the team"
                >
                  <List voters={voters} width={inner} isCommitted={isListCommitted} />
                </Explained>
              </At>
            ))}
            {lists.length < 2 &&
              note !== null &&
              (isLearner ? (
                <Chip y={rows[1]!} text={note} hue="ink" look="solid" size={13} />
              ) : (
                <Text y={rows[1]!} text={note} hue="gray" size={13} />
              ))}
            {write && isWide && <Landmark city={write.text} x={-32} y={rows[2]!} size={24} />}
            {write && (
              <Chip
                x={isWide ? 14 : 0}
                y={rows[2]!}
                text={write.text}
                hue={hueOf(write.text)}
                look={write.index <= commitIndex ? "soft" : "open"}
                size={isWide ? 14 : 13}
              />
            )}
            {!isForChild && (
              <At y={height - (isWide ? 16 : 15)}>
                <Explained
                  as={
                    member.log.length > 0 &&
                    "Log: each entry shows its term, and the round ones are configurations"
                  }
                >
                  <Log member={member} width={inner + 2} />
                </Explained>
              </At>
            )}
          </>
        )}
      </Clickable>
      {role === "leader" && (
        <At x={isWide ? 22 - right + (isForChild ? 40 : 0) : 14 - right} y={-8}>
          <Explained
            as={isPowerless && "Faded crown: an outdated leader with no majority"}
            forChild={isPowerless && "Pale crown: a captain without enough players"}
          >
            <g opacity={isPowerless ? 0.4 : 1} transform={isPowerless ? "rotate(-25)" : undefined}>
              <Crown size={isWide ? 32 : 22} />
            </g>
          </Explained>
        </At>
      )}
      {says && !isLab && !isUnknown && (
        <Bubble
          x={isWide ? 24 : 14}
          y={-9}
          text={says}
          size={isWide ? 17 : 13}
          shift={member.isRefusing ? 10 : 0}
        />
      )}
      {role === "down" && !isForChild && !isRetired && (
        <Mark kind="cross" x={right - 3} y={-3} size={18} />
      )}
      {nodeOf(id)?.status === "paused" && <Chip y={height + 10} text="paused" size={13} />}
      {you === id && <Chip y={height + 8} text="You" hue="blue" look="solid" size={13} />}
    </>
  );
}
