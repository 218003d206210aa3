import type { Depot, Rider } from "../../../../protocols/lease-lock/depot.ts";
import {
  At,
  Bubble,
  Chip,
  Clickable,
  color,
  EDGE,
  Emblem,
  Explained,
  Mark,
  Panel,
  Person,
  SCENERY,
  Scenery,
  Text,
  useEnvironment,
  type Mood,
} from "../../kit/index.ts";
import { Cobweb } from "./Cobweb.tsx";
import { Ice, Padlock, Ticket, Watch } from "./Props.tsx";
import { Server } from "./Server.tsx";

/** An ordinary turn takes less than this many µs. */
const TURN = 2_000_000;

interface Scene {
  readonly facts: Depot;
  readonly time: number;
}

interface BoothProps extends Scene {
  readonly width: number;
  readonly height: number;
}

/** Draws an empty booth from its top center. */
export function Stall({
  width,
  height,
  isDown = false,
}: Pick<BoothProps, "width" | "height"> & { readonly isDown?: boolean }) {
  const stripe = width / 6;
  return (
    <g strokeWidth={2} style={{ stroke: EDGE }}>
      <Scenery
        x={4 - width / 2}
        width={width - 8}
        height={height}
        rx={4}
        fill={isDown ? SCENERY.stone : SCENERY.paper}
      />
      {Array.from({ length: 6 }, (_, i) => (
        <path
          key={i}
          d={`M${i * stripe - width / 2} 0 h${stripe} v${0.08 * height} a${stripe / 2} 7 0 0 1 ${-stripe} 0 Z`}
          style={{ fill: i % 2 === 0 && !isDown ? color("orange") : SCENERY.paper }}
        />
      ))}
      <rect
        x={-width / 2}
        y={height - 22}
        width={width}
        height={22}
        rx={3}
        style={{ fill: SCENERY.wood }}
      />
    </g>
  );
}

/** Draws the lock service as a booth with its lock, holder, and timer. The origin is its top center. */
export function Booth({
  facts: { service, hasTokens, hasServiceRestarted, isLab },
  time,
  width,
  height,
}: BoothProps) {
  const { isForChild, you, nodeOf } = useEnvironment();
  const { isDown, holder, token, next, countdown } = service;
  // A learner who starts fresh ignores the disk.
  const isDiskIgnored = you === "lock" && next !== null && service.savedToken < next - 1;
  const isTall = height > 150;
  // A learner who plays the service has to work out the next token.
  const hasNext = hasTokens && !isForChild && you !== "lock" && (isLab || holder === null);
  const [prop, size] = [isTall ? 46 : 30, isTall ? 15 : 13];
  return (
    <Server id="lock" x={-width / 2 - 4} y={-4} width={width + 8} height={height + 8}>
      {isForChild && (isTall || !isLab) && (
        <Person
          id="lock"
          {...(isTall ? { y: -32, size: 76 } : { x: -width / 2 - 28, y: height - 32, size: 66 })}
          mood={isDown ? "asleep" : "happy"}
        />
      )}
      <Stall width={width} height={height} isDown={isDown} />
      <Text y={height - 11} text={you === "lock" ? "You" : "lock"} size={size} />
      {nodeOf("lock")?.status === "paused" && (
        <Chip y={8} text="frozen" hue="cyan" look="solid" size={13} />
      )}
      {hasServiceRestarted && !isDown && !isLab && you !== "lock" && (
        <Chip
          y={isTall ? -14 : height + 13}
          text={
            isTall || !hasTokens ? "crashed, restarted" : `restarted · disk: ${service.savedToken}`
          }
          hue="warning"
          size={13}
        />
      )}
      {hasTokens &&
        isTall &&
        !isForChild &&
        (isDown || (hasServiceRestarted && !isDiskIgnored)) && (
          <At y={height + 30}>
            <Explained as="Disk: the last token that the service saved">
              <Panel x={-62} y={-18} width={124} height={36} />
              <Emblem name="floppy-disk" x={-42} size={24} />
              <Text x={15} text={`saved: ${service.savedToken}`} size={17} />
            </Explained>
          </At>
        )}
      {isDown ? (
        <Mark kind="cross" y={0.45 * height} size={prop} />
      ) : (
        <>
          <Padlock
            x={countdown ? -0.22 * width : 0}
            y={0.37 * height}
            size={prop}
            token={hasTokens ? token : null}
            isOpen={holder === null}
          />
          {countdown && (
            <Watch
              x={0.22 * width}
              y={0.32 * height}
              size={0.92 * prop}
              countdown={countdown}
              time={time}
            />
          )}
          <Text
            y={(isTall ? 0.65 : 0.68) * height}
            text={`${holder === null ? "free" : `${holder}’s turn`}${hasNext && !isTall ? ` · next ${next}` : ""}`}
            size={isTall ? 17 : 13}
          />
          {hasNext && isTall && (
            <Text y={0.78 * height} text={`next token: ${next}`} hue="gray" size={13} />
          )}
        </>
      )}
    </Server>
  );
}

