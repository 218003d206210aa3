/** Three friends at a bank counter, each with a piggy bank, and the updates that fly between them. */
import type { Bank, Banks, Queue } from "../../../protocols/lamport-clocks/banks.ts";
import {
  along,
  At,
  Bubble,
  Chip,
  Clickable,
  EDGE,
  Envelope,
  Explained,
  FAINT,
  Link,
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
import { Friend } from "./parts/Friend.tsx";
import { Piggy, Receipt, Slip } from "./parts/Money.tsx";
import { hueFor } from "./parts/people.ts";
import { MAX_HEARD, SortedQueue } from "./parts/SortedQueue.tsx";
import { Counter } from "./parts/Timepieces.tsx";

type Props = PictureProps<Banks>;

/** The heights of the people and of the counter, the people's size, and the piggy banks' scale. */
const LAYOUTS = {
  wide: { people: 112, size: 84, counter: 262, piggy: 1 },
  narrow: { people: 86, size: 52, counter: 192, piggy: 0.72 },
};

/** The role-play's choices that have a place in the picture: the learner's piggy bank, and their list. */
const [APPLY, WAIT] = ["Double now", "Wait"];

function placesOf({ width }: Props) {
  const isLarge = width > 500;
  const layout = LAYOUTS[isLarge ? "wide" : "narrow"];
  return { ...layout, isLarge, xOf: (i: number) => (width * (2 * i + 1)) / 6 };
}

/** Returns the ends and the bend of the route between two people. The outer two are joined over the middle one. */
function routeOf(props: Props, a: number, b: number): [Point, Point, number] {
  const { xOf, people, size, isLarge } = placesOf(props);
  const direction = Math.sign(b - a);
  const isOuter = Math.abs(b - a) > 1;
  const y = isOuter ? people - size / 2 - (isLarge ? 16 : 10) : people + 4;
  const gap = direction * (isOuter ? 0 : size / 2 + (isLarge ? 36 : 24));
  const bend = isOuter ? direction * 22 : 0;
  return [[xOf(a) + gap, y], [xOf(b) - gap, y], bend];
}

const PAIRS = [
  [0, 1],
  [1, 2],
  [0, 2],
] as const;

function Room(props: Props) {
  const { width, height } = props;
  const { counter, people, size, xOf } = placesOf(props);
  const wires = [0, 1].map((i) => `M${xOf(i) + size / 2} ${people + 4} H${xOf(i + 1) - size / 2}`);
  const [from, to, bend] = routeOf(props, 0, 2);
  // The outer wire is left out beside a queue, if only the mail to its owner is drawn.
  if (!props.facts.queue || props.facts.queue.replier)
    wires.push(`M${from.join(" ")} Q${width / 2} ${from[1] - 2 * bend} ${to.join(" ")}`);
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.wall} />
      <Scenery y={counter} width={width} height={height - counter} fill={SCENERY.wood} />

      <path d={`M0 ${counter} H${width}`} strokeWidth={2.5} style={{ stroke: EDGE }} />
      <path
        d={wires.join(" ")}
        strokeWidth={2.5}
        strokeDasharray="2 7"
        style={{ fill: "none", stroke: FAINT }}
      />
      {PAIRS.map(([a, b]) => {
        const [start, end, curve] = routeOf(props, a, b);
        const { banks } = props.facts;
        return (
          <Link
            key={a + b}
            a={banks[a]!.id}
            b={banks[b]!.id}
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

/** This many queued updates are normal, as long as everyone is up. */
const USUAL_WAITING = 3;

function moodOf(bank: Bank, { queue, banks }: Banks): Mood {
  const { isDown, error, isOutOfOrder, entries, waiting } = bank;
  if (isDown) return "asleep";
  if (error !== 0 || isOutOfOrder) return "sad";
  if (entries.length === 0) return "neutral";
  // No one celebrates while the copies disagree.
  if (entries.every(({ balance }) => balance !== null))
    return !queue && banks.some((one) => one.error !== 0) ? "neutral" : "happy";
  const isRoutine =
    queue?.owner !== bank.id && waiting <= USUAL_WAITING && !banks.some((one) => one.isDown);
  return isRoutine ? "neutral" : "worried";
}

/** Says why the queue's owner is waiting. */
function thoughtOf({ entries, peers }: Queue): string {
  const next = entries.findIndex(({ balance }) => balance === null);
  const slow = peers.find(({ clears }) => clears <= next);
  if (slow) return `For all I know, ${slow.id}\ncould still send a ${slow.ts + 1}.`;
  return entries.length === 0 ? "No updates yet." : "Nothing earlier\ncan arrive!";
}

/** Draws a person with their piggy bank. In a role-play, the others' balances are hidden until the learner is done. */
function Saver({ bank, ...props }: Props & { readonly bank: Bank }) {
  const { you, isForChild, isLab: isInLab } = useEnvironment();
  const { people, size, counter, piggy, isLarge } = placesOf(props);
  const { id, error, isDown } = bank;
  const { queue, hasStamps, isLab, planned } = props.facts;
  const mine = props.facts.banks.find((one) => one.id === you);
  const isDone = mine && mine.applied > 0 && mine.waiting === 0 && mine.error === 0;
  const isHidden = you !== null && you !== id && (props.deciding !== null || !isDone);
  const isWrong = (error !== 0 || bank.isOutOfOrder) && !isHidden;
  // Until the updates have stamps, no order is the correct one.
  const amount = hasStamps
    ? `$${Math.abs(error)} ${error < 0 ? "short" : "too much"}!`
    : `${error < 0 ? "Only " : ""}${bank.balance}?`;
  const complaint = error === 0 ? "Out of order!" : amount;
  // A bubble has room only while no updates are flying overhead.
  const hasBubble =
    isWrong &&
    !isDown &&
    !isInLab &&
    (queue ? you === id : !props.facts.mail.some(({ operation }) => operation));
  // Only one queue is drawn, so each piggy bank says whether it has an update waiting.
  const isBehind = queue !== null && you === null && bank.waiting > 0 && !isDown;
  const isReplier = queue?.replier === id;
  const hasAcknowledged = props.messages.some(
    ({ from, label }) => from === id && label.startsWith("ack"),
  );
  const role = you === id ? " (you)" : planned?.[id] ? `: ${planned[id]}` : "";
  const state = isDown ? (isForChild ? " (asleep)" : " (crashed)") : role;
  return (
    <>
      <At y={people} opacity={isDown ? 0.5 : 1}>
        <Clickable
          subject={{ type: "node", id }}
          x={-size / 2 - 4}
          y={-size / 2 - 4}
          width={size + 8}
          height={size + 8}
        >
          <Friend id={id} size={size} mood={isHidden ? "neutral" : moodOf(bank, props.facts)} />
        </Clickable>
      </At>
      {hasBubble && (
        <Bubble y={people - size / 2 - 2} text={complaint} hue="bad" size={isLarge ? 20 : 13} />
      )}
      {queue?.owner === id && !queue.replier && you === null && !isDown && (
        <Bubble y={people - size / 2 - 2} text={thoughtOf(queue)} size={isLarge ? 17 : 13} />
      )}
      {isReplier && hasAcknowledged && (
        <Bubble
          y={people - size / 2 - 2}
          text={`Receive event: ${bank.clock - 1}\nSend event: ${bank.clock}`}
          size={isLarge ? 17 : 13}
        />
      )}
      <At y={counter - 43 * piggy} opacity={isHidden || isDown ? 0.6 : 1}>
        <Piggy
          text={isHidden ? "?" : bank.balance + (isBehind ? " waiting" : "")}
          scale={piggy}
          isCracked={isWrong}
        />
        {you === id && (
          <Clickable
            subject={{ type: "choice", label: APPLY }}
            x={-70 * piggy}
            y={-44 * piggy}
            width={140 * piggy}
            height={88 * piggy}
          />
        )}
      </At>
      <Chip
        y={people + size / 2 + 7}
        text={isWrong && !isDown && !hasBubble ? complaint : id + state}
        hue={isDown ? "gray" : isWrong && !hasBubble ? "bad" : hueFor(id)}
        look="solid"
        size={isLarge ? 16 : 13}
      />
      {isReplier && !isDown && (
        <At x={isLarge ? -72 : -42} y={counter - 84 * piggy} scale={isLarge ? 0.8 : 0.55}>
          <Counter text={String(bank.clock)} hue={hueFor(id)} />
        </At>
      )}
      {!queue && (
        <At y={counter + 16}>
          <Receipt bank={bank} hasStamps={hasStamps} isLab={isLab} isLarge={isLarge} />
        </At>
      )}
    </>
  );
}

/** Draws the updates in flight, or the mail that matters to the queue. The first on each route is open. */
function Mail(props: Props) {
  const { banks, mail, queue } = props.facts;
  const { isLarge } = placesOf(props);
  const { you } = useEnvironment();
  const indexOf = (id: string) => banks.findIndex((bank) => bank.id === id);
  const flying = props.messages.flatMap((message) => {
    const content = mail.find(({ id }) => id === message.id);
    // An acknowledgment appears once it's under way, but not during a decision about a lone update.
    const isShown =
      content?.operation ??
      (queue !== null &&
        message.progress > 0 &&
        (props.deciding === null || queue.entries.length > 1));
    // A role-play leaves out the acks that are off its axis, because they don't affect any decision.
    if (you !== null && content && !content.operation && content.ts > MAX_HEARD) return [];
    const isForReplier = message.to === queue?.replier && content?.operation;
    const matters = isShown && (!queue || message.to === queue.owner || isForReplier);
    return content && matters && message.fate === "flying" ? [{ ...message, ...content }] : [];
  });
  const isFirstOnRoute = ({ id, from, to }: Traveler) =>
    flying.find((one) => one.from === from && one.to === to)?.id === id;
  // The open slips go on top of the envelopes.
  const layered = flying
    .toReversed()
    .toSorted((a, b) => Number(isFirstOnRoute(a)) - Number(isFirstOnRoute(b)));
  return layered.map((message) => {
    const { id, from, to, progress, operation, ts } = message;
    const [a, b] = [indexOf(from), indexOf(to)];
    const [start, end, bend] = routeOf(props, a, b);
    const [x, y] = along(start, end, progress, bend);
    const isFirst = isFirstOnRoute(message);
    const isCrossing = flying.some((one) => one.from === to && one.to === from);
    const passing = isCrossing ? Math.sign(a - b) * (isLarge ? 19 : 14) : 0;
    const tip = Math.sign(b - a);
    return (
      <At key={id} x={x} y={y + (isFirst ? passing : -32)}>
        {isFirst ? (
          <Token
            choices={[APPLY, WAIT]}
            {...(isLarge
              ? { x: -46, y: -27, width: 92, height: 54 }
              : { x: -37, y: -22, width: 74, height: 44 })}
          >
            <Explained
              as={
                operation
                  ? !queue && "Update: a change to the balance, on its way to another copy"
                  : "Ack: a stamped reply that says, “I got an update”"
              }
            >
              <Slip
                text={operation ?? "ack"}
                ts={queue && ts}
                hue={hueFor(from)}
                isLarge={isLarge}
              />
            </Explained>
            <path
              d={`M${tip * (isLarge ? 44 : 35)} -6 l${tip * 7} 6 l${-tip * 7} 6 Z`}
              style={{ fill: EDGE }}
            />
          </Token>
        ) : (
          <Envelope hue={hueFor(from)} />
        )}
      </At>
    );
  });
}

/** Compares neighboring balances, once everyone has applied the same number of updates. */
function Signs(props: Props) {
  const { banks } = props.facts;
  const { xOf, counter, piggy, isLarge } = placesOf(props);
  if (banks.some(({ applied }) => applied !== banks[0]!.applied)) return null;
  return banks.slice(1).map(({ id, balance, error }, i) => {
    const isEqual = balance === banks[i]!.balance;
    return (
      <Text
        key={id}
        x={xOf(i + 0.5)}
        y={counter - 43 * piggy}
        text={isEqual ? "=" : "≠"}
        hue={isEqual ? (error === 0 ? "good" : "gray") : "bad"}
        size={isLarge ? 60 : 26}
        weight={800}
      />
    );
  });
}

/** Says why the balances do or don't match, once everyone has applied the same updates. If they match, Rosa cheers. */
function Cause(props: Props) {
  const { facts, width, height } = props;
  const { isLarge, xOf, people, size } = placesOf(props);
  const lists = facts.banks.map(({ entries }) =>
    entries.flatMap(({ origin, number, balance }) => (balance === null ? [] : origin + number)),
  );
  // A third line on the receipts would leave no room.
  if (lists.some((list) => list.length !== 2) || new Set(lists.flat()).size !== 2) return null;
  const isSame = new Set(lists.map(String)).size === 1;
  const success = facts.hasStamps
    ? "Sorted by stamp: same order everywhere"
    : "Same order everywhere";
  const isQuiet = !facts.mail.some(({ operation }) => operation);
  return (
    <>
      {isSame && isQuiet && facts.banks.every(({ error }) => error === 0) && (
        <Bubble
          x={xOf(2)}
          y={people - size / 2 - 2}
          text={`${facts.banks[2]!.balance} here too!`}
          hue="good"
          size={isLarge ? 20 : 13}
        />
      )}
      <Chip
        x={width / 2}
        y={height - (isLarge ? 29 : 21)}
        text={isSame ? success : "Same updates, different order"}
        hue={isSame ? "good" : "bad"}
        look="solid"
        size={isLarge ? 20 : 14}
      />
    </>
  );
}

function Picture(props: Props) {
  const { facts, width, height } = props;
  const { xOf, counter } = placesOf(props);
  const isSettled = facts.banks.every(
    ({ applied, waiting, error }) => applied > 0 && waiting === 0 && error === 0,
  );
  return (
    <>
      <Room {...props} />
      {facts.banks.map((bank, i) => (
        <At key={bank.id} x={xOf(i)}>
          <Saver bank={bank} {...props} />
        </At>
      ))}
      {(facts.queue ? isSettled && props.deciding === null : !facts.isLab) && <Signs {...props} />}
      {!facts.queue && !facts.isLab && !facts.planned && <Cause {...props} />}
      {facts.queue && (
        <At x={6} y={counter + 10}>
          <SortedQueue queue={facts.queue} width={width - 12} height={height - counter - 16} />
          <Clickable
            subject={{ type: "choice", label: WAIT }}
            x={0}
            y={0}
            width={width - 12}
            height={height - counter - 16}
          />
        </At>
      )}
      <g pointerEvents={props.deciding === null ? "none" : undefined}>
        <Mail {...props} />
      </g>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts, deciding }) =>
    facts.banks
      .filter(({ id }) => deciding === null || id === deciding)
      .map(({ id, balance, entries }) => {
        const updates = entries.map((one) => one.operation + (one.balance ? "" : " (waiting)"));
        return `${id} has ${balance}. Updates: ${updates.join(", ") || "none"}.`;
      })
      .join(" "),
  Picture,
} satisfies Drawing<Banks>;
