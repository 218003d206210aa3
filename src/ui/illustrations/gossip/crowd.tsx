/** The fans around a square, and the messages that cross it. */
import type { Call, Crowd, Fan } from "../../../protocols/epidemic/crowd.ts";
import {
  along,
  Arrow,
  At,
  Chip,
  color,
  Envelope,
  Explained,
  hueOf,
  SCENERY,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type Hue,
  type PictureProps,
  type Point,
  type Traveler,
} from "../kit/index.ts";
import { doAllKnow } from "./parts/all-know.ts";
import { AllKnow } from "./parts/AllKnow.tsx";
import { Battery } from "./parts/Battery.tsx";
import { BOOST, Boost } from "./parts/Boost.tsx";
import { History, TwoPhones } from "./parts/CloseUps.tsx";
import { FanWithPhone } from "./parts/Fan.tsx";
import { lossShare } from "./parts/loss.ts";
import { ORDER, placesOf } from "./parts/places.ts";
import { describePlaybook, Playbook } from "./parts/Playbook.tsx";
import { Remark } from "./parts/Remark.tsx";
import { TownMap } from "./parts/TownMap.tsx";
import { Turnout } from "./parts/Turnout.tsx";

type Props = PictureProps<Crowd>;

/** How far a reply's arrow curves away from the message that it answers. */
const REPLY_BEND = 40;
const REPLIES = new Set(["new to me", "already knew"]);

/** The legend's entry for each state that the tally counts. */
const MEANINGS = {
  susceptible: "Susceptible: hasn’t heard the update",
  infective: "Infective: has the update and is spreading it",
  removed: "Removed: has the update but stopped spreading it",
} as const;

const roundAt = ({ facts, time }: Props): number =>
  Math.max(0, Math.floor((time - 1 - facts.start) / facts.period));

/** Returns the calls that carried the update from its source to one fan, in order. */
function chainTo(id: string, calls: readonly Call[]): readonly Call[] {
  const index = calls.findIndex(({ to, result }) => to === id && result === "news");
  const call = calls[index];
  return call ? [...chainTo(call.from, calls.slice(0, index)), call] : [];
}

interface TraceProps {
  readonly call: Call;
  readonly isNamed: boolean;
  /** Whether a second, wider arrow would cross someone's screen. */
  readonly isCramped: boolean;
  /** Whether the label spells out the news, which the learner hasn't seen yet. */
  readonly isFirst: boolean;
  /** The heights between which a banner would cover a cross. */
  readonly banner: readonly [top: number, bottom: number] | null;
  readonly from: Point;
  readonly to: Point;
  readonly bend: number;
}

/** Draws the arrow that a message leaves behind. A lost message gets only partway. */
function Trace({ call, isNamed, isCramped, isFirst, banner, ...path }: TraceProps) {
  const { isForChild } = useEnvironment();
  const hue = hueOf(call.city ?? "");
  const named = (text: string | null) => (isNamed && text ? text : undefined);
  switch (call.result) {
    case "lost":
      return (
        <Arrow {...path} hue="bad" width={2} progress={lossShare(path, banner)} isLost isDashed />
      );
    case "asked":
      return (
        <Arrow
          {...path}
          bend={1.6 * path.bend}
          hue="orange"
          width={1.5}
          label={named("too early")}
        />
      );
    case "wasted":
      if (isNamed && isCramped)
        return (
          <Arrow from={path.to} to={path.from} bend={-path.bend} width={3} label="already knew" />
        );
      return isNamed ? (
        <>
          {/* A child's news is too long to fit next to the reply. */}
          <Arrow
            {...path}
            hue={hue}
            width={3}
            label={named(isForChild ? null : call.city)}
            labelAt={0.25}
          />
          <Arrow
            from={path.to}
            to={path.from}
            bend={Math.sign(path.bend) * REPLY_BEND}
            width={3}
            label="already knew"
            labelAt={0.3}
          />
        </>
      ) : (
        <g opacity={0.8}>
          <Arrow {...path} width={2} />
        </g>
      );
    case "repair":
      return <Arrow {...path} hue="blue" width={4} label={named("compare")} />;
    case "news":
      return (
        <Arrow
          {...path}
          hue={hue}
          width={4}
          label={named(isFirst && !isForChild ? `The show moved to ${call.city}!` : call.city)}
        />
      );
  }
}

