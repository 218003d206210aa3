/** Three hikers on a mountain, with their phones, their texts, and the scheduler that grabs some of them. */
import type { Hiker, Mountain } from "../../../protocols/consensus-impossibility/mountain.ts";
import {
  along,
  At,
  Bubble,
  Chip,
  Clickable,
  Emblem,
  Explained,
  Link,
  Mark,
  Person,
  SCENERY,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type Hue,
  type Mood,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Backdrop } from "./parts/Backdrop.tsx";
import { Blizzard } from "./parts/Blizzard.tsx";
import { Count } from "./parts/Count.tsx";
import { Delays } from "./parts/Delays.tsx";
import { layoutFor, WIDE, type Layout } from "./parts/layout.ts";
import { Phone, phoneSize } from "./parts/Phone.tsx";
import { Bridge, Cabin, Coin, hueFor, Imp, nameOf, Tent } from "./parts/Places.tsx";
import {
  awaitedBy,
  backersOf,
  doCoinsMatch,
  endingOf,
  hasGoneWrong,
  remarkOn,
  stageOf,
} from "./parts/remarks.ts";
import { SNOW, Snowman } from "./parts/Snowman.tsx";
import { Deliveries, Texts } from "./parts/Texts.tsx";
import { SNOWY, weatherOn } from "./parts/weather.ts";

/** From this round on, a hiker who hasn't decided looks worried. */
const LONG = 4;
/** By this round, the snow has buried the hikers. */
const BURIED = 70;
/** The sign for each way that a trip can end. */
const ENDINGS = {
  rescued: { text: "Agreed and rescued!", forChild: "Together!", hue: "good" },
  lucky: { text: "Rescued, this time", forChild: "Together!", hue: "blue" },
  coins: { text: "The coins match: rescued!", forChild: "Together!", hue: "good" },
  partial: { text: "Every working phone agreed", forChild: "The others met up!", hue: "blue" },
  split: { text: "Split up: no rescue", forChild: "Split up!", hue: "bad" },
  missed: { text: "Wrong place: no rescue", forChild: "Wrong place!", hue: "bad" },
} as const;

/** Returns the signpost's position, which is by the place that it names, or null if hikers need that spot. */
function signpostOf({ horizon, props }: Layout, width: number, facts: Mountain): Point | null {
  const { fallback, decisions } = facts;
  if (fallback === null) return null;
  if (props === 1 && fallback !== 0) return [204, horizon - 40];
  const side = fallback === 0 ? 0 : 1;
  if (decisions.includes(side)) return null;
  if (props === 1) return [width - 80, horizon + 50];
  return [side === 0 ? width - 52 : 52, horizon + 56];
}

