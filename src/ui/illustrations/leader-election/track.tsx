/** The ring algorithm as a running track. Each ID has its own orbit, and leaves a trail as far as it got. */
import type { Track } from "../../../protocols/leader-election/pictures.ts";
import {
  Arrow,
  At,
  Chip,
  color,
  Emblem,
  Explained,
  Handle,
  Link,
  Mark,
  SCENERY,
  SURFACE,
  Text,
  Token,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Mail } from "./parts/Mail.tsx";
import { describeMembers, hueOfRank, leadersOf, rankIn, viewerOf } from "./parts/members.ts";
import { MOVE_LABELS, Moves } from "./parts/Moves.tsx";
import { Bars, Hops, Rules } from "./parts/Notice.tsx";
import { Seat } from "./parts/Seat.tsx";
import { Stakes } from "./parts/Stakes.tsx";

/** The ring's center and radii, its seats' radius, the gap before its orbits, and their total width. */
const PLANS = {
  large: { cx: 458, cy: 221, rx: 210, ry: 176, seat: 34, gap: 58, orbits: 62 },
  phone: { cx: 185, cy: 184, rx: 152, ry: 114, seat: 22, gap: 34, orbits: 40 },
  short: { cx: 446, cy: 101, rx: 200, ry: 68, seat: 17, gap: 19, orbits: 42 },
  tiny: { cx: 168, cy: 100, rx: 150, ry: 54, seat: 12, gap: 11, orbits: 36 },
};
/** Larger rings have dots for seats, and no labels. */
const FEW_SEATS = 12;
/** With two runs on the stage, a ring grows to the right until it has this many seats. */
const FULL_RING = 10;
/** A discarded ID's trail stops this fraction of a hop early, clear of the next trail's dot. */
const SHORT_BY = 0.2;

/** Says what the latest node to receive an ID does with it. */
function verdictOf(
  [candidate, receiver]: NonNullable<Track["compared"]>,
  isForChild: boolean,
): string {
  const order = Math.sign(rankIn(candidate) - rankIn(receiver)) + 1;
  const verdicts = isForChild
    ? [`${receiver} tosses\n${candidate}’s card`, "It’s back!", "Pass it on!"]
    : [
        `${receiver} discards\nID ${rankIn(candidate)}`,
        `${receiver}’s ID\nis back!`,
        `${receiver} forwards\nID ${rankIn(candidate)}`,
      ];
  return verdicts[order]!;
}

