/** The network under the towers' floor. */
import {
  along,
  Arrow,
  At,
  Bubble,
  Chip,
  color,
  Emblem,
  Envelope,
  Explained,
  FAINT,
  Link,
  Mark,
  shade,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Hue,
  type Point,
  type Traveler,
} from "../../kit/index.ts";
import { hueOfRank, rankIn } from "./members.ts";

interface CablesProps {
  readonly ids: readonly string[];
  readonly messages: readonly Traveler[];
  /** The IDs of the messages that get a snail. */
  readonly slow: readonly number[];
  readonly xOf: (index: number) => number;
  readonly floor: number;
  readonly depth: number;
  readonly size: number;
  /** The number of towers on the left of a partition, or -1. No cable crosses it. */
  readonly split: number;
}

function styleOf({ label }: Traveler): { text: string; hue: Hue } {
  if (label === "OK") return { text: label, hue: "good" };
  return {
    text: label.startsWith("election") ? "Election" : "Coordinator",
    hue: hueOfRank(rankIn(label)),
  };
}

const CHILD_KEY: Readonly<Record<string, string>> = {
  Election: "Awake?",
  Coordinator: "New captain",
};

/** Each kind of message has one symbol, which the key under the cables names. */
export function Glyph({ text, hue, size }: ReturnType<typeof styleOf> & { readonly size: number }) {
  if (text === "OK") return <Mark kind="check" size={1.5 * size} />;
  return text === "Election" ? (
    <Envelope hue={hue} size={1.9 * size} />
  ) : (
    <Explained
      as="Coordinator message: announces who won the election"
      forChild="Flag: “I’m the captain!”"
    >
      <circle r={0.9 * size} strokeWidth={2} style={{ fill: SURFACE, stroke: color(hue) }} />
      <path
        d="M-7 12 V-11 H11 L6 -4 L11 3 H-7"
        transform={`scale(${size / 23})`}
        strokeWidth={3}
        style={{ fill: tint(hue, 0.5), stroke: color(hue) }}
      />
    </Explained>
  );
}

/** The network drops a blocked message halfway, so this function stretches that half over the way to the wall. */
const toWall = (progress: number): number => Math.min(1, 2 * progress);

/** With more messages than this in flight, each arrow stops at its message. */
const FEW = 6;

