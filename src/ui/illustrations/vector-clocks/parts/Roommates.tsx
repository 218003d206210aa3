/** A roommate, and their copies of the list. */
import type { Roommate } from "../../../../protocols/vector-clocks/store.ts";
import {
  At,
  Chip,
  Clickable,
  Explained,
  Head,
  Mark,
  Person,
  Text,
  useEnvironment,
} from "../../kit/index.ts";
import { List } from "./Groceries.tsx";
import { placesOf, type Props } from "./store-layout.ts";
import { hueFor, signOf, Stamp } from "./Vectors.tsx";

const itemsOf = ({ versions }: Roommate) => versions.flatMap(({ items }) => items);

/** Returns the items that the shopper threw away, or else the ones that no list in flight will bring her. */
export function lacksOf({ facts: { roommates, mail }, deciding }: Props): readonly string[] {
  const shopper = roommates[0]!;
  if (shopper.lost.length > 0) return shopper.lost;
  if (deciding !== null || mail.length > 0 || shopper.versions.length === 0) return [];
  const wanted = new Set(roommates.flatMap(itemsOf));
  return [...wanted].filter((item) => !itemsOf(shopper).includes(item));
}

/** The role-play isn't over until the shopper has this many items. */
const FULL_CART = 4;

/** Returns whether the shopper ended up with everyone's items. Outside the role-play, they must be on a single list. */
export function hasEverything(props: Props, isRolePlay: boolean): boolean {
  const { roommates, mail } = props.facts;
  const shopper = roommates[0]!;
  if (isRolePlay) return new Set(itemsOf(shopper)).size === FULL_CART;
  const isSettled = props.deciding === null && mail.length === 0 && shopper.versions.length === 1;
  return isSettled && itemsOf(shopper).length > 1 && lacksOf(props).length === 0;
}

/** Returns whether someone is keeping a list that another of their lists builds on. */
export const hasOldList = ({ versions }: Roommate): boolean =>
  versions.some((a) => versions.some((b) => signOf(a.vector, b.vector) === "<"));

/** Returns whether the learner can make this person send a list. */
export function useIsExercise({ id }: Roommate): boolean {
  return Boolean(useEnvironment().actionOn({ type: "node", id }));
}

/** Draws a person with their name. Their clock appears only if it stamps a merge. */
export function Someone({ who, ...props }: Props & { readonly who: Roommate }) {
  const { you, isForChild, isChallenge } = useEnvironment();
  const isExercise = useIsExercise(who);
  const { size, ceiling, isLarge, isStrip } = placesOf(props);
  const { id, isDown, clock, isReset, hasRestarted, lost, versions } = who;
  const isHidden = props.deciding !== null && props.deciding !== id;
  const { roommates } = props.facts;
  // A strip compares two rules, so keeping both lists is a win there. No one grins about a crash or a loss.
  const isHappy =
    (versions.length === 1 || (isStrip && versions.length > 1)) &&
    !hasRestarted &&
    lacksOf(props).length === 0;
  // In the toy, the exercise, and the final challenge, the goal is to avoid a conflict.
  const isGoalMissed =
    isChallenge || props.facts.race
      ? roommates[0]!.versions.length > 1
      : isExercise && roommates.some((one) => one.versions.length > 1);
  const isUpset =
    lost.length > 0 ||
    lacksOf(props).some((item) => id === roommates[0]!.id || itemsOf(who).includes(item));
  const isToBlame = hasRestarted && roommates[0]!.lost.length > 0;
  const isFalseConflict =
    versions.length > 1 &&
    versions.every(({ items }) => items.length === new Set(itemsOf(who)).size);
  const content =
    isReset || isToBlame || isFalseConflict || hasOldList(who) || isGoalMissed
      ? "worried"
      : isHappy
        ? "happy"
        : "neutral";
  const mood = isDown ? "asleep" : isUpset ? "sad" : isHidden ? "neutral" : content;
  const isMerging =
    !props.facts.race &&
    id === roommates[0]!.id &&
    ((you === id && versions.length > 1) || versions.some(({ vector }) => vector[id]! > 0));
  const name = isDown ? (isForChild ? "asleep" : "crashed") : you === id ? "You" : id;
  return (
    <>
      <Clickable
        subject={{ type: "node", id }}
        x={-size / 2}
        y={-size / 2}
        width={size}
        height={size}
        // A menu opens below a home, so that the list there stays in view.
        menuAt={id === roommates[0]!.id ? undefined : [0, ceiling - size / 2]}
      >
        <Person id={id} size={size} shirt={isDown ? "gray" : hueFor(id)} mood={mood} />
      </Clickable>
      <Chip
        y={size / 2 + 4}
        text={name}
        hue={isDown ? "gray" : hueFor(id)}
        look="solid"
        size={13}
      />
      {props.facts.hasVersions && clock && isMerging && (
        <At x={isLarge ? 20 : 0} y={size / 2 + 30}>
          <Explained as="Clock: this person’s own vector, which ticks at each of their events">
            {isLarge && <Text x={-30} anchor="end" text={isForChild ? "now" : "clock"} size={13} />}
            <Stamp vector={clock} cell={17} />
          </Explained>
        </At>
      )}
    </>
  );
}

/** Draws a person's lists. Two that conflict are side by side if there's room, and otherwise stacked. */
export function Lists({
  who,
  hasRoom,
  ...props
}: Props & { readonly who: Roommate; readonly hasRoom: boolean }) {
  const { isLarge, isStrip } = placesOf(props);
  const { isChallenge } = useEnvironment();
  const { latest, texts } = props.facts;
  // The list that just arrived goes last, as it does in the comparison.
  const rankOf = ({ vector }: Roommate["versions"][number]) =>
    latest && signOf(vector, latest.arriving.vector) === "=" ? 1 : 0;
  const versions = who.versions.slice(-2).toSorted((a, b) => rankOf(a) - rankOf(b));
  if (props.deciding !== null && props.deciding !== who.id)
    return <Mark kind="unknown" size={30} />;
  if (versions.length === 0 && !isChallenge)
    return <List version={{ items: [], vector: {} }} hasStamp={false} isLarge={isLarge} />;
  return versions.map((version, i) => {
    const shift = 2 * i + 1 - versions.length;
    const writer = texts.find(({ vector }) => signOf(vector, version.vector) === "=")?.from;
    return (
      <At key={i} x={hasRoom ? 59 * shift : 0} y={hasRoom ? 0 : 28 * shift}>
        <List
          version={version}
          hasStamp={props.facts.hasVersions}
          isLarge={isLarge && (hasRoom || versions.length === 1)}
        />
        {/* A strip has no homes, so each list shows its writer. */}
        {isStrip && writer && (
          <Head
            id={writer}
            mood="happy"
            x={isLarge ? -40 : -31}
            y={isLarge ? -54 : -19}
            size={isLarge ? 30 : 17}
          />
        )}
      </At>
    );
  });
}
