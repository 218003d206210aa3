/** The election timers as a race. A server that reaches the bell starts an election, and a reset sends it back. */
import type { Race } from "../../../lessons/raft-election/pictures.ts";
import {
  At,
  Bubble,
  Chip,
  Clickable,
  color,
  Crown,
  EDGE,
  Explained,
  Handle,
  Head,
  Person,
  SCENERY,
  Speech,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";
import { Eyes } from "./parts/Eyes.tsx";
import { roleOf } from "./parts/layout.ts";
import { remarkOn, type Remark } from "./parts/remark.ts";
import { Results } from "./parts/Results.tsx";

/** How long a runner's pair of steps takes, in simulated µs. */
const STRIDE = 160_000;
/** The timer whose track fills the picture, in simulated µs. */
const FULL_TRACK = 8e6;
/** The height of the strip under a track that is drawn to scale. */
const RULER = 38;
/** The toy's target: the longest wait, in simulated µs, and the most elections. */
const GOAL = { wait: 3e6, elections: 2 };

const seconds = (micros: number): number => Number((micros / 1e6).toFixed(2));

interface RunnerProps {
  readonly id: string;
  readonly hue: Hue;
  readonly size: number;
  /** How far apart its legs are, from -1 to 1. */
  readonly swing: number;
}

function Runner({ id, hue, size, swing }: RunnerProps) {
  const { isForChild } = useEnvironment();
  const half = size / 2;
  return (
    <>
      <g strokeWidth={size / 14} style={{ stroke: EDGE, fill: "none" }}>
        {[-1, 1].map((leg) => (
          <path
            key={leg}
            d={`M${0.2 * half * leg} ${0.3 * half} L${half * leg * (0.2 + 0.5 * swing)} ${half} h${0.25 * half}`}
          />
        ))}
        {!isForChild && (
          <rect
            x={-half}
            y={-half}
            width={size}
            height={0.74 * size}
            rx={size / 6}
            style={{ fill: tint(hue, 0.35) }}
          />
        )}
      </g>
      {isForChild ? (
        <Head id={id} y={-0.2 * half} size={0.8 * size} />
      ) : (
        <Text y={-0.26 * half} text={id} size={Math.min(21, Math.max(13, 0.46 * size))} />
      )}
      {!isForChild && size >= 45 && (
        <At y={-0.26 * half} scale={size / 78}>
          <Eyes y={0} isWide gaze={1} mood={hue === "gray" ? "asleep" : "calm"} />
        </At>
      )}
    </>
  );
}

function Bell({ size, isRinging }: { readonly size: number; readonly isRinging: boolean }) {
  return (
    <At scale={size / 30} rotate={isRinging ? -20 : 0}>
      <g strokeWidth={1.6} style={{ stroke: EDGE, fill: isRinging ? SCENERY.sun : SCENERY.stone }}>
        <circle cy={10} r={3.5} />
        <path d="M-12 9 Q-8 5 -8 -3 A8 9 0 0 1 8 -3 Q8 5 12 9 Z" />
        {isRinging && <path d="M-14 -8 Q-17 -3 -16 2 M14 -8 Q17 -3 16 2" fill="none" />}
      </g>
    </At>
  );
}

/** Draws the two costs of a timeout: how long Alice waits, and how many elections there have been. */
function Score({
  wait,
  servers,
  width,
  y,
}: {
  wait: number;
  servers: Race["servers"];
  width: number;
  y: number;
}) {
  const elections = Math.max(...servers.map(({ term }) => term));
  const isWide = width > 500;
  const gap = isWide ? "\n" : " ";
  const scores = [
    [
      `${isWide ? "c1’s wait" : "wait"}: ${(wait / 1e6).toFixed(1)} s${gap}(max ${seconds(GOAL.wait)})`,
      wait > GOAL.wait,
    ],
    [`elections: ${elections}${gap}(max ${GOAL.elections})`, elections > GOAL.elections],
  ] as const;
  return scores.map(([text, isHigh], i) => (
    <Chip
      key={i}
      x={width - 12 - (isWide ? 160 * (1 - i) : 0)}
      y={isWide ? y : y + 24 * (i - 0.5)}
      anchor="end"
      text={text}
      hue={isHigh ? "bad" : "good"}
      size={isWide ? 20 : 13}
    />
  ));
}

function Picture({ facts, width, height, time, messages }: PictureProps<Race>) {
  const { servers, longest, wait } = facts;
  const isToScale = wait !== undefined;
  const { isForChild } = useEnvironment();
  const isWide = width > 500;
  const isFull = height > 250;
  const top = isFull ? (isWide ? 74 : 56) : 2;
  const track = (height - top - (isToScale ? RULER : 2)) / servers.length;
  const size = Math.min(isWide ? 54 : 36, track - 5);
  const [start, end] = [size / 2 + 8, width - (isFull ? (isWide ? 250 : 116) : isWide ? 350 : 146)];
  const finishOf = (timer: number): number =>
    size + 8 + (end - size - 8) * Math.sqrt(Math.min(1, timer / FULL_TRACK));
  const finish = isToScale ? finishOf(longest) : end;
  const bell = finish + (isWide ? 32 : 21);
  const isAsking = (id: string): boolean =>
    messages.some(
      ({ from, to, fate, label }) =>
        fate === "flying" &&
        (label === "vote for me?" ? from : to) === id &&
        /^(vote for|no$)/.test(label) &&
        servers.some((server) => server.id === to && server.role !== "down"),
    );
  const isOnTarget =
    wait?.to &&
    wait.to - wait.from <= GOAL.wait &&
    servers.every(({ term }) => term <= GOAL.elections);
  const complaint = servers.some(({ term }) => term > GOAL.elections)
    ? "What a mess!"
    : "Too slow!";
  const verdict: Remark | null = isOnTarget
    ? { text: "Just right!", mood: "happy" }
    : wait?.to
      ? { text: isForChild ? "Not quite …" : complaint, mood: "worried" }
      : null;
  const remark = isToScale ? verdict : remarkOn(servers, false);
  const bubble = { x: 0.36 * top, side: "right", size: isWide ? 16 : 13 } as const;
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.paper }} />
      {isFull && (
        <At x={0.55 * top} y={top / 2}>
          <Person id="c1" size={top - 14} mood={remark?.mood} />
          {remark ? (
            <Bubble {...bubble} text={remark.text} hue={remark.hue} />
          ) : (
            <Speech id="c1" {...bubble} />
          )}
        </At>
      )}
      {!isFull && (
        <At x={end + (isWide ? 128 : 90)} y={height / 2}>
          <Results servers={servers} height={height - 6} size={isWide ? 18 : 13} />
        </At>
      )}
      {!isFull && isWide && (
        <At x={width - 78} y={height - 66}>
          <Person id="c1" size={104} mood={remark?.mood} />
          {remark && <Bubble y={-58} text={remark.text} hue={remark.hue} size={16} />}
        </At>
      )}
      {isFull && !isToScale && (
        <Text x={finish + 20} y={top - 16} text="Time’s up!" size={isWide ? 19 : 14} />
      )}
      {wait && !isForChild && (
        <Score wait={(wait.to ?? time) - wait.from} servers={servers} width={width} y={top / 2} />
      )}
      {servers.map((server, i) => {
        const { id, role, term, due } = server;
        // A runner stays at the bell while its votes are being collected, and for as long as it leads.
        const isAtBell = role === "leader" || (role === "candidate" && isAsking(id));
        const left = due === null || isAtBell ? null : Math.max(0, due - time);
        const x = isAtBell
          ? finish - size / 2 - 5
          : left === null
            ? start
            : finish - size / 2 - (finish - size / 2 - start) * Math.min(1, left / longest);
        const isBehind = servers.some((other) => other.term > term);
        const isNearStart = x < (isWide ? (isToScale ? 84 : 116) : 64);
        const hue =
          role === "leader"
            ? "orange"
            : role === "down"
              ? "gray"
              : role === "follower"
                ? "blue"
                : "purple";
        return (
          <At key={id} y={top + (i + 0.5) * track}>
            <rect
              x={3}
              y={1.5 - track / 2}
              width={finish - 3}
              height={track - 3}
              rx={8}
              style={{ fill: role === "down" ? SCENERY.stone : SCENERY.dawn }}
            />
            <path
              d={`M${finish} ${-track / 2} v${track}`}
              strokeWidth={8}
              style={{ stroke: SURFACE }}
            />
            <path
              d={`M${finish - 2} ${-track / 2} v${track} M${finish + 2} ${6 - track / 2} v${track - 6}`}
              strokeWidth={4}
              strokeLinecap="butt"
              strokeDasharray="6 6"
              style={{ stroke: EDGE }}
            />
            {left !== null && (
              <path
                d={`M${x} ${size / 2} H${finish - 6}`}
                strokeWidth={3}
                style={{ stroke: color(hue) }}
              />
            )}
            <g transform={`translate(${x} 0)`} opacity={role === "down" ? 0.5 : 1}>
              <Clickable
                subject={{ type: "node", id }}
                x={-size / 2 - 5}
                y={-size / 2 - 4}
                width={size + 10}
                height={size + 8}
              >
                <Runner
                  id={id}
                  hue={hue}
                  size={size}
                  swing={left === null ? 0 : Math.sin((2 * Math.PI * left) / STRIDE)}
                />
              </Clickable>
            </g>
            {isAtBell && isFull && !isToScale && (
              <Bubble
                x={x - size / 2 - 6}
                y={-3}
                side="left"
                text={
                  role === "leader"
                    ? `I won term ${term}!`
                    : `Vote for me! I have ${server.ballots.length} of ${servers.length}.`
                }
                hue={hue}
                size={isWide ? 18 : 13}
              />
            )}
            {role === "leader" && <Crown x={bell} size={0.9 * size} />}
            {left !== null && isFull && !isForChild && (!isNearStart || finish - x > size + 30) && (
              <Text
                x={x + (isNearStart ? 1 : -1) * (size / 2 + 9)}
                y={-4}
                anchor={isNearStart ? "start" : "end"}
                text={`${(left / 1e6).toFixed(1)} s${isWide && !isToScale ? " left" : ""}`}
                size={isWide ? 16 : 13}
              />
            )}
            {role !== "leader" && (
              <g transform={`translate(${bell} 0)`}>
                <Explained
                  as="Election timeout: a server that reaches its bell asks for votes"
                  forChild="Bell: whoever gets here asks to be captain"
                >
                  <Bell size={0.8 * size} isRinging={isAtBell} />
                </Explained>
              </g>
            )}
            {isFull && (
              <Chip
                x={end + (isWide ? 104 : 76)}
                y={isWide ? 0 : -10}
                text={`term ${term}`}
                hue={isBehind ? "gray" : "ink"}
                look={isBehind ? "soft" : "solid"}
                size={isWide ? 15 : 13}
              />
            )}
            {isFull && (
              <Text
                x={end + (isWide ? 198 : 76)}
                y={isWide ? 0 : 12}
                text={roleOf(server)}
                hue={hue}
                size={isWide ? 16 : 13}
              />
            )}
          </At>
        );
      })}
      {isToScale && (
        <At y={height - RULER / 2}>
          <path
            d={`M${finish} ${-RULER / 2} V0 H8`}
            strokeWidth={4}
            style={{ fill: "none", stroke: EDGE }}
          />
          {!isForChild && (
            <Text
              x={width - 10}
              anchor="end"
              text={`timers:${isWide ? " " : "\n"}${seconds(longest / 2)} to ${seconds(longest)} s`}
              size={isWide ? 17 : 13}
            />
          )}
          {/* A timer can be up to twice as long as the timeout. */}
          <Handle setting="set election-timeout" at={(timeout) => [finishOf(2 * timeout), 0]} />
        </At>
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
    [720, 200],
    [360, 170],
  ],
  describe: ({ facts, time }) =>
    facts.servers
      .map((server) => {
        const left =
          server.due === null
            ? ""
            : `, ${(Math.max(0, server.due - time) / 1e6).toFixed(1)} s left`;
        return `${server.id}: ${roleOf(server)}, term ${server.term}${left}.`;
      })
      .join(" "),
  Picture,
} satisfies Drawing<Race>;
