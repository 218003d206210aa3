/** The siege: orders and reports cross the field, votes collect on boards, and troops march to the city or go home. */
import type { General, Siege } from "../../../protocols/byzantine-generals/siege.ts";
import {
  along,
  Arrow,
  At,
  Bubble,
  Chip,
  Clickable,
  color,
  Crown,
  Handle,
  Link,
  Mark,
  Person,
  SCENERY,
  Scenery,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type Mood,
  type PictureProps,
  type Point,
  type Traveler,
} from "../kit/index.ts";
import { Decision } from "./parts/Decision.tsx";
import { decisiveVotes } from "./parts/decisive-votes.ts";
import { Heard } from "./parts/Heard.tsx";
import { Letter, letterWidth } from "./parts/Letter.tsx";
import { Marching } from "./parts/Marching.tsx";
import { City, HUES, Officer, Seal, Token, Troops, VERDICTS, Village } from "./parts/Props.tsx";
import { plannedVotes } from "./parts/reports.ts";
import { planIn, restOn, type Path } from "./parts/trips.ts";
import { Votes } from "./parts/Votes.tsx";

/** `row` is the outer lieutenants' height, `dip` how much lower the middle ones stand, and `props` the scenery's scale. */
const WIDE = {
  horizon: 104,
  top: 72,
  row: 258,
  dip: 46,
  person: 74,
  props: 1,
  cell: 38,
  inset: 110,
};
const NARROW = {
  horizon: 72,
  top: 52,
  row: 194,
  dip: 34,
  person: 48,
  props: 0.6,
  cell: 26,
  inset: 52,
};
type Layout = typeof WIDE;

/** With more lieutenants than this, only the orders and the traitors' reports are drawn. */
const FEW = 3;
/** The last lieutenants to join. They have no nodes until then, so their names pick their looks. */
const RECRUITS = ["Carl", "Dana"];
const LIST = new Intl.ListFormat("en-US");

function Landscape({
  facts,
  width,
  height,
  layout,
}: PictureProps<Siege> & { readonly layout: Layout }) {
  const { horizon, props } = layout;
  const { isForChild } = useEnvironment();
  return (
    <g>
      <Scenery width={width} height={horizon + 30} rx={12} fill={SCENERY.sky} />
      <path
        d={`M0 ${horizon} Q${0.15 * width} ${horizon - 30} ${0.3 * width} ${horizon - 8} Q${width / 2} ${horizon - 70} ${0.7 * width} ${horizon - 8} Q${0.85 * width} ${horizon - 30} ${width} ${horizon} v30 H0 Z`}
        style={{ fill: isForChild ? SCENERY.water : SCENERY.hill }}
      />
      <Scenery
        y={horizon - 4}
        width={width}
        height={height - horizon + 4}
        rx={12}
        fill={isForChild ? tint("blue", 0.14) : SCENERY.grass}
      />
      <At x={90 * props} y={horizon} scale={props}>
        <Village />
      </At>
      <At x={width - 90 * props} y={horizon} scale={props}>
        <City isTaken={facts.outcome === "victory"} />
      </At>
    </g>
  );
}

/** Returns how far an arrow stays from the generals. An order is straight, and has to clear the commander's name. */
const gapOf = (bend: number, { person }: Layout): number =>
  bend === 0 ? 0.5 * person + 24 : 0.62 * person;

interface CourierProps extends Path {
  readonly message: Traveler;
  readonly layout: Layout;
  readonly hasLabel: boolean;
  /** Whether the field has room for the seal of the lieutenant who forwards an order. */
  readonly isRoomy: boolean;
}