/** Draws a cable between every two towers, with its messages. */
export function Cables({ ids, messages, slow, xOf, floor, depth, size, split }: CablesProps) {
  const { actionOn, isCutEitherWay, isChallenge, isForChild, isLab, isPlanning } = useEnvironment();
  const cableOf = (a: string, b: string) => {
    const [i, j] = [ids.indexOf(a), ids.indexOf(b)];
    const inset = Math.sign(j - i) * (ids.length - Math.abs(j - i)) * 0.055 * (xOf(1) - xOf(0));
    const from: Point = [xOf(i) + inset, floor];
    const to: Point = [xOf(j) - inset, floor];
    return {
      from,
      to,
      bend: (Math.sign(i - j) * depth * (Math.abs(j - i) + 0.2)) / (ids.length - 0.8),
    };
  };
  /** Returns the fraction of a cable's length at which it meets the partition, or null if it doesn't. */
  const wallOn = ({ from, to }: { from: Point; to: Point }): number | null => {
    const share = split < 0 ? 0 : (xOf(split - 0.5) - from[0]) / (to[0] - from[0]);
    return share > 0 && share < 1 ? share : null;
  };
  /** In an exercise about cutting cables, no message may hide their scissors. */
  const isCuttable =
    !isLab &&
    !isChallenge &&
    ids.some((from) => ids.some((to) => from < to && actionOn({ type: "link", from, to })));
  const flying = messages.filter(({ fate }) => fate === "flying");
  const news = flying.filter(({ label }) => label !== "alive");
  const ended = messages.filter(({ fate, label }) => fate !== "flying" && label !== "alive");
  /** Once nothing is in flight, the last sender's messages stay as arrows. */
  const last = ended.at(-1);
  const traces =
    news.length > 0 || isCuttable
      ? []
      : ended.filter(({ from, label }) => from === last!.from && label === last!.label);
  const shown = [...news, ...traces].map((message) => {
    const whole = cableOf(message.from, message.to);
    const isBlocked = wallOn(whole) !== null;
    // Messages that hit the partition fan out along it, so that each one is visible.
    const receiver = ids.indexOf(message.to);
    const beyond = receiver - split + 0.5;
    const level = (Math.abs(beyond) + 0.5) / (beyond > 0 ? ids.length - split : split);
    const stop: Point = [
      xOf(split - 0.5) - Math.sign(beyond) * 1.4 * size,
      floor + 0.9 * depth * level,
    ];
    const cable = isBlocked
      ? { from: whole.from, to: stop, bend: -Math.sign(beyond) * 1.6 * size * level }
      : whole;
    const { text, hue } = styleOf(message);
    // On a cut cable, a lost message ends before the scissors.
    const lostAt = isCutEitherWay(message.from, message.to) ? 0.15 : 0.85;
    const end = message.fate === "lost" && !isBlocked ? lostAt : 1;
    // A message starts under the floor, and it comes to rest just short of its arrowhead.
    const speed = Math.hypot(cable.to[0] - cable.from[0], 4 * cable.bend);
    const margin = isBlocked ? 0.12 : Math.min(0.45, (2.8 * size) / speed);
    const share =
      message.fate === "arrived" ? 1 : isBlocked ? toWall(message.progress) : message.progress;
    const t = message.fate === "lost" ? end : margin + (1 - 2 * margin) * share;
    const [x, y] = along(cable.from, cable.to, t, cable.bend);
    return {
      message,
      cable,
      isBlocked,
      side: Math.sign(beyond),
      text,
      hue,
      end: news.length > FEW ? t : end,
      x,
      y,
      // A quote stays under the middle of its cable, so that it can be read while the message moves.
      quote: along(cable.from, cable.to, 0.5, cable.bend),
    };
  });
  const drawn = shown.filter(({ message }) => message.fate !== "lost");
  const kinds = drawn
    .filter(({ text }, i) => drawn.findIndex((one) => one.text === text) === i)
    .toSorted((a, b) => Number(b.text === "OK") - Number(a.text === "OK"));
  const isWide = size > 13;
  // One node's few messages speak for themselves, if they have room. Otherwise, a key names them.
  const isQuoted =
    isWide &&
    !isLab &&
    drawn.length <= 2 &&
    drawn.every(
      ({ message, text, quote }) =>
        message.from === drawn[0]!.message.from &&
        text !== "Coordinator" &&
        quote[1] < floor + 0.55 * depth,
    ) &&
    (kinds.length < 2 || Math.abs(kinds[0]!.quote[0] - kinds[1]!.quote[0]) > 104);
  const pairs = ids.flatMap((a, i) =>
    ids.slice(i + 1, i < split ? split : undefined).map((b) => ({ a, b, ...cableOf(a, b) })),
  );
  // The cables that a plan can cut stand out, and the others give way to a crowd of messages.
  const isOffered = (from: string, to: string) =>
    isPlanning && !isCutEitherWay(from, to) && actionOn({ type: "link", from, to }) !== null;
  const faintness = shown.length > FEW && !isLab ? 0 : shown.length > 0 || isPlanning ? 0.3 : 0.8;
  // The shortest cables come last, so that no cable crosses their scissors.
  const links = pairs
    .toSorted((p, q) => Math.abs(q.bend) - Math.abs(p.bend))
    .map((pair) => <Link key={pair.a + pair.b} {...pair} isBare />);
  return (
    <>
      {pairs.map(({ a, b, from, to, bend }) => (
        <path
          key={a + b}
          d={`M${from.join(" ")} Q${along(from, to, 0.5, 2 * bend).join(" ")} ${to.join(" ")}`}
          strokeWidth={isOffered(a, b) ? 3 : 1.6}
          opacity={isOffered(a, b) ? 1 : faintness}
          style={{ fill: "none", stroke: FAINT }}
        />
      ))}
      <g pointerEvents="none">
        {flying
          // A slow heartbeat would hide behind a message that shares its cable.
          .filter(({ id, label }) => label === "alive" && !(news.length > 0 && slow.includes(id)))
          .map(({ id, from, to, progress }) => {
            const cable = cableOf(from, to);
            const wall = wallOn(cable);
            const t = wall === null ? progress : wall * toWall(progress);
            const [x, y] = along(cable.from, cable.to, t, cable.bend);
            return (
              <Explained
                key={id}
                as="Heartbeat: the leader’s “I’m alive” message"
                forChild="Heart: the captain says, “I’m still here!”"
              >
                <Emblem name="green-heart" x={x} y={y} size={1.7 * size} />
              </Explained>
            );
          })}
        {shown.map(({ message, cable, hue, end }) => (
          <Arrow
            key={message.id}
            {...cable}
            hue={hue}
            width={size / 5}
            progress={end}
            isDashed={message.fate === "lost"}
          />
        ))}
      </g>
      {!isCuttable && links}
      <g pointerEvents="none">
        {shown.map(({ message: { id, fate, to }, isBlocked, side, text, hue, x, y }) => (
          <At key={id} x={x} y={y}>
            {fate === "lost" ? (
              <>
                <Mark kind="cross" size={22} />
                {isBlocked &&
                  !isLab &&
                  2 * split === ids.length &&
                  traces.findLast((one) => one.to === to)?.id === id && (
                    <Chip
                      x={side * 2.4 * size}
                      anchor={side > 0 ? "start" : "end"}
                      text={`never reaches ${to}`}
                      hue="bad"
                      size={13}
                    />
                  )}
              </>
            ) : (
              <>
                {slow.includes(id) && (
                  <Explained as="Slow message: the network is delaying it">
                    <Emblem name="snail" x={-2.4 * size} y={-0.3 * size} size={2.4 * size} />
                  </Explained>
                )}
                <Glyph text={text} hue={hue} size={size} />
              </>
            )}
          </At>
        ))}
        {isQuoted
          ? kinds.map(({ text, hue }) => {
              const [x, y] = drawn.findLast((one) => one.text === text)!.quote;
              return (
                <Bubble
                  key={text}
                  x={x}
                  y={y + 15}
                  side="below"
                  text={
                    text === "OK"
                      ? `OK${isForChild ? "" : ":"} I’ll\ntake over.`
                      : isForChild
                        ? "Awake?"
                        : "Election:\nYou there?"
                  }
                  hue={hue}
                  size={17}
                />
              );
            })
          : kinds.slice(0, 2).map(({ text, hue }, i) => (
              <At
                key={text}
                x={i === 0 ? 12 + size : xOf(ids.length - 0.5) - 12 - size}
                y={floor + depth + 2}
              >
                <Glyph text={text} hue={hue} size={size} />
                <Text
                  x={(i === 0 ? 1.3 : -1.3) * size}
                  anchor={i === 0 ? "start" : "end"}
                  text={(isForChild && CHILD_KEY[text]) || text}
                  size={isWide ? 19 : 13}
                />
              </At>
            ))}
      </g>
      {isCuttable && links}
      <g pointerEvents="none">
        {pairs.map(({ a, b, from, to, bend }) => {
          const [x, y] = along(from, to, 0.5, bend);
          const isNamed =
            !isLab &&
            (isPlanning
              ? isOffered(a, b)
              : pairs.every((pair) => !isCutEitherWay(pair.a, pair.b)) ||
                (shown.length === 0 && !isCutEitherWay(a, b))) &&
            actionOn({ type: "link", from: a, to: b });
          if (!isNamed) return null;
          const text = `${rankIn(a)}–${rankIn(b)}`;
          // On a phone, chips would touch each other, so the names go on round buttons.
          return (
            <At key={a + b} x={x} y={y}>
              {isWide ? (
                <Chip text={text} hue="blue" look="solid" size={18} />
              ) : (
                <>
                  <circle r={15} style={{ fill: shade("blue") }} />
                  <Text text={text} size={13} fill={SURFACE} />
                </>
              )}
            </At>
          );
        })}
      </g>
    </>
  );
}
