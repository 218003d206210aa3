/** The wires between the client, the coordinator, and the shops, with the messages on them. */
import type { Street } from "../../../../protocols/two-phase-commit/street.ts";
import {
  along,
  Chip,
  color,
  hueOf,
  Link,
  useEnvironment,
  type PictureProps,
  type Point,
  type Traveler,
} from "../../kit/index.ts";
import { hueOfWord } from "./Goods.tsx";
import { DESK_HEIGHT, layoutOf } from "./layout.ts";
import { CLIENT, COORDINATOR } from "./People.tsx";
import { useBorder } from "./Sides.tsx";

interface Wire {
  readonly a: string;
  readonly b: string;
  readonly from: Point;
  readonly to: Point;
  /** How far each end of a wire along the road is from its shop. */
  readonly rise?: number;
}

/** The indexes of the shops that each wire along the road connects. */
const PAIRS = [
  [0, 1],
  [1, 2],
  [0, 2],
] as const;
/** On a phone, a label that is longer than this appears on only one of the coordinator's wires. */
const SHORT_LABEL = 4;
/** A node that is deciding sees an incoming message once it has come this far. */
const READABLE = 0.85;
/** An acknowledgment appears once it has come this far, so that a step can end on the message that it answers. */
const DEPARTED = 0.2;
/** The state of a shop that ignores each decision. */
const OPPOSITES: Readonly<Record<string, string>> = { commit: "aborted", abort: "committed" };

export function wiresOf({ facts, width, height }: PictureProps<Street>): Wire[] {
  const { client, person, desk, deskWidth, columns, top, shopHeight, isNarrow } = layoutOf(
    width,
    height,
  );
  const ids = facts.shops.map(({ id }) => id);
  const [road, level] = [top + shopHeight, desk[1] + (isNarrow ? 22 : 6)];
  const spokes = ids.map((b, i): Wire => ({
    a: COORDINATOR,
    b,
    from: [desk[0] + 0.42 * deskWidth * (i - 1), desk[1] + DESK_HEIGHT + 2],
    to: [columns[i]!, top - (i === 0 ? 9 : 3)],
  }));
  const peers = PAIRS.filter(([, j]) => facts.hasPeers && ids[j]).map(([i, j]): Wire => {
    const [inset, rise] = j - i === 1 ? [6, 14] : [-24, isNarrow ? 39 : 43];
    return {
      a: ids[i]!,
      b: ids[j]!,
      from: [columns[i]! + inset, road + rise],
      to: [columns[j]! - inset, road + rise],
      rise,
    };
  });
  const phone: Wire = {
    a: CLIENT,
    b: COORDINATOR,
    from: [client[0] + 0.42 * person, level],
    to: [desk[0] - deskWidth / 2 - 3, level],
  };
  return [phone, ...spokes, ...peers];
}

const involvesCoordinator = ({ from, to }: Traveler): boolean =>
  from === COORDINATOR || to === COORDINATOR;

/** Returns whether to draw a message. A node that is deciding sees only its own, and it can't see a loss. */
function isShown(message: Traveler, newest: Traveler, deciding: string | null): boolean {
  const { from, to, fate, label } = message;
  if (deciding !== null)
    return fate !== "lost" && (to === deciding || (from === deciding && fate === "flying"));
  if (fate === "flying") return true;
  // Older traffic makes way for what the step is about.
  if (label === "decision?" || from === CLIENT) return label === newest.label;
  return involvesCoordinator(newest) || !involvesCoordinator(message);
}

/** Returns whether a message would distract from the ones that decide the outcome. */
function isNoise(message: Traveler, { shops, log, isDown }: Street): boolean {
  const { from, to, fate, label, progress } = message;
  const receiver = shops.find(({ id }) => id === to);
  if (label === "got it" && fate === "flying") return progress < DEPARTED;
  if (label === "your state?") return fate !== "flying";
  if (from === CLIENT) return log.length > 0;
  if (to === COORDINATOR && isDown && label in OPPOSITES) return true;
  if (label === "ack") return fate !== "flying" || progress < DEPARTED;
  if (label === "decision?" && (from === COORDINATOR || progress === 0)) return true;
  if (label === "decision?" && to === COORDINATOR) return fate !== "flying";
  if (fate === "lost") return from !== COORDINATOR;
  return fate === "arrived" && receiver !== undefined && receiver.state === OPPOSITES[label];
}

/** Returns whether a vote or a refusal is a second copy of one that has already arrived. */
const isEcho = (message: Traveler, all: readonly Traveler[]): boolean =>
  message.fate === "flying" &&
  ["yes", "refused"].includes(message.label) &&
  all.some(
    ({ from, label, fate }) =>
      fate === "arrived" && from === message.from && label === message.label,
  );