/** Draws the call that gave one fan its update, with the question that it answers or the update that it replaces. */
function Source(props: Props & { readonly call: Call }) {
  const { facts, width, call } = props;
  const { path, cx, cy } = placesOf(props);
  const isAnswer = facts.calls.some(
    ({ from, round, result }) => from === call.to && round === call.round && result === "asked",
  );
  const answer = path(call.from, call.to);
  const hue = hueOf(call.city ?? "");
  return isAnswer ? (
    <g>
      <Arrow
        {...answer}
        bend={50 * Math.sign(answer.bend) + answer.bend}
        hue={hue}
        width={4}
        label={width > 500 ? `2. ${call.city}` : undefined}
        labelAt={0.25}
      />
      <Arrow
        from={answer.to}
        to={answer.from}
        bend={-0.4 * answer.bend}
        hue="orange"
        width={4}
        label={`${width > 500 ? "1. " : ""}any news?`}
        labelAt={width > 500 ? 0.25 : 0.55}
      />
      {doAllKnow(facts) && <AllKnow {...props} />}
    </g>
  ) : (
    <g>
      <Arrow {...answer} hue={hue} width={4} />
      <At x={cx} y={cy}>
        <TwoPhones facts={facts} call={call} isWide={width > 500} />
      </At>
    </g>
  );
}

