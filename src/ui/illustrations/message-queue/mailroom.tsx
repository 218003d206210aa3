/** From top to bottom: the websites, the broker's belt, the workers, and the fans at the theater's door. */
import type { Desk, Mailroom } from "../../../protocols/message-queue/mailroom.ts";
import {
  along,
  At,
  Bubble,
  Clickable,
  EDGE,
  Emblem,
  Head,
  Link,
  SCENERY,
  Scenery,
  Text,
  tint,
  Token,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
  type Traveler,
} from "../kit/index.ts";
import { Belt, FATES } from "./parts/Belt.tsx";
import { Box, gripOf } from "./parts/Box.tsx";
import { endingOf, isJobLost } from "./parts/endings.ts";
import { TimeoutBar } from "./parts/Plan.tsx";
import { Spot } from "./parts/Spot.tsx";
import { Website, Worker } from "./parts/Staff.tsx";
import { Tally } from "./parts/Tally.tsx";
import { Theater } from "./parts/Theater.tsx";
import { failedTriesOf, MAX_TRIES } from "./parts/tries.ts";

/** The top of the belt, its bottom, the top of the workers, and the floor. Then the half widths of a site and the sign. */
const WIDE = { roof: 60, belt: 178, heads: 254, floor: 350, site: 56, sign: 62, parcel: 52 };
const NARROW = { roof: 48, belt: 136, heads: 190, floor: 258, site: 29, sign: 29, parcel: 36 };

/** What the broker says after each ending. It speaks only of its own copy, because it can't see the workers. */
const ENDINGS = {
  rescued: { text: "I kept a copy and resent it.", forChild: "I kept the order!", hue: "good" },
  lost: { text: "I didn’t keep a copy.", forChild: "I tore up my copy.", hue: "bad" },
} as const;

/** Polls and connection notices would only clutter the picture. */
const isShown = ({ label }: Traveler): boolean => !/^(next job|connection)/.test(label);
const isReply = ({ label }: Traveler): boolean =>
  /^(ack|reject|stored|Ding|Wait|Got)\b/.test(label);
const isRejection = ({ label }: Traveler): boolean => label.startsWith("reject");
const sharesLink = (a: Traveler, b: Traveler): boolean =>
  [a.from, a.to].every((id) => id === b.from || id === b.to);
const isJob = (message: Traveler): boolean => message.fate === "flying" && !isReply(message);

/** Shortens the label of a lost message, and of an ack on a phone. */
function shortened(message: Traveler, broker: string, isWide: boolean): Traveler {
  const { label, from, fate } = message;
  // A delivery that is lost right away is marked farther down, so that its label clears the belt.
  if (fate === "lost" && from === broker && !isReply(message))
    return { ...message, label: "delivery", progress: Math.max(message.progress, 0.7) };
  if (fate === "lost" && !isWide && label.startsWith("job ")) return { ...message, label: "job" };
  if (!label.startsWith("ack")) return message;
  if (fate === "lost") return { ...message, label: "ack" };
  return isWide ? message : { ...message, label: from === broker ? "stored" : "ack: done" };
}

/** Gives a reply the words that the child's story has for it. */
function retold(message: Traveler, broker: string): Traveler {
  if (!isReply(message)) return message;
  if (message.from !== broker) return { ...message, label: "Ding!" };
  return { ...message, label: isRejection(message) ? "Wait!" : "Got it!" };
}

/** Whether a worker reads out the address that the cat typed, which it does only when there are no other jobs. */
const isPuzzled = ({ work }: Desk, { fans, isLab }: Mailroom): boolean =>
  work === "stuck" && fans.length === 1 && !isLab;