function Picture({ facts, width, height, messages, deciding }: PictureProps<Track>) {
  const { isForChild, you, dialFor } = useEnvironment();
  const { members, trips, compared, rent } = facts;
  const [isWide, isTall] = [width > 500, height > 250];
  const plan = PLANS[isTall ? (isWide ? "large" : "phone") : isWide ? "short" : "tiny"];
  const { cy, ry } = plan;
  const count = members.length;
  const left = plan.cx - plan.rx;
  const radiusOf = (seats: number) => plan.rx * Math.min(1, 0.35 + (0.65 * seats) / FULL_RING);
  const rx = isTall ? plan.rx : radiusOf(count);
  const isToy = dialFor("set nodes") !== null;
  // Only a ring that the learner can stretch needs room on its right.
  const cx = isToy ? left + rx : plan.cx;
  const isCrowd = count > FEW_SEATS;
  const seat = isCrowd ? plan.seat / 7 : plan.seat;
  const orbits = isCrowd ? 0.7 * ry : plan.orbits;
  const orbit = orbits / count;
  /** Returns the point that is `position` seats clockwise from the first one, and `inset` inside the ring. */
  const placeOf = (position: number, inset = 0): Point => {
    const angle = (2 * Math.PI * (position + 0.5)) / count;
    return [cx + (rx - inset) * Math.sin(angle), cy - (ry - inset) * Math.cos(angle)];
  };
  const indexOf = (id: string) => members.findIndex((member) => member.id === id);
  /** Returns the seat at which a node's ID was discarded, or -1. */
  const binOf = (index: number): number => {
    const trip = trips[members[index]!.id];
    return trip?.fate === "discarded" ? (index + trip.hops) % count : -1;
  };
  const insetOf = (rank: number) =>
    (isCrowd ? 1.25 * seat : plan.gap) + (count - rank + 0.5) * orbit;
  const viewer = viewerOf(members, you, deciding);
  const hasBins = (isTall || isWide) && !isCrowd && viewer === null;
  const flying = messages.filter(
    ({ fate, from, to }) =>
      fate === "flying" &&
      (viewer === null || to === viewer || (from === viewer && deciding === null)),
  );
  const isAlone = Object.values(trips).filter(({ fate }) => fate === "traveling").length <= 1;
  const font = isWide && isTall ? 19 : 13;
  const noun = facts.messages === 1 ? "message" : "messages";
  const total = `${facts.messages} ${isWide && isTall ? `Election\n${noun}` : noun}`;
  const lost = members.find(({ id }) => trips[id]?.fate === "lost");
  const isWhole = members.every(({ state }) => state !== "down");
  const isStuck =
    lost !== undefined && flying.length === 0 && viewer === null && leadersOf(members).length === 0;
  const isKnown = viewer === null ? isAlone : deciding === null && compared?.[1] === viewer;
  const hasVerdict = compared && isWhole && !lost && isKnown && isTall && !isCrowd;
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.grass }} />
      <ellipse
        cx={cx}
        cy={cy}
        rx={rx}
        ry={ry}
        strokeWidth={seat}
        style={{ fill: SURFACE, stroke: SCENERY.sand }}
      />
      {!isCrowd &&
        members.map(({ id }, i) => {
          const ends = { from: placeOf(i + 0.4), to: placeOf(i + 0.6) };
          return (
            <g key={id}>
              {!(isTall && flying.some(({ from }) => from === id)) && (
                <Arrow {...ends} width={seat / 11} />
              )}
              <Link a={id} b={members[(i + 1) % count]!.id} {...ends} isBare />
            </g>
          );
        })}
      {members.map(({ id, rank }, i) => {
        const trip = trips[id];
        if (!trip || viewer !== null) return null;
        const flight = messages.find(
          ({ fate, label }) => fate === "flying" && label === `election ${id}`,
        );
        const isBinned = hasBins && (flight ? rankIn(flight.to) > rank : binOf(i) >= 0);
        const reach =
          trip.hops - Math.max(flight ? 1 - flight.progress : 0, isBinned ? SHORT_BY : 0);
        const inset = insetOf(rank);
        const steps = Math.ceil((72 * reach) / count) + 1;
        const points = Array.from({ length: steps + 1 }, (_, step) =>
          placeOf(i + (reach * step) / steps, inset),
        );
        const [[startX, startY], [x, y]] = [points[0]!, points.at(-1)!];
        const paint = color(hueOfRank(rank));
        return (
          <g key={id}>
            {isTall && !isCrowd && (
              <path
                d={`M${placeOf(i).join(" ")} L${startX} ${startY}`}
                strokeWidth={2.5}
                strokeDasharray="1 6"
                style={{ stroke: paint }}
              />
            )}
            <polyline
              points={points.join(" ")}
              strokeWidth={Math.max(2.4, 0.6 * orbit)}
              style={{ fill: "none", stroke: paint }}
            />
            <Explained
              as={!isCrowd && "Trail: starts at this dot and shows how far one node’s ID got"}
              forChild={!isCrowd && "Trail: starts here and shows how far one card got"}
            >
              <circle
                cx={startX}
                cy={startY}
                r={0.55 * orbit}
                style={{ fill: SURFACE, stroke: paint }}
                strokeWidth={orbit / 4}
              />
            </Explained>
            {/* Without room for cards, a dot marks each ID that is still traveling. */}
            {trip.fate === "traveling" && (isCrowd || !isTall) && (
              <circle
                cx={x}
                cy={y}
                r={(isWide ? 6 : 4) * (isCrowd ? 1.5 : 1)}
                style={{ fill: paint, stroke: SURFACE }}
              />
            )}
            {trip.fate === "lost" && <Mark kind="cross" x={x} y={y} size={0.7 * seat} />}
          </g>
        );
      })}
      {hasBins &&
        members.map(({ id }, i) => {
          // IDs that end at the same seat share one bin, which grows to hold them.
          const insets = members.filter((_, j) => binOf(j) === i).map(({ rank }) => insetOf(rank));
          if (insets.length === 0) return null;
          const [outer, inner] = [Math.min(...insets), Math.max(...insets)];
          const [x, y] = placeOf(i - SHORT_BY, (outer + inner) / 2 + 0.22 * seat);
          return (
            <Emblem
              key={id}
              name="wastebasket"
              x={x}
              y={y}
              size={Math.max(17, 0.7 * seat) + (isTall ? 0.8 : 0.4) * (inner - outer)}
            />
          );
        })}
      {members.map((member, i) => {
        const [x, y] = placeOf(i);
        return (
          <At key={member.id} x={x} y={y}>
            <Seat
              member={member}
              radius={seat}
              side={x < cx - 1 ? -1 : 1}
              isDecided={leadersOf(members).length > 0}
              isHidden={viewer !== null && viewer !== member.id}
            />
          </At>
        );
      })}
      <At x={cx} y={cy}>
        <Moves isWide={isWide} />
      </At>
      <Handle
        setting="set nodes"
        at={(seats) => [left + 2 * radiusOf(seats) + seat + (isWide ? 38 : 13), cy]}
        isBare
      />
      {(isCrowd || !isTall ? [] : flying).map(({ id, from, label, progress }) => {
        const [x, y] = placeOf(indexOf(from) + 0.42 + 0.16 * progress);
        const isElection = label.startsWith("election");
        const card = isForChild ? label.slice("election ".length) : `ID ${rankIn(label)}`;
        return (
          <At key={id} x={x} y={y}>
            <Token
              choices={MOVE_LABELS}
              x={-1.2 * font - 12}
              y={-font - 2}
              width={2.4 * font + 24}
              height={2 * font + 4}
            >
              <Chip
                text={isElection ? card : label.replace(" ", "\n")}
                hue={hueOfRank(rankIn(label))}
                look="solid"
                size={isElection ? font + 3 : 13}
              />
            </Token>
          </At>
        );
      })}
      {isStuck && isTall && (
        <Chip
          x={cx}
          y={cy}
          text={`${lost.id}’s ${isForChild ? "card" : "ID"}\nis lost!`}
          hue="bad"
          look="solid"
          size={font + 2}
        />
      )}
      {hasVerdict && (
        <Text x={cx} y={cy} text={verdictOf(compared, isForChild)} size={font + (isWide ? 3 : 0)} />
      )}
      {isToy && isWide ? (
        <At x={104} y={140}>
          <Mail count={facts.messages} size={116} />
        </At>
      ) : (
        <At x={isWide ? 12 : 2} y={isWide ? (isTall ? 16 : 4) : isTall ? 2 : -4}>
          <Stakes
            leaders={leadersOf(members)}
            rent={rent}
            isBrief={!isWide}
            isStuck={isStuck}
            isHidden={deciding !== null}
          />
        </At>
      )}
      {viewer === null && !isForChild && (
        <>
          <Text
            x={isWide ? 102 : width - 8}
            y={isWide ? (isTall ? 208 : 174) : 18}
            anchor={isWide ? "middle" : "end"}
            text={total}
            size={isWide ? (isToy ? 22 : font + 3) : 13}
          />
          {isWide && isTall && you === null && (
            <At x={12} y={252}>
              {isCrowd ? (
                <Bars facts={facts} />
              ) : count <= 6 && members.every(({ id }) => trips[id]) ? (
                <Hops facts={facts} />
              ) : (
                <Rules facts={facts} />
              )}
            </At>
          )}
        </>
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
  describe: ({ facts, deciding }) =>
    facts.members.length > FEW_SEATS
      ? `${facts.members.length} nodes have sent ${facts.messages} messages.`
      : describeMembers(facts.members.filter(({ id }) => deciding === null || id === deciding)),
  Picture,
} satisfies Drawing<Track>;
