/** Three friends behind their phones, and the messages that fly between them. */
import type { Phone, Phones } from "../../../protocols/causal-broadcast/phones.ts";
import {
  along,
  Arrow,
  At,
  Chip,
  Clickable,
  color,
  Emblem,
  Envelope,
  Explained,
  Link,
  Mark,
  Person,
  SCENERY,
  Scenery,
  Text,
  Token,
  useEnvironment,
  type Drawing,
  type Mood,
  type PictureProps,
  type Point,
  type Traveler,
} from "../kit/index.ts";
import { Gates, SenderName } from "./parts/Gates.tsx";
import { Handset, moodOf } from "./parts/Handset.tsx";
import { Balloon, entryWidth, hueFor, keyOf, Stamp } from "./parts/Messages.tsx";
import { Stickers, stickersOn } from "./parts/Stickers.tsx";

type Props = PictureProps<Phones>;

/** A message that takes this long, in µs, gets a snail. */
const SLOW = 600_000;
/** During a decision, the learner sees a message only this long before it arrives, in µs. */
const IN_SIGHT = 300_000;

/** Each delivery from a queue is shown for this long, in simulated µs. */
const RELEASE_STEP = 30_000;

/** The top edge and the width of the phones, and the size of a person. */
const WIDE = { top: 152, phone: 184, size: 84 };
const NARROW = { top: 108, phone: 114, size: 48 };

function placesOf({ width }: Props) {
  const isLarge = width > 500;
  const xOf = (i: number) => (width * (2 * i + 1)) / 6;
  return { ...(isLarge ? WIDE : NARROW), isLarge, xOf };
}

/** Returns the ends and the bend of the route between two members. The outer two are joined over the middle one. */
function routeOf(props: Props, a: number, b: number): [Point, Point, number] {
  const { xOf, top, size, isLarge } = placesOf(props);
  const direction = Math.sign(b - a);
  const isOuter = Math.abs(b - a) > 1;
  const y = isOuter ? top - size - (isLarge ? 14 : 18) : top - size / 2 - 3;
  const gap = direction * (isOuter ? 14 : size / 2 + (isLarge ? 26 : 22));
  return [[xOf(a) + gap, y], [xOf(b) - gap, y], isOuter ? direction * (isLarge ? 24 : 19) : 0];
}

const PAIRS = [
  [0, 1],
  [1, 2],
  [0, 2],
] as const;

function Backdrop(props: Props) {
  const { width, height } = props;
  const { xOf, top, size } = placesOf(props);
  const [from, to, bend] = routeOf(props, 0, 2);
  const wires = [0, 1].map(
    (i) => `M${xOf(i) + size / 2} ${top - size / 2 - 3} H${xOf(i + 1) - size / 2}`,
  );
  return (
    <>
      <rect width={width} height={height} style={{ fill: SCENERY.sky }} />
      <Scenery y={0.78 * height} width={width} height={0.22 * height} fill={SCENERY.wood} />
      <path
        opacity={props.facts.reports ? 0.3 : 1}
        d={`${wires.join(" ")} M${from.join(" ")} Q${width / 2} ${from[1] - 2 * bend} ${to.join(" ")}`}
        strokeWidth={2.5}
        strokeDasharray="2 8"
        style={{ fill: "none", stroke: color("gray") }}
      />
      {PAIRS.map(([a, b]) => {
        const [start, end, curve] = routeOf(props, a, b);
        const { phones } = props.facts;
        return (
          <Link
            key={a + b}
            a={phones[a]!.id}
            b={phones[b]!.id}
            from={start}
            to={end}
            bend={curve}
            isBare
          />
        );
      })}
    </>
  );
}

/** Returns the messages to spell out. In the lab, that's only the oldest post in flight on each link. */
function openAmong({ messages, facts }: Props): readonly Traveler[] {
  if (!facts.isLab) return messages;
  const linkOf = ({ from, to }: Traveler) => [from, to].toSorted().join();
  const posts = messages.filter(
    ({ id, fate }) => fate === "flying" && facts.mail.some((one) => one.id === id && one.post),
  );
  return posts.filter((post) => post === posts.find((one) => linkOf(one) === linkOf(post)));
}

