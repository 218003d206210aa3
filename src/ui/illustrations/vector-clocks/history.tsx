/** A space-time diagram whose events are their vectors, above a table with the same vectors as towers of blocks. */
import type { Flight, History, Moment } from "../../../protocols/vector-clocks/history.ts";
import {
  along,
  Arrow,
  At,
  Chip,
  Clickable,
  EDGE,
  Envelope,
  Explained,
  Panel,
  Person,
  SCENERY,
  shade,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Caption } from "./parts/Caption.tsx";
import { excuseOf } from "./parts/excuse.ts";
import { Items } from "./parts/Groceries.tsx";
import { formatVector, hasNews, hueFor, signOf, Stamp } from "./parts/Vectors.tsx";
import { countersOf, focusOf, pairOf, trioOf, Workbench } from "./parts/Workbench.tsx";

type Props = PictureProps<History>;

/** When the timelines begin, in simulated µs. */
const START = 950_000;

/** A message that takes this long is slow, in simulated µs. */
const SLOW = 550_000;

const letterOf = (i: number): string => String.fromCodePoint(97 + i);

/** Returns where things go. Events follow time, but they move apart so that they never overlap. */
function placesOf({ facts, width, height, time }: Props) {
  const { moments, people, topic } = facts;
  const isLarge = width > 500;
  const hasBench = topic !== "quiz" && topic !== "answers";
  const bottom = hasBench ? height - (isLarge ? 164 : 122) : height;
  const cell = isLarge ? (hasBench ? 23 : 30) : 14;
  const gap = 3 * cell + (isLarge ? 26 : 6);
  const [left, right] = isLarge ? [122, width - 50] : [84, width - 30];
  const span = Math.max(facts.until, time) - START;
  const xAt = (moment: number) => left + ((right - left) * Math.max(0, moment - START)) / span;
  const track = bottom / people.length;
  const yOf = (id: string) => track * (people.indexOf(id) + 0.5);
  /** Returns how far to the right of event `i` the later event `k` must be. */
  const distance = (i: number, k: number) =>
    moments[i]!.node === moments[k]!.node ? gap : moments[k]!.send === i ? 0.5 * cell : -width;
  const xs = moments.map((moment) => xAt(moment.time));
  for (const k of xs.keys())
    for (let i = 0; i < k; i++) xs[k] = Math.max(xs[k]!, xs[i]! + distance(i, k));
  for (const k of [...xs.keys()].toReversed()) {
    xs[k] = Math.min(right, xs[k]!);
    for (let i = 0; i < k; i++) xs[i] = Math.min(xs[i]!, xs[k] - distance(i, k));
  }
  const pointOf = (i: number): Point => [xs[i]!, yOf(moments[i]!.node)];
  return { isLarge, hasBench, bottom, cell, track, xAt, yOf, pointOf };
}

/** Draws a person and their timeline. */
function Track({ id, ...props }: Props & { readonly id: string }) {
  const { you } = useEnvironment();
  const { isLarge, yOf } = placesOf(props);
  const [x, size] = isLarge ? [44, 64] : [28, 42];
  const hue = hueFor(id);
  return (
    <At y={yOf(id)}>
      <path
        d={`M${x} 0 H${props.width - 10} m-9 -8 l9 8 l-9 8`}
        strokeWidth={5}
        style={{ fill: "none", stroke: tint(hue, 0.45) }}
      />
      <Clickable
        subject={{ type: "node", id }}
        x={x - size / 2}
        y={-size / 2 - 11}
        width={size}
        height={size + 4}
      >
        <Person id={id} x={x} y={-9} size={size} shirt={hue} />
      </Clickable>
      <Chip
        x={x}
        y={size / 2 - 1}
        text={you === id ? "You" : id}
        hue={hue}
        look="solid"
        size={13}
      />
    </At>
  );
}

/** Shades each timeline up to the last event that `focus` counts. */
function Past({ focus, ...props }: Props & { readonly focus: Moment }) {
  const { track, cell, pointOf, isLarge } = placesOf(props);
  const left = isLarge ? 86 : 56;
  const edge = props.facts.people.map((id) => {
    const last = props.facts.moments.findLastIndex(
      ({ node, vector }) => node === id && !hasNews(vector, focus.vector),
    );
    const x = last < 0 ? left : pointOf(last)[0] + 1.5 * cell + (isLarge ? 20 : 4);
    return `H${x} v${track}`;
  });
  return (
    <Explained
      as="Causal history: an event and everything that happened before it"
      forChild="Yellow patch: everything that one friend has heard about"
    >
      <path
        d={`M${left} 0 ${edge.join(" ")} H${left} Z`}
        style={{ fill: SCENERY.sun, opacity: 0.55 }}
      />
    </Explained>
  );
}

