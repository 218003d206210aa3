/** The servers side by side on a stage, each with its term, its vote, and its election timer. */
import type { Hall, Server } from "../../../lessons/raft-election/pictures.ts";
import {
  At,
  Bubble,
  Chip,
  Clickable,
  color,
  Crown,
  Explained,
  Handle,
  hueOf,
  Machine,
  Mark,
  Person,
  SCENERY,
  Scenery,
  Speech,
  Text,
  Timer,
  tint,
  useEnvironment,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";
import { withOneRoundTrip } from "./parts/bookings.ts";
import { hueOfCampaign } from "./parts/campaign.ts";
import { Ballots, isGearAstray, Logs, Majorities, runnersIn, Tour } from "./parts/Front.tsx";
import { cityOf, layOut, roleOf, type Layout } from "./parts/layout.ts";
import { Copies } from "./parts/Copies.tsx";
import { Duplicates } from "./parts/Duplicates.tsx";
import { Eyes } from "./parts/Eyes.tsx";
import { watchedBy } from "./parts/gaze.ts";
import { Mail } from "./parts/Mail.tsx";
import { Poll } from "./parts/Poll.tsx";
import { alarmOn, remarkOn, type Remark } from "./parts/remark.ts";

const ALICE = { type: "node", id: "c1" } as const;
/** How long Alice waits before she looks worried, in simulated µs. */
const LONG_WAIT = 700_000;

/** A timer with less than this fraction left is about to expire. */
const NEARLY_OUT = 0.15;

const ROLE_HUES: Readonly<Record<string, Hue>> = {
  leader: "orange",
  down: "gray",
};

interface SeatProps {
  readonly server: Server;
  readonly layout: Layout;
  /** How much of the server the learner may see. A message tells only its sender's term and role. */
  readonly sight: "all" | "term" | "none";
  /** The fraction of the longest timeout that is left on its timer. */
  readonly left: number | null;
  /** The server's election timeout while the learner plans the final challenge, in simulated µs. */
  readonly timeout: number | null;
  /** Whether another server has a higher term. */
  readonly isBehind: boolean;
  /** Whether the server displays its latest booking. */
  readonly hasCity: boolean;
  /** Whether the server displays its vote. */
  readonly hasVote: boolean;
  /** Whether a leader displays its count of a booking's copies. */
  readonly hasCopies: boolean;
  /** Whether the server's role is written below it. */
  readonly hasRole: boolean;
  /** The last city that was overwritten in its log. */
  readonly erased: string | undefined;
  /** Whether it's one of two leaders in the same term. */
  readonly isRival: boolean;
  /** Whether it has just lost its crown to a higher term. */
  readonly isDeposed: boolean;
}

/** Draws an election timer as a stopwatch with a bar that drains. */
function Countdown({ left, width, isWide }: { left: number; width: number; isWide: boolean }) {
  const [size, share] = [isWide ? 22 : 14, Math.max(0, Math.min(1, left))];
  const hue = share < NEARLY_OUT ? "warning" : "blue";
  const bar = { x: size + 4 - width / 2, y: -size / 4, height: size / 2, rx: 3 };
  const length = width - size - 4;
  return (
    <>
      <Timer left={share} x={(size - width) / 2} size={size} hue={hue} />
      <rect {...bar} width={length} style={{ fill: tint("gray", 0.25) }} />
      <rect {...bar} width={share * length} style={{ fill: color(hue) }} />
    </>
  );
}

function Seat({
  server,
  layout,
  sight,
  left,
  timeout,
  isBehind,
  hasCity,
  hasVote,
  hasCopies,
  hasRole,
  erased,
  isRival,
  isDeposed,
}: SeatProps) {
  const { isForChild, you, isCut, nodeOf } = useEnvironment();
  const { id, role, term, vote } = server;
  const { xOf, top, tall, body, isWide, arc, seated } = layout;
  const size = isWide ? 16 : 13;
  const hue = isRival ? "bad" : role === "candidate" ? hueOfCampaign(id) : ROLE_HUES[role];
  const city = cityOf(server);
  const lines = 1 + Number(hasVote) + Number(hasCity) + Number(arc > 0);
  // A vote gets a plate if there's room for one.
  const Vote = vote !== null && !isBehind && arc > 0 && lines < 4 ? Chip : Text;
  const isSure = server.log.every(
    (entry) => entry.city === null || entry.index <= server.commitIndex,
  );
  const yOf = (line: number): number => ((line - (lines - 1) / 2) * (tall - 28)) / lines;
  const end = body / 2 - (isWide ? 9 : 5);
  const length = 2 * end - (isWide ? 26 : 18);
  const isDeaf = seated.every(
    (other) => other === server || (isCut(other.id, id) && !isCut(id, other.id)),
  );
  const status = isDeaf
    ? "can’t hear"
    : nodeOf(id)?.status === "paused"
      ? "frozen"
      : isDeposed
        ? isWide && !isForChild
          ? "stepped down"
          : "no crown"
        : roleOf(server);
  // The mark stays until the booking is back in its log. On a phone, it replaces the server's role.
  const isErased =
    erased !== undefined && role === "follower" && server.log.every((one) => one.city !== erased);
  return (
    <At x={xOf(id)} y={top + tall / 2}>
      <Machine
        id={id}
        isInRow
        width={body}
        height={tall}
        isLeader={role === "leader" && sight !== "none"}
        hue={sight === "none" ? "gray" : hue}
        {...(sight === "none" && { isDown: false })}
      >
        {sight === "none" ? (
          <Mark kind="unknown" size={28} />
        ) : (
          <Explained
            as={isBehind && role !== "down" && "Gray term: another server is in a higher term"}
          >
            <Chip
              y={yOf(0)}
              text={isForChild && !isWide ? `no. ${term}` : `term ${term}`}
              hue={isBehind ? "gray" : "ink"}
              look={isBehind ? "soft" : "solid"}
              size={arc === 0 ? 13 : isWide && !isForChild && lines === 2 ? 24 : size}
            />
          </Explained>
        )}
        {sight === "all" && (
          <>
            {hasVote && (
              <Vote
                y={yOf(1)}
                text={vote === null ? "no vote" : isForChild && !isWide ? vote : `voted ${vote}`}
                hue={vote === null || isBehind ? "gray" : hueOfCampaign(vote)}
                size={size}
              />
            )}
            {hasCity && city !== null && (
              <Explained
                as={
                  !isSure &&
                  role !== "down" &&
                  "Dashed city: stored, but this server doesn’t know if it’s confirmed"
                }
              >
                <Chip
                  x={isErased && isWide ? 26 : 0}
                  y={yOf(lines - 2) - 1}
                  text={city}
                  hue={hueOf(city)}
                  look={isSure || role === "down" ? "soft" : "open"}
                  size={isWide ? (isErased ? 14 : hasVote ? 15 : 20) : 13}
                />
              </Explained>
            )}
            {you === id && <Text y={yOf(lines - 1) - 4} text={status} hue={hue} size={size} />}
            {hasCopies && server.copies !== undefined && (
              <At y={yOf(lines - 1)}>
                <Copies count={server.copies} layout={layout} />
              </At>
            )}
            {left !== null && (
              <At y={yOf(lines - 1)}>
                <Explained
                  as="Election timer: how much longer this server will wait for a leader"
                  forChild="Timer: how much longer this friend will wait for a captain"
                >
                  <Countdown left={left} width={2 * end} isWide={isWide} />
                </Explained>
                <Handle
                  setting={`drift ${id}`}
                  at={(rate) => [end - length + length / rate, 0]}
                  isBare
                />
              </At>
            )}
          </>
        )}
      </Machine>
      {sight !== "none" && !isForChild && (
        <Eyes
          y={12 - tall / 2}
          isWide={isWide}
          gaze={sight === "all" ? Math.sign(xOf(watchedBy(server, seated)) - xOf(id)) : 0}
          mood={
            role === "down" ? "asleep" : isDeposed || (left ?? 1) < NEARLY_OUT ? "worried" : "calm"
          }
        />
      )}
      {sight === "all" && isDeposed && (
        <At x={body / 2 - (isWide ? 4 : 8)} y={-tall / 2 - 9} rotate={30}>
          <Crown size={isWide ? 34 : 22} isGray />
        </At>
      )}
      {sight === "all" && isErased && (
        <Chip
          x={isWide ? -29 : 0}
          y={isWide ? yOf(lines - 2) + 11 : tall / 2 + 13}
          text={erased}
          hue="gray"
          look="gone"
          size={isWide ? 14 : 13}
        />
      )}
      {sight !== "none" && hasRole && you !== id && (isWide || !isErased) && (
        <Text
          y={tall / 2 + (isWide ? 15 : 13)}
          text={
            timeout === null ? status : `${isWide ? "waits " : ""}${(timeout / 1e6).toFixed(1)} s`
          }
          hue={isDeaf ? "bad" : isDeposed ? "orange" : hue}
          size={size}
        />
      )}
    </At>
  );
}

/** Returns a server whose vote is in two ballot boxes of one term. */
function doubleVoter(servers: readonly Server[]): string | undefined {
  const [a, b] = runnersIn(servers);
  return a?.term === b?.term ? a?.ballots.find((id) => b?.ballots.includes(id)) : undefined;
}

function Picture({ facts, width, height, time, messages, deciding }: PictureProps<Hall>) {
  const { you, isCut, isForChild, isLab, isChallenge, isPlanning, nodeOf } = useEnvironment();
  const reachable = facts.servers.filter(({ id }) => !isCut("c1", id));
  const layout = layOut(facts, width, height, isCut, isForChild);
  const { seated, floor, isWide, arc, xOf } = layout;
  const { front, outage } = facts;
  // final-challenge.md turns off the randomness that can double a timeout.
  const longest = facts.longest / (isChallenge ? 2 : 1);
  const isHeard = (id: string): boolean =>
    messages.some(({ from, to, fate }) => from === id && to === deciding && fate === "flying");
  const sightOf = (id: string) => ((deciding ?? id) === id ? "all" : isHeard(id) ? "term" : "none");
  const reigns = seated.filter(({ role }) => role === "leader").map(({ term }) => term);
  const leaders = reigns.length;
  const isTermShared = new Set(reigns).size < leaders;
  // A request for a vote describes the candidate's log, but not its votes.
  // In the lab, the box of a server that lost or stepped down stays only until there's a leader.
  const known = seated.filter(({ id, role }) =>
    isLab
      ? role === "leader" || role === "candidate" || leaders === 0
      : sightOf(id) === "all" || (front === "logs" && sightOf(id) === "term"),
  );
  const props = { facts, layout, known, isDeciding: deciding !== null };
  const Front = { ballots: Ballots, majorities: Ballots, logs: Logs, tour: Tour, poll: null }[
    front
  ];
  const cheat = front === "ballots" ? doubleVoter(known) : undefined;
  // A candidate's own box is in front of it, so its label goes between the boxes.
  const runners = runnersIn(known).map(({ id }) => id);
  const labelX = (id: string): number =>
    runners.includes(id) ? (xOf(runners[0]!) + xOf(runners[1]!)) / 2 : xOf(id);
  const hasMail = arc > 0 && front !== "majorities";
  // A lesson's ballot boxes aren't about bookings, and its logs already show them.
  const hasCity =
    arc > 0 &&
    (isLab || front === "tour" || front === "poll") &&
    seated.some((one) => cityOf(one) !== null);
  // Votes would distract from bookings and logs, unless the learner is the voter.
  const hasVote = isLab || (!hasCity && (front !== "logs" || you !== null));
  const person = isWide ? 72 : 46;
  const waitingSince = nodeOf("c1")?.waitingSince?.[0];
  const isAstray = isGearAstray(facts);
  const isOverdue = waitingSince !== undefined && time - waitingSince > LONG_WAIT;
  // An election is the cure, so only the wait before it looks like a failure.
  const isIdle = seated.every(({ role }) => role === "follower" || role === "down");
  const isOutage = !isLab && deciding === null && isOverdue && isIdle;
  // The final challenge is about replacing the first leader, so its successor matters more than an old booking.
  const isReplaced =
    isChallenge && reachable.some(({ role, term }) => role === "leader" && term > 1);
  const alarm = alarmOn(seated);
  const getRemark = (): Remark | null => {
    if (isLab || deciding !== null) return null;
    if (alarm && leaders === 0) return alarm;
    if (isOutage)
      return { text: isForChild ? "No one answers!" : "I can’t book!", mood: "sad", hue: "bad" };
    if (waitingSince) return null;
    if (isAstray)
      return { text: `Where’s my ${isForChild ? "team" : "guitar"}?!`, mood: "sad", hue: "bad" };
    return alarm ?? remarkOn(reachable, !isReplaced && Boolean(nodeOf("c1")?.outcomes));
  };
  const remark = getRemark();
  const isSettled = leaders === 1 && seated.every(({ term }) => term <= reigns[0]!);
  const hasWinner = front === "ballots" && !isLab && !isChallenge && deciding === null && isSettled;
  const bubble = {
    x: 0.42 * person,
    y: isWide ? -18 : -11,
    side: "right",
    size: isWide ? 16 : 13,
  } as const;
  const mood = remark?.mood ?? (isOverdue ? "worried" : waitingSince ? "neutral" : undefined);
  const mail = isLab || you !== null ? messages : withOneRoundTrip(messages, facts, isCut);
  const alice = <Person id="c1" size={person} mood={mood} />;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      {front !== "tour" && (
        <Scenery
          y={floor}
          width={width}
          height={height - floor}
          rx={12}
          fill={front === "logs" ? SCENERY.paper : SCENERY.wood}
        />
      )}
      {hasMail && isWide && deciding === null && (leaders !== 1 || hasWinner) && (
        <Chip
          x={width / 2}
          y={19}
          text={
            leaders === 0
              ? "no leader"
              : hasWinner
                ? "✓ 1 leader"
                : `${leaders} leaders${isTermShared || isLab ? "" : " (allowed)"}`
          }
          hue={isTermShared || isOutage ? "bad" : hasWinner ? "good" : "warning"}
          look="solid"
          size={17}
        />
      )}
      {front === "majorities" && <Majorities {...props} />}
      {hasMail && (
        <Mail
          layout={layout}
          terms={facts.terms}
          rivals={facts.rivals}
          // A split tour needs no mail.
          messages={isAstray ? [] : mail}
          deciding={deciding}
          isLab={isLab}
        />
      )}
      {seated.map((server) => (
        <Seat
          key={server.id}
          server={server}
          layout={layout}
          sight={sightOf(server.id)}
          hasCity={hasCity}
          hasVote={hasVote}
          hasCopies={hasCity && front === "tour" && !isLab && you === null}
          hasRole={hasMail}
          erased={facts.erased?.[server.id]}
          isDeposed={deciding === null && facts.deposed === server.id}
          isRival={
            deciding === null &&
            server.role === "leader" &&
            reigns.filter((term) => term === server.term).length > 1
          }
          isBehind={deciding === null && seated.some(({ term }) => term > server.term)}
          // Each round opens just after a heartbeat, so the timers are still full.
          timeout={
            isPlanning && server.role === "follower" && server.due !== null
              ? server.due - time
              : null
          }
          // A role-play's timers are fired by its script, so their lengths mean nothing.
          left={
            server.due === null || you !== null || !hasMail ? null : (server.due - time) / longest
          }
        />
      ))}
      {Front ? <Front {...props} /> : <Poll layout={layout} messages={messages} />}
      {outage && (
        <Chip
          x={width - (isWide ? 40 : 8)}
          y={(floor + height) / 2}
          anchor="end"
          text={`leaderless\nfor ${(((outage.to ?? time) - outage.from) / 1e6).toFixed(1)} s`}
          hue="bad"
          look="solid"
          size={isWide ? 22 : 13}
        />
      )}
      {isAstray && hasMail && !isLab && !isForChild && <Duplicates {...props} />}
      {cheat !== undefined && (
        <Chip
          x={labelX(cheat)}
          y={(floor + height) / 2}
          text={runners.includes(cheat) ? "double\nvotes!" : "voted\ntwice!"}
          hue="bad"
          look="solid"
          size={isWide ? 20 : 14}
        />
      )}
      {arc === 0 && hasWinner && runners.length === 2 && (
        <Chip
          x={labelX(seated.at(-1)!.id)}
          y={(floor + height) / 2}
          text={"✓ one\nleader"}
          hue="good"
          look="solid"
          size={isWide ? 20 : 14}
        />
      )}
      {hasMail && (
        <At x={0.8 * person} y={0.7 * person}>
          {isLab ? (
            <Clickable
              subject={ALICE}
              x={-person / 2}
              y={-person / 2}
              width={person}
              height={person}
            >
              {alice}
            </Clickable>
          ) : (
            alice
          )}
          {/* On a phone, the rivals' scissors need the room that a remark would take. */}
          {remark && (isWide || !facts.rivals) ? (
            <Bubble {...bubble} text={remark.text} hue={remark.hue} />
          ) : (
            deciding === null && <Speech id="c1" {...bubble} />
          )}
        </At>
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
    [720, 180],
    [360, 180],
  ],
  describe: ({ facts, deciding }) =>
    facts.servers
      .filter(({ id }) => (deciding ?? id) === id)
      .map(
        (server) =>
          `${server.id}: ${roleOf(server)}, term ${server.term}, voted for ${server.vote ?? "no one"}, ${cityOf(server) ?? "no booking"}.`,
      )
      .join(" "),
  Picture,
} satisfies Drawing<Hall>;
