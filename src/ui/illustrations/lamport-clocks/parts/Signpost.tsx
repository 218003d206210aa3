/** The strip under the trails, which spells out what the picture is about. */
import { At, Chip, Envelope, Mark, shade, SURFACE, Text, useEnvironment } from "../../kit/index.ts";
import { Face } from "./Friend.tsx";
import { hueFor } from "./people.ts";
import { relativesOf } from "./relatives.ts";
import { isTooLow } from "./remarks.ts";
import { Counter, formatReading } from "./Timepieces.tsx";
import { layOutTrails, type TrailProps } from "./trail-layout.ts";

/** Returns the letter of the event with this index. */
export const letterOf = (i: number): string => String.fromCodePoint(97 + i);

/** Returns what a message says in the story about a question and its answer. */
export const wordsOf = (send: number): string => (send === 0 ? "Add $50?" : "Yes!");

/** Sorts a question and its answer by their senders' wall clocks or counters, and marks whether that order is right. */
function SortedChat(props: TrailProps) {
  const { isForChild } = useEnvironment();
  const { posts, stones, people, labels } = props.facts;
  const { isLarge } = layOutTrails(props);
  const isByClock = labels === "clocks";
  const sorted = posts
    .slice(0, 2)
    .map(({ send }) => {
      const { node, time, stamp } = stones[send]!;
      const reading = time + people.find(({ id }) => id === node)!.offset;
      return { send, node, key: isByClock ? reading : stamp };
    })
    .toSorted((a, b) => a.key - b.key);
  const isBackward = sorted.length > 1 && sorted[0]!.send > sorted[1]!.send;
  const verdict = sorted.length < 2 ? undefined : isBackward ? "bad" : "good";
  return (
    <>
      <Text
        x={-0.39 * props.width}
        text={`Sorted by\n${isByClock ? "time" : "counter"}:`}
        size={isLarge ? 16 : 13}
      />
      {sorted.map(({ send, node, key }, i) => (
        <Chip
          key={send}
          x={(verdict ? 0.35 * i - 0.14 : 0) * props.width}
          text={`${isByClock ? formatReading(key, isForChild) : key}: ${wordsOf(send)}`}
          hue={verdict ?? hueFor(node)}
          look={verdict ? "solid" : "soft"}
          size={isLarge ? 22 : 13}
        />
      ))}
      {verdict && (
        <Mark
          kind={isBackward ? "cross" : "check"}
          x={0.44 * props.width}
          size={isLarge ? 40 : 24}
        />
      )}
    </>
  );
}

/** Returns the path, or else how `who` (or anyone) got their latest timestamp, unless an earlier one was too low. */
function sentenceOf(
  { facts, deciding }: TrailProps,
  who: string | null,
  isForChild: boolean,
): string {
  const { stones, path, labels, tracesPath } = facts;
  if (tracesPath && path.length > 0)
    return path
      .map((i) => (labels === "stamps" ? `${stones[i]!.node}’s ${stones[i]!.stamp}` : letterOf(i)))
      .join(" → ");
  const events = stones.filter(({ node }) => who === null || node === who);
  const last = events.find((stone) => isTooLow(stone, facts)) ?? events.at(-1);
  if (labels === "letters" || !last) return "Time runs from left to right →";
  const { node, stamp, previous, send } = last;
  if (deciding !== null) return `Your counter is ${stamp}.`;
  const own = previous === null ? 0 : stones[previous]!.stamp;
  if (send === null)
    return isForChild ? `${node} counts up to ${stamp}!` : `${node} counts: ${own} + 1 = ${stamp}`;
  const theirs = stones[send]!.stamp;
  if (stamp <= theirs) return `${node} ignores the ${theirs}: ${own} + 1 = ${stamp}`;
  return isForChild
    ? `${node} keeps counting: ${stamp - 1}, then ${stamp}!`
    : `${node}: the larger of ${own} and ${theirs}, plus 1, is ${stamp}`;
}

/** Sorts the other events by how they relate to the picked one. */
function Relatives({ facts, width, picked }: TrailProps & { readonly picked: number }) {
  const { before, after, concurrent } = relativesOf(facts.stones, picked);
  const name = letterOf(picked);
  const groups = [
    [`Before ${name}`, before],
    [width > 500 ? `Concurrent with ${name}` : "Concurrent", concurrent],
    [`After ${name}`, after],
  ] as const;
  return groups.map(([title, events], i) => (
    <Text
      key={i}
      x={0.32 * width * (i - 1)}
      text={`${title}:\n${events.map(letterOf).join(", ") || "(none)"}`}
      size={width > 500 ? 19 : 14}
    />
  ));
}

/** Works out the latest event's timestamp from its owner's counter and the message that was sent at `send`. */
function ReceiveRule({ facts: { stones }, send }: TrailProps & { readonly send: number }) {
  const { node, previous, stamp } = stones.at(-1)!;
  const [sent, hue] = [stones[send]!, hueFor(node)];
  return (
    <>
      <Face id={node} x={-270} y={3} size={40} mood="happy" />
      <Text x={-160} text="The larger of" size={23} />
      <At x={-52} y={4} scale={0.9}>
        <Counter text={String(previous === null ? 0 : stones[previous]!.stamp)} hue={hue} />
      </At>
      <Text text="and" size={23} />
      <Envelope x={54} hue={hueFor(sent.node)} size={44} />
      <Chip x={84} text={String(sent.stamp)} hue={hueFor(sent.node)} look="solid" size={21} />
      <Text x={104} anchor="start" text=", plus 1, is" size={23} />
      <circle cx={254} r={23} style={{ fill: shade(hue) }} />
      <Text x={254} text={String(stamp)} size={26} fill={SURFACE} />
    </>
  );
}

export function Signpost({ picked, ...props }: TrailProps & { readonly picked: number | null }) {
  const { you, isForChild } = useEnvironment();
  if (props.facts.isChat) return <SortedChat {...props} />;
  if (picked !== null) return <Relatives {...props} picked={picked} />;
  const { labels, tracesPath, stones } = props.facts;
  const send = stones.at(-1)?.send ?? null;
  const teachesRule = labels === "stamps" && !tracesPath && you === null && !isForChild;
  if (teachesRule && send !== null && props.width > 500)
    return <ReceiveRule {...props} send={send} />;
  return (
    <Text
      max={props.width - 24}
      text={sentenceOf(props, you, isForChild)}
      size={props.width > 500 ? 23 : 16}
    />
  );
}