interface PassengerProps extends Scene {
  readonly rider: Rider;
  readonly size: number;
  /** Whether the learner plays a node that can't see what this client is doing. */
  readonly isHidden: boolean;
  /** Whether there is room for a speech bubble. */
  readonly canSpeak: boolean;
}

/** Draws a client, with the padlock that they believe is theirs and their own view of its lease. */
export function Passenger({ facts, rider, time, size, isHidden, canSpeak }: PassengerProps) {
  const { isForChild, isChallenge, nodeOf, you } = useEnvironment();
  const { id, status, token, countdown, seat } = rider;
  if (isHidden)
    return (
      <>
        <Person id={id} size={size} mood="neutral" />
        <Chip y={0.5 * size + 8} text={id} size={size > 70 ? 15 : 13} />
      </>
    );
  const caption = nodeOf(id)?.view.caption ?? "";
  // A late write can still get a seat after its client has stopped waiting for the reply.
  const isLate = caption === "gave up" && seat !== null && !facts.isLab;
  const failure = caption === "not saved" ? facts.failures[id] : undefined;
  const doing = isLate ? "done" : (failure ?? caption);
  // A rejected client just tries again, unless the learner caused the rejection by mishandling the lock.
  const isFenced = failure === "rejected" && you !== "lock";
  const isUnsaved = failure !== undefined && !isFenced;
  // In the lab, a ticket says nothing about the client's next turn.
  const hasTicket =
    seat !== null && (facts.isLab ? doing === "done" : !doing.startsWith("writing"));
  const isDouble = hasTicket && facts.tickets.filter((one) => one.seat === seat).length > 1;
  // A client can't see a fault, only that the others' turns are taking too long.
  const isHeldUp =
    time - (nodeOf(id)?.waitingSince?.[0] ?? time) > TURN * (facts.riders.length - 1);
  const mood: Mood =
    status !== "up"
      ? "asleep"
      : isDouble || isUnsaved || doing === "gave up"
        ? "sad"
        : hasTicket
          ? "happy"
          : doing.startsWith("wants") && isHeldUp
            ? "worried"
            : isFenced
              ? "waiting"
              : "neutral";
  const ticket = isForChild ? "coin added" : `seat ${seat}`;
  // The story calls a pause a nap, but in the lab, a nap is a crash.
  const isNap = isForChild && !facts.isLab;
  const state = {
    crashed: "crashed",
    paused: isNap ? "asleep" : "frozen",
    up:
      doing === "done"
        ? ticket
        : doing.replace("wants the lock", "waiting").replace("about to write", "will write"),
  }[status];
  // Without tokens to compare, the quarrel starts once both clients have read the count.
  const isRival =
    (facts.hasTokens ||
      facts.riders.every((one) => nodeOf(one.id)?.stateName !== "holding.reading")) &&
    facts.riders.length === 2 &&
    facts.riders.every((one) => one.token !== null && one.status === "up" && !facts.pauses[one.id]);
  const { holder, countdown: lease } = facts.service;
  const isStuck =
    doing.startsWith("wants") && isHeldUp && !lease && nodeOf(holder ?? id)?.status === "crashed";
  const canComplain =
    status === "up" &&
    facts.riders.length === 2 &&
    !facts.isLab &&
    !isForChild &&
    !facts.pauses[id];
  const claim = id === facts.riders[0]?.id ? "It’s mine!" : "No, mine!";
  const protest = facts.tickets.at(-1)?.client === id ? "Scoot over!" : "You’re on my lap!";
  const complaint = isDouble ? protest : isStuck && size > 70 && "Any day now…";
  const words = isRival ? claim : canComplain && complaint;
  const isStale = token !== null && !facts.service.isDown && facts.service.holder !== id;
  // The final challenge puts a sticker in the area's top right corner, which must clear the client's face.
  const margin = isChallenge ? 13 : 0;
  return (
    <Clickable
      subject={{ type: "node", id }}
      x={-0.5 * size}
      y={-0.56 * size - margin}
      width={size + margin}
      height={1.1 * size + margin}
    >
      {isStuck && status === "up" && !facts.isLab && <Cobweb size={size} />}
      <At opacity={status === "crashed" ? 0.45 : 1}>
        <Person id={id} size={size} mood={isRival && mood === "neutral" ? "worried" : mood} />
      </At>
      {status === "paused" &&
        (isNap ? (
          <Emblem name="zzz" x={0.3 * size} y={-0.45 * size} size={0.4 * size} />
        ) : (
          <Ice size={size} />
        ))}
      {status === "crashed" && (
        <Mark kind="cross" x={0.3 * size} y={-0.35 * size} size={0.32 * size} />
      )}
      {token !== null && (
        <Explained
          as={
            facts.hasTokens
              ? "Fencing token: the number of this client’s turn"
              : "Padlock: this client believes that it holds the lock"
          }
          forChild="Padlock: “I think it’s my turn!”"
        >
          <Padlock
            x={0.66 * size}
            y={0.04 * size}
            size={0.5 * size}
            token={facts.hasTokens ? token : null}
          />
        </Explained>
      )}
      {hasTicket && token === null && !isForChild && !facts.isLab && (
        <Ticket
          x={0.72 * size}
          y={0.04 * size}
          size={0.54 * size}
          seat={seat}
          isDouble={isDouble}
        />
      )}
      {words && canSpeak && (
        <Bubble y={-0.52 * size} shift={14} text={words} hue="warning" size={size > 70 ? 17 : 13} />
      )}
      {isStale && (
        <Explained
          as="Stale holder: according to the service, it’s not this client’s turn"
          forChild="Uh-oh: this turn is already over"
        >
          <Mark kind="alert" x={0.93 * size} y={0.28 * size} size={0.25 * size} />
        </Explained>
      )}
      {countdown && (
        <Watch
          x={-0.5 * size - 20}
          y={-0.16 * size}
          size={0.44 * size}
          countdown={countdown}
          time={time}
        />
      )}
      {countdown && Math.abs(countdown.rate - 1) > 0.01 && (
        <Explained
          as={countdown.rate < 1 && "Slow clock: this stopwatch runs slower than real time"}
          forChild={countdown.rate < 1 && "Snail: this timer is too slow"}
        >
          <Emblem
            name={countdown.rate < 1 ? "snail" : "rocket"}
            x={-0.5 * size - 20}
            y={(size > 70 ? -0.64 : -0.54) * size}
            size={0.32 * size}
          />
        </Explained>
      )}
      {/* At a phone's size, the label leans left, away from the messages. */}
      <Chip
        x={size > 70 || isForChild ? 0 : size === 56 && !facts.isLab ? -7 : 8}
        y={0.5 * size + 8}
        text={state === "" ? id : `${id}: ${state}`}
        hue={
          isDouble || isUnsaved || status === "crashed" ? "bad" : doing === "done" ? "good" : "gray"
        }
        size={size > 70 ? 15 : 13}
      />
    </Clickable>
  );
}