/** Shades each timeline from its first event that knows about the run's first event. */
function Future(props: Props) {
  const { moments, people } = props.facts;
  const { track, cell, pointOf, isLarge } = placesOf(props);
  return people.map((id, row) => {
    const first = moments.findIndex(
      ({ node, vector }) => node === id && !hasNews(moments[0]!.vector, vector),
    );
    if (first < 0) return null;
    const x = pointOf(first)[0] - 1.5 * cell - (isLarge ? 14 : 5);
    return (
      <At key={id} x={x} y={row * track}>
        <rect width={props.width - x} height={track} style={{ fill: SCENERY.sun, opacity: 0.4 }} />
        <Text
          x={12}
          y={isLarge ? 24 : 16}
          anchor="start"
          text="Knows about a"
          size={isLarge ? 18 : 13}
        />
      </At>
    );
  });
}

/** Draws a message's arrow, with an envelope at its tip while it's in flight. */
function Message({ flight, ...props }: Props & { readonly flight: Flight }) {
  const { moments } = props.facts;
  const { pointOf, xAt, yOf, cell, isLarge, hasBench, track } = placesOf(props);
  const sent = moments[flight.send]!;
  const [x, y] = pointOf(flight.send);
  const edge = Math.sign(yOf(flight.to) - y) * (0.58 * cell + 3);
  const from: Point = [x, y + edge];
  const end = yOf(flight.to) - edge;
  const receive = moments.findIndex(({ send }) => send === flight.send);
  const hue = hueFor(sent.node);
  if (receive >= 0)
    return <Arrow from={from} to={[pointOf(receive)[0], end]} hue={hue} width={3} />;
  const share = Math.min(1, (props.time - sent.time) / Math.max(1, flight.arrives - sent.time));
  // A slow message lags behind, so that it stays clear of the one that overtakes it.
  const isSlow = flight.arrives - sent.time >= SLOW;
  const tip: Point = isSlow
    ? along(from, [xAt(flight.arrives) + 2 * cell, end], share ** 3)
    : [Math.max(x + 6, xAt(props.time)), from[1] + share * (end - from[1])];
  // A lone message has room for its timestamp if it's between two timelines or ahead of every event.
  const isAlone = props.messages.filter(({ fate }) => fate === "flying").length === 1;
  const isBetween = Math.abs((tip[1] % track) - track / 2) > 0.3 * track;
  const isAhead = moments.every((_, i) => pointOf(i)[0] + cell < tip[0]);
  const isClear = (isBetween || isAhead) && tip[0] < props.width - 140;
  const hasStamp = isLarge && hasBench && isAlone && isClear && !isSlow;
  return (
    <>
      <Arrow from={from} to={tip} hue={hue} isDashed />
      {flight.items ? (
        <At x={tip[0]} y={tip[1]}>
          <Panel
            x={-0.6 * cell * flight.items.length - 4}
            y={-0.75 * cell}
            width={1.2 * cell * flight.items.length + 8}
            height={1.5 * cell}
            hue={hue}
          />
          <Items items={flight.items} size={1.2 * cell} width={Infinity} />
        </At>
      ) : (
        <Envelope x={tip[0]} y={tip[1]} hue={hue} size={1.5 * cell} />
      )}
      {hasStamp && (
        <At x={tip[0] + 48} y={tip[1]}>
          <Stamp vector={sent.vector} cell={18} />
        </At>
      )}
    </>
  );
}