/** Whether a message has arrived and no longer explains what the picture shows. */
function isOutdated({ fate, to, label }: Traveler, facts: Mailroom): boolean {
  if (fate !== "arrived") return false;
  if (facts.isOutOfMemory) return true;
  // In a crowd, the arrows of routine messages would distract from the queue.
  if (facts.fans.length > facts.desks.length && !label.startsWith("reject") && to !== facts.broker)
    return true;
  const desk = facts.desks.find(({ id }) => id === to);
  if (desk) return isPuzzled(desk, facts) || (desk.work !== "busy" && desk.work !== "stuck");
  // Once a timeout is running, the story has moved on from the website.
  if (label.endsWith(" stored") && facts.hasTimers && facts.queue.some((job) => job.tries > 0))
    return true;
  return facts.fans.findLast(({ name }) => label === `ack: ${name} stored`)?.state === "inside";
}

interface ChuteProps {
  readonly a: string;
  readonly b: string;
  readonly from: Point;
  readonly to: Point;
  readonly messages: readonly Traveler[];
  readonly parcel: number;
  readonly isDeciding: boolean;
  /** The choices of a role-play to which its parcels can be carried. */
  readonly choices?: readonly string[];
  /** The messages that get a label. In the lab, more labels would cover the belt. */
  readonly labels: "replies and losses" | "replies" | "none";
}

/** Draws a link on which jobs travel as parcels, from `a` to `b`. */
function Chute({ messages, parcel, isDeciding, labels, choices = [], ...ends }: ChuteProps) {
  const { a, b, from, to } = ends;
  const own = messages.filter((one) => [a, b].includes(one.from) && [a, b].includes(one.to));
  const jobs = own.filter(isJob);
  const rest = own.filter((one) => !isJob(one) && (jobs.length === 0 || one.fate === "flying"));
  // A job that has arrived needs no label, because its parcel is in plain sight.
  const isLabeled = (one: Traveler): boolean =>
    one.fate === "lost" ? labels === "replies and losses" : isReply(one) && labels !== "none";
  const hasLabel = jobs.length === 0 && rest.slice(-1).some(isLabeled);
  return (
    <>
      <path
        d={`M${from.join(" ")} L${to.join(" ")}`}
        strokeWidth={0.5 * parcel}
        strokeLinecap="butt"
        style={{ stroke: tint("gray", 0.16) }}
      />
      <Link {...ends} messages={rest} hasLabel={hasLabel} />
      {jobs.map(({ id, label, value = "", progress }) => {
        const [x, y] = along(from, to, 0.28 + 0.44 * progress);
        const names = label.replace(/^job |!/g, "").split(" ");
        const name = names.length > 1 ? `× ${names.length}` : names[0]!;
        return (
          <At key={id} x={x} y={y}>
            <Clickable
              subject={{ type: "message", id }}
              x={-0.6 * parcel}
              y={-0.46 * parcel}
              width={1.2 * parcel}
              height={0.92 * parcel}
            >
              <Token choices={choices} {...gripOf(parcel)}>
                <Box
                  parcel={{ name, ink: value, isPoison: names.length === 1 && label.endsWith("!") }}
                  width={parcel}
                  isDeciding={isDeciding}
                />
              </Token>
            </Clickable>
          </At>
        );
      })}
    </>
  );
}

/** Each place to which a job can be dragged has a label, an emblem, and a column. The belt has the dead-letter queue. */
const SPOTS = [
  ["Delete it", "wastebasket", -1],
  ["Redeliver it", "delivery-truck", 0],
  ["Keep waiting", "hourglass-not-done", 1],
  ["Drop Ben’s job", "wastebasket", -1],
  ["Squeeze it in", "inbox-tray", 0],
  ["Reject it", "stop-sign", 1],
] as const;

/** Marks where a job can go when its timeout expires, or when it finds the queue full. */
function Destinations({ width }: PictureProps<Mailroom>) {
  const { isOffered } = useEnvironment();
  if (![...FATES, "Reject it"].some((label) => isOffered(label))) return null;
  const { belt, heads } = width > 500 ? WIDE : NARROW;
  const pitch = Math.min(260, width / 2 - 60);
  return SPOTS.map(([label, emblem, column]) => (
    <Spot
      key={label}
      {...{ label, emblem }}
      x={width / 2 + column * pitch}
      y={belt + 7}
      height={heads - belt - 10}
    />
  ));
}

