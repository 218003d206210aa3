/** The table under the timelines, on which vectors are merged, compared, and counted as towers of blocks. */
import type { History, Moment } from "../../../../protocols/vector-clocks/history.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  Panel,
  Person,
  Text,
  useEnvironment,
  type PictureProps,
} from "../../kit/index.ts";
import { excuseOf } from "./excuse.ts";
import { SentLists } from "./SentLists.tsx";
import { blockFor, hasNews, hueFor, signOf, Stamp, Towers } from "./Vectors.tsx";

/** The origin is the middle of the table's top. `room` is the height that a tower can have. */
type Props = PictureProps<History> & { readonly cell: number; readonly room: number };

/** Returns the event whose causal history is shaded: the latest receive. */
export const focusOf = ({ moments }: History): Moment | undefined =>
  moments.findLast(({ send }) => send !== null);

/** Returns the two events to compare: the latest that aren't receives. */
export const pairOf = ({ moments }: History): Moment[] =>
  moments.filter(({ send }) => send === null).slice(-2);

/** Returns the timestamp that a Lamport clock would give to each event. */
export function countersOf({ moments }: History): number[] {
  const counters: number[] = [];
  const latest = new Map<string, number>();
  for (const { node, send } of moments) {
    const counter = Math.max(latest.get(node) ?? 0, send === null ? 0 : counters[send]!) + 1;
    counters.push(counter);
    latest.set(node, counter);
  }
  return counters;
}

/** Returns the first and the latest event that isn't a receive, and between them the one to compare both with. */
export function trioOf({ moments }: History): Moment[] {
  const own = moments.filter(({ send }) => send === null);
  return own.length < 3 ? [] : [own[0]!, ...own.slice(-2)];
}

/** Returns the receive to work out: the one that is about to happen, or else the latest one. */
function mergeOf({ facts, deciding }: Props) {
  const { moments, flights, people } = facts;
  const open = flights
    .filter((one) => !moments.some(({ send }) => send === one.send))
    .toSorted((a, b) => a.arrives - b.arrives);
  const next =
    open.find(({ to }) => to === deciding) ?? open.find(({ send }) => send === moments.length - 1);
  const done = next ? undefined : focusOf(facts);
  const [node, send] = next ? [next.to, next.send] : [done?.node, done?.send];
  if (node === undefined || send === undefined || send === null) return null;
  const before = moments
    .slice(0, done && moments.indexOf(done))
    .findLast((one) => one.node === node);
  const own = before?.vector ?? Object.fromEntries(people.map((id) => [id, 0]));
  return { node, own, stamp: moments[send]!.vector, after: done?.vector ?? null };
}

/** Shows everyone's clock as it is now. The one that changed last stands out. */
function Clocks({ facts: { people, moments }, width, cell, room }: Props) {
  const zero = Object.fromEntries(people.map((id) => [id, 0]));
  const clocks = people.map((id) => moments.findLast(({ node }) => node === id)?.vector ?? zero);
  const [isWide, latest] = [width > 500, moments.at(-1)?.node];
  return people.map((id, i) => (
    <At key={id} x={(i - 1) * 0.328 * width}>
      <Panel
        x={-0.158 * width}
        y={-room - 14}
        width={0.316 * width}
        height={room + 1.16 * cell + 41}
        hue={id === latest ? hueFor(id) : "gray"}
      />
      {isWide && (
        <At x={-62} scale={id === latest ? 1 : 0.7}>
          <Person id={id} size={92} shirt={hueFor(id)} mood={id === latest ? "happy" : "neutral"} />
        </At>
      )}
      <At x={isWide ? 42 : 0} y={isWide ? -5 : 0} scale={isWide ? 1.12 : 1}>
        <Towers
          vector={clocks[i]!}
          label={`${id}’s clock`}
          cell={cell}
          block={blockFor(room - (isWide ? 24 : 12), ...clocks)}
          hasHeads={isWide}
        />
      </At>
    </At>
  ));
}

