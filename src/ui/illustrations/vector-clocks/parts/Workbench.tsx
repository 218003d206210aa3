/** The table under the timelines, on which vectors are merged, compared, and counted as towers of blocks. */
import type { History, Moment } from "../../../../protocols/vector-clocks/history.ts";
import { Arrow, At, Text, useEnvironment, type PictureProps } from "../../kit/index.ts";
import { blockFor, signOf, Towers } from "./Vectors.tsx";

/** The origin is the middle of the table's top. `room` is the height that a tower can have. */
type Props = PictureProps<History> & { readonly cell: number; readonly room: number };

/** Returns the event whose causal history is shaded: the latest receive. */
export const focusOf = ({ moments }: History): Moment | undefined =>
  moments.findLast(({ send }) => send !== null);

/** Returns the two events to compare: the latest that aren't receives. */
export const pairOf = ({ moments }: History): Moment[] =>
  moments.filter(({ send }) => send === null).slice(-2);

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

function Merge(props: Props) {
  const { isForChild } = useEnvironment();
  const { width, cell, room } = props;
  const merge = mergeOf(props);
  if (!merge) return <Text text="No messages yet" hue="gray" />;
  const { node, own, stamp, after } = merge;
  const sizes = { cell, block: blockFor(room, own, stamp, after), hasHeads: width > 500 };
  const isMerged = !after || Object.keys(after).every((id) => after[id]! >= stamp[id]!);
  const rule = isForChild ? "keep the taller,\nadd your own" : "max, then\nown + 1";
  return (
    <>
      <At x={-0.36 * width}>
        <Towers
          vector={own}
          other={after ? stamp : undefined}
          label={`${node} before`}
          {...sizes}
        />
      </At>
      <Text x={-0.23 * width} y={-8} text="and" />
      <At x={-0.1 * width}>
        <Towers vector={stamp} other={after ? own : undefined} label="Message" {...sizes} />
      </At>
      <Arrow from={[0.03 * width, 6]} to={[0.22 * width, 6]} hue="ink" />
      <Text
        x={0.125 * width}
        y={-20}
        text={isMerged ? rule : "no max!"}
        hue={isMerged ? undefined : "bad"}
        size={width > 500 ? 16 : 13}
      />
      <At x={0.35 * width}>
        <Towers vector={after} added={node} label={`${node} after`} {...sizes} />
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

function Compare({ facts, width, cell, room }: Props) {
  const [a, b] = pairOf(facts);
  if (!a || !b) return null;
  const sizes = { cell, block: blockFor(room, a.vector, b.vector), hasHeads: width > 500 };
  const sign = signOf(a.vector, b.vector);
  return (
    <>
      <At x={-0.28 * width}>
        <Towers vector={a.vector} other={b.vector} label={`${a.node}’s event`} {...sizes} />
      </At>
      <Text y={-16} text={sign} size={1.6 * cell} />
      <Text y={cell} text={RELATIONS[sign]} size={width > 500 ? 20 : 14} />
      <At x={0.28 * width}>
        <Towers vector={b.vector} other={a.vector} label={`${b.node}’s event`} {...sizes} />
      </At>
    </>
  );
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
      <Text
        x={0.14 * width}
        text={`${counts.join(" + ")} = ${counts.reduce((a, b) => a + b)} events\nin the shaded area`}
        size={width > 500 ? 24 : 16}
      />
    </>
  );
}

export function Workbench(props: Props) {
  const { topic } = props.facts;
  if (topic === "merge") return <Merge {...props} />;
  return topic === "compare" ? <Compare {...props} /> : <Count {...props} />;
}
