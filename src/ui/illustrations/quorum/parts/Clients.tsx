/** The people at the top of the store, and what they say. */
import type { Store } from "../../../../protocols/dynamo/pictures.ts";
import { At, Bubble, Chip, Clickable, Person, Speech, useEnvironment } from "../../kit/index.ts";
import { OFFSETS } from "./Clock.tsx";
import type { Layout } from "./layout.ts";
import { moodOfAlice } from "./Street.tsx";

interface ClientsProps {
  readonly facts: Store;
  readonly layout: Layout;
  readonly isDeciding: boolean;
}

export function Clients({ facts, layout, isDeciding }: ClientsProps) {
  const { clients, rounds } = facts;
  const { xOf, person, isWide, isLab } = layout;
  const max = isLab ? (isWide ? 130 : 88) : isWide ? 170 : clients.length < 3 ? 116 : 100;
  // Three people on a phone have room for one bubble.
  const speaker = rounds.at(-1)?.client ?? clients[0];
  const { dialFor, nodeOf } = useEnvironment();
  const isHandoff = facts.isPlain && facts.copies.some(({ isStandIn }) => isStandIn);
  // Alice doesn't ship anything, so she has her own words for what she reads.
  const last = rounds.at(-1);
  const ownRead =
    !isLab && last?.client === "c1" && !last.isWrite && last.isOver && last.stage === "done"
      ? last.city
      : null;
  const bubbleAt = (i: number) =>
    ({
      x: (i === 0 ? 0.42 : -0.42) * person,
      y: isWide ? -6 : 4,
      side: i === 0 ? "right" : "left",
      size: isWide ? (isLab ? 15 : 16) : 13,
      max,
    }) as const;
  /** Returns whether a client's bubble is about the key that the lab's picture leaves out. */
  const isOffTopic = (id: string): boolean => {
    const node = nodeOf(id);
    return /\b(y|office)\b/.test(
      (node?.waitingSince ? node.view.caption : node?.outcomes?.latest.text) ?? "",
    );
  };
  const isWriteToBlame =
    clients.length < 3 && rounds.at(-2)?.stage === "failed" && last?.city !== facts.home;
  // An old answer would compete with the latest two requests, or give away a decision. Once a parcel goes
  // out, Alice reacts to that instead of her write, unless its timeout explains why the parcel went astray.
  const hasNews = (id: string): boolean =>
    isLab
      ? !isOffTopic(id)
      : Boolean(nodeOf(id)?.waitingSince) ||
        (!isDeciding &&
          !isHandoff &&
          rounds
            .slice(id === "c1" && moodOfAlice(facts) && !isWriteToBlame ? -1 : -2)
            .some(({ client }) => client === id));
  // Without other news, Alice says why the parcel's address is wrong.
  const isMissingParcel =
    !isLab &&
    !isDeciding &&
    !isHandoff &&
    (isWide || clients.length < 3) &&
    !hasNews("c1") &&
    moodOfAlice(facts) === "sad";
  // On a phone, the names make room for the clocks that the learner can set.
  const isTight = !isWide && layout.ids.some((id) => dialFor(`clock ${id}`, OFFSETS));
  return clients.map((id, i) => (
    <At key={id} x={xOf(id)} y={person / 2 + 6}>
      {isLab ? (
        <Clickable
          subject={{ type: "node", id }}
          x={-person / 2}
          y={-person / 2}
          width={person}
          height={person}
        >
          <Person id={id} size={person} />
        </Clickable>
      ) : (
        <Person
          id={id}
          size={person}
          mood={
            isDeciding
              ? "neutral"
              : id === "c1"
                ? moodOfAlice(facts)
                : isHandoff
                  ? "neutral"
                  : undefined
          }
        />
      )}
      <Chip y={person / 2 + (isTight ? 5 : 8)} text={id} size={13} />
      {id === "c1" && isMissingParcel && (
        <Bubble {...bubbleAt(i)} text={`But I moved\nto ${facts.home}!`} hue="bad" />
      )}
      {hasNews(id) &&
        (isWide || clients.length < 3 || id === speaker) &&
        (id === "c1" && ownRead ? (
          <Bubble
            {...bubbleAt(i)}
            text={
              ownRead === facts.home
                ? `${ownRead}, that’s right!`
                : `${ownRead}? But I\njust moved!`
            }
            hue={ownRead === facts.home ? "good" : "warning"}
          />
        ) : (
          <Speech id={id} {...bubbleAt(i)} />
        ))}
    </At>
  ));
}