/** Returns how much longer a message will be in flight, in µs. */
const timeLeftOf = ({ id, progress }: Traveler, { mail }: Phones): number =>
  (1 - progress) * (mail.find((one) => one.id === id)?.duration ?? 0);

/** Returns whether a message repeats a post that its recipient is already holding back. */
function isRepeat({ id, to }: Traveler, { mail, phones }: Phones): boolean {
  const post = mail.find((one) => one.id === id)?.post;
  const held = phones.find((one) => one.id === to)?.held ?? [];
  return held.some((line) => post && keyOf(line) === keyOf(post));
}

/** Labels the route on which a message was lost. */
function Loss({
  a,
  b,
  text,
  ...props
}: Props & { readonly a: number; readonly b: number; readonly text: string }) {
  const { isLarge } = placesOf(props);
  const [start, end, bend] = routeOf(props, a, b);
  const [x, y] = along(start, end, bend === 0 ? 0.5 : 0.72, bend);
  // On a phone, a message between the outer members would cover the label of an inner route.
  const inner = props.facts.phones[1]!.id;
  const isCovered = props.messages.some(
    ({ from, to, fate }) => fate === "flying" && from !== inner && to !== inner,
  );
  if (!isLarge && bend === 0 && isCovered) return null;
  return (
    <Chip
      x={x}
      y={bend === 0 ? y - (isLarge ? 28 : 34) : y}
      text={`Lost: ${text}`}
      hue="bad"
      size={isLarge ? 16 : 13}
    />
  );
}

