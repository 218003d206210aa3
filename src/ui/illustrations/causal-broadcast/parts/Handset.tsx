/** A member's phone, with its chat and its hold-back queue. For a child, it's a corkboard with a drawer. */
import type { Phone } from "../../../../protocols/causal-broadcast/phones.ts";
import {
  At,
  Chip,
  Clickable,
  color,
  EDGE,
  Explained,
  Head,
  Mark,
  SCENERY,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Mood,
} from "../../kit/index.ts";
import { Dinner } from "./Dinner.tsx";
import { Balloon, entryWidth, hueFor, keyOf, Stamp } from "./Messages.tsx";
import { Stickers, stickersOn } from "./Stickers.tsx";

/** Returns whether the owner knows that their ticket is wrong. The answer that came too early doesn't tell them. */
const regretsTicket = ({ ticket, chat }: Phone): boolean =>
  ticket?.isRight === false && !chat.at(-1)?.isEarly;

export function moodOf(phone: Phone): Mood {
  const { status, ticket, held, chat, dinner } = phone;
  if (status !== "up") return "asleep";
  if (ticket) return regretsTicket(phone) ? "sad" : "happy";
  if (dinner === "mix-up" || chat.some(({ isEarly }) => isEarly)) return "sad";
  if (held.length > 0) return "waiting";
  return dinner && dinner !== "undecided" ? "happy" : "neutral";
}

/** Returns each sender's next message, if a held one counts it and the phone doesn't have it. */
function gapsOf({ vector, held, queued }: Phone) {
  if (queued > held.length) return [];
  return Object.entries(vector ?? {})
    .map(([sender, seen]) => ({ sender, number: seen + 1 }))
    .filter(
      ({ sender, number }) =>
        held.some((line) => line.vector[sender]! >= number) &&
        !held.some((line) => line.sender === sender && line.vector[sender] === number),
    );
}

/** Draws a ticket, which turns red once its owner learns that it's for the wrong day. */
function Ticket(
  props: NonNullable<Phone["ticket"]> & {
    readonly isRegretted: boolean;
    readonly isLarge: boolean;
  },
) {
  const { isForChild } = useEnvironment();
  const { day, isRight, isRegretted, isLarge } = props;
  const [x, y] = isLarge ? [68, 28] : [46, 19];
  const hue = isRight ? "good" : isRegretted ? "bad" : "gray";
  const note = isRegretted ? (isForChild ? "Wrong day!" : "$60 lost!") : "Admit one";
  return (
    <>
      <path
        d={`M${-x} ${-y} H${x} V-6 a6 6 0 0 0 0 12 V${y} H${-x} V6 a6 6 0 0 0 0 -12 Z`}
        strokeWidth={2.4}
        style={{ fill: tint(hue, 0.22), stroke: color(hue) }}
      />
      <Text y={-0.36 * y} text={day} size={isLarge ? 22 : 14} weight={800} />
      <Text y={0.48 * y} text={note} size={isLarge ? 14 : 13} hue={hue} />
    </>
  );
}

interface HandsetProps {
  readonly phone: Phone;
  readonly hasStamps: boolean;
  readonly hasTray: boolean;
  /** Blanks the screen, for a phone that the learner can't see. */
  readonly isHidden?: boolean;
  /** Whether a close-up of the queue already shows the timestamps. */
  readonly isMagnified?: boolean;
  /** Whether everyone else picked the other restaurant. */
  readonly isAlone?: boolean;
  readonly width: number;
  readonly height: number;
}