function Merge(props: Props) {
  const { isForChild } = useEnvironment();
  const { width, cell, room } = props;
  const merge = mergeOf(props);
  // A finished receive would distract a learner who is deciding on a send.
  if (!merge || (merge.after && props.deciding !== null)) return <Clocks {...props} />;
  const { node, own, stamp, after } = merge;
  const sizes = { cell, block: blockFor(room, own, stamp, after), hasHeads: width > 500 };
  const isMerged = !after || Object.keys(after).every((id) => after[id]! >= stamp[id]!);
  const isCounted = !after || after[node]! > own[node]!;
  const taken = after && { ...after, [node]: after[node]! - Number(isCounted) };
  const [max, larger] = isForChild
    ? ["pick", "Taller ones"]
    : ["max", width > 500 ? "Larger of each" : "Larger"];
  const size = width > 500 ? 16 : 13;
  const xOf = (column: number) => (column - 1.5) * 0.255 * width;
  return (
    <>
      <At x={xOf(0)}>
        <Towers
          vector={own}
          other={after ? stamp : undefined}
          label={`${node} before`}
          {...sizes}
        />
      </At>
      <Text x={xOf(0.5)} y={-8} text="and" size={size} />
      <At x={xOf(1)}>
        <Towers vector={stamp} other={after ? own : undefined} label="Message" {...sizes} />
      </At>
      {[1, 2].map((column) => (
        <Arrow
          key={column}
          from={[xOf(column), 14]}
          to={[xOf(column + 1), 14]}
          gap={1.8 * cell}
          hue="ink"
        />
      ))}
      <Text
        x={xOf(1.5)}
        y={-8}
        text={max}
        size={size}
        isStruck={!isMerged}
        hue={isMerged ? undefined : "bad"}
      />
      <At x={xOf(2)}>
        <Towers vector={taken} label={isMerged ? larger : "Skipped!"} {...sizes} />
      </At>
      <Text
        x={xOf(2.5)}
        y={-8}
        text={width > 500 ? "own + 1" : "+1"}
        size={size}
        isStruck={!isCounted}
        hue={isCounted ? undefined : "bad"}
      />
      <At x={xOf(3)}>
        <Towers
          vector={after}
          added={isCounted ? node : undefined}
          label={`${node} after`}
          {...sizes}
        />
      </At>
    </>
  );
}

const RELATIONS = {
  "<": "happened before",
  ">": "happened after",
  "=": "same vector",
  "∥": "concurrent",
};

const inequalityOf = (a: number, b: number) => `${a} ${a < b ? "<" : a > b ? ">" : "="} ${b}`;

/** Draws an event's owner, who says whether they knew about the other event at the time. */
function Witness({
  x,
  own,
  other,
}: {
  readonly x: number;
  readonly own: Moment;
  readonly other: Moment;
}) {
  const isNews = hasNews(other.vector, own.vector);
  return (
    <At x={x} y={22}>
      <Person
        id={own.node}
        size={76}
        shirt={hueFor(own.node)}
        mood={isNews ? "neutral" : "happy"}
      />
      <Bubble y={-42} text={isNews ? "News\nto me!" : "I knew\nthat!"} size={17} />
    </At>
  );
}

/** Compares two events, one entry at a time. */
function Compare({ facts, width, cell, room, deciding }: Props) {
  const [a, b] = pairOf(facts);
  if (!a || !b) return null;
  const sizes = { cell, block: blockFor(room, a.vector, b.vector), hasHeads: width > 500 };
  const sign = deciding === null ? signOf(a.vector, b.vector) : null;
  return (
    <>
      <At x={-0.28 * width}>
        <Towers
          vector={a.vector}
          other={sign ? b.vector : undefined}
          label={`${a.node}’s event`}
          {...sizes}
        />
      </At>
      {sign && width > 500 && (
        <>
          <Witness x={-0.425 * width} own={a} other={b} />
          <Witness x={0.425 * width} own={b} other={a} />
        </>
      )}
      {sign ? (
        <>
          {facts.people.map((id, i) => (
            <At key={id} y={(0.9 * i - 2.5) * cell}>
              <Text
                x={0.5 * cell}
                anchor="end"
                text={width > 500 ? `${id}’s entry:` : `${id}:`}
                hue={hueFor(id)}
                size={width > 500 ? 16 : 13}
              />
              <Text
                x={0.8 * cell}
                anchor="start"
                text={inequalityOf(a.vector[id]!, b.vector[id]!)}
                hue={hueFor(id)}
                size={0.7 * cell}
                weight={800}
              />
            </At>
          ))}
          <Chip
            y={0.8 * cell}
            text={RELATIONS[sign]}
            hue={sign === "∥" ? "warning" : "good"}
            look="solid"
            size={width > 500 ? 20 : 13}
          />
        </>
      ) : (
        <Text y={-16} text="?" size={1.6 * cell} />
      )}
      <At x={0.28 * width}>
        <Towers
          vector={b.vector}
          other={sign ? a.vector : undefined}
          label={`${b.node}’s event`}
          {...sizes}
        />
      </At>
    </>
  );
}