/** Draws a message in flight, or a cross where it was lost. Messages in opposite directions pass each other. */
function Message({
  message,
  isOpen,
  ...props
}: Props & { readonly message: Traveler; readonly isOpen: boolean }) {
  const { isForChild } = useEnvironment();
  const { phones, mail, hasStamps } = props.facts;
  const { isLarge, top, size } = placesOf(props);
  const { id, from, to, fate, progress, value } = message;
  const [a, b] = [from, to].map((end) => phones.findIndex((one) => one.id === end)) as [
    number,
    number,
  ];
  const [start, end, bend] = routeOf(props, a, b);
  const [x, y] = along(start, end, progress, bend);
  if (fate === "lost" && value !== undefined && phones[b]!.status !== "crashed")
    return isOpen ? (
      <Loss {...props} a={a} b={b} text={value} />
    ) : (
      <Mark kind="cross" x={x} y={y} size={16} />
    );
  const content = mail.find((one) => one.id === id);
  if (fate !== "flying" || !content || (!content.post && phones[b]!.status !== "up")) return null;
  const hue = content.post ? hueFor(content.post.sender) : "gray";
  if (!isOpen) return <Envelope x={x} y={y} hue={hue} />;
  const hasStamp = hasStamps && !isForChild;
  const cell = isLarge ? 19 : 16;
  const width = Math.max(
    isLarge ? 88 : 68,
    hasStamp ? 3 * entryWidth(content.vector, cell) + 5 : 0,
  );
  const faces = hasStamps && isForChild && content.post ? stickersOn(content.post) : [];
  const isTall = hasStamp || faces.length > 0;
  const height = isLarge ? (isTall ? 48 : 32) : isTall ? 38 : 24;
  const isCrossing = props.messages.some(
    (one) => one.fate === "flying" && one.from === to && one.to === from,
  );
  const direction = Math.sign(b - a);
  // Two full balloons would crowd a route, so posts that cross show only their timestamps.
  if (isCrossing && hasStamp && content.post && !props.facts.isLab) {
    const length = 3 * entryWidth(content.vector, cell) + 10;
    return (
      <At x={x} y={y - direction * (isLarge ? 16 : 12)}>
        <Balloon width={length} height={cell + 7} hue={hue} side={-direction} />
        <Stamp vector={content.vector} cell={cell} />
        <path
          d={`M${direction * (length / 2 + 3)} -6 l${direction * 7} 6 l${-direction * 7} 6 Z`}
          style={{ fill: color("ink") }}
        />
      </At>
    );
  }
  // Other messages that cross stay in their envelopes.
  if (isCrossing)
    return (
      <At x={x} y={y - direction * (isLarge ? 16 : 11)} scale={isLarge ? 1.4 : 1}>
        <Explained
          as="Envelope: a copy of a message, in its sender’s color"
          forChild="Envelope: a card on its way"
        >
          <Envelope hue={hue} size={24} />
        </Explained>
        <path
          d={`M${direction * 16} -5 l${direction * 6} 5 l${-direction * 6} 5 Z`}
          style={{ fill: color("ink") }}
        />
      </At>
    );
  const newer = props.messages.filter(
    (one) => one.fate === "flying" && one.from === from && one.to === to && one.id > id,
  );
  // The outer route has no room above it, so a slow message ducks under it in an envelope while a newer one passes.
  if (
    bend !== 0 &&
    newer.some((one) => timeLeftOf(one, props.facts) < timeLeftOf(message, props.facts))
  )
    return (
      <At x={x} y={top - size - 6}>
        <g transform={`scale(${-direction} 1)`}>
          <Emblem name="snail" x={22} size={20} />
        </g>
        <Envelope hue={hue} />
      </At>
    );
  // A short route has room for one message, so a slow one moves up to let a newer one pass.
  const isOvertaken = bend === 0 && newer.length > 0;
  const lift = isOvertaken ? height + 5 : 0;
  const isOuterBusy = props.messages.some(
    (one) => one.fate === "flying" && ![one.from, one.to].includes(phones[1]!.id),
  );
  // A snail above a short route would cover a message on the outer one.
  const hasRoomForSnail =
    bend !== 0 || (isLarge && lift === 0 && !isOuterBusy && !props.facts.isLab);
  const isNext = props.messages.every((one) => one.fate !== "flying" || one.progress <= progress);
  const area = { x: -width / 2 - 5, y: -height / 2 - 4, width: width + 10, height: height + 8 };
  // The legend explains a timestamp only once it counts an earlier message.
  const hasCauses = Object.values(content.vector).reduce((sum, count) => sum + count) > 1;
  // A message on the outer route stays above the heads at its ends.
  const level = bend === 0 ? y : Math.min(y, top - size - height / 2 - 8);
  return (
    <At x={x} y={level - lift}>
      {content.duration >= SLOW && hasRoomForSnail && (
        <g transform={`scale(${-direction} 1)`}>
          <Explained
            as={!props.facts.checks && "Slow copy: the network is delaying this message"}
            forChild="Truck: this card is slow"
          >
            <Emblem
              name="snail"
              x={bend === 0 ? 0 : width / 2 + 18}
              y={bend === 0 ? -height / 2 - 16 : 4}
              size={isLarge ? 32 : 22}
            />
          </Explained>
        </g>
      )}
      {/* At the end of a short route, the arrowhead would cover the recipient's face. */}
      {(bend !== 0 || progress < 0.8) && (
        <path
          d={`M${direction * (width / 2 + 3)} -7 l${direction * 8} 7 l${-direction * 8} 7 Z`}
          style={{ fill: color("ink") }}
        />
      )}
      <Clickable subject={{ type: "message", id }} {...area}>
        <Token choices={isNext ? ["Deliver it", "Hold it back"] : []} {...area}>
          <Balloon width={width} height={height} hue={hue} side={-direction} />
          <Text
            y={isTall ? -0.24 * height : 0}
            text={content.post?.text ?? (isForChild ? "My wall" : "I’ve seen")}
            size={isLarge ? 16 : 13}
          />
          <At y={0.23 * height}>
            <Stickers faces={faces} size={cell} />
          </At>
          {hasStamp && (
            <At y={0.23 * height}>
              <Explained
                as={
                  Boolean(content.post) &&
                  hasCauses &&
                  "Timestamp: the sender’s vector, counting this message"
                }
              >
                <Stamp vector={content.vector} cell={cell} />
              </Explained>
            </At>
          )}
        </Token>
      </Clickable>
    </At>
  );
}

