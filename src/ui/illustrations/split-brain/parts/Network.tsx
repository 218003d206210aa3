/** The links around the shared disk, and the messages on them. */
import type { Album } from "../../../../protocols/fenced-failover/pictures.ts";
import {
  along,
  Arrow,
  At,
  Chip,
  color,
  Emblem,
  Explained,
  FAINT,
  hueOf,
  Link,
  SCENERY,
  useEnvironment,
  type Point,
  type Traveler,
} from "../../kit/index.ts";
import { StampedPhoto } from "./Epoch.tsx";
import { fenceLine } from "./Lawn.tsx";

type Places = Readonly<Record<string, Point>>;

export const WIDE: Places = {
  c1: [54, 104],
  c2: [666, 104],
  n1: [160, 196],
  n2: [560, 196],
  n3: [360, 66],
  disk: [360, fenceLine(720)],
};
export const NARROW: Places = {
  c1: [26, 70],
  c2: [344, 70],
  n1: [78, 154],
  n2: [292, 154],
  n3: [185, 48],
  disk: [185, fenceLine(370)],
};
/** This matches the bicycle's delay in final-challenge.md, in simulated µs. The only longer one is the snail's. */
const SLOW = 500_000;
export const CLIENTS = ["c1", "c2"];
const SERVERS = ["n1", "n2", "n3"];
const PAIRS = [
  ...SERVERS.flatMap((a, i) => [...SERVERS.slice(i + 1), "disk"].map((b) => [a, b] as const)),
  ...CLIENTS.flatMap((a) => SERVERS.map((b) => [a, b] as const)),
];
/** These two links cross at their middles, so their buttons and scissors go this far along them. */
const OFF_CENTER: Readonly<Record<string, number>> = { "n1 n2": 0.25, "n3 disk": 0.22 };

/** A label on C's link to the disk goes this far along it, above the link between A and B. */
const LABEL_AT: Readonly<Record<string, number>> = { "n3 disk": 0.3, "disk n3": 0.7 };

/** The ends of the links that the clients have when they're drawn with their phones. */
const PHONE_LINKS: Readonly<Record<string, readonly [Point, Point]>> = {
  "c1 n1": [
    [54, 114],
    [109, 186],
  ],
  "c1 n2": [
    [158, 84],
    [508, 176],
  ],
  "c1 n3": [
    [158, 60],
    [308, 60],
  ],
  "c2 n1": [
    [566, 84],
    [212, 176],
  ],
  "c2 n2": [
    [666, 114],
    [611, 186],
  ],
  "c2 n3": [
    [566, 60],
    [412, 60],
  ],
};

/** An animal wears its epoch at its side, so the links from that side stop short of the badge. */
const CHILD_PHONE_LINKS: typeof PHONE_LINKS = {
  ...PHONE_LINKS,
  "c1 n1": [
    [54, 114],
    [100, 174],
  ],
  "c2 n2": [
    [666, 114],
    [620, 174],
  ],
  "c2 n3": [
    [566, 60],
    [432, 60],
  ],
};

/** Returns the photo that an upload or a write carries, with a write's epoch. */
function cargoOf({ label }: Traveler) {
  const [, epoch, photo] = /^(?:e(\d+), block \d+:|upload) (\w+)$/.exec(label) ?? [];
  return photo === undefined
    ? null
    : { photo, epoch: epoch === undefined ? undefined : Number(epoch) };
}

const blockOf = ({ label }: Traveler) => /block \d+/.exec(label)?.[0];
const isHeartbeat = ({ label }: Traveler) => label.startsWith("Heartbeat");
/** Whether a message is about votes or epochs, so that it needs its words. */
export const isSpoken = ({ label, fate }: Traveler) =>
  fate !== "lost" && /^(vote|yes|no|Claim|rejected)\b/.test(label);

/** Keeps a write at the end of its link until the disk has stored or rejected it. */
export function withPendingWrites(messages: readonly Traveler[]): Traveler[] {
  return messages.map((one, i) => {
    const isPending =
      one.to === "disk" &&
      one.fate === "arrived" &&
      cargoOf(one) &&
      !messages.slice(i).some(({ from, to }) => from === "disk" && to === one.from);
    return isPending ? { ...one, fate: "flying", progress: 1 } : one;
  });
}

interface OffCenterLinkProps {
  readonly a: string;
  readonly b: string;
  readonly from: Point;
  readonly to: Point;
  readonly at: number;
}