/** Draws the messages that have ended, and then the ones in flight. */
function Messages(props: Props) {
  const { facts, messages } = props;
  const { you, dialFor, measure, isChallenge } = useEnvironment();
  const isWide = props.width > 500;
  const { path, inside, cx, cy, isFew } = placesOf(props);
  const focus = you ?? facts.focus;
  const matters = ({ from, to }: { from: string; to: string }) =>
    focus === null || from === focus || to === focus;
  // The search for a fan's source leaves out the messages that can't bring that fan anything new.
  const isSearch = facts.view === "source";
  const known = facts.fans.find(({ id }) => id === focus)?.news?.city;
  const canInform = ({ from, to, label }: Traveler) =>
    label === "any news?" ? from === focus : to === focus && label !== known;
  const recent = facts.calls.filter(
    (call) =>
      call.round === roundAt(props) &&
      (isSearch ? call.from === focus && call.result === "asked" : matters(call)),
  );
  const useful = recent.filter(({ result }) => result === "news" || result === "repair");
  // A close look at one fan shows only the message that changed something, if there is one.
  const isSettled = focus !== null && useful.length > 0;
  const flying = messages
    .filter(
      (one) =>
        one.fate === "flying" &&
        one.label !== "new to me" &&
        (isSearch ? canInform(one) : matters(one)) &&
        !isSettled,
    )
    .slice(you === null ? 0 : -1);
  const isDead = facts.fans.every(({ state }) => state !== "infective");
  const current = isSettled || isDead || (focus !== null && flying.length > 0) ? useful : recent;
  const source = facts.calls.findLast(({ to, result }) => to === focus && result === "news");
  if (isSearch && source) return <Source {...props} call={source} />;
  const isIdle = flying.length === 0 && (isDead || facts.calls.length === 0);
  const isTrail = facts.view === "trail" || facts.view === "start";
  const calls = isTrail
    ? facts.calls.filter(
        ({ result, round }) => result === "news" || (result === "lost" && round === roundAt(props)),
      )
    : current;
  const wasted = calls.filter(({ result }) => result === "wasted").length;
  // Questions from fans who already know aren't recorded, so only a round of pushes has a complete count.
  const hasCount =
    flying.length === 0 && wasted >= 10 && calls.every(({ result }) => result !== "asked");
  const asked = calls.filter(({ result }) => result === "asked").length;
  const isQuiet = focus !== null || flying.length + facts.calls.length === 1;
  const named = isQuiet && flying.length === 0 ? calls.at(-1) : undefined;
  // Once a racer has heard, the calls that led to the racers stand out, so that the learner can trace them backward.
  const chains = facts.racers.flatMap((id) => chainTo(id, facts.calls));
  const isPale = (call: Call) =>
    chains.length > 0 ? !chains.includes(call) : call.round < roundAt(props);
  const paleOpacity = chains.length > 0 ? 0.16 : facts.view === "trail" ? 0.6 : 0.28;
  // A final challenge keeps gossiping after the last fan has heard, and it should still end on the stage.
  const hasArrived = useful.length > 0 || (isChallenge && !facts.overrun);
  // The stage would hide the crosses of lost messages.
  const isComplete =
    focus === null &&
    hasArrived &&
    facts.fans.every(({ news }) => news) &&
    calls.every(({ result }) => result !== "lost");
  const isDecided = flying.length === 0 && (isComplete || facts.winner !== null);
  const isStageClear = facts.isOver || !dialFor(BOOST);
  const isEnded = isIdle || isDecided || (facts.isOver && flying.length === 0);
  if (isEnded && !isFew && isStageClear && !facts.overrun) return <Turnout {...props} />;
  // The last fan can hear in a round that also loses messages, and their crosses alone would look like a defeat.
  const isLossyWin =
    !isFew &&
    !isChallenge &&
    isStageClear &&
    flying.length === 0 &&
    useful.length > 0 &&
    focus === null &&
    doAllKnow(facts);
  const drawn = isLossyWin ? calls.filter(({ result }) => result !== "wasted") : calls;
  const font = isWide ? 17 : 13;
  const countY = facts.overrun ? cy + 3.2 * font : dialFor(BOOST) ? cy - 24 : cy;
  const bannerY = isLossyWin ? cy : hasCount && !isComplete ? countY : null;
  const peers = facts.fans.length - 1;
  return (
    <g>
      {drawn.map((call, i) => (
        <g key={i} opacity={isPale(call) ? paleOpacity : 1}>
          <Trace
            call={call}
            isNamed={call === named && !isPale(call)}
            isCramped={isFew && !isWide}
            isFirst={facts.view === "start"}
            banner={bannerY === null ? null : [bannerY - font - 11, bannerY + font + 11]}
            {...path(call.from, call.to)}
          />
        </g>
      ))}
      {flying.map(({ id, label, progress, ...ends }, i) => {
        const { from, to, bend } = path(ends.from, ends.to);
        const isNamed = isQuiet && i === flying.length - 1;
        const spot = along(from, to, isFew ? 0.3 + 0.4 * progress : progress, bend);
        const [x, y] = isNamed && !isFew ? inside(spot, measure(label, font) / 2 + 8) : spot;
        const holder = facts.fans.find(({ news }) => news?.city === label);
        const isNews = holder !== undefined;
        const hue: Hue = isNews ? hueOf(label) : label === "any news?" ? "orange" : "gray";
        return (
          <g key={id}>
            {flying.length <= 4 && (
              <Arrow from={from} to={to} bend={bend} hue={hue} width={2.5} isDashed />
            )}
            {isNamed ? (
              <Chip
                x={x}
                y={y}
                text={holder && isFew ? screenOf(holder) : label}
                hue={hue}
                look="solid"
                size={font}
              />
            ) : (
              <Envelope x={x} y={y} hue={hue} size={isNews ? 22 : 14} />
            )}
          </g>
        );
      })}
      {isLossyWin && <AllKnow {...props} />}
      {hasCount && !isComplete && !isLossyWin && (
        <Chip
          x={cx}
          y={countY}
          text={`${wasted} of ${calls.length} messages wasted`}
          width={isWide ? 240 : 184}
          size={font}
        />
      )}
      {!facts.overrun && flying.length === 0 && asked === peers && calls.length === peers && (
        <Chip
          x={isWide ? cx + 40 : cx}
          y={cy - 40}
          text="Everyone asks, “Any news?”"
          hue="orange"
          size={isWide ? 19 : 13}
        />
      )}
    </g>
  );
}

