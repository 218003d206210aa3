/** Draws each server's list of voters on a clipboard, and below them the bench on which each leader counts its majority. */
import type { Assembly, Member } from "../../../lessons/raft-membership/illustrations.ts";
import {
  along,
  Arrow,
  At,
  Bubble,
  Chip,
  color,
  Envelope,
  FAINT,
  Handle,
  Link,
  Panel,
  SCENERY,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Cuts, useCuts } from "../raft-replication/parts/lab.tsx";
import { Banner, describeTour } from "../raft-replication/parts/Skyline.tsx";
import { hueOfMessage, messageAt, wordFor } from "../raft-replication/parts/traffic.ts";
import { Bench } from "./parts/Bench.tsx";
import { Clipboard } from "./parts/Clipboard.tsx";
import { cityLostBy, withRegret } from "./parts/loss.ts";

/** The banner's height, the clipboards' top and size, and the height of the benches' tops. */
const WIDE = { banner: 88, top: 166, board: [120, 136], floor: 316, bench: 390 } as const;
const NARROW = { banner: 64, top: 108, board: [65, 114], floor: 236, bench: 282 } as const;
/** With two runs on the stage, there's room only for the banner and the benches. */
const SHORT = { banner: 68, bench: 48, largeBench: 58 };
/** Once Alice has landed, the wide banner grows into the room for messages. */
const SHOWTIME_BANNER = 126;

function Benches({
  facts,
  width,
  y,
  isLarge,
  isCounted,
}: {
  facts: Assembly;
  width: number;
  y: number;
  isLarge: boolean;
  isCounted: boolean;
}) {
  const down = facts.members.filter(({ role }) => role === "down").map(({ id }) => id);
  const { isLab } = useEnvironment();
  const isLeaderless = isLab && facts.members.every(({ role }) => role !== "leader");
  const room = width / facts.councils.length;
  return facts.councils.map((council, i) => (
    <At key={`${council.owner} ${council.age === "old"}`} x={(i + 0.5) * room} y={y}>
      <Bench
        council={council}
        down={down}
        // Two joint lists leave room for the sign between them.
        width={council.age !== null && room > 300 ? room - 56 : room}
        isLarge={isLarge}
        marksBackers={facts.isCounted || isCounted}
        isCounted={isCounted}
        isLeaderless={isLeaderless}
        lost={isLab || facts.councils.length > 1 ? null : cityLostBy(council.owner, facts)}
      />
      {council.age === "new" && isCounted && room > 300 && (
        <Chip x={-room / 2} y={22} text="AND" hue="ink" look="solid" size={15} />
      )}
    </At>
  ));
}