/** Returns whether a message is still too far from the node that is deciding for it to know about. */
const isDistant = ({ to, fate, progress }: Traveler, deciding: string | null): boolean =>
  to === deciding && fate === "flying" && progress < READABLE;

/** A link colors a message by its value, so `painted` looks for a matching one among these. */
const VALUES = Array.from({ length: 8 }, (_, i) => String(i + 1));

/** Gives a message the color that its word has in the shops' windows. */
export function painted(message: Traveler): Traveler {
  const hue = hueOfWord(message.label);
  const value = VALUES.find((one) => hue !== "gray" && hueOf(one) === hue);
  return value === undefined ? message : { ...message, value };
}

export function Wires(props: PictureProps<Street>) {
  const { isCut, actionOn } = useEnvironment();
  const { isNarrow } = layoutOf(props.width, props.height);
  const { isLab, shops, tally } = props.facts;
  // A coordinator that is counting votes can't tell why one is missing.
  const isCounting = props.deciding === COORDINATOR && tally?.answers.some(Boolean) === true;
  const isSplit = useBorder(props) !== null;
  // A cut wire's scissors already say that its messages are lost.
  const shown = props.messages
    .filter(({ fate }) => !isLab || fate === "flying")
    .filter(
      (message) => isLab || !(isNoise(message, props.facts) || isEcho(message, props.messages)),
    )
    .map((message) =>
      isLab
        ? { ...message, label: message.label.replace(/^T\d+: /, "") }
        : message.label === "done"
          ? { ...message, label: "booked" }
          : message,
    )
    .filter(({ from, to, fate }) => isLab || fate === "arrived" || !isCut(from, to))
    .filter((message, _, all) => isShown(message, all.at(-1)!, props.deciding))
    .filter((message) => !isDistant(message, props.deciding))
    .filter(({ label }) => !isCounting || label !== "prepare")
    .map(painted);
  const wires = wiresOf(props).map((wire) => {
    const ends = [wire.a, wire.b];
    const all = shown.filter(({ from, to }) => ends.includes(from) && ends.includes(to));
    // What the learner's node is about to receive matters more than what it sent.
    const incoming = all.filter(({ to, fate }) => to === props.deciding && fate === "flying");
    const own = incoming.length > 0 ? incoming : all;
    // Of the messages in flight in one direction, only the first is drawn.
    const firsts = own.filter(
      (one) =>
        one.fate !== "flying" ||
        one === own.find(({ from, fate }) => fate === "flying" && from === one.from),
    );
    // Two shops that ask each other at once share one label.
    const messages = firsts.filter(
      (one) =>
        one.fate !== "flying" ||
        one === firsts.findLast(({ label, fate }) => fate === "flying" && label === one.label),
    );
    return { wire, messages, last: messages.at(-1) };
  });
  return wires.map(({ wire, messages, last }, i) => {
    const { a, b, from, to, rise = 0 } = wire;
    const cut = isCut(a, b);
    // A labeled partition stands in for the wires that it cuts along the road.
    if (rise > 0 && cut && isSplit) return null;
    const isCutHidden = cut && props.deciding !== null;
    const isInUse = last !== undefined || (cut && !isCutHidden);
    if (rise > 0 && !isLab && !isInUse && !actionOn({ type: "link", from: a, to: b })) return null;
    const isRepeat = wires
      .slice(0, i)
      .some((other) => other.wire.a === a && other.last?.label === last?.label);
    // The lab's wires can all carry different messages, so only the coordinator's have room for labels.
    const isCrowded = isLab
      ? a !== COORDINATOR || (isNarrow && b !== shops[1]?.id)
      : isNarrow &&
        (a === CLIENT ||
          (a === COORDINATOR && isRepeat && (last?.label.length ?? 0) > SHORT_LABEL));
    const isLost = last?.fate === "lost";
    // The label of a lost message goes on the half of the wire that its cross isn't on.
    const isNearStart = isLost && last.progress < 0.5 === (last.from === a);
    const [x, y] = along(from, to, isNearStart ? 0.7 : 0.3);
    return (
      <g key={a + b}>
        <path
          d={`M${from.join(" ")} v${-rise} M${to.join(" ")} v${-rise}`}
          strokeWidth={2}
          style={{ stroke: color("gray"), opacity: 0.6 }}
        />
        {(!cut || isCutHidden) && (
          <path
            d={`M${from.join(" ")} L${to.join(" ")}`}
            strokeWidth={2}
            style={{ stroke: color("gray"), opacity: 0.6 }}
          />
        )}
        {!isCutHidden && (
          <Link isBare {...wire} messages={messages} hasLabel={!isLost && !isCrowded} />
        )}
        {isLost && !isCrowded && !cut && (
          <Chip x={x} y={y} text={last.label} look="gone" size={13} />
        )}
      </g>
    );
  });
}
