/** One server in the hall, with its term, its vote, its latest booking, and its election timer. */
import type { Server } from "../../../../lessons/raft-election/pictures.ts";
import {
  At,
  Chip,
  color,
  Crown,
  Explained,
  Handle,
  hueOf,
  Machine,
  Mark,
  Text,
  Timer,
  tint,
  useEnvironment,
  type Hue,
} from "../../kit/index.ts";
import { hueOfCampaign } from "./campaign.ts";
import { Copies } from "./Copies.tsx";
import { Eyes } from "./Eyes.tsx";
import { watchedBy } from "./gaze.ts";
import { cityOf, roleOf, type Layout } from "./layout.ts";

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
  /** Whether the server has a line for its timer. */
  readonly hasTimer: boolean;
  /** Whether an ordinary follower goes without a label. */
  readonly isSparse: boolean;
  /** The only booking to display, if the picture follows one. */
  readonly followed: string | undefined;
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

export function Seat({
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
  hasTimer,
  isSparse,
  followed,
  erased,
  isRival,
  isDeposed,
}: SeatProps) {
  const { isForChild, you, isCut, nodeOf } = useEnvironment();
  const { id, role, term, vote } = server;
  const { xOf, top, tall, body, isWide, arc, seated } = layout;
  const size = isWide ? 16 : 13;
  const hue = isRival ? "bad" : role === "candidate" ? hueOfCampaign(id) : ROLE_HUES[role];
  const city = (followed ?? cityOf(server)) === cityOf(server) ? cityOf(server) : null;
  const lines = 1 + Number(hasVote) + Number(hasCity) + Number(arc > 0 && hasTimer);
  const cityLine = 1 + Number(hasVote);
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
  // The mark stays until the booking is back in its log.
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
                  y={yOf(cityLine) - 1}
                  text={city}
                  hue={hueOf(city)}
                  look={isSure || role === "down" ? "soft" : "open"}
                  size={isWide ? (hasVote ? 15 : 20) : 13}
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
        <Chip y={yOf(cityLine) + 11} text={erased} hue="gray" look="gone" size={isWide ? 20 : 13} />
      )}
      {sight !== "none" && hasRole && you !== id && !(isSparse && status === "follower") && (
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
