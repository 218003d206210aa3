/** A space-time diagram as a park: each person has a trail, events are stepping stones, and messages fly across. */
import { useState, type ReactNode } from "react";
import type { Trails } from "../../../../protocols/lamport-clocks/trails.ts";
import {
  At,
  Chip,
  Clickable,
  color,
  EDGE,
  Emblem,
  Explained,
  Mark,
  shade,
  SHADOW,
  SURFACE,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";
import { Pressable } from "../../kit/Button.tsx";
import { Friend } from "./Friend.tsx";
import { Message } from "./Message.tsx";
import { Fog, Park } from "./Park.tsx";
import { hueFor } from "./people.ts";
import { relativesOf } from "./relatives.ts";
import {
  isAnsweredEarly,
  isAnsweredInOrder,
  isOffTarget,
  isOnTarget,
  isTooLow,
  remarkOn,
} from "./remarks.ts";
import { letterOf, Signpost } from "./Signpost.tsx";
import { AlarmClock, Counter, formatReading } from "./Timepieces.tsx";
import { layOutTrails, type TrailProps } from "./trail-layout.ts";

/** Draws a person at the start of their trail, with their clock, their counter, or the secret. */
function Walker({ id, offset, ...props }: TrailProps & Trails["people"][number]) {
  const { you, isForChild } = useEnvironment();
  const { facts, deciding, time } = props;
  const { isLarge, yOf } = layOutTrails(props);
  const [edge, size, beside] = isLarge ? [46, 78, 116] : [28, 48, 70];
  const x = facts.labels === "letters" ? 1.62 * edge : edge;
  const own = facts.stones.slice(0, props.known).filter(({ node }) => node === id);
  const hue = hueFor(id);
  const error = offset < 0 ? "slow" : "fast";
  const knows =
    facts.labels === "secret" && (id === facts.people[0]!.id || own.at(-1)?.knowsSecret);
  const count = deciding !== null && deciding !== id ? "?" : String(own.at(-1)?.stamp ?? 0);
  const isLeaked =
    facts.labels === "secret" &&
    facts.stones.some(({ node, knowsSecret }) => knowsSecret && node === facts.people.at(-1)!.id);
  const isUpset =
    own.some(
      (stone) =>
        isTooLow(stone, facts) || isOffTarget(stone, facts) || isAnsweredEarly(stone, facts),
    ) ||
    (isLeaked && id === facts.people[0]!.id);
  const isAnswered = facts.isChat && facts.labels === "stamps" && own.length > 1;
  const isPleased = knows || isAnswered || facts.stones.some((stone) => isOnTarget(stone, facts));
  return (
    <At y={yOf(id)}>
      <Clickable
        subject={{ type: "node", id }}
        x={x - size / 2}
        y={-size / 2 - 12}
        width={size}
        height={size + 4}
      >
        <Friend
          id={id}
          x={x}
          y={-10}
          size={size}
          mood={isUpset ? "sad" : isPleased ? "happy" : "neutral"}
        />
      </Clickable>
      <Chip x={x} y={size / 2} text={you === id ? "You" : id} hue={hue} look="solid" size={13} />
      <At x={beside} scale={isLarge ? 1 : 0.66}>
        {facts.labels === "clocks" && (
          <Explained as="Wall clock: what time this person’s computer thinks it is">
            <AlarmClock reading={time + offset} hue={hue} />
          </Explained>
        )}
        {(facts.labels === "stamps" || facts.labels === "both") && (
          <Explained
            as="Lamport clock: this person’s counter right now"
            forChild="Clicker: this friend’s number right now"
          >
            <Counter text={count} hue={hue} />
          </Explained>
        )}
        {knows && <Emblem name="birthday-cake" size={44} />}
      </At>
      {facts.labels === "clocks" && (
        <Text
          x={beside + 2}
          y={isLarge ? 40 : -27}
          text={formatReading(time + offset, isForChild)}
          hue={hue}
          size={isLarge ? 18 : 13}
        />
      )}
      {facts.labels === "clocks" && (
        <Chip
          x={beside - (isLarge ? 14 : 24)}
          y={-size / 2 - 24}
          text={
            offset === 0 ? "on time" : isForChild ? error : `${Math.abs(offset) / 1e6} s ${error}`
          }
          hue={offset === 0 ? "gray" : "warning"}
          look={offset === 0 ? "soft" : "solid"}
        />
      )}
    </At>
  );
}

const EVENT = "Event: one step, such as sending or receiving a message";
const STAMPED = "Timestamp: the number that an event got from its owner’s counter";
/** The legend's entry for a stone, by what the stones are labeled with. */
const STONES = {
  clocks: EVENT,
  letters: EVENT,
  secret: EVENT,
  stamps: STAMPED,
  both: STAMPED,
} as const;

/** Returns whether an event's timestamp is hidden: the learner has to work it out, or no message carried it to them. */
function isUnknown(index: number, { facts, deciding, known }: TrailProps): boolean {
  if (known !== undefined) return index >= known;
  const isSend = facts.posts.some(({ send }) => send === index);
  return deciding !== null && deciding !== facts.stones[index]!.node && !isSend;
}

interface StoneProps extends TrailProps {
  readonly index: number;
  /** The event with which this one is compared. */
  readonly focus: number | null;
  pick(this: void, index: number): void;
}

function SteppingStone({ index, focus, pick, ...props }: StoneProps) {
  const { isForChild, measure } = useEnvironment();
  const { facts, width } = props;
  const { labels, isPickable, people } = facts;
  const { pointOf, radius, left, isLarge } = layOutTrails(props);
  const stone = facts.stones[index]!;
  const isWrong = isTooLow(stone, facts);
  const hue =
    isWrong || isOffTarget(stone, facts) || isAnsweredEarly(stone, facts)
      ? "bad"
      : hueFor(stone.node);
  const isConcurrent =
    focus !== null && relativesOf(facts.stones, focus).concurrent.includes(index);
  const isSend = facts.posts.some(({ send }) => send === index);

  const isWinner = isOnTarget(stone, facts);
  const remark = remarkOn(stone, facts);
  const font = isLarge ? 15 : 13;
  // A remark slides sideways to stay clear of the people and the picture's edge.
  const [x, half] = [pointOf(index)[0], measure(remark ?? "", font) / 2 + 8];
  const shift = Math.max(left + half, Math.min(x, width - 2 * radius - 4 - half)) - x;
  const reading = stone.time + people.find(({ id }) => id === stone.node)!.offset;
  const text = { letters: letterOf(index), stamps: stone.stamp, both: stone.stamp }[
    labels as string
  ];
  const isLatest = labels === "stamps" && !facts.tracesPath && index === facts.stones.length - 1;
  const side = stone.node === people[0]!.id ? -1 : 1;
  // The fog hides the arrow that would identify the reply.
  const isReply = facts.hidesArrows && !isForChild && facts.posts[1]?.send === index;
  // A cake needs a dark stone in both themes.
  const fill = labels === "secret" ? `light-dark(${shade(hue)}, ${tint(hue, 0.35)})` : shade(hue);
  const note =
    labels === "clocks"
      ? stone.send === null && formatReading(reading, isForChild)
      : labels === "both"
        ? letterOf(index)
        : isWrong
          ? "too low!"
          : isReply
            ? "reply"
            : isConcurrent && !isPickable && "concurrent";
  const drawing = (
    <g transform={`translate(${pointOf(index).join(" ")})`}>
      {isLatest && !isWinner && <circle r={radius + 4} style={{ fill: SURFACE }} />}
      {isWinner && (
        <Emblem name="trophy" x={-2.8 * radius} y={-side * 2.2 * radius} size={3 * radius} />
      )}
      {isForChild && !isSend && stone.send === null && (
        <Emblem name="framed-picture" x={-0.4 * radius} y={-2.4 * radius} size={2 * radius} />
      )}
      <circle cy={3} r={radius + 1} style={{ fill: SHADOW }} />
      <Explained
        as={
          isConcurrent
            ? "Concurrent: no path leads to or from the event being compared"
            : STONES[labels]
        }
        forChild={!isConcurrent && "Stone: one thing that a friend did"}
      >
        <circle
          r={radius}
          strokeWidth={2}
          style={{
            fill: isConcurrent ? tint(hue) : fill,
            stroke: isConcurrent ? color(hue) : EDGE,
          }}
        />
        {labels === "secret" && stone.knowsSecret && (
          <Emblem name="birthday-cake" size={1.45 * radius} />
        )}
        {text !== undefined && (
          <Text
            text={isUnknown(index, props) ? "?" : String(text)}
            size={radius + 2}
            fill={isConcurrent ? shade(hue) : SURFACE}
          />
        )}
      </Explained>
      {labels === "clocks" && isSend && (
        <At y={2} scale={radius / 36}>
          <AlarmClock reading={reading} hue={hue} />
        </At>
      )}
      {isAnsweredEarly(stone, facts) && <Mark kind="alert" size={2 * radius} />}
      {remark && (
        <Chip
          x={shift}
          y={side * (radius + 18)}
          text={remark}
          hue={isAnsweredInOrder(stone, facts) ? "good" : hue}
          size={font}
        />
      )}
      {note && (
        <Chip
          y={side * (radius + (isLarge && labels === "clocks" ? 24 : 15))}
          text={note}
          look={labels === "clocks" ? "solid" : "soft"}
          hue={hue}
          size={isLarge && labels === "clocks" ? 24 : font}
        />
      )}
    </g>
  );
  if (!isPickable) return drawing;
  return (
    <g onFocus={() => pick(index)}>
      <Pressable
        label={`Compare the other events with ${letterOf(index)}`}
        onPress={() => pick(index)}
      >
        {drawing}
      </Pressable>
    </g>
  );
}

/** Draws the diagram. A puzzle can put its own `sign` in the strip under the trails. */
export function Diagram({ sign, ...props }: TrailProps & { readonly sign?: ReactNode }) {
  const { facts, width, height } = props;
  const { people, ground, radius, pointOf, isLarge } = layOutTrails(props);
  const { isForChild } = useEnvironment();
  const [picks, setPicks] = useState<readonly number[]>([]);
  const chosen = picks.at(-1) ?? Infinity;
  const pick = (index: number) => setPicks((all) => [...all.filter((i) => i !== index), index]);
  const isFoggy = facts.hidesArrows && !isForChild;
  const posts = isFoggy ? [] : facts.posts;
  const latest = facts.stones.length - 1;
  // The comparison waits for the local event that it's about, unless the learner picks a stone first.
  const isReady = chosen <= latest || facts.stones[latest]?.send === null;
  const picked = facts.isPickable && isReady ? Math.min(chosen, latest) : null;
  const focus = facts.tracesPath && !facts.target ? (facts.path.at(-1) ?? null) : picked;
  // The learner is looking for the events that aren't concurrent with any other.
  const ordered = [...facts.stones.keys()].filter(
    (i) => picked !== null && relativesOf(facts.stones, i).concurrent.length === 0,
  );
  const found = ordered.filter((i) => picks.includes(i));
  return (
    <>
      <Park {...props} />
      {isFoggy && <Fog {...props} />}
      {facts.tracesPath && facts.path.length > 1 && (
        <Explained
          as="Path: each event on it happened before the next"
          forChild="Gold path: the way that the news traveled"
        >
          <polyline
            points={facts.path.map(pointOf).join(" ")}
            strokeWidth={1.3 * radius}
            style={{
              fill: "none",
              stroke: "light-dark(var(--star), color-mix(in srgb, var(--star) 60%, transparent))",
              opacity: 0.65,
            }}
          />
        </Explained>
      )}
      {people.map((person) => (
        <Walker key={person.id} {...person} {...props} />
      ))}
      {/* A halo goes under the arrows, so that it doesn't hide their heads. */}
      {facts.stones.map((stone, i) => {
        const [x, y] = pointOf(i);
        return (
          (i === picked || i === props.known || isOnTarget(stone, facts)) && (
            <circle key={i} cx={x} cy={y} r={1.5 * radius} style={{ fill: "var(--star)" }} />
          )
        );
      })}
      {/* Older messages go on top, so that no arrow covers the snail's stamp. */}
      {posts.toReversed().map((post) => (
        <Message key={post.id} post={post} {...props} />
      ))}
      {facts.stones.map((_, i) => (
        <SteppingStone key={i} index={i} focus={focus} pick={pick} {...props} />
      ))}
      {found.map((i) => (
        <At key={i} x={pointOf(i)[0] + 0.8 * radius} y={pointOf(i)[1] - 0.9 * radius}>
          <Mark kind="check" size={radius} />
        </At>
      ))}
      {found.length > 0 && (
        <Chip
          x={0.63 * width}
          y={pointOf(0)[1]}
          text={`Found ${found.length} of ${ordered.length}`}
          hue="good"
          look={found.length === ordered.length ? "solid" : "soft"}
          size={isLarge ? 19 : 13}
        />
      )}
      <At x={width / 2} y={(ground + height) / 2}>
        {sign ?? <Signpost picked={picked} {...props} />}
      </At>
    </>
  );
}

/** Lists the events for screen readers. */
export function describeDiagram(props: TrailProps): string {
  const { stones, labels } = props.facts;
  const events = stones.map(({ node, send, stamp, knowsSecret }, i) => {
    const source = send === null ? "" : `, which receives from ${letterOf(send)}`;
    const hasStamp = (labels === "stamps" || labels === "both") && !isUnknown(i, props);
    const count = hasStamp ? `, with timestamp ${stamp}` : "";
    const secret = labels === "secret" && knowsSecret ? ", and knows the secret" : "";
    return `${node} has event ${letterOf(i)}${source}${count}${secret}.`;
  });
  return events.join(" ") || "Nothing has happened yet.";
}