/** Draws a link whose button and scissors aren't in its middle. */
function OffCenterLink({ a, b, from, to, at }: OffCenterLinkProps) {
  const { isCutEitherWay } = useEnvironment();
  const cut = isCutEitherWay(a, b);
  return (
    <>
      <polyline
        points={[from, to].join(" ")}
        strokeWidth={2}
        strokeDasharray={cut ? "3 6" : undefined}
        style={{ stroke: cut ? color("bad") : FAINT }}
      />
      <Link a={a} b={b} from={along(from, to, at - 0.01)} to={along(from, to, at + 0.01)} isBare />
    </>
  );
}

/** Draws the links that matter, with the photos and heartbeats that are on them. */
export function Network({
  facts: { keepers, rejected, erased, fence, isLab, delay },
  messages,
  isWide,
  deciding,
}: {
  readonly facts: Album;
  readonly messages: readonly Traveler[];
  readonly isWide: boolean;
  readonly deciding: string | null;
}) {
  const { isCut, isCutEitherWay, you, nodeOf, isForChild, isChallenge, isPlanning, actionOn } =
    useEnvironment();
  const places = isWide ? WIDE : NARROW;
  const hasPhones = isWide && !isLab;
  const hasEpochs = !isForChild || fence !== null;
  const endsOf = (a: string, b: string) => {
    const links = isForChild ? CHILD_PHONE_LINKS : PHONE_LINKS;
    const [out, back] = [links[`${a} ${b}`], links[`${b} ${a}`]];
    if (hasPhones && out) return { from: out[0], to: out[1] };
    if (hasPhones && back) return { from: back[1], to: back[0] };
    const [start, end] = [places[a]!, places[b]!];
    const length = Math.hypot(end[0] - start[0], end[1] - start[1]);
    // C's link to the disk starts below its tally of votes.
    const drop = keepers[2]!.votes.length > 0 ? 70 : 42;
    const [toServer, toDisk] = start[0] === end[0] && !isLab ? [drop, 16] : [60, 30];
    const gap = (id: string) =>
      ((id === "disk" ? toDisk : CLIENTS.includes(id) ? 40 : toServer) * (isWide ? 1 : 0.66)) /
      length;
    return { from: along(start, end, gap(a)), to: along(start, end, 1 - gap(b)) };
  };
  const seen = messages
    .filter(({ to, fate }) => deciding === null || (to === deciding && fate !== "lost"))
    // A retry on a cut link would look like a second copy of the photo.
    .filter(({ from, to }) => isLab || !CLIENTS.includes(from) || !isCut(from, to))
    // A frozen server's backlog would bury the photo that is waiting for it.
    .filter((one) => cargoOf(one) !== null || nodeOf(one.to)?.status !== "paused");
  const spoken = seen.filter(
    (one) =>
      isSpoken(one) &&
      !isCut(one.from, one.to) &&
      (you === null || [one.from, one.to].includes(you) || one.from === "disk"),
  );
  const flying = seen
    .filter(({ fate }) => fate === "flying")
    // On a slow link, a write's retries would pile up behind it.
    .filter(
      (one, _, all) =>
        !cargoOf(one) ||
        one === all.find((a) => a.from === one.from && a.to === one.to && a.label === one.label),
    );
  const latest = spoken
    .slice(-1)
    // A refusal is old news once its candidate has won or given up.
    .filter(
      ({ label, to }) =>
        !label.startsWith("no") || keepers.some(({ id, role }) => id === to && role === "asking"),
    )
    // A claim makes way for the writes that follow it.
    .filter(
      ({ id, from, to }) =>
        to !== "disk" || !seen.some((one) => one.id > id && one.from === from && cargoOf(one)),
    )
    // In a scene, the photo at the fence shows a rejection. Elsewhere, it's old news once the photo has been saved.
    .filter(
      ({ from, fate }) =>
        from !== "disk" || ((isLab || you !== null) && (fate === "flying" || Boolean(rejected))),
    );
  // A client's last reply stays in the picture, to show which server it came from, until an overwrite takes the focus.
  const replies = isLab
    ? []
    : CLIENTS.flatMap(
        (id) => seen.findLast(({ from, to }) => from === id || to === id) ?? [],
      ).filter(
        ({ label, fate }) =>
          label === "done" && (fate === "flying" || (fate === "arrived" && !erased)),
      );
  // With the lab's steady traffic, each link has room for one photo, which goes above the heartbeats.
  const photos = flying
    .filter(cargoOf)
    .filter(
      (one, _, all) => one === all.find(({ from, to }) => from === one.from && to === one.to),
    );
  // Each server's last write stays in the picture, unless newer traffic needs its link.
  const writes =
    isLab || you !== null
      ? []
      : SERVERS.flatMap((id) =>
          [...latest, ...photos].some(({ from, to }) => [from, to].includes(id)) ||
          seen.some(({ to, label }) => to === id && label.startsWith("rejected"))
            ? []
            : (seen.findLast((one) => one.from === id && one.fate === "arrived" && cargoOf(one)) ??
              []),
        );
  const isClash =
    writes.length === 2 &&
    blockOf(writes[0]!) === blockOf(writes[1]!) &&
    writes.filter((one) => cargoOf(one)?.photo === erased?.photo).length === 1;
  // A voter that still hears the primary gets an arrow for those heartbeats, from the request to the refusal.
  const heard = (isLab || isChallenge || you !== null ? [] : latest).flatMap(
    ({ label, from, to }) => {
      const isRequest = label.startsWith("vote");
      const voter = isRequest ? to : from;
      const primary = isRequest
        ? keepers.find(({ id, role }) => role === "primary" && nodeOf(id)?.status === "up")?.id
        : /^no, I hear (n\d)$/.exec(label)?.[1];
      return primary === undefined || primary === voter || isCut(primary, voter)
        ? []
        : [{ primary, voter }];
    },
  );
  const shown = isLab
    ? [...flying.filter(isHeartbeat), ...photos]
    : flying.filter(
        (one) =>
          !isHeartbeat(one) ||
          (!isCut(one.from, one.to) &&
            !heard.some(({ voter }) => voter === one.to) &&
            !keepers.some(({ id, role }) => id === one.from && role === "standby")),
      );
  const road = endsOf("n1", "disk");
  const [signX, signY] = along(road.from, road.to, 0.5);
  return (
    <>
      {/* In the lab, the servers' buttons go above the clients'. */}
      {(isLab ? PAIRS.toReversed() : PAIRS).map(([a, b]) => {
        const isUsed = [...flying, ...replies].some(
          ({ from, to }) => [from, to].includes(a) && [from, to].includes(b),
        );
        const isPrimary = keepers.some(({ id, role }) => id === b && role === "primary");
        const isUsual =
          !CLIENTS.includes(a) ||
          (isLab ? isPrimary || isCutEitherWay(a, b) : a[1] === b[1] || (a === "c2" && b === you));
        if (!isUsual && !isUsed) return null;
        // The links between a crashed server and the others no longer matter.
        const isDead =
          SERVERS.includes(a) && SERVERS.includes(b) && nodeOf(a)?.status === "crashed";
        if (isDead && !isLab && !isChallenge && you === null) return null;
        const { from, to } = endsOf(a, b);
        const at = deciding === null ? OFF_CENTER[`${a} ${b}`] : undefined;
        if (at) return <OffCenterLink key={a + b} a={a} b={b} from={from} to={to} at={at} />;
        // A server can't see which links are cut.
        return deciding === null ? (
          <Link key={a + b} a={a} b={b} from={from} to={to} />
        ) : (
          <polyline
            key={a + b}
            points={[from, to].join(" ")}
            strokeWidth={2}
            style={{ stroke: SCENERY.metal }}
          />
        );
      })}
      {isPlanning &&
        isWide &&
        delay < SLOW &&
        actionOn({ type: "link", from: "n1", to: "disk" }) && (
          <Chip
            x={signX - 60}
            y={signY + 14}
            anchor="end"
            text={`Disk link: ${isCut("n1", "disk") ? "cut" : "normal"}`}
            size={14}
          />
        )}
      {isChallenge && delay >= SLOW && (
        <At x={signX} y={signY}>
          {/* The wide picture needs the link itself for A's write and its label. */}
          <At x={isWide ? -198 : 0} y={isWide ? 12 : 0}>
            <Emblem name={delay > SLOW ? "snail" : "bicycle"} size={30} />
          </At>
          <Chip
            x={isWide ? -60 : -22}
            y={14}
            anchor="end"
            text={`${delay / 1e6} s to the disk`}
            hue="warning"
            size={13}
          />
        </At>
      )}
      {replies.map(({ id, from, to, progress, fate }) => (
        <Arrow
          key={id}
          {...endsOf(from, to)}
          progress={fate === "flying" ? progress : 1}
          hue="good"
          width={3}
        />
      ))}
      {heard.map(({ primary, voter }) => (
        <Arrow
          key={voter}
          {...endsOf(primary, voter)}
          hue="good"
          width={isWide ? 4 : 3}
          label={isWide ? (isForChild ? "I’m awake!" : "heartbeats") : undefined}
        />
      ))}
      {!isWide &&
        heard.map(({ primary, voter }) => {
          const [x, y] = along(places[primary]!, places[voter]!, 0.5);
          return <Emblem key={voter} name="green-heart" x={x} y={y} size={20} />;
        })}
      {writes.map((write) => {
        const block = isWide && !isForChild ? blockOf(write) : undefined;
        const isErased = cargoOf(write)?.photo === erased?.photo;
        const order = isErased ? "1st" : "2nd";
        return (
          <Arrow
            key={write.id}
            {...endsOf(write.from, write.to)}
            hue={isClash && !isErased ? "bad" : hueOf(cargoOf(write)?.epoch ?? 1)}
            width={isWide ? 4 : 3}
            progress={0.85}
            label={isClash ? (block ? `${order}: ${block}` : order) : block}
            labelAt={0.42}
          />
        );
      })}
      {shown.map((message) => {
        const ends = endsOf(message.from, message.to);
        const cargo = cargoOf(message);
        const isUpload = CLIENTS.includes(message.from);
        const lead = hasPhones ? 0.25 : 0;
        // A write stops short of the fence's sign.
        const [start, span] = isUpload ? [lead, 0.7 - lead] : cargo ? [0.15, 0.42] : [0.1, 0.8];
        const [x, y] = along(ends.from, ends.to, start + span * message.progress);
        // In the narrow picture, an upload moves aside for its client's name.
        const shift =
          isUpload && !isWide && !isLab
            ? (message.from === "c1" ? 1 : -1) * (20 - 11 * message.progress)
            : 0;
        return (
          <At key={message.id} x={x + shift} y={y}>
            {cargo &&
              (isWide || !isChallenge) &&
              !isLab &&
              !isForChild &&
              nodeOf(message.from)?.status === "crashed" && (
                <Explained as="Ghost: a write whose sender is already down">
                  <Emblem
                    name="ghost"
                    x={isWide ? 60 : 44}
                    y={isWide ? -8 : 4}
                    size={isWide ? 54 : 26}
                  />
                </Explained>
              )}
            {cargo && (
              <StampedPhoto
                photo={cargo.photo}
                epoch={hasEpochs ? cargo.epoch : undefined}
                size={(isWide ? 50 : 34) - (isUpload ? 10 : 0)}
              />
            )}
            {isHeartbeat(message) && (
              <Explained
                as="Heartbeat: a primary’s “I’m alive” message"
                forChild="Heart: the keeper says, “I’m awake!”"
              >
                <Emblem name="green-heart" size={isWide ? 28 : 20} />
              </Explained>
            )}
          </At>
        );
      })}
      {latest.map(({ id, from, to, label, fate, progress }) => {
        const ends = endsOf(from, to);
        const at = !isWide || isLab ? 0.5 : (LABEL_AT[`${from} ${to}`] ?? 0.5);
        const [x, y] = along(ends.from, ends.to, at);
        const hue = /^(no|rejected)/.test(label)
          ? "warning"
          : label.startsWith("yes")
            ? "good"
            : "purple";
        return (
          <g key={id}>
            {/* The arrow fills in as its message travels. */}
            <g opacity={fate === "flying" ? 0.4 : 1}>
              <Arrow {...ends} hue={hue} width={isWide ? 4 : 3} />
            </g>
            {fate === "flying" && (
              <polyline
                points={[ends.from, along(ends.from, ends.to, 0.92 * progress)].join(" ")}
                strokeWidth={isWide ? 5 : 4}
                style={{ stroke: color(hue) }}
              />
            )}
            <Chip
              x={x}
              y={y}
              text={hasEpochs ? label : label.replace(/^yes.*/, "Yes!")}
              hue={hue}
              look="solid"
              size={isWide ? 15 : 13}
              max={!isWide && label.startsWith("rejected") ? 64 : 90}
            />
          </g>
        );
      })}
    </>
  );
}