/** Draws the tray of held messages, downward from the origin. */
function Tray(props: HandsetProps & { readonly missing: readonly string[] }) {
  const { phone, hasStamps, width, height, missing } = props;
  const { isForChild, isLab } = useEnvironment();
  const isLarge = width > 150;
  const row = (height - 22) / 2;
  const isFull = phone.held.length > 0;
  const name = isForChild ? "Drawer" : isLarge ? "Hold-back queue" : "Held back";
  return (
    <>
      <rect
        x={-width / 2 + 6}
        width={width - 12}
        height={height}
        rx={9}
        strokeWidth={1.6}
        style={{
          fill: isForChild ? SCENERY.wood : tint(isFull ? "warning" : "gray", 0.16),
          stroke: isFull ? color("warning") : "none",
        }}
      />
      <Text
        y={11}
        text={phone.queued > phone.held.length ? `${name} (${phone.queued})` : name}
        size={13}
      />
      {phone.isQueueOff && !isFull && (
        <Chip y={0.6 * height} text="turned off" hue="bad" size={isLarge ? 16 : 13} />
      )}
      {hasStamps && !isLarge && !isForChild && phone.held.length === 1 && (
        <At y={20 + 1.5 * row}>
          <Stamp vector={phone.held[0]!.vector} cell={18} circled={missing} />
        </At>
      )}
      {phone.held.map((line, i) => {
        const { sender, text, vector } = line;
        const hasStamp = hasStamps && isLarge && !isForChild;
        const faces = isForChild && !isLab ? stickersOn(line) : [];
        const shift = 1.5 * (entryWidth(vector, 18) - 18);
        return (
          <At key={keyOf(line)} y={20 + (i + 0.5) * row}>
            <Clickable
              subject={{ type: "choice", label: `“${text}”` }}
              x={11 - width / 2}
              y={-row / 2}
              width={width - 22}
              height={row}
            >
              <Balloon
                width={width - (isForChild ? 20 : 30)}
                height={row - 4}
                hue={hueFor(sender)}
                side={-1}
                isDashed
              />
              <Text
                x={hasStamp ? -30 - shift : -9 * faces.length}
                text={text}
                size={isLarge ? 15 : 13}
              />
              <At x={0.39 * width - 9 * faces.length}>
                <Stickers faces={faces} size={row - 8} />
              </At>
              {hasStamp && (
                <At x={width / 2 - 48 - shift}>
                  <Stamp
                    vector={vector}
                    cell={18}
                    circled={phone.held.length === 1 ? missing : []}
                  />
                </At>
              )}
            </Clickable>
          </At>
        );
      })}
    </>
  );
}

