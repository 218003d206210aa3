/** One attempt to pay: the request, what the bank did with it, and the response. */
import type { Attempt, Leg } from "../../../../protocols/exactly-once/attempts.ts";
import {
  Arrow,
  At,
  Chip,
  Clickable,
  color,
  Emblem,
  Envelope,
  Explained,
  FAINT,
  Mark,
  SCENERY,
  Text,
  tint,
  useEnvironment,
  type Hue,
  type Traveler,
} from "../../kit/index.ts";

interface FlightProps {
  readonly leg: Leg;
  readonly from: number;
  readonly to: number;
  readonly y: number;
  readonly hue: Hue;
  readonly size: number;
  readonly messages: readonly Traveler[];
  /** Whether the learner can't know what became of the message. */
  readonly isSecret: boolean;
  readonly isSlow?: boolean;
}

/** Draws a message in flight, or the trail that it left. */
function Flight({ leg, from, to, y, hue, size, messages, isSecret, isSlow }: FlightProps) {
  const { isForChild } = useEnvironment();
  const line = { from: [from, y], to: [to, y], hue, width: size / 9 } as const;
  const xAt = (share: number): number => from + (to - from) * share;
  if (isSecret)
    return (
      <>
        <Arrow {...line} progress={0.6} isDashed />
        <Explained as="Unknown: you can’t tell whether this message arrived">
          <Mark kind="unknown" x={xAt(0.7)} y={y} size={0.6 * size} />
        </Explained>
      </>
    );
  if (leg.fate === "arrived") return <Arrow {...line} />;
  const flown = messages.find(({ id }) => id === leg.message)?.progress ?? 0;
  const share = leg.fate === "lost" ? Math.max(0.35, Math.min(0.8, leg.lostAt ?? 0)) : flown;
  const x = xAt(0.08 + 0.84 * share);
  return (
    <>
      <path
        d={`M${x} ${y} H${to}`}
        strokeWidth={2}
        strokeDasharray="2 7"
        style={{ stroke: FAINT }}
      />
      <path d={`M${from} ${y} H${x}`} strokeWidth={line.width} style={{ stroke: color(hue) }} />
      {leg.fate === "lost" ? (
        <At x={x} y={y}>
          <Mark kind="cross" size={0.75 * size} />
          {isForChild && (
            <Emblem name="dashing-away" x={Math.sign(to - from) * size} size={0.7 * size} />
          )}
        </At>
      ) : (
        <At x={x} y={y}>
          <g pointerEvents="auto">
            <Clickable
              subject={{ type: "message", id: leg.message }}
              x={-26}
              y={-0.4 * size}
              width={52}
              height={0.4 * size + 22}
            >
              <Envelope hue={leg.fate === "stalled" ? "warning" : hue} size={0.85 * size} />
            </Clickable>
          </g>
          {isSlow && (
            <g transform="scale(-1 1)">
              <Emblem name="snail" x={-0.2 * size} y={0.85 * size} size={1.3 * size} />
            </g>
          )}
        </At>
      )}
    </>
  );
}

const RESULTS = {
  paid: { hue: "gray", text: "paid" },
  late: { hue: "warning", text: "paid\nlate" },
  twice: { hue: "bad", text: "paid\nagain!" },
  seen: { hue: "good", text: "seen\nit" },
  skipped: { hue: "bad", text: "not\npaid!" },
  ignored: { hue: "bad", text: "no\nreply" },
  old: { hue: "good", text: "too\nold" },
  refused: { hue: "warning", text: "too\nmuch" },
  crashed: { hue: "bad", text: "crash" },
} as const;

/** Draws a receipt if the bank moved coins, and otherwise a round stamp. It's 48 units wide. */
export function Result({ attempt }: { readonly attempt: Attempt }) {
  const { request, result, amount, isHalfDone, isClosed } = attempt;
  const { isForChild } = useEnvironment();
  // A request's envelope waits at the bank until it has a result.
  if (!result)
    return request.fate === "arrived" && !isClosed ? <Envelope hue="blue" size={24} /> : null;
  if (result === "crashed") return <Emblem name={isForChild ? "zzz" : "collision"} size={42} />;
  const { hue, text } = RESULTS[result];
  const isReceipt = result === "paid" || result === "late" || result === "twice";
  const style = { fill: hue === "gray" ? SCENERY.paper : tint(hue, 0.2), stroke: color(hue) };
  return (
    <Explained
      as={
        isReceipt
          ? "Receipt: the bank moved coins"
          : "Stamp: the bank got the request but moved no coins"
      }
      forChild={
        isReceipt ? "Receipt: Owl moved coins" : "Circle: Owl read the note but moved no coins"
      }
    >
      {isReceipt ? (
        <path
          d={`M-24 -21 H24 V19 ${"l-4 5 l-4 -5 ".repeat(6)}Z`}
          strokeWidth={1.6}
          style={style}
        />
      ) : (
        <circle r={23} strokeWidth={2.4} style={style} />
      )}
      <Text
        text={result === "paid" ? `${isHalfDone ? "took" : text}\n${amount}` : text}
        size={13}
        hue={hue === "gray" ? undefined : hue}
      />
    </Explained>
  );
}

interface GhostProps {
  readonly x: number;
  readonly y: number;
  readonly size: number;
  /** Whether the bank recognized the request as old. */
  readonly isBusted: boolean;
}