/** Draws an arc for each follower's most important message. Heartbeats, repeated copies, and a lesson's no-ops are left out. */
function Messages({
  facts,
  width,
  messages,
  deciding,
  hasLabels,
}: PictureProps<Assembly> & { hasLabels: boolean }) {
  const { isForChild, isCut, isLab } = useEnvironment();
  const isWide = width > 500;
  const ids = facts.members.map(({ id }) => id);
  const isJoint = facts.councils.some(({ age }) => age !== null);
  const pointOf = (id: string): Point => [
    ((ids.indexOf(id) + 0.5) * width) / ids.length + 8,
    (isWide ? WIDE : NARROW).top - 3,
  ];
  const lastOf = (id: string) => facts.members.find((member) => member.id === id)?.log.at(-1);
  const isCaughtUp = (from: string, to: string) =>
    lastOf(from)?.index === lastOf(to)?.index && lastOf(from)?.term === lastOf(to)?.term;
  // Once no one is waiting, a late reply would only distract from the result.
  const isSettled = !isLab && facts.clients.every(({ state }) => state !== "waiting");
  const known = messages.filter(
    ({ from, to, label }) =>
      label !== "heartbeat" &&
      (isLab || label !== "copy no-op") &&
      !(label.startsWith("copy") && isCaughtUp(from, to)) &&
      !isCut(from, to) &&
      !(label === "ok" && isSettled) &&
      (deciding === null || from === deciding || to === deciding),
  );
  const shown = ids
    .flatMap((id) => messageAt(id, ids, known) ?? [])
    .map((message) => {
      const [from, to] = [pointOf(message.from), pointOf(message.to)];
      const span = Math.abs(ids.indexOf(message.from) - ids.indexOf(message.to));
      const bend =
        Math.sign(to[0] - from[0]) *
        (isWide ? Math.min(62, 35 * span) : Math.min(34, 18 + 8 * span));
      return { message, from, to, bend };
    });
  // Only the highest arc gets a label, because the others usually carry the same thing.
  const named = hasLabels
    ? shown.toSorted((a, b) => Math.abs(b.bend) - Math.abs(a.bend))[0]?.message
    : undefined;
  return (
    <>
      {shown.map(({ message, ...arc }) => (
        <Arrow key={message.id} {...arc} gap={4} hue={hueOfMessage(message)} width={2} />
      ))}
      {shown
        .toSorted((a, b) => Number(a.message === named) - Number(b.message === named))
        .map(({ message, from, to, bend }) => {
          const [x, y] = along(from, to, 0.35 + 0.3 * message.progress, bend);
          const label = isJoint ? message.label.replace("new list", "both lists") : message.label;
          return (
            <At key={message.id} x={x} y={y}>
              {message === named ? (
                <Chip
                  text={isWide && !isForChild ? label : wordFor(message)}
                  hue={hueOfMessage(message)}
                  look="solid"
                  size={13}
                />
              ) : (
                <Envelope hue={hueOfMessage(message)} size={isWide ? 24 : 15} />
              )}
            </At>
          );
        })}
    </>
  );
}

/** Returns the servers to which the first one's links are drawn, which is only while the learner can heal one. */
function useHealable(ids: readonly string[]): readonly string[] {
  const { actionOn, isLab } = useEnvironment();
  const [first = "", ...others] = ids;
  const canHeal = others.some((to) => actionOn({ type: "link", from: first, to }));
  return canHeal && !isLab ? others : [];
}

