/** Two camps, the city between them, and the road on which messengers run or are captured. */
import type { Valley } from "../../../protocols/two-generals/valley.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  Clickable,
  Explained,
  Mark,
  Person,
  pushApart,
  Speech,
  useEnvironment,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";
import { Ambush } from "./parts/Ambush.tsx";
import { Army, City, Tent } from "./parts/Armies.tsx";
import { Chain } from "./parts/Chain.tsx";
import { King, tauntOf } from "./parts/King.tsx";
import { Landscape } from "./parts/Landscape.tsx";
import { Captives, Messenger, Roadblock } from "./parts/Messenger.tsx";
import { House, Seesaw, Storm } from "./parts/Playground.tsx";
import { Survivor } from "./parts/Survivor.tsx";
import { Timetable } from "./parts/Timetable.tsx";
import { verdictOf } from "./parts/verdict.ts";
import { nameOf } from "./parts/views.ts";

/** The generals' shirts, which their armies wear too. */
const HUES: readonly Hue[] = ["cyan", "indigo"];

/** A cage has room for this many. The label below it has the full count. */
const MOST_CAPTIVES = 10;

/** A lone messenger is drawn this much larger than the scenery. */
const LONE = 1.4;

const hueOfNote = (label: string): Hue => (label.startsWith("ack") ? "blue" : "orange");

/** Returns what a general says at dawn. */
function remarkOf(id: string, attackers: readonly string[], isInDoubt: boolean): string {
  if (attackers.length === 0) return "Back to bed.";
  if (attackers.length > 1) return isInDoubt ? "Phew, you came!" : "Told you so!";
  return attackers.includes(id) ? "Where were you?" : "Wait, you went?";
}

/** Returns where things go. */
function placesOf({ width, height }: PictureProps<Valley>) {
  const scale = Math.max(0.62, width / 620);
  const field = 0.54 * height;
  const margin = width < 500 ? 58 : 84;
  return { scale, field, margin, road: height - 52, camps: [margin, width - margin] };
}

/** Draws a general's camp and army, which marches to the walls if the general attacks. */
function Camp({ side, ...props }: PictureProps<Valley> & { readonly side: number }) {
  const { isForChild, isChallenge } = useEnvironment();
  const { attackers, generals } = props.facts;
  const { scale, field, camps } = placesOf(props);
  const [x, hue, inward] = [camps[side]!, HUES[side]!, side === 0 ? 1 : -1];
  const attacks = attackers?.includes(generals[side]!) === true;
  const isAlone = attacks && attackers.length === 1;
  const front = attacks ? props.width / 2 - inward * (isAlone ? 144 : 122) * scale : x;
  // In the final challenge, the learner defends the city, so a joint attack is a defeat.
  const conquest = isChallenge ? "took your city" : "Victory!";
  const result = isAlone ? "wiped out" : attacks ? conquest : "in camp";
  return (
    <>
      <At
        x={x - inward * 14 * scale}
        y={field - (isForChild ? 0 : (props.facts.trips ? 46 : 56) * scale)}
        scale={scale}
      >
        {isForChild ? <House hue={hue} /> : <Tent hue={hue} />}
      </At>
      {!isForChild && (
        <At x={front} y={field} scale={scale}>
          <g transform={`scale(${inward} 1)`}>
            <Army hue={hue} hasFallen={isAlone} />
          </g>
        </At>
      )}
      {/* The label travels with its army. */}
      <At x={front} y={field + 20}>
        {attackers && (
          <Chip
            text={result}
            hue={attacks ? (isAlone || isChallenge ? "bad" : "good") : "gray"}
            look={attacks ? "solid" : "soft"}
          />
        )}
      </At>
    </>
  );
}

