/** Alice, Bob, and the replicas between them, above the places where their answers send them. */
import type { Town } from "../../../protocols/replicated-store/pictures.ts";
import {
  At,
  Bubble,
  Chip,
  Mark,
  Person,
  SCENERY,
  Speech,
  Text,
  Token,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Lineup } from "./parts/Lineup.tsx";
import { Network, placesIn } from "./parts/Network.tsx";
import {
  behindIn,
  ERROR,
  FRIENDS,
  isBroken,
  isErased,
  isKeptTogether,
  isSetup,
  Stakes,
  storyOf,
} from "./parts/Stakes.tsx";

const RULES = { CP: "ask a majority", AP: "answer alone", CA: "ask the primary" };

/** Draws a guarantee: checked while the mode promises it and it holds, and crossed once it has been violated. */
function Guarantee({
  facts,
  letter,
  size,
  hasRoom,
}: {
  facts: Town;
  letter: "C" | "A";
  size: number;
  hasRoom: boolean;
}) {
  const [text, isViolated] =
    letter === "C" ? ["Consistent", facts.wasStale] : ["Available", facts.wasRefused];
  const { isCut, nodeOf } = useEnvironment();
  // A partition puts both of the CA guarantees at risk, until the database gives one of them up.
  const isAtRisk =
    facts.mode === "CA" &&
    !facts.wasStale &&
    !facts.wasRefused &&
    isCut(facts.copies[0]!.id, facts.copies.at(-1)!.id);
  const kind = isViolated
    ? "cross"
    : facts.isIntroduction || (facts.mode.includes(letter) && !isAtRisk)
      ? "check"
      : "unknown";
  // Only a read can violate consistency, but the next one is now certain to.
  const isDoomed = letter === "C" && isErased(facts);
  const doubt = isDoomed ? `${facts.places["c1"]} was lost` : isAtRisk ? "at risk" : "no guarantee";
  const hasError = FRIENDS.some((id) => nodeOf(id)?.outcomes?.latest.text === "Refused");
  const remark =
    letter === "C"
      ? behindIn(facts) && "no stale read"
      : isViolated && !hasError && "earlier error";
  const note = kind === "unknown" ? doubt : remark;
  return (
    <>
      <Mark kind={isDoomed ? "alert" : kind} size={1.35 * size} />
      <Text
        x={size}
        anchor="start"
        text={isDoomed ? `${text}?` : text}
        size={size}
        hue={isViolated ? "bad" : undefined}
        isStruck={isViolated}
      />
      {note && hasRoom && (
        <Text
          x={size}
          y={size}
          anchor="start"
          text={note}
          size={13}
          hue={isDoomed ? "bad" : "gray"}
        />
      )}
    </>
  );
}

export function Friends({
  facts,
  width,
  height,
  deciding,
}: Omit<PictureProps<Town>, "time" | "messages">) {
  const { isForChild, nodeOf } = useEnvironment();
  const isWide = width > 500;
  const at = placesIn(facts, width, height);
  const size = isWide ? 76 : 46;
  return FRIENDS.map((id, i) => {
    const inward = i === 0 ? 1 : -1;
    const bubble = isWide
      ? ({ y: -size / 2 - 2, max: 98, size: 15 } as const)
      : ({ x: 19 * inward, y: -4, side: i === 0 ? "right" : "left", max: 112, size: 13 } as const);
    const hasSeat = storyOf(facts) === "seat" && id in facts.places;
    const isHurt = isBroken(facts) && deciding === null && (i === 0 || storyOf(facts) !== "cart");
    // A replica that is deciding hears only from its own client.
    const isHeard = deciding === null || deciding === facts.copies.at(-i)!.id;
    // A failure quotes the request, which is too terse for a bubble.
    const node = nodeOf(id);
    const outcome = node?.waitingSince ? undefined : node?.outcomes?.latest.text;
    // A friend who is stood up in the town below doesn't grin about the write up here.
    const isStoodUp = isHurt && facts.mode !== "CP" && outcome?.startsWith("Saved");
    // An error that keeps the friends together is a cost, so it mustn't look worse than being stood up.
    const isSpared = outcome === "Refused" && isKeptTogether(facts);
    return (
      <At key={id} x={at(id)[0]} y={at(id)[1]}>
        <Token
          choices={i === 0 ? [] : [ERROR]}
          x={-0.42 * size}
          y={-0.5 * size}
          width={0.84 * size}
          height={size}
        >
          <Person
            id={id}
            size={size}
            mood={
              deciding !== null || isSetup(outcome)
                ? "neutral"
                : isHurt && storyOf(facts) !== "meeting"
                  ? "sad"
                  : isStoodUp || isSpared
                    ? "waiting"
                    : undefined
            }
          />
        </Token>
        {isWide ? (
          <Chip y={size / 2 + 12} text={id} size={13} />
        ) : (
          <Text x={24 * inward} y={21} anchor={i === 0 ? "start" : "end"} text={id} size={13} />
        )}
        {isWide &&
          facts.distant.length > 0 &&
          !isForChild &&
          deciding === null &&
          id in facts.places &&
          !node?.waitingSince && (
            <Chip
              y={size / 2 + 42}
              text={`took ${facts.waits[id]}`}
              hue="ink"
              look="solid"
              size={16}
            />
          )}
        {isHeard &&
          !isSetup(outcome) &&
          (hasSeat ? (
            <Bubble {...bubble} text="That’s my seat!" hue={isHurt ? "bad" : "good"} />
          ) : storyOf(facts) === "seat" && node?.waitingSince ? (
            <Bubble {...bubble} text="One seat, please!" />
          ) : outcome === "No answer" ? (
            <Bubble {...bubble} text="Hello? Anyone?" hue="bad" />
          ) : outcome === "Refused" ? (
            <Bubble
              {...bubble}
              text={isForChild ? "Not now" : "I got an error!"}
              hue={isSpared ? "warning" : "bad"}
            />
          ) : (
            <Speech id={id} {...bubble} />
          ))}
      </At>
    );
  });
}