function Picture(props: PictureProps<Assembly>) {
  const { width, height, deciding } = props;
  const { isCut, isForChild, isLab, dialFor } = useEnvironment();
  const isWide = width > 500;
  // In the lab, the servers that Alice can reach come first, so that a partition needs only one wall.
  const sideOf = ({ id }: Member) => Number(isLab && isCut("c1", id));
  const members = props.facts.members.toSorted((a, b) => sideOf(a) - sideOf(b));
  const clients = isLab ? props.facts.clients : withRegret(props.facts);
  const facts = { ...props.facts, members, clients };
  const ids = facts.members.map(({ id }) => id);
  const cuts = useCuts(
    ids,
    facts.clients.map(({ id }) => id),
  );
  // In the lab, one cut link isn't a wall, because another server may still reach both ends.
  const hasWall = (a: string, b: string) =>
    isLab ? ids.every((id) => isCut(a, id) || isCut(id, b)) : isCut(a, b);
  const linked = useHealable(ids);
  const backdrop = <rect width={width} height={height} rx={10} style={{ fill: SCENERY.wall }} />;
  if (height < 250)
    return (
      <>
        {backdrop}
        <Banner tour={facts} width={width} height={SHORT.banner} isHidden={false} />
        <Benches
          facts={facts}
          width={width}
          y={height - (isWide ? SHORT.largeBench : SHORT.bench)}
          isLarge={isWide}
          isCounted
        />
      </>
    );
  const layout = isWide ? WIDE : NARROW;
  const { top, board, floor, bench } = layout;
  const traveler = isWide && !isLab ? clients.find(({ flewTo }) => flewTo !== null) : undefined;
  const banner = traveler ? SHOWTIME_BANNER : layout.banner;
  const isPowerless = ({ id, term }: Member) =>
    members.some((other) => other.role === "leader" && other.term > term) &&
    facts.councils.some(
      (council) => council.owner === id && 2 * council.backers.length <= council.voters.length,
    );
  const pitch = width / facts.members.length;
  // The toy's voters are the first servers in the row.
  const voters = dialFor("set voters")?.value;
  const rail = top - (isWide ? 44 : 27);
  return (
    <>
      {backdrop}
      <rect
        y={floor}
        width={width}
        height={height - floor}
        rx={6}
        opacity={0.7}
        style={{ fill: isForChild ? SCENERY.grass : SCENERY.sand }}
      />
      <Banner tour={facts} width={width} height={banner} isHidden={false} />
      {voters && (
        <>
          <Panel
            x={isWide ? 5 : 1}
            y={rail}
            width={voters * pitch - (isWide ? 10 : 2)}
            height={floor - rail - 4}
            hue="blue"
          />
          <Chip
            x={10}
            y={rail}
            anchor="start"
            text={`${voters} ${isForChild ? "players" : "voters"}`}
            hue="blue"
            look="solid"
            size={isWide ? 16 : 13}
          />
        </>
      )}
      {facts.members.slice(1).map(
        ({ id }, i) =>
          hasWall(ids[i]!, id) && (
            <At key={id} x={(i + 1) * pitch}>
              <path
                d={`M0 ${banner + 4} V${floor}`}
                strokeWidth={isWide ? 14 : 6}
                strokeLinecap="butt"
                strokeDasharray="16 3"
                opacity={0.7}
                style={{ stroke: color("bad") }}
              />
              {isWide && !isLab && linked.length === 0 && (
                <Chip y={banner + 14} text="partition" hue="bad" size={13} />
              )}
            </At>
          ),
      )}
      {facts.members.map((member, i) => (
        <At key={member.id} x={(i + 0.5) * pitch} y={top}>
          <Clipboard
            member={member}
            width={board[0]}
            height={board[1]}
            isUnknown={deciding !== null && deciding !== member.id}
            isPowerless={isPowerless(member)}
            isSeated={facts.councils.some((council) => council.voters.includes(member.id))}
          />
        </At>
      ))}
      {traveler ? (
        <Bubble
          x={width - 80}
          y={banner - 3}
          side="below"
          text={
            traveler.state === "misled"
              ? `Where’s ${traveler.id}?!`
              : isForChild
                ? "Hooray!"
                : "Encore!"
          }
          hue={traveler.state === "misled" ? "bad" : "good"}
          size={15}
        />
      ) : (
        <Messages
          {...props}
          facts={facts}
          hasLabels={(isWide || cuts === null) && linked.length === 0}
        />
      )}
      {/* The first server's links share one cable, so that each cut is directly above the other server. */}
      {linked.length > 0 && (
        <path
          d={`M${pitch / 2 + 8} ${top} V${banner + 8} H${width - pitch / 2 + 8}`}
          strokeWidth={3}
          style={{ fill: "none", stroke: FAINT }}
        />
      )}
      {linked.map((id, i) => (
        <Link
          key={id}
          a={ids[0]!}
          b={id}
          from={[(i + 1.5) * pitch + 8, banner + 8]}
          to={[(i + 1.5) * pitch + 8, top - 2]}
        />
      ))}
      <Cuts text={cuts} x={width / 2} y={banner + 14} />
      <Benches
        facts={facts}
        width={width}
        y={bench}
        isLarge={isWide}
        isCounted={facts.isCounted && deciding === null}
      />
      <Handle setting="set voters" at={(count) => [Math.min(count * pitch, width - 14), rail]} />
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
  describe: ({ facts, deciding }) =>
    [
      ...facts.members.map(
        ({ id, role, lists }) =>
          `${id} (${role}) lists ${lists.map((list) => list.join(" ")).join(" and ") || "no one"}.`,
      ),
      ...(facts.isCounted && deciding === null ? facts.councils : []).map(
        ({ owner, voters, backers, subject }) =>
          `On ${owner}’s list, ${backers.length} of ${voters.length} ${subject}.`,
      ),
      describeTour(facts),
    ].join(" "),
  Picture,
} satisfies Drawing<Assembly>;