/** Draws a general with what they say and what they can't be sure of. In a role-play, the other one's mind is hidden. */
function General({ side, ...props }: PictureProps<Valley> & { readonly side: number }) {
  const { nodeOf, you, isForChild, isLab, isPlanning } = useEnvironment();
  const { road, camps } = placesOf(props);
  const id = props.facts.generals[side]!;
  const isHidden = props.deciding !== null && props.deciding !== id;
  const known = nodeOf(id)?.view.rows?.[0];
  const size = props.width < 500 ? 50 : 74;
  const isDown = nodeOf(id)?.status === "crashed";
  const isAway = isForChild && !isDown && props.facts.attackers?.includes(id) === true;
  if (isAway) return null;
  const { attackers } = props.facts;
  const unease = attackers === null && known?.pending && !isDown ? "worried" : undefined;
  const isDefeat = attackers?.length === 1 && !isDown;
  const isVictory = attackers?.length === 2 && !isDown;
  const dismay = attackers?.includes(id) ? "sad" : "worried";
  const canReact = props.deciding === null && !isForChild && !isLab && !isDown;
  const canRemark = canReact && props.width > 500;
  // Seeing the other army march settles a doubt.
  const isSettled = canReact && known?.pending && attackers?.some((other) => other !== id);
  return (
    <At x={camps[side]!} y={road - size / 2 + 8}>
      <Clickable
        subject={{ type: "node", id }}
        x={-size / 2}
        y={-size / 2}
        width={size}
        height={size}
      >
        <At opacity={isDown ? 0.55 : 1}>
          <Person
            id={id}
            size={size}
            shirt={isDown ? "gray" : undefined}
            mood={isHidden ? "neutral" : isDefeat ? dismay : isVictory ? "happy" : unease}
          />
        </At>
        {isDown && <Mark kind="cross" x={0.4 * size} y={-0.4 * size} size={0.36 * size} />}
      </Clickable>
      {isHidden ? (
        <Explained as="Hidden: you can’t see what this general knows">
          <Mark kind="unknown" y={-size / 2 - 17} size={26} />
        </Explained>
      ) : (
        props.deciding === null &&
        attackers === null &&
        !isPlanning && <Speech id={id} y={-size / 2 - 2} />
      )}
      {attackers && canRemark && (
        <Bubble y={-size / 2 - 2} text={remarkOf(id, attackers, Boolean(known?.pending))} />
      )}
      <Chip
        y={size / 2 + 1}
        text={you === id ? `${id} (you)` : id}
        hue={isDown ? "gray" : HUES[side]}
        look="solid"
        size={13}
      />
      {isDown && (
        <Chip
          y={size / 2 + 24}
          text={isForChild ? "asleep" : "crashed"}
          hue="bad"
          look="solid"
          size={13}
        />
      )}
      {known?.text && !isHidden && !isDown && !isSettled && (
        <Explained
          as={Boolean(known.pending) && "Doubt: what this general can’t know"}
          forChild={Boolean(known.pending) && "Wondering: what this friend doesn’t know"}
        >
          <Chip
            y={size / 2 + 24}
            text={known.text}
            hue={known.pending ? "warning" : "good"}
            look={known.pending ? "open" : "soft"}
            size={13}
          />
        </Explained>
      )}
    </At>
  );
}

