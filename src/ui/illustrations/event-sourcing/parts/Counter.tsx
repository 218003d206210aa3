/** A client, and the handler that adds up the log for them. */
import type { Check, Teller } from "../../../../protocols/event-sourcing/branch.ts";
import {
  At,
  Bubble,
  Chip,
  Clickable,
  color,
  EDGE,
  Emblem,
  LabNode,
  Link,
  Mark,
  Person,
  SCENERY,
  Speech,
  Text,
  tint,
  useEnvironment,
  type Traveler,
} from "../../kit/index.ts";
import { money, type Area } from "./money.ts";
import { Robber } from "./Robber.tsx";

interface CalculatorProps extends Area {
  readonly teller: Teller;
  /** Whether the display keeps the last sum after the command is over. */
  readonly keepsSum: boolean;
  readonly isUnseen: boolean;
}

/** Draws a handler as a calculator, centered on its origin. In the child's story, a parent takes its place. */
export function Calculator({
  teller: { handler, phase, saw, check, isRepeat },
  width,
  height,
  keepsSum,
  isUnseen,
}: CalculatorProps) {
  const { nodeOf, isForChild, isPlanning } = useEnvironment();
  const status = isUnseen ? "up" : (nodeOf(handler)?.status ?? "up");
  const [left, top] = [-width / 2, -height / 2];
  const isLarge = width > 100;
  const [head, screen] = isLarge ? [28, 46] : [18, 33];
  const hasSum = saw && phase !== "loading" && (phase !== "idle" || keepsSum);
  // After a conflict, the display must not seem to contradict the version that the handler expected.
  const hasReloaded = hasSum && check?.isAppended === false && saw.version > check.expected;
  const verb = hasReloaded ? "now" : phase === "appending" ? "sees" : "saw";
  const sum =
    hasSum &&
    (hasReloaded && isLarge
      ? `reloaded:\n${money(saw.balance)} at v${saw.version}`
      : `${verb} ${money(saw.balance)}\nat v${saw.version}`);
  const repeat = isRepeat && phase === "idle" && status === "up" && "already\nsaved";
  const down = status === "crashed" && "crashed";
  const display = isUnseen
    ? "?"
    : down ||
      repeat ||
      sum ||
      (phase === "loading" ? "reading" : status === "up" ? "ready" : status);
  if (isForChild)
    return (
      <Clickable
        subject={{ type: "node", id: handler }}
        x={left}
        y={top}
        width={width}
        height={height}
      >
        <Person
          look={handler === "app1" ? 6 : 7}
          y={-6}
          size={height}
          mood={down ? "asleep" : "neutral"}
        />
        <Chip
          y={-top - 11}
          text={hasSum && !down ? `${handler}: ${money(saw.balance)}` : handler}
          hue="ink"
          look="solid"
          size={13}
        />
        {status !== "up" && <Emblem name="zzz" x={-left} y={top + 6} size={0.3 * height} />}
      </Clickable>
    );
  const keys = Math.floor((height - head - screen - 8) / 17);
  // The plan’s sticker needs room beside the name.
  const margin = isPlanning ? 12 : 4;
  return (
    <Clickable
      subject={{ type: "node", id: handler }}
      x={left - 4}
      y={top - margin}
      width={width + margin + 4}
      height={height + margin + 4}
    >
      <rect
        x={left}
        y={top}
        width={width}
        height={height}
        rx={10}
        strokeWidth={2}
        style={{ fill: tint(status === "up" ? "blue" : "gray", 0.35), stroke: EDGE }}
      />
      <rect
        x={left + 6}
        y={top + head}
        width={width - 12}
        height={screen}
        rx={4}
        style={{ fill: down ? SCENERY.stone : SCENERY.paper }}
      />
      {Array.from({ length: 4 * Math.max(0, keys) }, (_, i) => (
        <rect
          key={i}
          x={left + 8 + ((i % 4) * (width - 12)) / 4}
          y={top + head + screen + 6 + 17 * Math.floor(i / 4)}
          width={(width - 12) / 4 - 4}
          height={12}
          rx={3}
          style={{ fill: i % 4 === 3 && !down ? color("orange") : SCENERY.paper }}
        />
      ))}
      <Text y={top + head / 2 + 1} text={handler} size={isLarge ? 16 : 13} />
      <Text
        y={top + head + screen / 2}
        text={display}
        size={isLarge ? 17 : 13}
        hue={down ? "bad" : display === "ready" ? "gray" : undefined}
      />
      {status !== "up" && (
        <Mark
          kind={down ? "cross" : "waiting"}
          x={-left - 2}
          y={top + 2}
          size={isLarge ? 26 : 18}
        />
      )}
    </Clickable>
  );
}