export function Mode({ facts: { mode }, isWide }: { facts: Town; isWide: boolean }) {
  const { isForChild } = useEnvironment();
  const text = isForChild ? mode : `${mode} mode`;
  if (!isWide)
    return <Chip x={6} y={14} anchor="start" text={text} hue="ink" look="solid" size={13} />;
  return (
    <>
      <Chip x={12} y={26} anchor="start" text={text} hue="ink" look="solid" size={19} />
      {!isForChild && <Text x={13} y={55} anchor="start" text={RULES[mode]} size={15} />}
    </>
  );
}

/** The height of the row above a phone's network, which holds the mode and the guarantees. */
export const STATUS_ROW = 22;

function Picture({ facts, width, height, time, messages, deciding }: PictureProps<Town>) {
  const { nodeOf } = useEnvironment();
  const isWide = width > 500;
  const hasNetwork = height > 250;
  const hasGuarantees =
    deciding === null &&
    storyOf(facts) === "meeting" &&
    // The first scene defines the guarantees once Bob has his answer, and its exercise tests them with a crash.
    (!facts.isIntroduction ||
      "c2" in facts.places ||
      facts.copies.some(({ id }) => nodeOf(id)?.status === "crashed"));
  const top = hasNetwork ? height - (isWide ? 112 : 0.21 * height) : isWide ? 96 : 104;
  const row = isWide ? 0 : STATUS_ROW;
  const area = { facts, width, height: top - row - (isWide ? 6 : 3), deciding };
  const placeOf = (i: number) => {
    if (!hasNetwork && !isWide) return { x: width / 2 - 116 + 140 * i, y: 12 };
    return isWide ? { x: width - 124, y: 22 + 44 * i } : { x: width - 196 + 110 * i, y: 14 };
  };
  return (
    <>
      <At y={top}>
        <Stakes
          facts={facts}
          width={width}
          height={height - top}
          deciding={deciding}
          showsErrors={!hasNetwork}
        />
      </At>
      <rect width={width} height={row + area.height} rx={12} style={{ fill: SCENERY.paper }} />
      <At y={row}>
        {hasNetwork ? (
          <>
            <Network {...area} time={time} messages={messages} />
            <Friends {...area} />
          </>
        ) : (
          <Lineup facts={facts} width={isWide ? width - 150 : width} height={area.height} />
        )}
      </At>
      {hasNetwork && deciding === null && !facts.isIntroduction && (
        <Mode facts={facts} isWide={isWide} />
      )}
      {hasGuarantees &&
        (["C", "A"] as const).map((letter, i) => (
          <At key={letter} {...placeOf(i)}>
            <Guarantee
              facts={facts}
              letter={letter}
              size={isWide ? 17 : 14}
              hasRoom={hasNetwork && isWide}
            />
          </At>
        ))}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 350],
    [370, 330],
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts: { copies, places, wasStale, wasRefused }, deciding }) =>
    [
      ...copies
        .filter(({ id }) => (deciding ?? id) === id)
        .map(({ id, values }) => `${id} has ${values.join(" and ") || "nothing"}.`),
      ...(deciding === null
        ? Object.entries(places).map(([id, place]) => `${id} expects ${place}.`)
        : []),
      ...(wasStale && deciding === null ? ["A read was stale."] : []),
      ...(wasRefused && deciding === null ? ["A running replica returned an error."] : []),
    ].join(" "),
  Picture,
} satisfies Drawing<Town>;