/** Draws the messengers. A crowd is smaller and runs in single file, with a row for each general. */
function Road(props: PictureProps<Valley>) {
  const { facts, width, deciding } = props;
  const messages = props.messages.filter(({ fate }) => fate === "flying");
  const [a, b] = facts.generals as [string, string];
  const { isCutEitherWay, isLab, isForChild, measure } = useEnvironment();
  const { road, margin, scale } = placesOf(props);
  const [start, length] = [margin + 44, width - 2 * margin - 88];
  const isNarrow = width < 500;
  const isBlocked = isCutEitherWay(a, b);
  // The last runner of a crowd stays small, instead of doubling in size as he arrives.
  const isCrowd = messages.length > 1 || facts.copies > 1;
  const small = isNarrow ? 0.46 : 0.8;
  const rowHeight = 50 * small;
  /** Returns the position of a lone messenger, who stays clear of the generals. */
  const xOf = (side: number, progress: number) => {
    const along = length * (side === 0 ? progress : 1 - progress);
    return start + Math.max(30 * scale, Math.min(length - 30 * scale, along));
  };
  const captures = deciding === null ? facts.captures : [];
  const runner = messages.at(-1);
  const runnerX = runner ? xOf(facts.generals.indexOf(runner.from), runner.progress) : 0;
  const isLabelCentered = isNarrow || isLab || isCrowd;
  // The label follows its messenger, but it stops short of the generals' labels.
  const reach = isLabelCentered ? 0 : length / 2 - 20 - measure(runner?.label ?? "", 14) / 2;
  // A late messenger speaks only where his bubble is clear of the generals' bubbles.
  const canSpeak = !isLabelCentered && !isForChild && Math.abs(runnerX - width / 2) < 0.21 * width;
  const copiesOf = (number: number) => captures.filter((one) => one.number === number).length;
  // The captives shrink unless there are at most two, who carried the same message.
  const isPacked = captures.length > 2 || copiesOf(captures[0]?.number ?? 0) < captures.length;
  const isSaved = facts.attackers?.length === 2 && facts.acks === 1 && copiesOf(1) > 0;

  /** Draws the copies of a general's latest captured message. They leave the road while it's in use. */
  const cageOf = (side: number) => {
    const latest = captures.findLast(({ number }) => number % 2 === side);
    if (!latest) return null;
    const size = runner ? small : isPacked ? (isNarrow ? 0.5 : 0.9) : LONE * scale;
    const outward = side === 0 ? -1 : 1;
    const count = copiesOf(latest.number);
    const caged = captures.filter((one) => one.number === latest.number && !one.isUnread).length;
    const hue = latest.number === 0 ? "orange" : "blue";
    const isAtCamp = latest.isUnread && !runner && captures.every(({ isUnread }) => isUnread);
    const offset =
      captures.length > 1
        ? outward * (isPacked ? 32 * scale + 62 * size : 68 * scale)
        : isBlocked
          ? outward * (isForChild ? 76 : 56) * scale
          : 0;
    // On a phone, the label stays between the generals' labels.
    const wideX = isAtCamp ? -outward * 0.3 * length : offset;
    const labelX = !isNarrow ? wideX : captures.length > 1 ? 44 * outward : 0;
    return (
      <g key={side}>
        <At
          x={isAtCamp ? xOf(side, 0.94) : width / 2 + offset}
          y={runner ? road - 2 * rowHeight : road}
          scale={size}
        >
          {latest.isUnread ? (
            <Explained
              as="Unread message: it arrived while the general was down"
              forChild="Unread plane: this friend was asleep"
            >
              <Messenger hue={hue} direction={-outward} isUnread />
            </Explained>
          ) : (
            <Explained
              as="Lost message: its sender isn’t told"
              forChild="Stuck plane: it never gets there"
            >
              <Captives count={Math.min(MOST_CAPTIVES, caged)} hue={hue} direction={-outward} />
            </Explained>
          )}
        </At>
        {!runner && (
          <Chip
            x={width / 2 + labelX}
            y={road + 24}
            text={
              isNarrow && count > 1 && count === captures.length
                ? `${count} lost`
                : captures.length > 1
                  ? `${count} ${latest.number === 0 ? "plan" : "ack"}${count > 1 ? "s" : ""}${isNarrow ? "" : " lost"}`
                  : `${nameOf(latest.number)} ${latest.isUnread ? "unread" : "captured"}`
            }
            hue="bad"
          />
        )}
      </g>
    );
  };

  const runnersOf = (side: number) => {
    const own = messages
      .filter(({ from }) => from === facts.generals[side])
      .map((message) => ({ ...message, x: xOf(side, message.progress) }))
      .sort((one, other) => one.x - other.x);
    const [low, high] = isNarrow
      ? [start - 4, start + length + 4]
      : [start + 20, start + length - 20];
    const gap = Math.min(42 * small, (high - low) / Math.max(1, own.length - 1));
    const places = pushApart(
      own.map(({ x }) => x),
      gap,
      low,
      high,
    );
    // The latest message has the road, and the other general's stragglers run beside it.
    const y = !isCrowd ? road : road + 4 - (runner?.from === facts.generals[side] ? 0 : rowHeight);
    return own.map(({ id, label }, i) => (
      <At key={id} x={places[i]!} y={y} scale={isCrowd ? small : LONE * scale}>
        <Messenger hue={hueOfNote(label)} direction={side === 0 ? 1 : -1} />
      </At>
    ));
  };

  return (
    <>
      <Clickable
        subject={{ type: "link", from: a, to: b }}
        x={start}
        y={road - 22}
        width={length}
        height={34}
      >
        {isBlocked && (
          <At x={width / 2} y={road + 6} scale={scale}>
            <Explained as="Cut link: no message gets through">
              {isForChild ? <Storm /> : <Roadblock />}
            </Explained>
          </At>
        )}
      </Clickable>
      {runner && !isCrowd && !isBlocked && (
        <g pointerEvents="none" opacity={0.6}>
          <Arrow
            from={[runner.from === a ? start : start + length, road + 3]}
            to={[runner.from === a ? start + length : start, road + 3]}
            hue={hueOfNote(runner.label)}
            isDashed
          />
        </g>
      )}
      {[0, 1].map(cageOf)}
      {isSaved && (
        <At x={isPacked ? start + (isNarrow ? 4 : 44) : width / 2 - 68 * scale} y={road}>
          <Survivor
            count={facts.arrivals.filter((number) => number === 1).length}
            scale={isPacked && isNarrow ? 0.6 : LONE * scale}
            hasLabel={!isPacked || !isNarrow}
          />
        </At>
      )}
      {[0, 1].flatMap(runnersOf)}
      {runner && (
        <Chip
          x={width / 2 + Math.max(-reach, Math.min(reach, runnerX - width / 2))}
          y={road + 24}
          text={runner.label}
          hue={hueOfNote(runner.label)}
        />
      )}
      {runner && facts.attackers && canSpeak && (
        <Bubble x={runnerX} y={road - 67 * scale} text="Am I late?" />
      )}
    </>
  );
}

