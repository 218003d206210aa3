/** A speech bubble that picks out the one fan in the crowd whom the moment is about. */
import type { Crowd } from "../../../../protocols/epidemic/crowd.ts";
import { Bubble, useEnvironment, type PictureProps } from "../../kit/index.ts";
import { placesOf } from "./places.ts";

/** Returns who speaks and what they say, or null if no one stands out. */
function remarkIn({ fans, calls, focus, view }: Crowd, round: number, isForChild: boolean) {
  const recent = calls.filter((call) => call.round === round);
  const [knower, second] = fans.filter(({ news }) => news);
  const missed = fans.filter(({ news }) => !news);
  const isSkipped = (id: string) =>
    recent.length >= fans.length - 1 && recent.every(({ to }) => to !== id);
  if (knower?.news && !second) {
    const { id, news } = knower;
    if (view === "start")
      return { id, text: isForChild ? "Snow day!" : `The show moved\nto ${news.city}!` };
    if (isSkipped(id)) return { id, text: "No one asked me!" };
  }
  if (
    missed.length === 1 &&
    focus === null &&
    isSkipped(missed[0]!.id) &&
    recent.every(({ result }) => result === "wasted")
  )
    return { id: missed[0]!.id, text: "Hello?" };
  // A dying rumor reaches one more fan after a crash.
  const lucky = recent.find(({ result }) => result === "news");
  const isDying = 2 * fans.filter(({ state }) => state === "removed").length > fans.length;
  if (lucky && isDying && !isForChild && fans.some(({ state }) => state === "down"))
    return { id: lucky.to, text: `${lucky.city}? Phew!` };
  const quitter = fans.find(({ id, state }) => id === focus && state === "removed");
  return quitter ? { id: quitter.id, text: "I’ll stop." } : null;
}

/** Returns what a friend in the role-play says after being rescued or left behind. */
function reactionIn({ fans, calls, isOver, newest }: Crowd, round: number, you: string) {
  const stranded = isOver && fans.find(({ news }) => news?.written !== newest);
  if (stranded) return { id: stranded.id, text: "Where is everybody?" };
  const rescue = calls.find(
    (call) =>
      call.round === round &&
      call.from === you &&
      (call.result === "news" || call.result === "repair"),
  );
  return rescue ? { id: rescue.to, text: `${rescue.city}? Phew!` } : null;
}

export function Remark({ round, ...props }: PictureProps<Crowd> & { readonly round: number }) {
  const { isForChild, you } = useEnvironment();
  const { isFew, edge, cx, cy, iy } = placesOf(props);
  const size = props.width > 500 ? 19 : 13;
  const reaction = you !== null && props.deciding === null && reactionIn(props.facts, round, you);
  if (reaction) {
    const [left, top] = edge(reaction.id);
    return (
      <Bubble
        x={left + 22}
        y={top + 0.5 * size}
        shift={1.2 * size}
        text={reaction.text}
        size={size}
        max={4.6 * size}
      />
    );
  }
  const remark = remarkIn(props.facts, round, isForChild);
  if (
    !remark ||
    isFew ||
    props.messages.some(
      ({ fate, from, label }) => fate === "flying" && from === remark.id && label !== "new to me",
    )
  )
    return null;
  const [x, y] = edge(remark.id);
  const isBeside = Math.abs(y - cy) < 0.7 * iy;
  const side = isBeside ? (x < cx ? "right" : "left") : y < cy ? "below" : "above";
  // A fan in focus has arrows too, so the bubble moves aside.
  const shift = remark.id === props.facts.focus && !isBeside ? 1.2 * size : 0;
  return <Bubble x={x + shift} y={y} side={side} shift={shift} text={remark.text} size={size} />;
}
