/** The lesson's main scene: the lock service's booth, the riders with their padlocks, and the bus behind its fence. */
import type { Depot } from "../../../protocols/lease-lock/depot.ts";
import {
  At,
  Bubble,
  Chip,
  Emblem,
  Link,
  Mark,
  Panel,
  SCENERY,
  Scenery,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
  type Traveler,
} from "../kit/index.ts";
import { Bus, Fence, Jar } from "./parts/Bus.tsx";
import { featuredCheck } from "./parts/featured.ts";
import { Booth, Passenger } from "./parts/People.tsx";
import { Program } from "./parts/Program.tsx";
import { seconds, Square } from "./parts/Props.tsx";
import { Road } from "./parts/Road.tsx";
import { Ruling, RULINGS } from "./parts/Ruling.tsx";
import { Server } from "./parts/Server.tsx";
import { Bounce, Verdict } from "./parts/Verdict.tsx";
import { WakeBar } from "./parts/WakeBar.tsx";

/** A message that has come this far is visible to the node that the learner plays. */
const ARRIVING = 0.65;
/** How long the lab shows the storage's latest decision, in simulated µs. */
const LINGER = 2_500_000;
/** How long a scene mentions a pause, and a role-play a decision, after it happened. */
const RECENT = 1_000_000;

/** Places the props. The picture of one run in a pair has no room for the booth. */
function layoutOf(width: number, height: number) {
  if (height > 400)
    return {
      booth: { x: 76, y: 136, width: 134, height: 190 },
      riders: 290,
      person: 84,
      bus: { x: 510, y: 162, width: 202, height: 240 },
      fence: 480,
      ground: 60,
    };
  if (height > 200)
    return {
      booth: { x: 294, y: 6, width: 144, height: 104 },
      riders: 66,
      person: 56,
      bus: { x: 222, y: 168, width: 144, height: 154 },
      fence: 200,
      ground: 70,
    };
  if (width > 500)
    return {
      booth: null,
      riders: 130,
      person: 60,
      bus: { x: 450, y: 8, width: 250, height: 174 },
      fence: 416,
      ground: 40,
    };
  return {
    booth: null,
    riders: 66,
    person: 52,
    bus: { x: 214, y: 8, width: 142, height: 154 },
    fence: 192,
    ground: 52,
  };
}

/** Returns the ends of a wire to the storage, for a phone with two riders. Each passes between the labels and the fence's sign. */
function phoneRouteOf(row: number, hasFence: boolean): { from: Point; to: Point } {
  return row === 0
    ? { from: [60, 126], to: [hasFence ? 172 : 218, 196] }
    : { from: [130, 250], to: [222, 250] };
}