/** Marks the route of the latest message that a member passed along for someone else, once nothing is in flight. */
function Relay(props: Props) {
  const {
    messages,
    facts: { phones },
  } = props;
  if (messages.some(({ fate }) => fate === "flying")) return null;
  const indexOf = (id: string) => phones.findIndex((one) => one.id === id);
  const relay = messages
    .flatMap(({ from, to, fate, value }) => {
      const lines = phones[indexOf(from)]!.chat.filter(({ text }) => text === value);
      const isRelayed = fate === "arrived" && lines.length === 1 && lines[0]!.sender !== from;
      return isRelayed ? [{ ...lines[0]!, route: routeOf(props, indexOf(from), indexOf(to)) }] : [];
    })
    .at(-1);
  if (!relay) return null;
  const [start, end, bend] = relay.route;
  const [x, y] = along(start, end, 0.5, bend);
  const hue = hueFor(relay.sender);
  return (
    <>
      <Arrow from={start} to={end} bend={bend} hue={hue} width={4} />
      <Chip
        x={x}
        y={bend === 0 ? y - 32 : y}
        text={`${relay.sender}’s\n“${relay.text}”`}
        hue={hue}
        size={placesOf(props).isLarge ? 15 : 13}
      />
    </>
  );
}

/** Draws an arrow from each member to the one who gets their vector. While a vector is in flight, the next one's arrow is dashed. */
function Reports(props: Props) {
  const { phones, reports = [] } = props.facts;
  const indexOf = (id: string) => phones.findIndex((one) => one.id === id);
  return reports.map(({ from, to, isLater }) => {
    const [start, end, bend] = routeOf(props, indexOf(from), indexOf(to));
    const isMutual = reports.some((other) => other.from === to && other.to === from);
    return (
      <At key={from + to} y={isMutual ? 7 * Math.sign(end[0] - start[0]) : 0}>
        <Arrow
          from={start}
          to={end}
          bend={bend}
          hue={hueFor(from)}
          width={isLater ? 2 : 4}
          isDashed={isLater}
        />
      </At>
    );
  });
}

/** Labels each empty route with its delay. A slow route also gets an arrow, because its other direction may be fast. */
function Delays(props: Props) {
  const { phones, delays = [] } = props.facts;
  const { isLarge } = placesOf(props);
  const indexOf = (id: string) => phones.findIndex((one) => one.id === id);
  const flying = props.messages.filter(({ fate }) => fate === "flying");
  return delays.map(({ from, to, delay }) => {
    if (flying.some((one) => [one.from, one.to].every((id) => id === from || id === to)))
      return null;
    const [start, end, bend] = routeOf(props, indexOf(from), indexOf(to));
    const [x, y] = along(start, end, 0.5, bend);
    const isSlow = delay >= SLOW;
    return (
      <g key={from + to}>
        {isSlow && <Arrow from={start} to={end} bend={bend} hue={hueFor(from)} width={4} />}
        <Chip
          x={x}
          y={y}
          text={`${isSlow ? `Slow from ${from} to ${to}: ` : ""}${delay / 1e6} s`}
          hue={isSlow ? hueFor(from) : "gray"}
          size={isLarge ? 16 : 13}
        />
      </g>
    );
  });
}

/** Marks the route of each lost message that a phone is still waiting for. */
function Losses(props: Props) {
  const { phones } = props.facts;
  const marked = props.messages.filter(({ fate }) => fate === "lost");
  return phones.flatMap(({ id, lost: [line] }, b) => {
    if (!line || marked.some(({ to, value }) => to === id && value === line.text)) return [];
    const a = phones.findIndex((one) => one.id === line.sender);
    return <Loss key={id} {...props} a={a} b={b} text={line.text} />;
  });
}

/** Returns whether both of the others picked the other restaurant. */
function eatsAlone(phones: readonly Phone[], phone: Phone): boolean {
  const diners = phones.filter(({ dinner }) => dinner === "pizza" || dinner === "noodles");
  return (
    diners.length === phones.length &&
    diners.every((one) => one === phone || one.dinner !== phone.dinner)
  );
}

function moodAmong(phones: readonly Phone[], phone: Phone): Mood {
  return eatsAlone(phones, phone) && moodOf(phone) === "happy" ? "sad" : moodOf(phone);
}