interface CounterProps {
  readonly teller: Teller;
  readonly store: string;
  /** The left edge of the ledger, and the height of this row. */
  readonly right: number;
  readonly height: number;
  /** What the client says about a disputed withdrawal, and whether the balance is right again. */
  readonly complaint: string | null;
  readonly isSettled: boolean;
  readonly isOverdrawn: boolean;
  readonly isRace: boolean;
  readonly isLab: boolean;
  readonly isUnseen: boolean;
  readonly messages: readonly Traveler[];
}

/** Renames a lost confirmation, because "Lost: saved as v4" would suggest that the event was lost. */
const withClearLoss = (message: Traveler): Traveler =>
  message.fate === "lost" && message.label.startsWith("saved")
    ? { ...message, label: "reply" }
    : message;

/** Shortens the labels that don't fit between the handler and the store on a phone. */
function shortened(message: Traveler): Traveler {
  const label = message.label.replace(/^(snapshot \+ \d+) events?/, "$1");
  return { ...message, label: message.fate === "lost" ? label.replace(/ after v\d+/, "") : label };
}

/** Whether a link has lost no message lately. In the lab, the label of a lost message would cover its neighbors. */
export const hasRoomForLabel = (messages: readonly Traveler[], ...ends: string[]): boolean =>
  !messages.some(
    ({ from, to, fate }) => fate === "lost" && ends.includes(from) && ends.includes(to),
  );

function describeCheck(check: Check, isWide: boolean, isLab: boolean, isForChild: boolean): string {
  const { expected, found, isAppended, isSkipped } = check;
  if (isSkipped) return isWide || !isLab ? `not checked\nsaved as v${found + 1}` : "no check";
  if (isForChild) return isAppended ? (isLab ? "all clear" : "first!") : "count again!";
  const verdict = isAppended ? "saved" : isLab ? "conflict" : "rejected";
  const comparison = `v${expected} ${expected === found ? "=" : "≠"} v${found}`;
  if (!isWide)
    return isLab ? comparison : `${isAppended ? "still" : "now"} at v${found}\n${verdict}`;
  return isLab
    ? `expects v${expected}\nfinds v${found}: ${verdict}`
    : `expects v${expected}, finds v${found}\n${isAppended ? verdict : "conflict: rejected"}`;
}

/** The centers of the client and the handler, and the handler's width. */
export const COUNTER = {
  wide: { client: 66, handler: 284, width: 108 },
  narrow: { client: 32, handler: 118, width: 72 },
};