const shorten = (message: Traveler): Traveler => ({
  ...message,
  label: message.label
    .replace(/^Rejected.*/, "Rejected")
    .replace(/^Count is (\d+)/, "$1 sold")
    .replace(/^(Write \d+) #/, "$1, #"),
});

/** Stands in for a node that the learner can't see, centered on the origin. */
function Unseen({
  id,
  width,
  height,
}: {
  readonly id: string;
  readonly width: number;
  readonly height: number;
}) {
  return (
    <>
      <Panel x={-width / 2} y={-height / 2} width={width} height={height} hue="gray" isDashed />
      <Mark kind="unknown" y={-14} size={48} />
      <Text y={26} text={id} size={15} hue="gray" />
    </>
  );
}

interface ThawProps {
  readonly pause: Depot["pauses"][string] | undefined;
  /** The client's size. The origin is the client's center. */
  readonly size: number;
  readonly isBeside: boolean;
}

/** Says how long a client was frozen, after the ice is gone. */
function Thaw({ pause, size, isBeside }: ThawProps) {
  const { isForChild } = useEnvironment();
  if (!pause?.to) return null;
  return (
    <Chip
      x={isBeside ? 1.3 * size : 0}
      y={isBeside ? -0.1 * size : -0.5 * size - 16}
      anchor={isBeside ? "start" : "middle"}
      text={isForChild ? "dozed off" : `froze ${seconds(pause.to - pause.from)}`}
      hue="cyan"
      size={size > 70 ? 15 : 13}
    />
  );
}

function Picture({ facts, width, height, time, messages, deciding }: PictureProps<Depot>) {
  const { isForChild, you, nodeOf, actionOn, dialFor, isChallenge } = useEnvironment();
  const { booth, riders: column, person, bus, fence, ground } = layoutOf(width, height);
  const { isLab } = facts;
  const check = featuredCheck(facts, Boolean(isChallenge));
  // The scenes about fencing leave out the riders' stopwatches, because only their tokens matter.
  const isAboutTokens =
    facts.hasTokens && booth !== null && !isLab && !isChallenge && !isForChild && you === null;
  const riders = facts.riders.map((rider) =>
    isAboutTokens ? { ...rider, countdown: null } : rider,
  );
  const storageStatus = nodeOf("storage")?.status;
  const isLarge = height > 400;
  // While the lock service decides, its links get the room that the storage's links leave.
  const x = isLarge && deciding === "lock" ? column + 100 : column;
  const streetRows = riders.length === 2 ? [118, 312] : [60, 190, 320];
  const rowOf = (i: number) =>
    isLarge ? streetRows[i]! : ((i + 0.5) * height) / riders.length - 8;
  const hasProgram =
    booth !== null &&
    !facts.hasTokens &&
    !isForChild &&
    !dialFor("wake") &&
    riders.length === 2 &&
    Boolean(riders[0]?.countdown);
  const foot = bus.y + bus.height;
  const Storage = isForChild ? Jar : Bus;
  const known = messages
    .filter((one) => deciding === null || (one.to === deciding && one.progress > ARRIVING))
    .filter(({ fate }) => !isLab || fate === "flying")
    // A step that ends with a ticket isn't about the release that is just leaving.
    .filter(({ label, progress }) => !label.startsWith("Release") || progress > 0.1)
    // The service answers a repeated request with a second grant, which changes nothing.
    .filter(
      ({ fate, label, to }) =>
        fate !== "flying" ||
        !label.startsWith("Grant") ||
        riders.some(({ id, token }) => id === to && token === null),
    )
    // A request that has been granted, or a message to or from a crashed node, is old news.
    .filter(
      ({ fate, from, to, label }) =>
        fate === "flying" ||
        ([from, to].every((id) => nodeOf(id)?.status !== "crashed") &&
          !(label === "Acquire" && from === facts.service.holder)),
    )
    .map(shorten);
  const isRuling = RULINGS.some((label) => actionOn({ type: "choice", label }));
  const write = isRuling
    ? known.findLast(({ fate, label }) => fate === "flying" && label.startsWith("Write"))
    : undefined;
  /** Returns a link's messages. Of those that have ended, only the rider's latest one stays. */
  const messagesOf = (id: string, end: string) => {
    const own = known.filter((one) => one.from === id || one.to === id);
    const last = own.at(-1);
    const isKept =
      deciding !== null ||
      (end === "storage" ? last?.label !== "Done" : last?.label.startsWith("Grant"));
    return own
      .filter((one) => !write && (one.fate === "flying" || (one === last && isKept)))
      .map((one) => (one.label.startsWith("Release") ? { ...one, label: "Release" } : one));
  };
  // On a phone, the third rider's messages to the booth pass through the verdict's place.
  const isCrossed =
    !isLarge &&
    !isLab &&
    known.some(
      ({ from, to, fate }) => fate === "flying" && from === riders[2]?.id && to === "lock",
    );
  const isOld =
    (isLab || you !== null) && check !== null && time - check.time > (isLab ? LINGER : RECENT);
  // The last verdict would seem to be about a request that the storage hasn't answered yet.
  const isPending =
    !isLab &&
    you === null &&
    messages.findLast(({ from, to }) => [from, to].includes("storage"))?.to === "storage";
  const verdict = deciding === null && !isCrossed && !isOld && !isPending ? check : null;
  const isOversold =
    !isLab && new Set(facts.tickets.map(({ seat }) => seat)).size < facts.tickets.length;
  // A rejection is the fence doing its job, unless the learner caused it by mishandling the lock.
  const isHarmful = verdict?.isAccepted ? isOversold : you === "lock";
  const verdictHue = isHarmful ? "bad" : verdict?.isAccepted ? "blue" : "good";
  const isDuo = riders.length === 2 && booth !== null && !isLab;
  // A rejected write lies at the foot of the fence, in place of the reply.
  const bounced = isDuo && verdict?.isAccepted === false ? verdict : null;
  const isCramped = isDuo && !isLarge;
  // On a phone, the lower rider's wire to the booth passes the fence and crosses the upper rider's messages.
  const isBlocked =
    isCramped &&
    (facts.fence !== null ||
      messagesOf(riders[0]!.id, "storage").some(({ from, to }) => [from, to].includes("storage")));
  // On a phone, those two routes also cross the place of the lower rider's speech bubble.
  const isQuiet =
    isCramped &&
    !messagesOf(riders[0]!.id, "storage").some(({ from, to }) => [from, to].includes("storage")) &&
    !messagesOf(riders[1]!.id, "lock").some(({ from, to }) => [from, to].includes("lock"));
  const wires = riders.map(({ id, token, seat, countdown }, i) => {
    const spread = i - (riders.length - 1) / 2;
    // A wire starts at the rider's body, or beyond the prop on that side.
    const reach = (hasProp: boolean) =>
      (isLab || !isLarge || (hasProp && deciding === null) ? 1 : 0.55) * person;
    const hasTicket = token === null && seat !== null && !isForChild;
    const overhang = hasTicket && width > 500 && !isLab ? 8 : 0;
    const right: Point = [x + reach(token !== null || hasTicket) + overhang, rowOf(i)];
    // On a phone, an upper rider's request waits beside the fence's sign.
    const gap = !isLarge && deciding === "storage" && i < 2 ? 64 : 22;
    // Between decisions, the riders' labels take that room, so the top rider's request stays above the sign.
    const isSending = known.some(({ from, fate }) => from === id && fate === "flying");
    const lift = !isLarge && you === "storage" && !deciding && i === 0 && isSending ? 14 : 0;
    // The lower of two riders stands so close to the fence that a message needs the room beyond it to move.
    const door: Point = [
      facts.fence === null || (isDuo && i === 1) ? bus.x - 2 : fence - gap,
      bus.y + (isLarge ? 0.46 + 0.34 * spread : 0.7 + 0.2 * spread) * bus.height - lift,
    ];
    return (
      <g key={id}>
        {booth && (
          <Link
            a={id}
            b="lock"
            // The first rider's link starts high, so that its messages pass above her name.
            from={
              isLarge
                ? [x - reach(countdown !== null), rowOf(i) - (i === 0 ? 0.3 * person : 0)]
                : right
            }
            to={[
              booth.x + ((isLarge ? 1 : -1) * booth.width) / 2,
              booth.y + (0.5 + 0.3 * spread) * booth.height,
            ]}
            messages={messagesOf(id, "lock")}
            hasLabel={!isForChild && !isLab && !(isBlocked && i === 1)}
            isBare={!(isLarge || isLab) || deciding === "storage"}
          />
        )}
        <Link
          a={id}
          b="storage"
          {...(isCramped ? phoneRouteOf(i, facts.fence !== null) : { from: right, to: door })}
          messages={messagesOf(id, "storage").filter(
            ({ fate }) => fate === "flying" || id !== bounced?.client,
          )}
          // On a phone, the strip has no room for a label between the riders and the fence.
          hasLabel={!isLab && (booth !== null || width > 500)}
          isBare={!(isLarge || isLab) || deciding === "lock" || write !== undefined}
        />
      </g>
    );
  });
  return (
    <>
      <Square width={width} height={height} ground={ground} />
      {isLarge && !isForChild && (
        <Scenery
          y={ground}
          width={width}
          height={foot - ground}
          opacity={0.45}
          fill={SCENERY.stone}
        />
      )}
      {!isForChild && (
        <Road
          top={foot - (isLarge ? 12 : booth ? 30 : 20)}
          {...{ width, height }}
          hasLine={isLarge && !hasProgram && !isChallenge}
        />
      )}
      {isForChild && !isLab && !isOversold && facts.writes === riders.length && (
        <Emblem
          name="kite"
          x={x + (width > 500 && !booth ? 3.4 : 1.35) * person}
          y={isLarge ? 56 : 34}
          size={person}
        />
      )}
      {isLab && wires}
      {booth && (
        <At x={booth.x} y={booth.y}>
          {deciding === "storage" ? (
            <At y={booth.height / 2}>
              <Unseen id="lock" {...booth} />
            </At>
          ) : (
            <Booth facts={facts} time={time} {...booth} />
          )}
        </At>
      )}
      <At x={bus.x} y={bus.y}>
        {deciding === "lock" ? (
          <At x={bus.width / 2} y={bus.height / 2}>
            <Unseen id="storage" {...bus} />
          </At>
        ) : (
          <Server id="storage" x={-4} y={-4} width={bus.width + 8} height={bus.height + 8}>
            <At opacity={storageStatus === "crashed" ? 0.4 : 1}>
              <Storage facts={facts} name={you === "storage" ? "You" : "storage"} {...bus} />
            </At>
            {storageStatus === "crashed" && (
              <Mark kind="cross" x={bus.width / 2} y={0.36 * bus.height} size={0.22 * bus.height} />
            )}
            {storageStatus === "paused" && (
              <Chip x={bus.width / 2} y={0.27 * bus.height} text="frozen" hue="cyan" look="solid" />
            )}
          </Server>
        )}
      </At>
      {facts.fence !== null && deciding !== "lock" && (
        <At x={fence} y={foot}>
          <Fence highest={facts.fence} height={(isLarge ? 0.9 : 0.75) * bus.height} />
        </At>
      )}
      {facts.fence !== null &&
        booth &&
        verdict &&
        verdict.newest > 0 &&
        (isLarge && !isForChild ? (
          <At x={bus.x} y={bus.y - 6}>
            <Verdict check={verdict} hue={verdictHue} />
          </At>
        ) : (
          <Chip
            x={width - 8}
            anchor="end"
            y={bus.y - (isLarge ? 44 : 18)}
            text={
              isForChild
                ? `${verdict.isAccepted ? "Go ahead" : "Sorry"}, number ${verdict.token}!`
                : `${verdict.client}’s ${verdict.token}: ${verdict.isAccepted ? "accepted" : "rejected"}`
            }
            hue={verdictHue}
            look="solid"
            size={isLarge ? 20 : 13}
          />
        ))}
      {isLarge && isOversold && !isForChild && facts.fence === null && (
        <Bubble
          x={bus.x + bus.width / 2}
          y={bus.y - 4}
          text={"Some of us are\ntrying to sleep!"}
          size={17}
        />
      )}
      {riders.map((rider, i) => (
        <At key={rider.id} x={x} y={rowOf(i)}>
          <Passenger
            facts={facts}
            rider={rider}
            time={time}
            size={person}
            isHidden={deciding !== null}
            canSpeak={isLarge || (isCramped && (i === 0 || isQuiet))}
          />
          {deciding === null &&
            riders.length === 2 &&
            (booth
              ? time - (facts.pauses[rider.id]?.to ?? 0) < RECENT
              : width > 500 && rider.token === null && rider.seat !== null) && (
              <Thaw pause={facts.pauses[rider.id]} size={person} isBeside={!booth} />
            )}
        </At>
      ))}
      {!booth &&
        width > 500 &&
        riders[0]?.token === null &&
        facts.ending === "expired" &&
        facts.firstWrite && (
          <Chip
            x={x + 1.3 * person}
            y={rowOf(0) + 30}
            anchor="start"
            text={facts.firstWrite.isAccepted ? "late write gets in" : "late write is rejected"}
            hue={facts.firstWrite.isAccepted ? "bad" : "good"}
            look="solid"
            size={15}
          />
        )}
      {!isLab && (isCramped ? wires.toReversed() : wires)}
      {bounced && (
        <At {...(isLarge ? { x: fence - 24, y: 232 } : { x: fence - 32, y: 176, scale: 0.8 })}>
          <Bounce token={bounced.token} />
        </At>
      )}
      {hasProgram && (
        <At y={height - (isLarge ? 22 : 16)}>
          <Program id={riders[0]!.id} isLarge={isLarge} />
        </At>
      )}
      {isChallenge && (
        <At x={12} y={height - (isLarge ? 18 : 13)}>
          <WakeBar width={isLarge ? 410 : 146} />
        </At>
      )}
      {write && (
        <Ruling
          write={write}
          at={[x + (isLarge ? 104 : 72), rowOf(riders.findIndex(({ id }) => id === write.from))]}
          {...{ bus, isLarge }}
        />
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts: { service, sold, tickets }, deciding }) =>
    [
      deciding === "storage"
        ? ""
        : service.isDown
          ? "The lock service is down."
          : service.holder === null
            ? "No one has the lock."
            : `It’s ${service.holder}’s turn.`,
      deciding === "lock"
        ? ""
        : `The count is ${sold}.${tickets
            .slice(-3)
            .map(({ client, seat }) => ` ${client} has seat ${seat}.`)
            .join("")}`,
    ].join(" "),
  Picture,
} satisfies Drawing<Depot>;
