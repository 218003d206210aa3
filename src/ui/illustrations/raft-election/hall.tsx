/** The servers side by side on a stage, each with its term, its vote, and its election timer. */
import type { Hall, Server } from "../../../lessons/raft-election/pictures.ts";
import {
  At,
  Bubble,
  Chip,
  Clickable,
  Person,
  SCENERY,
  Scenery,
  Speech,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { aboutBooking, withOneRoundTrip } from "./parts/bookings.ts";
import { Ballots, isGearAstray, Logs, Majorities, runnersIn, Tour } from "./parts/Front.tsx";
import { cityOf, layOut, roleOf } from "./parts/layout.ts";
import { Duplicates } from "./parts/Duplicates.tsx";
import { Mail } from "./parts/Mail.tsx";
import { Poll } from "./parts/Poll.tsx";
import { alarmOn, remarkOn, type Remark } from "./parts/remark.ts";
import { Seat } from "./parts/Seat.tsx";
import { Tally } from "./parts/Tally.tsx";

const ALICE = { type: "node", id: "c1" } as const;
/** How long Alice waits before she looks worried, in simulated µs. */
const LONG_WAIT = 700_000;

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
  const { front, outage, first, followed } = facts;
  // The pictures of a partition leave out whatever isn't about its crowns or its one booking.
  const isSparse = first !== undefined || followed !== undefined;
  const isSplitVote = first !== undefined && front === "ballots";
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
      : isSplitVote
        ? !first.includes(id)
        : sightOf(id) === "all" || (front === "logs" && sightOf(id) === "term"),
  );
  const props = { facts, layout, known, isDeciding: deciding !== null };
  const Front = {
    ballots: Ballots,
    majorities: Ballots,
    logs: Logs,
    tour: Tour,
    tally: Tally,
    poll: null,
  }[front];
  const cheat = front === "ballots" ? doubleVoter(known) : undefined;
  // A candidate's own box is in front of it, so its label goes between the boxes.
  const runners = runnersIn(known).map(({ id }) => id);
  const labelX = (id: string): number =>
    runners.includes(id) ? (xOf(runners[0]!) + xOf(runners[1]!)) / 2 : xOf(id);
  const hasMail = arc > 0 && front !== "majorities";
  // A lesson's ballot boxes aren't about bookings, and its logs already show them.
  const hasCity =
    arc > 0 &&
    (isLab || front === "tour" || front === "tally" || front === "poll") &&
    seated.some((one) => cityOf(one) !== null);
  // Votes would distract from bookings and logs, unless the learner is the voter.
  const hasVote = isLab || (!hasCity && !isSparse && (front !== "logs" || you !== null));
  const hasTimers = first === undefined || isSplitVote;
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
    if (isLab || deciding !== null || isSplitVote) return null;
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
          fill={front === "logs" || front === "tally" ? SCENERY.paper : SCENERY.wood}
        />
      )}
      {hasMail && isWide && deciding === null && hasTimers && (leaders !== 1 || hasWinner) && (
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
          messages={isAstray ? [] : aboutBooking(mail, facts, isCut)}
          deciding={deciding}
          isLab={isLab}
          isKeyKept={hasTimers}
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
          hasTimer={hasTimers}
          isSparse={isSparse}
          followed={followed}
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
            server.due === null || you !== null || !hasMail || !hasTimers
              ? null
              : (server.due - time) / longest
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
            deciding === null && !isSplitVote && <Speech id="c1" {...bubble} />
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
