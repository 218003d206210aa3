/** A space-time diagram as a park: each person has a trail, events are stepping stones, and messages fly across. */
import { useState } from "react";
import type { Post, Stone, Trails } from "../../../protocols/lamport-clocks/trails.ts";
import {
  along,
  Arrow,
  At,
  Chip,
  Clickable,
  color,
  EDGE,
  Emblem,
  Envelope,
  Explained,
  shade,
  SHADOW,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type Point,
} from "../kit/index.ts";
import { Pressable } from "../kit/Button.tsx";
import { Friend } from "./parts/Friend.tsx";
import { Park } from "./parts/Park.tsx";
import { hueFor } from "./parts/people.ts";
import { relativesOf } from "./parts/relatives.ts";
import { isOnTarget, remarkOn } from "./parts/remarks.ts";
import { letterOf, Signpost, wordsOf } from "./parts/Signpost.tsx";
import { AlarmClock, Counter, formatReading } from "./parts/Timepieces.tsx";
import { layOutTrails, type TrailProps } from "./parts/trail-layout.ts";

/** Returns whether a receive's timestamp fails to exceed its send's. */
const isTooLow = ({ send, stamp }: Stone, { stones }: Trails): boolean =>
  send !== null && stamp <= stones[send]!.stamp;

/** Draws a person at the start of their trail, with their clock, their counter, or the secret. */
function Walker({ id, offset, ...props }: TrailProps & Trails["people"][number]) {
  const { you, isForChild } = useEnvironment();
  const { facts, deciding, time } = props;
  const { isLarge, yOf } = layOutTrails(props);
  const [edge, size, beside] = isLarge ? [46, 78, 116] : [28, 48, 70];
  const x = facts.labels === "letters" ? 1.62 * edge : edge;
  const own = facts.stones.filter(({ node }) => node === id);
  const hue = hueFor(id);
  const error = offset < 0 ? "slow" : "fast";
  const knows =
    facts.labels === "secret" && (id === facts.people[0]!.id || own.at(-1)?.knowsSecret);
  const count = deciding !== null && deciding !== id ? "?" : String(own.at(-1)?.stamp ?? 0);
  const isLeaked =
    facts.labels === "secret" &&
    facts.stones.some(({ node, knowsSecret }) => knowsSecret && node === facts.people.at(-1)!.id);
  const isUpset =
    own.some((stone) => isTooLow(stone, facts)) || (isLeaked && id === facts.people[0]!.id);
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

          mood={
            isUpset
              ? "sad"
              : knows || facts.stones.some((stone) => isOnTarget(stone, facts))
                ? "happy"
                : "neutral"
          }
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

/** A message that crosses the middle trail takes a detour if it travels for longer than this, in simulated µs. */
const SLOW = 300_000;

/** Draws a slow message, which crosses the middle trail right away so that it stays clear of the stones there. */
function Detour({ post, ...props }: TrailProps & { readonly post: Post }) {
  const { stones, labels } = props.facts;
  const { pointOf, xAt, yOf, radius, isLarge } = layOutTrails(props);
  const sent = stones[post.send]!;
  const receive = stones.findIndex(({ send }) => send === post.send);
  const isFlying = receive < 0;
  const [x, y] = pointOf(post.send);
  const endX = isFlying ? Math.min(props.width - 40, xAt(post.arrives)) : pointOf(receive)[0];
  const at = (t: number): Point => {
    const [early, late] = [3 * t * (1 - t) ** 2, 3 * t ** 2 * (1 - t)];
    return [
      x + (endX - x) * (0.85 * late + t ** 3),
      y + (yOf(post.to) - y) * (1.15 * early + 0.5 * late + t ** 3),
    ];
  };
  const share = Math.min(1, Math.max(0, props.time - sent.time) / (post.arrives - sent.time));
  // The snail stays between the trails until it's about to arrive.
  const end = isFlying ? 0.84 * Math.sqrt(share) + 0.14 * share ** 12 : 0.87;
  const [tipX, tipY] = at(isFlying ? end : 0.75);
  const hue = hueFor(sent.node);
  const size = isLarge ? 15 : 13;

  return (
    <>
      <polyline
        points={Array.from({ length: 31 }, (_, i) => at((end * i) / 30)).join(" ")}
        strokeWidth={isFlying ? 2.5 : 3.5}
        strokeDasharray={isFlying ? "5 6" : undefined}
        style={{ fill: "none", stroke: color(hue) }}
      />
      {!isFlying && (
        <Arrow
          from={at(end)}
          to={pointOf(receive)}
          progress={1 - radius / Math.hypot(endX - at(end)[0], yOf(post.to) - at(end)[1])}
          hue={hue}
          width={3.5}
        />
      )}
      {Math.abs(tipY - y) > 2 * radius && (
        <At x={tipX} y={tipY}>
          {isFlying && (
            <Explained
              as="Slow message: sent, but not received yet"
              forChild="Snail: a very slow card"
            >
              <g transform="scale(-1 1)">
                <Emblem name="snail" x={-0.4 * radius} size={2.8 * radius} />
              </g>
              {labels === "letters" && <Envelope hue={hue} size={1.4 * radius} />}
            </Explained>
          )}
          {labels !== "letters" && (
            <Chip
              text={String(sent.stamp)}
              hue={hue}
              look={isFlying ? "solid" : "soft"}
              size={size}
            />
          )}
        </At>
      )}
    </>
  );
}

/** Draws a message's arrow. While it's in flight, an envelope at the tip shows what it carries. */
function Message({ post, ...props }: TrailProps & { readonly post: Post }) {
  const { stones, labels, people } = props.facts;
  const { pointOf, xAt, yOf, radius, isLarge } = layOutTrails(props);
  const sent = stones[post.send]!;
  const from = pointOf(post.send);
  const receive = stones.findIndex(({ send }) => send === post.send);
  const now = post.lostAt ?? props.time;
  const share = Math.min(1, (now - sent.time) / Math.max(1, post.arrives - sent.time));
  const hasStamps = labels === "stamps" || labels === "both";
  const isCrossing = ![sent.node, post.to].includes(people[1]!.id);
  if (isCrossing && post.lostAt === null && post.arrives - sent.time > SLOW)
    return <Detour post={post} {...props} />;
  // A lost message ends near its sender, so that it doesn't seem to reach someone else's trail.
  const reach = post.lostAt === null ? share : 0.33;
  const tip: Point = [Math.max(from[0] + 8, xAt(now)), from[1] + reach * (yOf(post.to) - from[1])];
  const hue = labels === "secret" && !sent.knowsSecret ? "gray" : hueFor(sent.node);
  const isSecret = labels === "secret" && sent.knowsSecret;
  if (receive >= 0) {
    const [x, y] = along(from, pointOf(receive), 0.5);
    // The middle of a crossing arrow is on the middle trail, where a stone could cover its stamp.
    const [stampX, stampY] = along(from, pointOf(receive), isCrossing ? 0.75 : 0.3);
    return (
      <>
        <Arrow from={from} to={pointOf(receive)} gap={radius + 2} hue={hue} width={3.5} />
        {labels === "clocks" && (
          <Chip x={x} y={y} text={wordsOf(post.send)} hue={hue} size={isLarge ? 22 : 14} />
        )}
        {hasStamps && receive === stones.length - 1 && !props.facts.tracesPath && (
          <Chip
            x={stampX}
            y={stampY}
            text={String(sent.stamp)}
            hue={hue}
            size={isLarge ? 15 : 13}
          />
        )}
      </>
    );
  }
  const stamp = hasStamps ? String(sent.stamp) : undefined;
  const caption = { clocks: wordsOf(post.send), letters: `to ${post.to}` }[labels as string];
  const font = isLarge ? 15 : 13;
  const isOut = Math.hypot(tip[0] - from[0], tip[1] - from[1]) > 1.6 * radius;
  return (
    <>
      <Arrow from={from} to={tip} hue={hue} isDashed isLost={post.lostAt !== null} />
      {post.lostAt === null && (
        <At x={tip[0]} y={tip[1]}>
          <Envelope hue={hue} size={isLarge ? 44 : 30} />
          {isSecret && <Emblem name="birthday-cake" size={26} />}
          {stamp && isOut && (
            <Chip x={1.5 * radius} text={stamp} hue={hue} look="solid" size={font} />
          )}
          {caption && isOut && (
            <Chip
              y={Math.sign(tip[1] - from[1]) * (isLarge ? 30 : 23)}
              text={caption}
              hue={hue}
              size={font}
            />
          )}
        </At>
      )}
    </>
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

/** Returns whether a learner who is deciding can't know an event's timestamp, because no message carried it. */
const isUnknown = (index: number, { facts: { stones, posts }, deciding }: TrailProps): boolean =>
  deciding !== null &&
  deciding !== stones[index]!.node &&
  !posts.some(({ send }) => send === index);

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
  const hue = isWrong ? "bad" : hueFor(stone.node);
  const isConcurrent =
    focus !== null && relativesOf(facts.stones, focus).concurrent.includes(index);
  const isSend = facts.posts.some(({ send }) => send === index);

  const isWinner = isOnTarget(stone, facts);
  const remark = remarkOn(stone, facts);
  const font = isLarge ? 15 : 13;
  // A remark slides sideways to stay clear of the people and the trees.
  const [x, half] = [pointOf(index)[0], measure(remark ?? "", font) / 2 + 8];
  const shift = Math.max(left + half, Math.min(x, width - 2 * radius - 4 - half)) - x;
  const reading = stone.time + people.find(({ id }) => id === stone.node)!.offset;
  const text = { letters: letterOf(index), stamps: stone.stamp, both: stone.stamp }[
    labels as string
  ];
  const isLatest = labels === "stamps" && !facts.tracesPath && index === facts.stones.length - 1;
  const side = stone.node === people[0]!.id ? -1 : 1;
  const note =
    labels === "clocks"
      ? stone.send === null && formatReading(reading, isForChild)
      : labels === "both"
        ? letterOf(index)
        : isWrong
          ? "too low!"
          : isConcurrent && !isPickable && "concurrent";
  const drawing = (
    <g transform={`translate(${pointOf(index).join(" ")})`}>
      {((isPickable && index === focus) || isWinner) && (
        <circle r={1.5 * radius} style={{ fill: "var(--star)" }} />
      )}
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
            fill: isConcurrent ? tint(hue) : shade(hue),
            stroke: isConcurrent ? color(hue) : EDGE,
          }}
        />
        {labels === "secret" && stone.knowsSecret && (
          <Emblem name="birthday-cake" size={1.3 * radius} />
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
      {remark && <Chip x={shift} y={side * (radius + 18)} text={remark} hue={hue} size={font} />}
      {note && (
        <Chip
          y={side * (radius + 15)}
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

function Picture(props: TrailProps) {
  const { facts, width, height } = props;
  const { people, ground, radius, pointOf } = layOutTrails(props);
  const [chosen, setChosen] = useState(Infinity);
  const latest = facts.stones.length - 1;
  // The comparison waits for the local event that it's about, unless the learner picks a stone first.
  const isReady = chosen <= latest || facts.stones[latest]?.send === null;
  const picked = facts.isPickable && isReady ? Math.min(chosen, latest) : null;
  const focus = facts.tracesPath && !facts.target ? (facts.path.at(-1) ?? null) : picked;
  return (
    <>
      <Park {...props} />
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
      {/* Older messages go on top, so that no arrow covers the snail's stamp. */}
      {facts.posts.toReversed().map((post) => (
        <Message key={post.id} post={post} {...props} />
      ))}
      {facts.stones.map((_, i) => (
        <SteppingStone key={i} index={i} focus={focus} pick={setChosen} {...props} />
      ))}
      <At x={width / 2} y={(ground + height) / 2}>
        <Signpost picked={picked} {...props} />
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe(props) {
    const { stones, labels } = props.facts;
    const events = stones.map(({ node, send, stamp, knowsSecret }, i) => {
      const source = send === null ? "" : `, which receives from ${letterOf(send)}`;
      const hasStamp = (labels === "stamps" || labels === "both") && !isUnknown(i, props);
      const count = hasStamp ? `, with timestamp ${stamp}` : "";
      const secret = labels === "secret" && knowsSecret ? ", and knows the secret" : "";
      return `${node} has event ${letterOf(i)}${source}${count}${secret}.`;
    });
    return events.join(" ") || "Nothing has happened yet.";
  },
  Picture,
} satisfies Drawing<Trails>;