/** Draws a message as a token on an arrow. A signed message is a letter, and a forgery is a larger one. */
function Courier({ message, from, to, bend, gap, layout, hasLabel, isRoomy }: CourierProps) {
  const { id, label, fate, progress } = message;
  const { isForChild } = useEnvironment();
  const plan = planIn(message);
  const isForged = label.startsWith("forged");
  const isSigned = isForged || label.startsWith("signed");
  const isMagnified = isForged && isRoomy;
  const size = (isMagnified ? 1.4 : 0.8) * layout.cell;
  const forwarder = isRoomy && bend !== 0 ? message.from : null;
  // A phone has no room for the letters of a larger army, so the seal sits on the token there.
  const isLetter = isSigned && (isRoomy || layout === WIDE);
  const width = isLetter ? letterWidth(size, forwarder) - 6 : size;
  // On a phone, two orders start farther out, where their labels fit side by side.
  const start = bend !== 0 ? 0.22 : hasLabel && layout === NARROW ? 0.42 : 0.3;
  const end = isMagnified ? 0.5 : restOn({ from, to, bend, gap }, size);
  const [x, y] = along(from, to, start + (end - start) * progress, bend);
  return (
    <g>
      <Arrow
        from={from}
        to={to}
        bend={bend}
        gap={gap}
        hue={fate === "lost" ? "gray" : HUES[plan]}
        isDashed={fate !== "arrived"}
        width={2}
      />
      <At x={x} y={y}>
        <Clickable
          subject={{ type: "message", id }}
          x={-width / 2 - 6}
          y={-size / 2 - 6}
          width={width + 12}
          height={size + 12}
        >
          {fate === "lost" ? (
            <Mark kind="cross" size={size} />
          ) : isLetter ? (
            <Letter {...{ plan, isForged, forwarder, size }} />
          ) : (
            <Token plan={plan} size={size} />
          )}
          {isSigned && !isLetter && fate !== "lost" && (
            <Seal isBroken={isForged} x={0.35 * size} y={0.35 * size} size={0.65 * size} />
          )}
          {isMagnified && (
            <Chip
              y={size / 2 + 18}
              text={isForChild ? "Fake!" : "Forged!"}
              hue="bad"
              look="solid"
            />
          )}
          {hasLabel && !isSigned && (
            <Chip
              // An order's label drifts inward, so that it doesn't cover the arrowhead.
              x={bend === 0 ? 26 * progress * Math.sign(from[0] - to[0]) : 0}
              y={(bend !== 0 && from[0] < to[0] ? -1 : 1) * (size / 2 + 12)}
              text={label.startsWith("I heard") ? `${message.from}: ${label}` : label}
              hue={HUES[plan]}
              size={13}
            />
          )}
        </Clickable>
      </At>
    </g>
  );
}

/** Returns the messages of the newest round that the picture is about. */
function featured(
  { facts, messages, deciding }: PictureProps<Siege>,
  viewer: string | null,
): readonly Traveler[] {
  const { commander, lieutenants } = facts;
  const isOrder = ({ from }: Traveler): boolean => from === commander.id;
  const isSuspect = ({ from }: Traveler): boolean =>
    lieutenants.some(({ id, isTraitor }) => id === from && isTraitor);
  const last = messages.at(-1);
  const shown = messages.filter((one) => {
    if (one.label.includes("said")) return false;
    // In an army of three, the order that a traitor really got stays visible next to the lie.
    if (
      (facts.posts ?? lieutenants.length) < FEW &&
      isOrder(one) &&
      lieutenants.some(({ id, isTraitor }) => id === one.to && isTraitor)
    )
      return viewer === null;
    // Once the army has acted, only the causes remain: the lost messages and the lies of a small army.
    if (facts.outcome) {
      const isLie = isOrder(one) ? commander.isTraitor : isSuspect(one);
      return one.fate === "lost" || (isLie && lieutenants.length <= FEW);
    }
    if (isOrder(one) !== isOrder(last!)) return false;
    // While the learner recruits, the picture follows the votes that the first lieutenant counts.
    if (facts.posts) return isOrder(one) || one.to === lieutenants[0]?.id;
    if (viewer !== null) return (deciding === null ? one.from : one.to) === viewer;
    return (
      isOrder(one) ||
      isSuspect(one) ||
      (lieutenants.length <= FEW && (one.fate !== "arrived" || lieutenants.length < FEW))
    );
  });
  return [...new Map(shown.map((one) => [`${one.from} ${one.to}`, one])).values()];
}

/** Returns how far a report curves. Opposite directions get separate paths, and long trips arch over those in between. */
function bendOf(distance: number, lieutenants: number, width: number): number {
  if (lieutenants > FEW + 1) return 0.08 * distance + 14 * Math.sign(distance);
  if (lieutenants > FEW) return 0.17 * distance;
  const isLong = lieutenants === FEW && Math.abs(distance) > width / 2;
  return isLong ? 0.13 * distance + 0.025 * width : 14 + 0.02 * width;
}