/** Counts the fans in each state, in the order in which a fan goes through them, or names the rival updates. */
function Tally(props: Props) {
  const { facts, width } = props;
  const { isChallenge, isForChild } = useEnvironment();
  const isPlain = facts.view === "start" || (isForChild && facts.k === null);
  // The story of a replaced update keeps counting that update, down to zero.
  const holders = [...facts.fans, ...(facts.view === "source" ? facts.calls : [])];
  const screens = new Map(holders.flatMap((fan) => (fan.news ? [[screenOf(fan), fan.news]] : [])));
  const updates = [...screens].toSorted((a, b) => a[1].written - b[1].written).slice(-2);
  if (updates.length > 1)
    return updates.map(([text, { city }], i) => (
      <Chip
        key={text}
        x={width / 2 + (i - 0.5) * 170}
        y={18}
        text={`${facts.fans.filter((fan) => screenOf(fan) === text).length} ${isForChild ? "heard:" : "have"} ${city}`}
        hue={hueOf(city)}
      />
    ));
  const hue = hueOf(updates[0]?.[1].city ?? "");
  const states = [
    { state: "susceptible", look: "open", hue: "gray" },
    { state: "infective", look: "solid", hue },
    ...(facts.k === null ? [] : [{ state: "removed", look: "soft", hue } as const]),
  ] as const;
  // A final challenge has rounds of its own.
  const round = isChallenge && width > 500 ? "Gossip round" : "Round";
  const hasRound = width > 500 || states.length < 3;
  const step = width > 500 ? 150 : 120;
  const left = width / 2 - (step * (states.length - (hasRound ? 2 : 1))) / 2;
  return (
    <g>
      {hasRound && <Text x={left - step} y={18} text={`${round} ${roundAt(props)}`} size={17} />}
      {states.map(({ state, ...style }, i) => {
        const count = facts.fans.filter((fan) => fan.state === state).length;
        const plain = state === "infective" ? "with news" : "without news";
        const text = `${count} ${isPlain ? plain : state}`;
        return (
          <Explained key={state} as={facts.view !== "start" && count > 0 && MEANINGS[state]}>
            <Chip x={left + i * step} y={18} text={text} size={13} {...style} />
          </Explained>
        );
      })}
    </g>
  );
}

/** Returns what a fan's screen says. */
const screenOf = ({ news }: Pick<Fan, "news">): string =>
  news ? `${news.city}, ${(news.written / 1e6).toFixed(1)} s` : "no news";

/** Draws a dashed line around the fans who are cut off. They stand on the right side, or around the top right corner. */
function Fence(props: Props) {
  const { facts, width } = props;
  const { isForChild, isCut, isLab, isPlanning } = useEnvironment();
  const { size, cx, cy, ix, iy, place, edge } = placesOf(props);
  const cutOff = ORDER.map((number) => `n${number}`).filter((id) => isCut("n1", id));
  if (facts.fans.length !== ORDER.length || cutOff.length === 0) return null;
  const isWide = width > 500;
  const [[x, top], [, bottom]] = [place(cutOff[0]!), place(cutOff.at(-1)!)];
  const [high, low] = [top - 0.7 * size, bottom + size / 2 + 20];
  const posts = cutOff.map((id) => along(edge(id), [cx, cy], 0.08));
  const [first, last] = [posts[0]!, posts.at(-1)!];
  const isCorner = first[1] < cy - 0.7 * iy;
  const left = isCorner ? first[0] - 0.6 * size : x - (isWide ? 89 : 22);
  const corner = `M${left} 32 V${first[1]} L${posts.join(" ")} L${last[0]} ${low} H${width - 2} V32 Z`;
  const label = isForChild || isLab ? "partition" : isWide ? "subway:\nno signal" : "no signal";
  return (
    <g>
      <path
        d={isCorner ? corner : `M${left} ${high} V${low} H${width - 2} V${high} Z`}
        strokeWidth={2}
        strokeDasharray="8 6"
        style={{ fill: tint("bad", 0.12), stroke: color("bad") }}
      />
      {isWide && !isCorner ? (
        <Text x={left + 36} y={(high + low) / 2} text={label} hue="bad" size={13} />
      ) : (
        !isPlanning && <Chip x={cx + 0.55 * ix} y={cy - 0.7 * iy} text={label} hue="bad" />
      )}
    </g>
  );
}

