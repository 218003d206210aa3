/** The clients, and what they say about their prices. */
import {
  At,
  Bubble,
  Chip,
  Clickable,
  Link,
  Person,
  Speech,
  useEnvironment,
  type Point,
} from "../../kit/index.ts";
import { placesOf, type Props } from "./places.ts";
import { fixerIn, isFireSale, isGone, isYetToLose, typoReadBy } from "./reactions.ts";
import { useStoryTime } from "./use-story-time.ts";

interface ClientProps extends Props {
  readonly id: string;
  readonly at: Point;
  readonly size: number;
  /** Whether a shop threw away the price that this client wanted. */
  readonly isLost: boolean;
}

/** Draws a client. Only one who is alone takes clicks, because the other exercises are about the shops. */
export function Client({ id, at, size, isLost, ...props }: ClientProps) {
  const { facts, deciding } = props;
  const { nodeOf, isForChild } = useEnvironment();
  const isAlarmed = isFireSale(props) || (!isForChild && typoReadBy(id, props) !== null);
  // The canvas's mood would give away a loss that the client can't see yet.
  const isUnsure =
    Boolean(nodeOf(id)?.waitingSince) ||
    isYetToLose(id, facts) ||
    facts.shops.some(({ discarded }) => discarded?.lostBy === id);
  const mood = isLost ? "sad" : isAlarmed ? "worried" : isUnsure ? "neutral" : undefined;
  const person = <Person id={id} size={size} mood={deciding === null ? mood : "neutral"} />;
  return (
    <At x={at[0]} y={at[1]}>
      {facts.clients.length > 1 ? (
        person
      ) : (
        <Clickable
          subject={{ type: "node", id }}
          x={-size / 2}
          y={-size / 2}
          width={size}
          height={size}
        >
          {person}
        </Clickable>
      )}
      <Chip y={size / 2 + 3} text={id} size={13} />
    </At>
  );
}

/** Draws the clients on the sidewalk, with their links to the shops. */
export function Sidewalk(props: Props) {
  const { facts, width, deciding } = props;
  const { isSmall, xs, curb, ground } = placesOf(props);
  const size = isSmall ? 46 : 74;
  const y = curb - size / 2 - 16;
  const { nodeOf, isForChild } = useEnvironment();
  const roundTimes = useStoryTime();
  const isAlone = facts.clients.length === 1;
  return facts.clients.map((id, i) => {
    const x = width / 2 + (isAlone ? 0 : (2 * i - 1) * (isSmall ? 44 : 64));
    const doomed = nodeOf(id)?.waitingSince
      ? null
      : facts.shops.find(({ discarded }) => discarded?.lostBy === id)?.discarded;
    const isMisled = doomed ? isGone(doomed.value, id, props) : false;
    const typo = isForChild ? null : typoReadBy(id, props);
    const bubble = { x, y: y - size / 2 - 2, size: isSmall ? 13 : 14, max: 100 };
    const canSpeak = deciding === null && (!isSmall || isAlone);
    const complaint = isForChild
      ? isSmall
        ? "Oh no!"
        : "But Fox\nsaid okay!"
      : isSmall
        ? "It’s gone!"
        : isFireSale(props)
          ? "“Saved,” but my\nfix is gone!"
          : "But it said\n“Saved”!";
    const ending = isMisled
      ? ({ text: complaint, hue: "bad" } as const)
      : fixerIn(props) === id && !nodeOf(id)?.waitingSince
        ? ({ text: isForChild ? "Hooray!" : "Typo fixed!", hue: "good" } as const)
        : null;
    const isActive =
      (isAlone ||
        !facts.shops.some(({ discarded }) => discarded) ||
        facts.writes.at(-1)?.client === id ||
        Boolean(nodeOf(id)?.waitingSince)) &&
      props.messages.some(({ from, to }) => from === id || to === id);
    // The canvas would call this price dropped while a shop still shows it.
    const isPremature =
      isYetToLose(id, facts) &&
      !nodeOf(id)?.waitingSince &&
      props.messages.findLast(({ to }) => to === id)?.label === "saved";
    // A client's bubble already says what a reply said.
    const messages = props.messages
      .filter(({ to, from }) => deciding === null || [to, from].includes(deciding))
      .filter(({ fate }) => (!canSpeak && !ending) || fate !== "arrived")
      // A resent request would cover the copy that waits at a paused shop.
      .filter(
        (one, at, all) =>
          one.fate !== "flying" ||
          !all
            .slice(0, at)
            .some(
              ({ label, to, fate }) => label === one.label && to === one.to && fate === "flying",
            ),
      )
      .map((one) => ({ ...one, label: roundTimes(one.label) }));
    return (
      <g key={id}>
        {facts.shops.map((shop, side) => {
          const outward = 2 * side - 1;
          return (
            (isAlone || side === i) && (
              <Link
                key={shop.id}
                a={id}
                b={shop.id}
                from={[x + (outward * size) / 2, y + size / 3]}
                to={[xs[side]! + outward * (isSmall ? 0 : 10), ground + 6]}
                messages={messages.map((one) =>
                  isSmall ? { ...one, label: one.label.replace("Write ", "") } : one,
                )}
              />
            )
          );
        })}
        <Client {...props} id={id} at={[x, y]} size={size} isLost={isMisled} />
        {isAlone && facts.carried && (
          <Chip
            x={x + (isSmall ? 26 : 42)}
            y={y + size / 2 + (isSmall ? 3 : 0)}
            anchor="start"
            text={`${facts.carried.isSent ? "sent" : isSmall ? "has" : "has seen"} ${roundTimes(facts.carried.stamp)}`}
            size={isSmall ? 13 : 16}
            hue="blue"
            look="solid"
          />
        )}
        {ending && deciding === null && (
          <Bubble
            {...bubble}
            {...ending}
            size={isSmall ? 13 : 16}
            max={140}
            shift={isSmall && !isAlone ? 28 * (1 - 2 * i) : 0}
          />
        )}
        {canSpeak &&
          !ending &&
          (typo ? (
            <Bubble {...bubble} text={`Only ${typo}?!`} hue="warning" />
          ) : isPremature ? (
            <Bubble {...bubble} text={`Saved: ${facts.writes.at(-1)!.value}`} hue="good" />
          ) : (
            isActive && !doomed && <Speech id={id} {...bubble} />
          ))}
      </g>
    );
  });
}
