/** A client, who asks for recipes and has opinions about the kitchen. */
import type { Kitchen } from "../../../../protocols/consistent-hashing/kitchen.ts";
import {
  At,
  Bubble,
  Person,
  Speech,
  Text,
  useEnvironment,
  type Hue,
  type Mood,
  type Point,
} from "../../kit/index.ts";
import { isOverloaded } from "./Props.tsx";

interface Remark {
  readonly text: string;
  readonly mood: Mood;
  readonly hue?: Hue;
}

const IMPATIENCE: Remark = { text: "Finally! What\ntook so long?", mood: "sad", hue: "warning" };

/** Returns what Alice thinks of the kitchen while she has no request of her own. */
export function opinionOf(facts: Kitchen, isChallenge = false): Remark | null {
  const pizza = facts.keys.find(({ emblem }) => emblem === "pizza");
  if (facts.lost.length > 0) return { text: "Those were\nGrandma’s!", mood: "sad", hue: "bad" };
  // Only the ring's picture has shelves.
  if (!facts.division && facts.servers.some((one) => isOverloaded(one, facts, isChallenge)))
    return { text: "Did that shelf\njust crack?", mood: "worried", hue: "warning" };
  if (facts.movedTwice.length > 0)
    return { text: "Moved again?!", mood: "worried", hue: "warning" };
  // In the final challenge, few moves can still leave the load too uneven.
  if (facts.hasTally && !isChallenge && facts.servers.every(({ isMember }) => isMember))
    return { text: "Smooth moves!", mood: "happy", hue: "good" };
  const isSettled = facts.keys.some(({ moved }) => moved) && facts.keys.every(({ open }) => !open);
  if (isSettled && !facts.division) {
    if (isChallenge) return { text: "Every recipe\nmade it!", mood: "happy", hue: "good" };
    // Two exercises end with only two servers left.
    if (facts.servers.filter(({ isMember }) => isMember).length === 2)
      return { text: "It all fits.\nLet’s eat!", mood: "happy", hue: "good" };
  }
  if (!pizza?.moved) return null;
  if (!facts.division && !isChallenge && facts.headline.severity !== "bad")
    return pizza.open ? null : { text: "That was quick!", mood: "happy", hue: "good" };
  return { text: "It’s always\nthe pizza.", mood: facts.division ? "sad" : "neutral" };
}

/** Puts a failed lookup, or the story's one write, in a cook's own words. */
function reportOf(caption: string, isForChild: boolean): Remark | null {
  const missing = /(\w+) no answer$/.exec(caption)?.[1];
  if (missing) {
    const text = isForChild ? `Where’s my\n${missing} book?` : `No ${missing}?\nCereal it is.`;
    return { text, mood: "sad", hue: "bad" };
  }
  if (caption.endsWith("no such key"))
    return { text: "No such key?\nBut it exists!", mood: "sad", hue: "bad" };
  if (!caption.includes("cake")) return null;
  return caption.endsWith("done")
    ? { text: "Carrot cake\nis saved!", mood: "happy", hue: "good" }
    : { text: "Saving my\ncarrot cake…", mood: "neutral" };
}

interface CookProps {
  readonly id: string;
  readonly at: Point;
  readonly size: number;
  readonly facts: Kitchen;
  readonly isNameBeside?: boolean;
  /** Whether to leave out the bubble, which would be left over from before the learner's decision. */
  readonly isQuiet?: boolean;
}

export function Cook({
  id,
  at: [x, y],
  size,
  facts,
  isNameBeside = false,
  isQuiet = false,
}: CookProps) {
  const { nodeOf, isForChild, isChallenge } = useEnvironment();
  const isCooking = facts.cooks.includes(id) && !isQuiet;
  const remark = isCooking
    ? isChallenge && facts.wasSlow
      ? IMPATIENCE
      : reportOf(nodeOf(id)?.view.caption ?? "", isForChild)
    : opinionOf(facts, isChallenge);
  const speaks = isCooking || (id === "c1" && !isQuiet);
  const bubble = {
    side: "right",
    x: size / 2 + (isNameBeside ? 42 : 0),
    // On a phone, the bubble must clear the names at the bottom of the table.
    y: size < 40 ? 5 : 0,
    size: 13,
    max: 105,
  } as const;
  return (
    <At x={x} y={y}>
      <Person id={id} size={size} mood={remark?.mood ?? (isCooking ? undefined : "neutral")} />
      <Text
        {...(isNameBeside ? { x: size / 2 + 20, y: 8 } : { y: size / 2 + 10 })}
        text={id}
        size={13}
      />
      {speaks && remark && <Bubble {...bubble} text={remark.text} hue={remark.hue} />}
      {isCooking && !remark && <Speech {...bubble} id={id} />}
    </At>
  );
}