function Picture(props: PictureProps<Mailroom>) {
  const { facts, width, height, time, deciding } = props;
  const { isForChild, you, isChallenge, isPlanning } = useEnvironment();
  const { broker, producers, desks } = facts;
  const isWide = width > 500;
  const { roof, belt, heads, floor, site, sign, parcel } = isWide ? WIDE : NARROW;
  const isDeciding = deciding !== null;
  // The learner finds out that a job is poison only after deciding what follows its last try.
  const isSecret =
    isDeciding ||
    (you === broker && facts.queue.some(({ isPoison, tries }) => isPoison && tries <= MAX_TRIES));
  // A link draws only its newest ended message, so an older one must not replace one that is outdated.
  const current = props.messages
    .filter((one) => isShown(one) && (!isDeciding || one.fate === "flying"))
    .filter(
      (one, _, all) =>
        one.fate === "flying" ||
        (one === all.findLast((other) => other.fate !== "flying" && sharesLink(one, other)) &&
          !isOutdated(one, facts)),
    )
    .filter(({ fate, label }) => !isSecret || fate === "flying" || !label.endsWith("!"));
  const messages = current.map((one) =>
    isForChild ? retold(one, broker) : shortened(one, broker, isWide),
  );
  const rejected = isDeciding ? [] : current.filter(isRejection);
  const isDelivering = current.some((one) => one.from === broker && isJob(one));
  const labels = !facts.isLab ? "replies and losses" : isWide ? "replies" : "none";
  // On a phone, a lost message's label would cover the belt. In a crowd, the workers' acks are routine.
  const isCrowd = facts.fans.length > desks.length && you === null;
  const deskLabels = facts.isLab
    ? labels
    : isCrowd
      ? "none"
      : isWide || isForChild
        ? labels
        : "replies";
  const chute = { messages, parcel, isDeciding: isSecret, labels } as const;
  const ending = isDeciding || isChallenge ? null : endingOf(facts);
  const failedTries = isChallenge || you !== null ? null : failedTriesOf(facts);
  const [middle, street] = [width / 2, isWide ? 32 : 30];
  const house = (
    <Clickable
      subject={{ type: "node", id: broker }}
      x={2}
      y={roof - 3}
      width={width - 4}
      height={belt - roof + 6}
    >
      <path
        d={`M${middle - sign} ${roof + 2} V20 L${middle} 4 L${middle + sign} 20 V${roof + 2} Z`}
        strokeWidth={2}
        style={{ fill: tint(facts.isOutOfMemory ? "bad" : "orange", 0.3), stroke: EDGE }}
      />
      {facts.isOutOfMemory &&
        !isForChild &&
        [-1, 1].map((side) => (
          <Emblem
            key={side}
            name="fire"
            x={middle + side * 0.85 * sign}
            y={0.3 * roof}
            size={0.5 * roof}
          />
        ))}
      {isForChild && (
        <Head
          id={broker}
          {...(isWide ? { x: middle - 28, y: 37, size: 38 } : { x: middle, y: 19, size: 25 })}
          mood={facts.isOutOfMemory ? "sad" : "happy"}
        />
      )}
      <Text
        x={middle + (isForChild && isWide ? 22 : 0)}
        y={street + (isForChild && !isWide ? 9 : 4)}
        text={you === broker ? "You" : broker}
        size={isWide ? 20 : 14}
        weight={800}
      />
      <At x={5} y={roof}>
        <Belt
          facts={facts}
          width={width - 10}
          height={belt - roof}
          time={time}
          isDeciding={isSecret}
          isDelivering={isDelivering}
        />
      </At>
    </Clickable>
  );
  return (
    <>
      <Scenery width={width} height={floor + 8} rx={10} fill={SCENERY.wall} />
      <At y={floor + 3}>
        <Theater facts={facts} width={width} height={height - floor - 3} isUnseen={isDeciding} />
      </At>
      {!isDeciding && house}
      <Clickable
        subject={{ type: "choice", label: "sign" }}
        x={middle - sign - 5}
        y={2}
        width={2 * sign + 10}
        height={roof - 2}
      />
      {desks.map((desk, i) => {
        const x = (width * (i + 0.5)) / desks.length;
        // The desk reports a lost ack only once the link has stopped labeling it.
        const latest = messages.findLast(({ from, to }) => [from, to].includes(desk.id));
        const isOnLink =
          deskLabels === "replies and losses" && latest?.fate === "lost" && isReply(latest);
        const isCurrent = [...facts.queue, ...facts.fans.slice(-1)].some(
          ({ name }) => name === desk.job?.name,
        );
        return (
          <g key={desk.id}>
            <At x={x} y={floor}>
              <Worker
                desk={{ ...desk, isAckLost: desk.isAckLost && isCurrent && !isOnLink }}
                hasTimer={facts.hasTimers}
                time={time}
                isWide={isWide}
                isUnseen={isSecret}
                isStranded={facts.isOutOfMemory}
                isJobLost={isJobLost(desk, facts)}
                isDuplicate={facts.fans.some(
                  (one) => one.name === desk.job?.name && one.tickets > 1,
                )}
              />
            </At>
            <Chute
              {...chute}
              labels={deskLabels}
              a={broker}
              b={desk.id}
              from={[x, belt + (isWide ? 0 : 4)]}
              to={[x, heads]}
            />
            {isPuzzled(desk, facts) && (
              <Bubble
                x={x - (isWide ? 46 : 26)}
                y={heads}
                shift={isWide ? 20 : 14}
                text={"Email\n“asdfffgh”?"}
                hue="purple"
                size={isWide ? 19 : 13}
              />
            )}
          </g>
        );
      })}
      {/* The learner's parcel has to pass over the workers. */}
      {isDeciding && (
        <>
          <Destinations {...props} />
          {house}
        </>
      )}
      {producers.map((id, i) => {
        const side = i === 0 ? -1 : 1;
        const x = middle + side * (middle - site - 6);
        const rejection = rejected.find(({ to }) => to === id);
        return (
          <g key={id}>
            <At x={x} y={street - 1}>
              <Website
                isRejected={rejected.some(({ to, fate }) => to === id && fate === "arrived")}
                held={
                  rejection && {
                    name: rejection.label.replace(/^reject |!/g, ""),
                    ink: rejection.value ?? "",
                    isPoison: false,
                  }
                }
                id={id}
                isWide={isWide}
              />
            </At>
            <Chute
              {...chute}
              choices={["Reject it"]}
              a={id}
              b={broker}
              from={[x - side * (site + 1), street + 3]}
              to={[middle + side * (sign + 1), street + 3]}
            />
          </g>
        );
      })}
      {isChallenge && (
        <At x={middle + sign + 14} y={isWide ? 40 : 32}>
          <TimeoutBar facts={facts} width={middle - sign - 50} />
        </At>
      )}
      {failedTries !== null && (
        <At x={middle} y={roof + (isWide ? 25 : 18)}>
          <Tally failed={failedTries} isWide={isWide} />
        </At>
      )}
      {isPlanning && (
        <Bubble
          x={middle}
          y={belt + 2}
          side="below"
          text={`I delete a job\n${facts.waitsForAck ? "after its ack" : "on delivery"}.`}
          size={isWide ? 18 : 13}
        />
      )}
      {ending && (
        <Bubble
          x={middle}
          y={roof}
          side="below"
          text={ENDINGS[ending][isForChild ? "forChild" : "text"]}
          hue={ENDINGS[ending].hue}
          size={isWide ? 22 : 14}
        />
      )}
      {rejected.length > 0 && !facts.isLab && facts.queue.length === facts.capacity && (
        <Bubble
          x={middle}
          y={roof}
          side="below"
          text={isForChild ? "Not now!" : "Full! Try later."}
          hue="warning"
          size={isWide ? 19 : 13}
        />
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { queue, admitted }, deciding }) =>
    `Jobs in the queue: ${queue.map(({ name, visibleAt }) => (visibleAt === null ? name : `${name} (hidden)`)).join(", ") || "none"}.` +
    (deciding === null ? ` Fans with a ticket: ${admitted}.` : ""),
  Picture,
} satisfies Drawing<Mailroom>;