/** Draws the phone downward from the middle of its top edge. A ticket or a dinner takes the place of an empty tray. */
export function Handset(props: HandsetProps) {
  const { isForChild, you, measure, isLab, isPlanning = false } = useEnvironment();
  const { phone, hasStamps, isHidden, width, height } = props;
  const { id, status, vector, held, ticket, dinner, agenda = [] } = phone;
  const needsTray = isLab || held.length > 0 || (you === id && dinner === "undecided");
  const [chat, hasTray] = isHidden
    ? [[], false]
    : [phone.chat, props.hasTray && needsTray && !isPlanning];
  const isLarge = width > 150;
  const [row, size, tray] = isLarge ? [36, 16, 88] : [24, 13, 68];
  const hasVector = hasStamps && !isForChild && !isHidden && vector !== null;
  // The chat about tickets introduces the vector, and it's short enough to leave room for a face above each count.
  const faceRow = hasVector && !dinner && !isLab ? (isLarge ? 32 : 22) : 0;
  const top = (isLarge ? 32 : 24) + (hasVector ? row - 2 : 0) + faceRow;
  // A full chat has tighter rows, so that it ends above the tray.
  const chatRow = Math.min(
    row,
    (height - (hasTray || isLarge ? tray + 10 : tray) - top) / chat.length,
  );
  const cell = isLarge ? (faceRow > 0 ? 30 : 25) : 18;
  const stampWidth = 3 * entryWidth(vector ?? { [id]: 0 }, cell);
  const hasLabel = stampWidth < 0.62 * width;
  // In a role-play, finding the gaps is the learner's job.
  const gaps =
    you === null && (hasTray || isPlanning)
      ? gapsOf(phone).slice(0, Math.max(0, 3 - chat.length))
      : [];
  const missing = gaps.map(({ sender }) => sender);
  const isOff = status !== "up";
  const childStatus = status === "paused" ? "waiting" : "asleep";
  const showsAgenda = agenda.length > 0 && !hasTray && (isPlanning || dinner === "undecided");
  return (
    <>
      <rect
        x={-width / 2}
        width={width}
        height={height}
        rx={isForChild ? 6 : 0.11 * width}
        strokeWidth={isLarge ? 6 : 4}
        style={{ fill: isOff ? SCENERY.stone : isForChild ? SCENERY.sand : SURFACE, stroke: EDGE }}
      />
      <Chip
        y={isLarge ? 14 : 9}
        text={isOff ? `${id}: ${isForChild ? childStatus : status}` : you === id ? "You" : id}
        hue={isOff ? "gray" : hueFor(id)}
        look="solid"
        size={size}
        width={0.5 * width}
      />
      {isHidden && <Mark kind="unknown" y={height / 2} size={2 * size} />}
      {hasVector && (
        <At x={hasLabel ? (isLarge ? 20 : 18) : 0} y={top - row / 2 + (faceRow > 0 ? -1 : 1)}>
          <Explained as="Vector: how many messages this phone has shown from Ann, Bob, and Cat">
            {hasLabel && (
              <Text
                x={-stampWidth / 2 - (isLarge ? 7 : 5.5)}
                anchor="end"
                text="seen"
                size={isLarge ? 15 : 13}
              />
            )}
            <Stamp vector={vector} cell={cell} circled={missing} />
          </Explained>
          {faceRow > 0 &&
            Object.keys(vector).map((member, i) => (
              <Head
                key={member}
                id={member}
                mood="neutral"
                x={((i - 1) * stampWidth) / 3}
                y={-cell - 2}
                size={cell - (isLarge ? 5 : 1)}
              />
            ))}
        </At>
      )}
      {you === id && chat.length === 0 && <Text y={top + row} text="Your chat" size={13} />}
      {you === id && (
        <Clickable
          subject={{ type: "choice", label: "Deliver it" }}
          x={6 - width / 2}
          y={top}
          width={width - 12}
          height={height - tray - top - 14}
        />
      )}
      {chat.map((line, i) => {
        const { sender, text, isEarly } = line;
        const words = sender === id ? text : `${sender}: ${text}`;
        const length = Math.min(width - 14, measure(words, size) + 16);
        const side = sender === id ? 1 : -1;
        return (
          <At
            key={keyOf(line)}
            x={side * Math.max(0, (width - length) / 2 - 13)}
            y={top + (i + 0.55) * chatRow}
          >
            <Balloon
              width={length}
              height={chatRow - 5}
              hue={isEarly ? "bad" : hueFor(sender)}
              side={side}
            />
            <Text text={words} size={size} />
            {isEarly && (
              <Explained
                as="Too early: shown before one of its causes"
                forChild="Too early: another card should have come first"
              >
                <Mark
                  kind="alert"
                  x={length / 2 + (isLarge ? 3 : -1)}
                  y={isLarge ? -9 : -13}
                  size={size + 3}
                />
              </Explained>
            )}
          </At>
        );
      })}
      {gaps.map(({ sender, number }, i) => (
        <At key={sender} y={top + (chat.length + i + 0.6) * row}>
          <Explained
            as="Gap: a held timestamp counts this message, but it hasn’t arrived"
            forChild="Empty spot: a card that hasn’t come yet"
          >
            <Balloon
              width={isLarge ? 156 : 96}
              height={row - 5}
              hue={hueFor(sender)}
              side={-1}
              isDashed
            />
            <Text
              text={
                isForChild
                  ? `${sender}’s card?`
                  : isLarge
                    ? `${sender}’s #${number} missing`
                    : `${sender}’s #${number}?`
              }
              hue={hueFor(sender)}
              size={size}
            />
          </Explained>
        </At>
      ))}
      {showsAgenda && (
        <Chip
          y={height - 0.57 * tray}
          text={agenda.map((text, i) => `${i + 1}. ${text}`).join("\n")}
          look="open"
          size={isLarge ? 17 : 13}
          width={0.72 * width}
        />
      )}
      {dinner && !showsAgenda && !hasTray && !isHidden && !isOff && (
        <At y={height}>
          <Dinner dinner={dinner} isAlone={props.isAlone ?? false} isLarge={isLarge} />
        </At>
      )}
      {!ticket && !dinner && !hasTray && !isHidden && (
        <At y={height - 0.45 * tray}>
          <Chip text="No ticket yet" look="open" size={size} />
        </At>
      )}
      {ticket && held.length === 0 ? (
        <At y={height - 0.55 * tray} rotate={-3}>
          <Ticket {...ticket} isRegretted={regretsTicket(phone)} isLarge={isLarge} />
        </At>
      ) : (
        hasTray && (
          <At y={height - tray - 7}>
            <Tray
              {...props}
              hasStamps={hasStamps && !props.isMagnified}
              height={tray}
              missing={missing}
            />
            {you === id && (
              <Clickable
                subject={{ type: "choice", label: "Hold it back" }}
                x={10 - width / 2}
                y={0}
                width={width - 20}
                height={tray - 2}
              />
            )}
          </At>
        )
      )}
    </>
  );
}