function Landscape({
  facts,
  width,
  height,
  time,
  deciding,
  layout,
}: PictureProps<Mountain> & { readonly layout: Layout }) {
  const { horizon, props } = layout;
  const { isForChild, isChallenge, nodeOf } = useEnvironment();
  const { fallback, hikers, decisions } = facts;
  const signpost = height > 300 && signpostOf(layout, width, facts);
  const hasSignpost = signpost && fallback !== null && facts.blizzard?.wait === undefined;
  const pick = fallback === "coin" ? "coin flip" : nameOf(fallback);
  // The weather would give away what the other hikers have decided.
  const weather = deciding === null ? weatherOn(facts, time) : "calm";
  const flakes =
    decisions.length > 0
      ? 0
      : Math.min(90, 2 * Math.max(...hikers.map(({ round }) => round - SNOWY)));
  return (
    <g>
      <Backdrop {...{ width, height, horizon, weather }} />
      {facts.blizzard && <Blizzard {...facts.blizzard} {...{ time, width, height, horizon }} />}
      {Array.from({ length: Math.max(0, flakes) }, (_, i) => {
        const cy = 8 + ((i * i * 0.137) % 1) * (height - 16);
        // The flakes stay clear of the names of the two places.
        return Math.abs(cy - horizon - 18) < 16 ? null : (
          <circle
            key={i}
            cx={8 + ((i * 0.618) % 1) * (width - 16)}
            cy={cy}
            r={(3 + (i % 3)) * props}
            style={{ fill: SNOW, stroke: tint("blue", 0.4) }}
          />
        );
      })}
      {hasSignpost && (
        <At x={signpost[0]} y={signpost[1]}>
          <path
            d={`M0 0 V${props < 1 || fallback === 0 ? 28 : 38}`}
            strokeWidth={6}
            style={{ stroke: SCENERY.wood }}
          />
          <Explained
            as={`Fallback: the default vote for the next ${isChallenge ? "try" : "round"}`}
            forChild="Signpost: what to pick when you can’t tell"
          >
            <Chip
              text={
                isForChild
                  ? `Fallback\n${pick}`
                  : props < 1
                    ? `Fallback:\n${pick}`
                    : `All unsure?\n${fallback === "coin" ? "Flip a coin" : `Fallback: ${pick}`}`
              }
              hue={fallback === "coin" ? "warning" : hueFor(fallback)}
              size={props < 1 ? 13 : 14}
            />
          </Explained>
        </At>
      )}
      {([1, 0] as const).map((bit) => {
        const arrivals = facts.hikers.filter(
          ({ hasArrived, value }) => deciding === null && hasArrived && value === bit,
        );
        // A rescue would look like a success for a hiker who was left behind.
        const isAgreed =
          arrivals.length > 1 &&
          decisions.length === 1 &&
          (facts.links !== undefined || hikers.every(({ id }) => nodeOf(id)?.status !== "crashed"));
        const hasHelicopter = facts.landing === undefined ? isAgreed : facts.landing === bit;
        return (
          <At key={bit} x={bit === 1 ? 80 * props : width - 80 * props} y={horizon}>
            <At scale={props}>
              {bit === 1 ? <Cabin /> : <Bridge />}
              <At y={hasHelicopter ? -104 : -120} opacity={hasHelicopter ? 1 : 0}>
                <Emblem name="helicopter" size={70} />
              </At>
            </At>
            {weather === "stormy" ? (
              <Chip y={15} text={nameOf(bit)} hue={hueFor(bit)} size={13} />
            ) : (
              <Text y={18} text={nameOf(bit)} hue={hueFor(bit)} size={props < 1 ? 13 : 16} />
            )}
            {arrivals.length > 0 && hasGoneWrong(facts) && (
              <Mark kind="alert" y={-92 * props} size={30} />
            )}
          </At>
        );
      })}
    </g>
  );
}

/** Returns what a hiker has just told the others. */
function wordsOf({ step, value, proposal, hasFlipped }: Hiker, isForChild = false) {
  if (step === "idle") return { text: `wants ${nameOf(value)}`, hue: hueFor(value) };
  if (step === "proposing")
    return {
      text:
        proposal === null
          ? "Unsure"
          : isForChild
            ? `saw ${nameOf(proposal)} win`
            : `proposes ${nameOf(proposal)}`,
      hue: hueFor(proposal),
    };
  return {
    text: `${step === "decided" ? "decided" : hasFlipped ? "flipped" : "votes"} ${nameOf(value)}`,
    hue: hueFor(value),
  };
}

interface FootprintsProps {
  readonly from: Point;
  readonly to: Point;
  readonly hue: Hue;
  readonly obstacles: readonly Point[];
  readonly clearance: number;
}

/** Draws a hiker's tracks, which stay clear of the obstacles. */
function Footprints({ from, to, hue, obstacles, clearance }: FootprintsProps) {
  const steps = Math.floor(Math.hypot(to[0] - from[0], to[1] - from[1]) / 17);
  const angle = (180 / Math.PI) * Math.atan2(to[1] - from[1], to[0] - from[0]);
  return Array.from({ length: steps }, (_, i) => {
    const [x, y] = along(from, to, i / steps);
    return (
      i > 1 &&
      obstacles.every((one) => Math.hypot(x - one[0], y - one[1]) > clearance) && (
        <ellipse
          key={i}
          cy={i % 2 === 0 ? 4 : -4}
          rx={5}
          ry={2.6}
          transform={`translate(${x} ${y}) rotate(${angle})`}
          style={{ fill: tint(hue, 0.85) }}
        />
      )
    );
  });
}

/** Returns a hiker's clickable area, which can include their phone. The origin is the hiker. */
function areaOf({ hikers, phones, person, row }: Layout, i: number, hasPhone: boolean) {
  const [hiker, phone] = [hikers[i], phones[i]];
  if (!hasPhone || !hiker || !phone) {
    const side = Math.min(person, 64);
    return { x: -side / 2, y: -person / 2 - 4, width: side, height: person + 8 };
  }
  const [width, height] = phoneSize(row + 1, hikers.length);
  const [dx, dy] = [phone[0] - hiker[0], phone[1] - hiker[1]];
  const x = Math.min(-person / 2, dx - width / 2 - 3);
  const right = Math.max(person / 2, dx + width / 2 + 3);
  return { x, y: dy - height / 2 - 2, width: right - x, height: height + 4 };
}