/** Returns the facts to draw at a time. Just after a queue empties, they go through its deliveries one by one. */
function inSlowMotion(facts: Phones, time: number): Phones {
  const step = facts.release?.steps[Math.floor((time - facts.release.at) / RELEASE_STEP)];
  return step
    ? { ...facts, phones: facts.phones.with(-1, step.phone), checks: step.checks }
    : facts;
}

function Picture(given: Props) {
  const all = { ...given, facts: inSlowMotion(given.facts, given.time) };
  const { isForChild, isChallenge, you } = useEnvironment();
  const isInSight = (one: Traveler) =>
    all.deciding === null || timeLeftOf(one, all.facts) <= IN_SIGHT;
  const messages = all.messages
    .filter((one) => you === null || (one.to === you && isInSight(one)))
    .filter((one) => all.facts.isLab ?? !isRepeat(one, all.facts));
  const props = { ...all, messages };
  const { facts, height, deciding } = props;
  const { xOf, top, phone: width, size, isLarge } = placesOf(props);
  const checks = isForChild ? null : facts.checks;
  const last = facts.phones.at(-1)!;
  const tall = height - top - (isChallenge ? 15 : 7);
  const open = openAmong(props);
  return (
    <>
      <Backdrop {...props} />
      {facts.phones.map((phone, i) => (
        <At key={phone.id} x={xOf(i)} y={top}>
          <Clickable
            subject={{ type: "node", id: phone.id }}
            x={-size / 2 - 4}
            y={-size - 6}
            width={size + 8}
            height={size + 6}
          >
            <Person
              id={phone.id}
              y={-size / 2}
              size={size}
              shirt={phone.status === "crashed" ? "gray" : hueFor(phone.id)}
              mood={
                deciding !== null && deciding !== phone.id
                  ? "neutral"
                  : moodAmong(facts.phones, phone)
              }
            />
            {(!checks || phone === last) && (
              <Handset
                phone={phone}
                isHidden={deciding !== null && deciding !== phone.id}
                isAlone={deciding === null && eatsAlone(facts.phones, phone)}
                hasStamps={facts.hasStamps}
                isMagnified={Boolean(checks)}
                hasTray={facts.hasStamps || facts.isLab === true}
                width={width}
                height={tall}
              />
            )}
          </Clickable>
        </At>
      ))}
      {checks && (
        <At x={xOf(0) - width / 2} y={top}>
          <path
            d={`M${xOf(1) - xOf(0) + width - 4} 0 L${xOf(2) - xOf(0) - 3} ${0.68 * tall} V${tall - 14} L${xOf(1) - xOf(0) + width - 4} ${tall} Z`}
            style={{ fill: SCENERY.sun, opacity: 0.6 }}
          />
          <Gates phone={last} checks={checks} width={xOf(1) - xOf(0) + width + 2} height={tall} />
          {facts.phones.slice(0, -1).map((phone, i) => (
            <At key={phone.id} x={xOf(i) - xOf(0) + width / 2}>
              <SenderName phone={phone} isLarge={isLarge} />
            </At>
          ))}
        </At>
      )}
      {facts.reports ? <Reports {...props} /> : !facts.isLab && <Losses {...props} />}
      <Delays {...props} />
      {!facts.isLab && <Relay {...props} />}
      {/* In the lab, a click goes through a message to its link. */}
      <g pointerEvents={facts.isLab && "none"}>
        {[...props.messages.filter((one) => !open.includes(one)), ...open].map((message) => (
          <Message
            key={message.id}
            message={message}
            isOpen={open.includes(message)}
            {...props}
            messages={open}
          />
        ))}
      </g>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts, deciding, time }) =>
    inSlowMotion(facts, time)
      .phones.filter(({ id }) => deciding === null || deciding === id)
      .map(({ id, chat, held, ticket }) => {
        const [shown, hidden] = [chat, held].map((lines) =>
          lines.map(({ text }) => `“${text}”`).join(" "),
        );
        const queue = hidden ? `, holds back ${hidden}` : "";
        return `${id} sees ${shown || "nothing"}${queue}${ticket ? `, and has a ticket for ${ticket.day}` : ""}.`;
      })
      .join(" "),
  Picture,
} satisfies Drawing<Phones>;