/** Draws one row from its top left corner. In a race, it also shows the store's version check. */
export function Counter({
  teller,
  store,
  right,
  height,
  complaint,
  isSettled,
  isOverdrawn,
  isRace,
  isLab,
  isUnseen,
  messages,
}: CounterProps) {
  const { client, handler, phase } = teller;
  const { nodeOf, isForChild, isPlanning } = useEnvironment();
  // An earlier check would show the learner how to decide.
  const check = isUnseen ? null : teller.check;
  const isWaiting = isRace && !isLab && (phase === "loading" || phase === "appending");
  const isWide = right > 400;
  const at = isWide ? COUNTER.wide : COUNTER.narrow;
  // A short row has room for a bubble only beside its client.
  const isSquat = isRace && isWide && height < 100;
  // On a phone, a short row has room for a check or a message's label, but not both.
  const isTight = !isWide && height < 90;
  // On a phone, a bubble above a client would touch the name of the client in the row above.
  const isCrowded = isRace && !isWide;
  const size = isSquat
    ? 68
    : isRace
      ? Math.min(84, height - (isWide ? 48 : 38))
      : isWide
        ? 120
        : 68;
  const y = isRace ? height - size / 2 - (isWide ? 10 : 20) : 0.58 * height;
  const tall = isRace ? (isWide ? Math.min(104, height - 12) : 56) : isWide ? 140 : 80;
  const middle = isRace ? height / 2 + (isWide ? 2 : 14) : y;
  const wire = isRace && !isUnseen ? middle - 14 : middle;
  // In a race, a second line in the bubble would cover the other client.
  const latest = nodeOf(client)?.outcomes?.latest;
  const isStranded = !isLab && !latest && nodeOf(handler)?.status === "crashed";
  const isFooled = !isLab && !isRace && latest?.note === "wrong";
  // A grinning robber would look like a happy ending to a child, or next to the run with the fix.
  const allowsRobbers = !isForChild && !isSquat && !isTight;
  const isShorted = !allowsRobbers && !isLab && latest?.note === "overdrawn";
  const isRefused = isRace && !isLab && phase === "refused";
  const isCalm = isUnseen || isWaiting;
  const words =
    complaint ??
    (isShorted
      ? isForChild
        ? "It ran out!"
        : `${latest.text.replace("Withdrew", "Got")}. Uh-oh!`
      : null) ??
    (isFooled ? `${latest.text}\nWe’re rich!` : null) ??
    (isStranded ? (isWide ? "Hello? Anyone?" : "Hello?") : null) ??
    (isRace && latest?.note !== undefined ? latest.text : null);
  const isPaid =
    !isUnseen &&
    !complaint &&
    !(isShorted && isForChild) &&
    !nodeOf(client)?.waitingSince &&
    latest?.text.startsWith("Withdrew") === true;
  const isRobber = isPaid && isOverdrawn && allowsRobbers;
  const isWorried = complaint || isStranded || isRefused || latest?.note === "stale";
  const mood = isShorted
    ? "sad"
    : isSettled || isPaid || isFooled
      ? "happy"
      : isWorried
        ? "worried"
        : undefined;
  // On a phone, the plan’s stickers would cover the bubbles.
  const hasStickers = isCrowded && isPlanning;
  const beside = isCrowded
    ? { x: at.client + 18, y: isTight ? 14 : 17 }
    : { x: at.client + 28, y: y - 27 };
  const bubble =
    isSquat || isCrowded
      ? { ...beside, side: "right" as const, size: 13, max: 140 }
      : {
          x: at.client,
          y: y - size / 2 - 1,
          shift: isWide ? 10 : 23,
          size: isWide && !isRace ? 17 : 13,
          max: isWide ? 140 : 100,
        };
  return (
    <>
      <LabNode
        id={client}
        x={at.client - 0.42 * size}
        y={y - size / 2}
        width={0.84 * size + (isPlanning ? 14 : 0)}
        height={size + (isCrowded ? 18 : 8)}
      >
        <Person id={client} x={at.client} y={y} size={size} mood={isCalm ? "neutral" : mood} />
        <Chip
          x={at.client}
          y={y + size / 2 + (isCrowded ? 6 : -2)}
          text={client}
          hue="ink"
          look="solid"
          size={13}
        />
      </LabNode>
      {isRobber && (
        <At x={at.client} y={y} scale={size / 80}>
          <Robber hasSack={isWide} />
        </At>
      )}
      {isPaid && isWide && isForChild && (
        <Emblem name="coin" x={at.client + 0.6 * size} y={y + 0.35 * size} size={0.4 * size} />
      )}
      {isPaid && isWide && isForChild && !isLab && (
        <Emblem name="kite" x={at.client + 1.02 * size} y={y + 0.33 * size} size={0.42 * size} />
      )}
      {isPaid && isWide && !isRobber && !isForChild && (
        <At x={at.client + 0.42 * size + 18} y={y + 0.34 * size} scale={Math.max(0.7, size / 100)}>
          {[-24, -10, 4].map((angle) => (
            <g
              key={angle}
              transform={`rotate(${angle} -18 4)`}
              strokeWidth={1.5}
              style={{ fill: tint("good", 0.3), stroke: color("good") }}
            >
              <rect x={-18} y={-6} width={38} height={19} rx={2} />
              <circle cx={1} cy={3.5} r={5} />
            </g>
          ))}
        </At>
      )}
      <At x={at.handler} y={middle}>
        <Calculator
          teller={teller}
          width={at.width}
          height={tall}
          keepsSum={isRace}
          isUnseen={isUnseen}
        />
      </At>
      <Link
        a={client}
        b={handler}
        from={[at.client + 0.42 * size, middle]}
        to={[at.handler - at.width / 2 - 2, middle]}
        messages={isUnseen ? [] : messages}
        hasLabel={false}
      />
      <Link
        a={handler}
        b={store}
        from={[at.handler + at.width / 2 + 2, wire]}
        to={[right - 3, wire]}
        messages={messages.map((one) => withClearLoss(isWide ? one : shortened(one)))}
        hasLabel={
          isLab
            ? isWide && hasRoomForLabel(messages, handler, store)
            : !(isRace && check) ||
              (!isSquat &&
                !isTight &&
                messages.some(
                  ({ fate, from, to }) =>
                    fate !== "arrived" &&
                    [from, to].includes(handler) &&
                    [from, to].includes(store),
                ))
        }
      />
      {complaint && phase === "refused" && (
        <Chip
          x={at.handler + (isWide ? 0 : 40)}
          y={middle + tall / 2 + (isWide ? 16 : 12)}
          text="Refused: not enough money"
          hue="bad"
          look="solid"
          size={isWide ? 15 : 13}
        />
      )}
      {isRace && check && !isPlanning && (
        <Chip
          x={(at.handler + at.width / 2 + right) / 2}
          y={middle + (isWide ? 24 : isLab ? 14 : isTight ? 10 : 16)}
          text={describeCheck(check, isWide, isLab, isForChild)}
          hue={check.expected === check.found ? "good" : check.isAppended ? "bad" : "warning"}
          look={check.expected === check.found ? "soft" : "solid"}
          size={13}
        />
      )}
      {!isUnseen &&
        !hasStickers &&
        (words ? (
          <Bubble
            {...bubble}
            text={words}
            hue={isSettled ? "good" : isStranded ? "warning" : "bad"}
          />
        ) : (
          <Speech {...bubble} id={client} />
        ))}
    </>
  );
}