/** Draws an event as its vector, or as its letter in a quiz. */
function Event({ index, ...props }: Props & { readonly index: number }) {
  const { facts } = props;
  const { you } = useEnvironment();
  const { topic, moments, flights } = facts;
  const { pointOf, yOf, cell, isLarge, hasBench } = placesOf(props);
  const hasCaptions = hasBench && topic !== "lamport";
  const moment = moments[index]!;
  const marked: readonly (Moment | undefined)[] =
    {
      compare: pairOf(facts),
      past: [focusOf(facts)],
      excuse: [excuseOf(facts).heard],
      lamport: trioOf(facts),
    }[topic as string] ?? [];
  const isAside =
    (topic === "compare" || topic === "lamport") &&
    you === null &&
    marked.every(Boolean) &&
    !marked.includes(moment);
  const relation = signOf(moments[0]!.vector, moment.vector) === "<" ? "→" : "∥";
  const sendsDown = flights.some(({ send, to }) => send === index && yOf(to) > yOf(moment.node));
  return (
    <g transform={`translate(${pointOf(index).join(" ")})`}>
      {topic === "quiz" ? (
        <>
          <circle r={0.4 * cell + 10} style={{ fill: shade(hueFor(moment.node)) }} />
          <Text text={letterOf(index)} size={cell} fill={SURFACE} />
          {isLarge && <Text y={sendsDown ? -36 : 36} text="(?,?,?)" size={18} />}
        </>
      ) : (
        <>
          <rect
            x={-1.5 * cell - 2}
            y={-0.58 * cell - 2}
            width={3 * cell + 4}
            height={1.16 * cell + 4}
            rx={5}
            strokeWidth={marked.includes(moment) ? 0.38 * cell : 1.2}
            style={{ fill: SURFACE, stroke: marked.includes(moment) ? "var(--star)" : EDGE }}
          />
          <Explained
            as="Vector: how many of Paula’s, Quinn’s, and Rosa’s events are known here"
            forChild="Three numbers: one each for Paula, Quinn, and Rosa"
          >
            <g opacity={isAside ? 0.4 : 1}>
              <Stamp vector={moment.vector} cell={cell} />
            </g>
          </Explained>
        </>
      )}
      {hasCaptions && <Caption index={index} {...props} />}
      {topic === "lamport" && (
        <At
          y={
            (sendsDown || moment.node === facts.people[0] ? -1 : 1) *
            (0.58 * cell + (isLarge ? 20 : 15))
          }
        >
          <Explained as="Lamport timestamp: what a single counter would give this event">
            <circle
              r={isLarge ? 13 : 10}
              style={{ fill: isAside ? tint("gray") : shade("gray") }}
            />
            <Text
              text={String(countersOf(facts)[index])}
              size={isLarge ? 18 : 13}
              fill={isAside ? shade("gray") : SURFACE}
            />
          </Explained>
        </At>
      )}
      {topic === "answers" && (
        <rect
          x={0.5 * cell}
          y={-0.58 * cell - 2}
          width={cell + 3}
          height={1.16 * cell + 4}
          rx={5}
          strokeWidth={0.17 * cell}
          style={{ fill: "none", stroke: "var(--star)" }}
        />
      )}
      {topic === "answers" && (
        <Explained
          as={
            index > 0 &&
            (relation === "→"
              ? "Happened before: a path leads from one event to the other"
              : "Concurrent: no path leads either way")
          }
        >
          <Chip
            y={(sendsDown ? -1 : 1) * (cell + 10)}
            text={
              index === 0
                ? "a"
                : isLarge
                  ? `${letterOf(index)}: ${relation === "→" ? "after a" : "concurrent"}`
                  : `a ${relation} ${letterOf(index)}`
            }
            hue={relation === "→" ? "good" : "gray"}
            size={isLarge ? 16 : 13}
          />
        </Explained>
      )}
    </g>
  );
}

function Picture(props: Props) {
  const { facts, width, height } = props;
  const { hasBench, bottom, isLarge, track } = placesOf(props);
  const focus = { past: focusOf(facts), excuse: excuseOf(facts).heard }[facts.topic as string];
  return (
    <>
      <rect width={width} height={height} style={{ fill: SCENERY.paper }} />
      {facts.people.map((id, i) => (
        <rect
          key={id}
          y={i * track + 1}
          width={width}
          height={track - 2}
          style={{ fill: tint(hueFor(id), 0.09) }}
        />
      ))}
      {focus && <Past focus={focus} {...props} />}
      {facts.topic === "answers" && <Future {...props} />}
      {facts.people.map((id) => (
        <Track key={id} id={id} {...props} />
      ))}
      {facts.flights.map((flight) => (
        <Message key={flight.id} flight={flight} {...props} />
      ))}
      {facts.moments.map((_, i) => (
        <Event key={i} index={i} {...props} />
      ))}
      {hasBench && (
        <>
          <rect y={bottom} width={width} height={height - bottom} style={{ fill: SCENERY.paper }} />
          <rect
            y={bottom}
            width={isLarge ? width - 66 : width}
            height={4}
            style={{ fill: SCENERY.wood }}
          />
          <At x={width / 2} y={height - (isLarge ? 65 : 53)}>
            <Workbench {...props} cell={isLarge ? 29 : 20} room={isLarge ? 72 : 48} />
          </At>
        </>
      )}
      {isLarge && (
        <Text
          x={width - 12}
          y={hasBench ? bottom + 2 : height - 11}
          anchor="end"
          text="time →"
          size={13}
          hue="gray"
        />
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe({ facts: { moments, topic } }) {
    const events = moments.map(({ node, send, vector }, i) => {
      const source = send === null ? "" : `, which receives from ${letterOf(send)}`;
      const stamp = topic === "quiz" ? "" : `, with ${formatVector(vector)}`;
      return `${node} has event ${letterOf(i)}${source}${stamp}.`;
    });
    return events.join(" ") || "Nothing has happened yet.";
  },
  Picture,
} satisfies Drawing<History>;