/** Marks a request that a later one has overtaken. */
export function Ghost({ x, y, size, isBusted }: GhostProps) {
  return (
    <Explained
      as="Ghost: a slow request that a later one overtook"
      forChild="Ghost: a very slow note"
    >
      <Emblem {...{ x, y, size }} name="ghost" />
      {isBusted && (
        <At x={x} y={y} scale={size / 40}>
          <g strokeWidth={4} style={{ fill: "none", stroke: color("good") }}>
            <circle r={22} />
            <path d="M-15 15 L15 -15" />
          </g>
        </At>
      )}
    </Explained>
  );
}

export const nameOf = ({ id, amount }: Attempt): string =>
  `${id === null ? "" : `#${id} `}pay ${amount}`;

interface TripProps {
  readonly attempt: Attempt;
  readonly left: number;
  readonly right: number;
  /** 1 makes the trip 56 units tall. */
  readonly zoom: number;
  readonly messages: readonly Traveler[];
  /** Whether a later request has overtaken this one. */
  readonly isGhost?: boolean;
  /** Whether the request is taking far longer than usual. */
  readonly isSlow?: boolean;
  /** Whether the client retried before the response arrived. */
  readonly isLate?: boolean;
  /** Whether there is room for a note below the receipt. */
  readonly hasRoom?: boolean;
  /** What made the app send this request. */
  readonly cause?: string | undefined;
  /** The side that the learner plays, while they decide. */
  readonly viewer?: "client" | "bank" | undefined;
}

/** Draws an attempt as a round trip, centered on y = 0. */
export function Trip({
  attempt,
  left,
  right,
  zoom,
  messages,
  viewer,
  isGhost,
  isSlow = false,
  isLate,
  hasRoom,
  cause,
}: TripProps) {
  const { isForChild, isLab } = useEnvironment();
  const { request, response, retransmissions } = attempt;
  const end = right - 52 * zoom;
  const [offset, size] = [6.5 * zoom, Math.max(13, 11.5 * zoom)];
  const label = offset + 8.5 * zoom + 0.55 * size + (hasRoom ? 3 : 0);
  const isBlind = viewer === "client" && response?.fate !== "arrived";
  const flight = { size: 21 * zoom, messages };
  const isLost = (leg: Leg): boolean => leg.fate === "lost" && !viewer;
  const spellsOut = end - left > 8 * size && !isForChild;
  const name = cause
    ? `${cause}: ${spellsOut ? nameOf(attempt) : `#${attempt.id}`}`
    : nameOf(attempt);
  const lost = spellsOut ? "response" : isForChild ? "answer" : `“${response?.answer}”`;
  const answer =
    response && (isLost(response) ? `${lost} lost` : response.answer + (isLate ? " (slow)" : ""));
  const tone = response?.answer === "Refused" ? "warning" : "green";
  const hasCrash =
    (attempt.precedesCrash || attempt.result === "crashed") && !isLab && viewer !== "client";
  return (
    <>
      <Text
        x={(left + end) / 2}
        y={-label - (isSlow ? 3 * zoom : 0)}
        text={name}
        size={size}
        hue="blue"
        weight={800}
      />
      <Flight
        {...flight}
        leg={request}
        from={left}
        to={end}
        y={-offset}
        hue="blue"
        isSecret={isBlind}
        isSlow={isSlow}
      />
      {isLost(request) && (
        <Text
          x={(left + end) / 2}
          y={0.5 * size + 3 * zoom}
          text={spellsOut ? "request lost" : "lost"}
          size={size}
          hue="bad"
        />
      )}
      {request.fate === "stalled" && !isForChild && (
        <Text
          x={(left + right) / 2}
          y={label}
          text={isLab ? `TCP retries: ${retransmissions}` : "stalled"}
          size={size}
          hue="warning"
        />
      )}
      {request.fate !== "stalled" && retransmissions > 0 && !isForChild && !isLab && (
        <Chip
          x={(left + right) / 2}
          y={-label - size - 22}
          text="Held up by the stall"
          hue="warning"
          size={13}
        />
      )}
      {response && answer && !isBlind && (
        <>
          <Flight
            {...flight}
            leg={response}
            from={end}
            to={left}
            y={offset}
            hue={tone}
            isSecret={viewer === "bank"}
          />
          <Text
            x={(left + end) / 2}
            y={label}
            text={answer}
            size={size}
            hue={isLost(response) ? "bad" : tone}
          />
        </>
      )}
      {isGhost && (
        <Ghost
          x={left + 12 * zoom}
          y={-label}
          size={22 * zoom}
          isBusted={attempt.result === "old"}
        />
      )}
      {viewer !== "client" && (
        <At x={right - 25 * zoom} scale={zoom}>
          <Result attempt={attempt} />
          {hasCrash && !hasRoom && attempt.result !== "crashed" && (
            <Explained as="Crash: the bank went down after this request">
              <Emblem name={isForChild ? "zzz" : "collision"} x={22} y={20} size={24} />
            </Explained>
          )}
        </At>
      )}
      {hasCrash && hasRoom && (
        <At y={34 * zoom}>
          <Chip
            x={right}
            anchor="end"
            text={isForChild ? "Owl naps" : "bank crashes"}
            hue="bad"
            size={13}
          />
        </At>
      )}
    </>
  );
}