function Picture(given: PictureProps<Mountain>) {
  const picture = { ...given, deciding: given.deciding ?? given.facts.viewer ?? null };
  const { facts, width, height, deciding } = picture;
  const { nodeOf, you, isForChild, isLab, isChallenge, isPlanning, actionOn } = useEnvironment();
  const layout = layoutFor(width, height);
  const { person, phones, imp, props } = layout;
  const hasWalked = ({ hasArrived }: Hiker): boolean =>
    hasArrived && deciding === null && height > 300 && !isLab;
  const places = facts.hikers.map((hiker, i): Point => {
    if (!hasWalked(hiker)) return layout.hikers[i]!;
    const rank = facts.hikers
      .filter((one) => one.hasArrived && one.value === hiker.value)
      .indexOf(hiker);
    const inset = 0.68 * person + rank * Math.max(48, 0.88 * person);
    return [hiker.value === 1 ? inset : width - inset, layout.horizon + 32 + person / 2];
  });
  // A crashed hiker's round can be left over from an earlier decision.
  const running = facts.hikers.filter(({ id }) => nodeOf(id)?.status !== "crashed");
  const latest = Math.max(0, ...running.map(({ round }) => round));
  // A final challenge has rounds of its own.
  const title = `${isChallenge ? "Try" : "Round"} ${latest}`;
  const isSnowedIn =
    picture.time >= (facts.blizzard?.at ?? Infinity) || (latest >= BURIED && !isLab);
  const isDecided = facts.decisions.length > 0;
  const isMatch = doCoinsMatch(facts);
  const hasCrash = running.length < facts.hikers.length;
  const remark = remarkOn(facts, isSnowedIn, hasCrash);
  const obstacles = [
    ...places,
    ...(facts.isHostile ? [[imp[0], imp[1] + 24 * props] as const] : []),
    ...[signpostOf(layout, width, facts)].filter((point) => point !== null),
  ];
  const canJoke = layout === WIDE && !isLab;
  const isStory = height > 300 && deciding === null && !isLab && !isChallenge;
  // With a blizzard on its way, agreeing isn't enough for a rescue.
  const ending = isStory && !facts.blizzard ? endingOf(facts, running) : null;
  const isPilotWaiting =
    isStory && !isForChild && !facts.isHostile && facts.landing === undefined && !isDecided;
  const isAboutToStart = facts.hikers.every(({ step }) => step === "idle");
  const isStuck = isStory && !isForChild && (latest >= LONG || isSnowedIn) && !isMatch;
  const isBuried = isStuck && latest >= BURIED;
  // On a phone, the outlines of an exercise's clickable hikers cross the place of the round's label.
  const hasRoom =
    layout === WIDE || facts.hikers.every(({ id }) => !actionOn({ type: "node", id }));
  const hasStage =
    isStory && hasRoom && !isForChild && !isStuck && !isDecided && !facts.blizzard && latest > 0;
  const moodOf = (hiker: Hiker): Mood => {
    const { id, step, round } = hiker;
    if (nodeOf(id)?.status !== "up") return "asleep";
    if (step === "decided") return hasGoneWrong(facts) ? "sad" : hasCrash ? "waiting" : "happy";
    if (!isLab && awaitedBy(hiker, facts) && round < LONG) return "waiting";
    // Another round means that the last one failed to decide.
    if (hasStage && facts.isHostile && round > 1 && round < LONG) return "waiting";
    return (round >= LONG && !isMatch) || isSnowedIn ? "worried" : "neutral";
  };
  return (
    <g>
      <Landscape {...picture} layout={layout} />
      {facts.hasLinks &&
        facts.hikers.map(({ id }, i) => {
          const next = (i + 1) % facts.hikers.length;
          return (
            <Link
              key={id}
              a={id}
              b={facts.hikers[next]!.id}
              from={layout.hikers[i]!}
              to={layout.hikers[next]!}
            />
          );
        })}
      {facts.hikers.map(
        (hiker, i) =>
          hasWalked(hiker) && (
            <Footprints
              key={hiker.id}
              from={layout.hikers[i]!}
              obstacles={obstacles}
              clearance={Math.max(42, 0.7 * person)}
              to={places[i]!}
              hue={hueFor(hiker.value)}
            />
          ),
      )}
      {height > 300 &&
        !facts.isHostile &&
        !facts.hasLinks &&
        (deciding !== null || facts.decisions.length === 0) && (
          <Deliveries {...picture} layout={layout} />
        )}
      {hasStage && (
        <Chip
          x={width / 2}
          y={height - (layout === WIDE ? 28 : 14)}
          text={stageOf(running, facts, layout === WIDE)}
          hue={isMatch ? "good" : "ink"}
          look="solid"
          size={layout === WIDE ? 16 : 13}
        />
      )}
      {(layout === WIDE || isStuck) &&
        !hasStage &&
        facts.blizzard?.wait === undefined &&
        deciding === null &&
        facts.decisions.length === 0 &&
        latest > 1 && (
          <Chip
            x={width / 2}
            y={height - (layout === WIDE ? (isBuried ? 44 : 30) : 14)}
            text={
              isBuried
                ? `${title}:${layout === WIDE ? "\n" : " "}stuck, no rescue`
                : `${title}${isStuck ? ": still stuck" : ""}`
            }
            hue={isStuck ? "bad" : "warning"}
            look={isStuck ? "solid" : "soft"}
            size={layout !== WIDE ? 13 : isStuck && !isBuried ? 20 : 24}
          />
        )}
      {ending && (
        <Chip
          x={width / 2}
          y={height - (layout === WIDE ? 30 : 20)}
          text={ENDINGS[ending][isForChild ? "forChild" : "text"]}
          hue={ENDINGS[ending].hue}
          look="solid"
          size={layout === WIDE ? (ending === "partial" ? 18 : 24) : ending === "partial" ? 13 : 15}
        />
      )}
      {isPilotWaiting && !isAboutToStart && (
        <At x={imp[0]} y={imp[1] + (layout === WIDE ? 38 : -2)}>
          <Emblem name="helicopter" size={layout === WIDE ? 58 : 40} />
          {layout === WIDE && <Bubble y={-24} text="Where to?" />}
        </At>
      )}
      {isPilotWaiting && isAboutToStart && (
        <At x={imp[0]} y={imp[1] + (layout === WIDE ? 36 : -2)}>
          <Emblem name="helicopter" size={layout === WIDE ? 110 : 56} />
          <Bubble
            y={layout === WIDE ? -50 : -26}
            text={"I can make one stop.\nAgree on where!"}
            size={layout === WIDE ? 19 : 13}
          />
        </At>
      )}
      {!isSnowedIn && !facts.isTimeLapse && <Texts {...picture} {...{ layout, places }} />}
      {facts.isHostile && deciding === null && (layout === WIDE || !isPlanning) && (
        <At x={imp[0]} y={imp[1]}>
          <At scale={phones[0] ? Math.max(0.7, props) : 0.8 * props}>
            <Explained
              as="Scheduler: the network as an adversary, which delays the texts that it grabs"
              forChild="Mail carrier: he makes letters late"
            >
              <Imp isBeaten={(isDecided && !hasGoneWrong(facts)) || isMatch} />
            </Explained>
            {isSnowedIn &&
              (isDecided ? (
                <At y={11}>
                  <Snowman size={70} />
                </At>
              ) : (
                <Emblem name="hot-beverage" x={42} y={14} size={40} />
              ))}
          </At>
          {layout === WIDE && (
            <Chip y={50} text={facts.links ? "You" : "Scheduler"} hue="orange" size={13} />
          )}
          {canJoke && remark !== null && <Bubble y={-42} text={remark} hue="orange" size={16} />}
        </At>
      )}
      {facts.hikers.map((hiker, i) => {
        const { id, step } = hiker;
        const [x, y] = places[i]!;
        const phone = phones[i];
        // In a wide time-lapse, the labels already show the votes.
        const hasPhone = !(facts.isTimeLapse && layout === WIDE);
        const isHidden = deciding !== null && deciding !== id;
        // A label would cross the outline of a hiker who waits to be clicked.
        const isSpeaking =
          (step !== "idle" || !actionOn({ type: "node", id })) &&
          !isHidden &&
          !hasWalked(hiker) &&
          nodeOf(id)?.status === "up";
        // In the final challenge, a hiker leaves behind the phone with the proposals that beat the learner.
        const backers = isChallenge && hasWalked(hiker) ? backersOf(hiker) : 0;
        const awaited = isSpeaking && !isLab && phone && awaitedBy(hiker, facts);
        const isDead = !isHidden && !isLab && nodeOf(id)?.status === "crashed";
        const labelY = i === 0 && phone ? -person / 2 - 16 : person / 2 + (height > 300 ? 32 : 28);
        return (
          <g key={id}>
            {backers > 1 && (
              <Chip
                x={layout.hikers[i]![0]}
                y={layout.hikers[i]![1] + (layout === WIDE ? 42 : 36)}
                text={`${backers} for${layout === WIDE ? " " : "\n"}${nameOf(hiker.value)}`}
                hue={hueFor(hiker.value)}
                look="solid"
                size={layout === WIDE ? 16 : 13}
              />
            )}
            {hasWalked(hiker) && (
              <At x={layout.hikers[i]![0]} y={layout.hikers[i]![1]} scale={props}>
                {ending === "coins" ? <Coin value={hiker.value} size={64} /> : <Tent />}
              </At>
            )}
            {phone && hasPhone && (!hasWalked(hiker) || backers > 1) && (
              <At x={phone[0]} y={phone[1]}>
                <Phone
                  hiker={backers > 1 ? { ...hiker, step: "proposing" } : hiker}
                  senders={facts.hikers.map((one) => one.id)}
                  row={layout.row}
                  isHidden={isHidden}
                  time={you === null && !facts.isTimeLapse ? picture.time : undefined}
                />
                {layout === WIDE &&
                  !isHidden &&
                  !facts.hikers.some(hasWalked) &&
                  nodeOf(id)?.status === "up" && (
                    <At x={i === 0 ? 102 : 0} y={i === 0 ? -56 : -84}>
                      <Count hiker={hiker} grows={i === 0 ? 1 : -1} />
                      {/* The scheduler’s grip already shows whose text is missing. */}
                      {awaited && !facts.isHostile && step === "voting" && (
                        <Chip
                          y={i === 0 ? 28 : -27}
                          text={`Waiting for ${awaited}`}
                          hue="blue"
                          look="solid"
                          size={13}
                        />
                      )}
                    </At>
                  )}
              </At>
            )}
            <At x={x} y={y}>
              <Clickable
                subject={{ type: "node", id }}
                {...areaOf(layout, i, !isLab && !hasWalked(hiker))}
              >
                <Person id={id} size={person} mood={isHidden ? "neutral" : moodOf(hiker)} />
              </Clickable>
              {isSnowedIn && step !== "decided" && <Snowman size={person} />}
              {!phone && nodeOf(id)?.status === "crashed" && (
                <Mark kind="cross" x={0.45 * person} y={-0.35 * person} size={0.45 * person} />
              )}
              <Chip
                y={person / 2 + 6}
                text={id === you && width > 500 ? `${id} (you)` : id === you ? "You" : id}
                // A phone has no room for words, so the name has the color of the place that the hiker wants.
                {...(isSpeaking &&
                  width < 500 &&
                  ({ hue: hueFor(hiker.value), look: "solid" } as const))}
                size={13}
              />
              {canJoke &&
                facts.decisions.length > 1 &&
                facts.hikers.every(hasWalked) &&
                facts.hikers.every((one) => one === hiker || one.value !== hiker.value) && (
                  <Bubble y={person / 2 + 22} side="below" text={"Hello?\nAnyone?"} size={16} />
                )}
              {isSpeaking && width > 500 && (
                <Chip
                  x={step === "proposing" && i > 0 ? (i === 2 ? 6 : -6) : 0}
                  y={labelY}
                  {...wordsOf(hiker, isForChild)}
                  look="solid"
                  size={13}
                />
              )}
              {isDead && !isForChild && width > 500 && (
                <Chip y={labelY} text="phone is dead" hue="bad" size={13} />
              )}
              {awaited && height < 300 && (
                <Bubble
                  y={-person / 2 - 2}
                  shift={-38}
                  text={`Waiting for ${awaited}…`}
                  size={13}
                />
              )}
              {hiker.hasFlipped && step === "voting" && (
                <At
                  x={(i === 2 ? 0.86 : -0.86) * person}
                  y={i === 0 && layout === WIDE ? 6 : -0.25 * person}
                >
                  <Coin value={hiker.value} size={0.76 * person} />
                </At>
              )}
            </At>
          </g>
        );
      })}
      {facts.links && isPlanning && (
        <Delays links={facts.links} hikers={facts.hikers} layout={layout} />
      )}
    </g>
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
    facts.hikers
      .filter(({ id }) => id === (deciding ?? facts.viewer ?? id))
      .map((hiker) => `${hiker.id}: ${wordsOf(hiker).text}.`)
      .join(" ") || "Three hikers have to agree.",
  Picture,
} satisfies Drawing<Mountain>;