/** Compares two pairs of events, first by their Lamport timestamps and then by their vectors. */
function Rivals({ facts, width }: Props) {
  const [first, middle, last] = trioOf(facts);
  if (!first || !middle || !last) return null;
  const counters = countersOf(facts);
  const counterOf = (moment: Moment) => counters[facts.moments.indexOf(moment)]!;
  const [cell, line, size] = width > 500 ? [26, 35, 17] : [17, 26, 13];
  return [first, last].map((one, i) => {
    const sign = signOf(one.vector, middle.vector);
    return (
      <At key={i} x={(i - 0.5) * 0.5 * width} y={-0.56 * line}>
        <Text y={-1.5 * line} text={`${one.node} and ${middle.node}`} size={size} />
        <Chip
          y={-0.6 * line}
          text={`Lamport: ${inequalityOf(counterOf(one), counterOf(middle))}`}
          look="solid"
          size={size}
        />
        <At x={-2.3 * cell} y={0.5 * line}>
          <Stamp vector={one.vector} cell={cell} />
        </At>
        <Text y={0.5 * line} text={sign} size={cell} />
        <At x={2.3 * cell} y={0.5 * line}>
          <Stamp vector={middle.vector} cell={cell} />
        </At>
        <Text
          y={1.5 * line}
          text={RELATIONS[sign]}
          size={size}
          hue={sign === "∥" ? "warning" : "good"}
        />
      </At>
    );
  });
}

function Count({ facts, width, cell, room }: Props) {
  const focus = focusOf(facts);
  if (!focus) return null;
  const { node, vector } = focus;
  const counts = Object.values(vector);
  return (
    <>
      <At x={-0.28 * width}>
        <Towers
          vector={vector}
          label={`${node}’s receive`}
          cell={cell}
          block={blockFor(room, vector)}
          hasHeads={width > 500}
        />
      </At>
      <Person id={node} x={-0.05 * width} size={3.2 * cell} shirt={hueFor(node)} mood="happy" />
      <Bubble
        x={0.02 * width}
        y={-14}
        side="right"
        text={`I know about\n${counts.join(" + ")} = ${counts.reduce((a, b) => a + b)} events.`}
        size={width > 500 ? 24 : 14}
      />
    </>
  );
}

/** Rosa's mood, and what she says, for each way that Paula's excuse can turn out. */
const REACTIONS = {
  waiting: ["neutral", "Any news about\nthe fridge?"],
  early: ["worried", "But what’s in\nthe fridge?"],
  busted: ["sad", "Busted! Paula\ndid read it!"],
  safe: ["happy", "No milk? Paula must\nhave missed the text."],
} as const;

function Excuse({ facts, width, cell, room }: Props) {
  const { heard, outcome } = excuseOf(facts);
  const id = facts.people.at(-1)!;
  const vector = heard?.vector ?? Object.fromEntries(facts.people.map((one) => [one, 0]));
  const [mood, text] = REACTIONS[outcome];
  return (
    <>
      <At x={-0.28 * width}>
        <Towers
          vector={vector}
          label={`${id} knows`}
          cell={cell}
          block={blockFor(room, vector)}
          hasHeads={width > 500}
        />
      </At>
      <Person id={id} x={-0.05 * width} size={3.2 * cell} shirt={hueFor(id)} mood={mood} />
      <Bubble
        x={0.02 * width}
        y={-14}
        side="right"
        text={text}
        hue={outcome === "busted" ? "bad" : outcome === "safe" ? "good" : "gray"}
        size={width > 500 ? 24 : 14}
      />
    </>
  );
}

export function Workbench(props: Props) {
  const { topic } = props.facts;
  if (topic === "clocks") return <Clocks {...props} />;
  if (topic === "merge") return <Merge {...props} />;
  if (topic === "versions") return <SentLists {...props} />;
  if (topic === "excuse") return <Excuse {...props} />;
  if (topic === "lamport") return <Rivals {...props} />;
  return topic === "compare" ? <Compare {...props} /> : <Count {...props} />;
}