function Picture(props: Props) {
  const { facts, width, height, messages, deciding } = props;
  const { isForChild, isPlanning, you } = useEnvironment();
  const { isFew, size, cx, cy, ix, iy, place } = placesOf(props);
  // Once a close look at one fan has its outcome, the bystanders fade.
  const exchange = facts.calls.findLast(({ from, to, result }) =>
    facts.view === "source"
      ? to === facts.focus && result === "news"
      : from === facts.focus && result === "wasted",
  );
  const isBystander = (id: string) =>
    !isFew && exchange !== undefined && id !== exchange.from && id !== exchange.to;
  const player = facts.fans.find(({ id }) => id === you);
  const pushes = facts.calls.filter(
    ({ from, city, result }) =>
      from === you && city === player?.news?.city && (result === "news" || result === "wasted"),
  );
  // The learner finds out what came of a push only when its reply arrives.
  const unanswered = messages
    .filter(({ to, fate, label }) => to === you && fate === "flying" && REPLIES.has(label))
    .map(({ from }) => pushes.findLast(({ to }) => to === from));
  const answered = pushes.filter((push) => !unanswered.includes(push));
  return (
    <g>
      <rect
        width={width}
        height={height}
        rx={14}
        style={{ fill: isForChild ? SCENERY.sky : SCENERY.wall }}
      />
      {/* On a phone, the map's blocks are too small to read and only clutter the arrows. */}
      {width > 500 && (
        <At x={cx - ix - 8} y={cy - iy}>
          <TownMap width={2 * ix + 16} height={2 * iy + 16} />
        </At>
      )}
      {!isFew && <Tally {...props} />}
      {player && (
        <At x={cx} y={22}>
          <History calls={answered.slice(-5)} isWide={width > 500} />
        </At>
      )}
      <Fence {...props} />
      {facts.fans.map((fan) => {
        const [x, y] = place(fan.id);
        const isHidden = deciding !== null && deciding !== fan.id;
        return (
          <At key={fan.id} x={x} y={y} opacity={isBystander(fan.id) ? 0.75 : 1}>
            <FanWithPhone
              fan={fan}
              audience={facts}
              size={size}
              isHidden={isHidden}
              isCrowded={!isFew && width <= 500}
            />
            {isFew && !isHidden && (
              <Chip
                y={size / 2 + 29}
                text={screenOf(fan)}
                hue={fan.news ? hueOf(fan.news.city) : "gray"}
                size={13}
              />
            )}
          </At>
        );
      })}
      {isPlanning ? (
        <At x={cx} y={cy + 8}>
          <Playbook isWide={width > 500} />
        </At>
      ) : (
        <Messages {...props} />
      )}
      <Battery {...props} />
      <Remark {...props} round={roundAt(props)} />
      {/* A phone has no room for the strip, so there the learner uses the exercise's own buttons. */}
      {!facts.isOver && width > 500 && (
        <At x={cx} y={cy + iy - 40}>
          <Boost round={roundAt(props)} />
        </At>
      )}
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { fans }, deciding, plan }) =>
    plan
      ? describePlaybook(plan)
      : fans
          .filter(({ id }) => deciding === null || id === deciding)
          .map((fan) => `${fan.id} is ${fan.state} (${screenOf(fan)}).`)
          .join(" "),
  Picture,
} satisfies Drawing<Crowd>;