function Picture(props: PictureProps<Valley>) {
  const { isForChild, isChallenge, isLab } = useEnvironment();
  const { generals, attackers, trips } = props.facts;
  const { scale, field, road } = placesOf(props);
  // The final challenge's timeline needs room above the towers.
  const zoom = isForChild ? 1.7 : isChallenge ? 0.82 : 1;
  const taunt = isForChild || trips ? null : tauntOf(props.facts);
  const isStory = !isForChild && !isChallenge && !isLab && !trips;
  const verdict = isStory && props.deciding === null ? verdictOf(props.facts) : null;
  const hasChain = isStory && attackers === null;
  return (
    <>
      <Landscape {...props} field={field} road={road} />
      {hasChain && <Chain {...props} />}
      <At x={props.width / 2} y={field - 4} scale={zoom * scale}>
        {isForChild ? (
          <Seesaw riders={generals.map((id) => (attackers?.includes(id) ? id : null))} />
        ) : (
          <>
            <City flags={attackers?.length === generals.length ? HUES : null} />
            <At y={-41}>
              <King armies={attackers?.length ?? 0} />
            </At>
          </>
        )}
      </At>
      {verdict && (
        <Chip
          x={props.width / 2}
          y={0.075 * props.height}
          {...verdict}
          look="solid"
          size={props.width < 500 ? 15 : 23}
        />
      )}
      {taunt && (
        <Bubble x={props.width / 2} y={field - 6 - 104 * scale} text={taunt} hue="purple" />
      )}
      {generals.map((id, side) => (
        <g key={id}>
          <Camp side={side} {...props} />
          <General side={side} {...props} />
        </g>
      ))}
      <Road {...props} />
      {isChallenge ? <Ambush {...props} /> : <Timetable {...props} />}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe({ facts: { night, attackers, captures }, messages, deciding }) {
    if (attackers?.length === 0) return "Both armies stay in camp.";
    if (attackers?.length === 1)
      return `${attackers[0]} attacks alone, and that army is wiped out.`;
    if (attackers) return "Both armies attack, and the city falls.";
    const lost =
      deciding === null ? ` Captured: ${captures.filter(({ isUnread }) => !isUnread).length}.` : "";
    return `It’s night ${night}. Messengers on the road: ${messages.filter(({ fate }) => fate === "flying").length}.${lost}`;
  },
  Picture,
} satisfies Drawing<Valley>;