/** Draws the links that are cut. In a small army, it also draws those that the learner can cut. */
function Links({ places }: { readonly places: ReadonlyMap<string, Point> }) {
  const { actionOn, isCutEitherWay } = useEnvironment();
  const generals = [...places];
  const isSmall = generals.length - 1 <= FEW;
  return generals.flatMap(([a, from], i) =>
    generals.slice(i + 1).map(([b, to], between) => {
      const isShown =
        isCutEitherWay(a, b) || (isSmall && actionOn({ type: "link", from: a, to: b }));
      // A link between lieutenants arches over those in between.
      const bend = i === 0 ? 0 : 26 * between;
      return isShown && <Link key={a + b} {...{ a, b, from, to, bend }} />;
    }),
  );
}

function Picture(picture: PictureProps<Siege>) {
  const { facts, width, height, deciding } = picture;
  const { commander, lieutenants, outcome } = facts;
  const { isForChild, isLab, isPlanning, nodeOf, plan: choices, you } = useEnvironment();
  const layout = width > 500 ? WIDE : NARROW;
  const { horizon, person, props } = layout;
  const count = lieutenants.length;
  const posts = facts.posts ?? count;
  const inset = Math.min(layout.inset, width / posts / 2);
  const postOf = (i: number): Point => {
    const t = i / Math.max(1, posts - 1);
    const dip = posts === 2 ? 0.6 : 4 * t * (1 - t);
    return [inset + t * (width - 2 * inset), layout.row + dip * layout.dip];
  };
  const places = new Map<string, Point>([
    [commander.id, [width / 2, layout.top]],
    ...lieutenants.map(({ id }, i) => [id, postOf(i)] as const),
  ]);
  /** Returns where the row ends in an army of this size, which includes the commander. */
  const endOf = (size: number): Point => {
    const [x, y] = postOf(size - 2);
    return [x + 0.66 * person, y + 0.25 * person];
  };
  const sign: Point = props < 1 ? [18, 12] : [170, 62];
  const generals = [commander, ...lieutenants];
  // In a role-play, the learner sees only what their general knows, until the army acts.
  const viewer = outcome ? deciding : you;
  const isKnown = ({ id }: General): boolean => viewer === null || id === viewer;
  const isCrushed = ({ obeys }: General): boolean => outcome === "split" && obeys === "attack";
  const moodOf = (general: General): Mood => {
    if ((nodeOf(general.id)?.status ?? "up") !== "up") return "asleep";
    if (isCrushed(general)) return "sad";
    if (general.isTraitor && outcome) return outcome === "split" ? "happy" : "sad";
    if (!general.obeys || !outcome) return "neutral";
    return outcome === "split" ? "worried" : "happy";
  };
  const planOf = (one: General) => (one === commander && !outcome ? null : one.obeys);
  const shown = featured(picture, viewer);
  // The orders give up their labels to make room for the reports.
  const labelsOrders = shown.every(({ from }) => from === commander.id) && !outcome;
  const retreaters = picture.messages
    .filter((message) => message.from === commander.id && planIn(message) === "retreat")
    .map(({ to }) => to);
  const verdict = outcome && VERDICTS[outcome];
  const crushed = generals.filter(isCrushed);
  const isUnited = outcome !== null && outcome !== "split" && viewer === null;
  const nameOf = ({ id, isTraitor }: General) => (
    <Chip
      y={person / 2 + 6}
      text={id === you ? "You" : id}
      hue={isTraitor && viewer === null ? "bad" : "gray"}
      size={13}
    />
  );
  return (
    <g>
      <Landscape {...picture} layout={layout} />
      {facts.posts && (
        <>
          <polyline
            points={Array.from({ length: posts - 1 }, (_, i) => endOf(i + 3)).join(" ")}
            strokeWidth={4}
            strokeDasharray="1 9"
            style={{ fill: "none", stroke: color("blue") }}
          />
          {Array.from({ length: posts - count }, (_, i) => postOf(count + i)).map(([x, y], i) => (
            <At key={x} x={x} y={y} opacity={0.2}>
              <Person id={RECRUITS.at(count + i - posts)!} size={person} shirt="gray" />
            </At>
          ))}
        </>
      )}
      <Links places={places} />
      {generals.map((general) => {
        if (general.isTraitor && viewer === null) return null;
        const plan = planOf(general);
        const rank = generals.filter((one) => planOf(one) === plan).indexOf(general);
        const [x, y] = places.get(general.id)!;
        const offset = (34 + 48 * rank) * props;
        const camp = x + (x > width / 2 ? 1 : -1) * Math.min(0.82 * person, inset - 22 * props);
        if (!plan && posts >= FEW) return null;
        return (
          <At
            key={general.id}
            x={plan ? (plan === "attack" ? width - offset : offset) : camp}
            y={plan ? horizon + 60 * props : y + person / 2 - (general === commander ? 12 : 0)}
            scale={props}
          >
            <Troops
              id={general.id}
              hue={plan ? HUES[plan] : "gray"}
              hasFallen={isCrushed(general)}
            />
          </At>
        );
      })}
      {/* Troops can end up above another general, so those of a split army of three get a name. */}
      {posts === 2 &&
        outcome === "split" &&
        viewer === null &&
        !isForChild &&
        (["retreat", "attack"] as const).map((plan, i) => {
          const [owner, ...others] = generals.filter((one) => !one.isTraitor && one.obeys === plan);
          return (
            owner &&
            others.length === 0 && (
              <Chip
                key={plan}
                x={i === 0 ? 4 : width - 4}
                y={horizon + 74 * props + 12}
                anchor={i === 0 ? "start" : "end"}
                text={`${owner.id}’s${props < 1 ? "" : " troops"}`}
                hue={HUES[plan]}
                size={13}
              />
            )
          );
        })}
      {verdict && (
        <Chip
          {...verdict}
          x={outcome === "safe" ? 208 * props : width - 212 * props}
          y={horizon - 80 * props}
          look="solid"
          size={props < 1 ? 13 : 17}
        />
      )}
      {generals.map((general) => {
        const { id, votes } = general;
        const [x, y] = places.get(id)!;
        const hasHorns = general.isTraitor && viewer === null;
        const isDown = nodeOf(id)?.status === "crashed";
        const isAlone = crushed.length === 1 && crushed[0] === general && viewer === null;
        // A lieutenant has room to speak only if no reports cross the field.
        const hasRoom = general === commander || (posts === 2 && votes.length === 1);
        const toward = x < width / 2 ? 1 : -1;
        return (
          <At key={id} x={x} y={y}>
            <Clickable
              subject={{ type: "node", id }}
              x={-person / 2}
              y={-person / 2 - 6}
              width={person}
              height={person + 12}
            >
              <Officer id={id} size={person} mood={moodOf(general)} hasHorns={hasHorns} />
              {isDown && <Mark kind="cross" x={0.4 * person} y={-0.4 * person} size={24} />}
            </Clickable>
            {general === commander && <Crown y={-0.56 * person} size={0.36 * person} />}
            {general !== commander && nameOf(general)}
            {isUnited && !facts.posts && moodOf(general) === "happy" && (
              <Mark kind="check" x={0.42 * person} y={0.2 * person} size={0.38 * person} />
            )}
            {isAlone && hasRoom && !isLab && (
              <Bubble
                x={toward * 0.44 * person}
                y={general === commander && layout === NARROW ? -4 : 15}
                side={toward > 0 ? "right" : "left"}
                text={`I attacked${general === commander && layout === WIDE ? " " : "\n"}alone!`}
                hue="bad"
                size={layout === NARROW ? 13 : general === commander ? 15 : 19}
              />
            )}
            {hasHorns && outcome && !isLab && layout === WIDE && moodOf(general) !== "asleep" && (
              <Bubble
                {...(general === commander
                  ? { x: -0.42 * person, y: 12, side: "left" as const }
                  : { y: person / 2 + 20, side: "below" as const })}
                text={outcome === "split" ? "Mwahaha!" : "Curses!"}
                size={13}
              />
            )}
            {isPlanning && hasHorns && general !== commander && layout === WIDE && (
              <Bubble y={person / 2 + 20} side="below" text={"I’m your\naccomplice."} size={13} />
            )}
            {votes.length > 0 && isKnown(general) && (
              <At y={person / 2 + 20}>
                <Votes
                  votes={isPlanning && choices ? plannedVotes(picture, choices, id) : votes}
                  room={2 * inset - (props < 1 ? 10 : 20)}
                  commander={commander.id}
                  liars={
                    viewer === null
                      ? lieutenants.flatMap((one) => (one.isTraitor ? one.id : []))
                      : []
                  }
                  largest={layout.cell}
                  isSigned={facts.isSigned}
                />
              </At>
            )}
          </At>
        );
      })}
      {!isLab &&
        lieutenants.filter(isKnown).flatMap((general) =>
          (posts === 2 ? general.votes : posts === FEW ? decisiveVotes(facts, general) : [])
            .filter(
              (vote) => !shown.some(({ from, to }) => from === vote.from && to === general.id),
            )
            .map((vote) => {
              const [from, to] = [places.get(vote.from)!, places.get(general.id)!];
              const distance = to[0] - from[0];
              // In a row of three, a neighbor's report sags, so that it passes under the decisions.
              const side = posts === FEW && distance > 0 && distance < width / 2 ? -1 : 1;
              const bend = vote.from === commander.id ? 0 : side * bendOf(distance, posts, width);
              return (
                <Heard
                  key={general.id + vote.from}
                  {...{ vote, from, to, bend }}
                  gap={gapOf(bend, layout)}
                  size={0.8 * layout.cell}
                  isSigned={facts.isSigned}
                  commander={commander.id}
                />
              );
            }),
        )}
      {shown.map((message) => {
        const isOrder = message.from === commander.id;
        // A crowded row has no room between the lieutenants, so their reports fly overhead.
        const isOverhead = !isOrder && count > FEW + 1;
        const anchorOf = (id: string): Point => {
          const [x, y] = places.get(id)!;
          return [x, isOverhead ? y - 0.6 * person : y];
        };
        const [from, to] = [anchorOf(message.from), anchorOf(message.to)];
        const bend = isOrder ? 0 : bendOf(to[0] - from[0], posts, width);
        return (
          <Courier
            key={message.id}
            {...{ message, from, to, bend, layout }}
            gap={isOverhead ? 0.12 * person : gapOf(bend, layout)}
            isRoomy={posts === 2}
            hasLabel={posts === 2 && (isOrder ? labelsOrders : props === 1)}
          />
        );
      })}
      {/* The orders start at the commander's name and end at the decisions, so those are drawn over them. */}
      {lieutenants.filter(isKnown).map((general) => {
        const [x, y] = places.get(general.id)!;
        return (
          <At key={general.id} x={x} y={y - person / 2 - 14}>
            <Decision {...{ general, facts }} isTight={width / count < 100} />
          </At>
        );
      })}
      <At x={width / 2} y={layout.top}>
        {nameOf(commander)}
        {isPlanning && layout === WIDE && (
          <Chip
            x={0.6 * person}
            y={-44}
            anchor="start"
            text={`“Retreat” to\n${LIST.format(retreaters)}`}
            hue={HUES.retreat}
            size={13}
          />
        )}
      </At>
      {deciding === null &&
        (["retreat", "attack"] as const).map((plan, i) => (
          <At key={plan} x={i === 0 ? sign[0] : width - sign[0]} y={sign[1]}>
            <Token plan={plan} size={18} />
            <Text x={i === 0 ? 14 : -14} text={plan} anchor={i === 0 ? "start" : "end"} size={13} />
          </At>
        ))}
      {facts.posts && <Handle setting="set generals" at={endOf} isBare />}
      {deciding !== null && (
        <Marching id={deciding} scale={props} {...{ width, height, horizon }} />
      )}
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts, deciding }) =>
    facts.lieutenants
      .filter(({ id }) => deciding === null || id === deciding)
      .map(({ id, isTraitor, votes, obeys }) =>
        isTraitor
          ? `${id} is a traitor.`
          : `${id} has ${votes.map(({ plan }) => plan ?? "nothing").join(", ")}, and ${obeys ?? "wait"}s.`,
      )
      .join(" ") || "The generals surround the city.",
  Picture,
} satisfies Drawing<Siege>;
