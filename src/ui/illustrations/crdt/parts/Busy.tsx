/** The party room in the lab: three boards in a row, each with its client. */
import type { BusyParty } from "../../../../protocols/crdt/party.ts";
import {
  At,
  Bubble,
  Chip,
  Clickable,
  Emblem,
  Link,
  Person,
  Speech,
  Text,
  useEnvironment,
  type PictureProps,
} from "../../kit/index.ts";
import { Contents } from "./Contents.tsx";
import { Board, HEADING, Room } from "./Props.tsx";

/** `shift` is how far a client stands from the middle of its board. */
const WIDE = {
  board: { width: 208, height: 204 },
  top: 92,
  arc: 56,
  y: 384,
  person: 76,
  shift: -66,
};
const NARROW = {
  board: { width: 116, height: 168 },
  top: 40,
  arc: 22,
  y: 246,
  person: 38,
  shift: 0,
};

/** Draws the start of a text, which is where the clients edit it. */
function Excerpt({ text, width, height }: { text: string; width: number; height: number }) {
  const letters = Array.from(text);
  const shown = letters.length > 8 ? `${letters.slice(0, 7).join("")}…` : text;
  return (
    <>
      <Emblem name="envelope" y={0.22 * height} size={0.34 * height} />
      <Text
        y={0.58 * height}
        text={shown || "empty"}
        size={width / 6}
        hue={shown ? undefined : "gray"}
      />
      <Text y={0.82 * height} text={`length ${letters.length}`} hue="gray" size={13} />
    </>
  );
}

export function Busy({ facts: { replicas }, width, height, messages }: PictureProps<BusyParty>) {
  const { nodeOf, isCutEitherWay } = useEnvironment();
  const isWide = width > 500;
  const { board, top, arc, y, person, shift } = isWide ? WIDE : NARROW;
  const ids = replicas.map(({ id }) => id);
  const xOf = (id: string) => (width * (ids.indexOf(id) + 0.5)) / ids.length;
  const inside = { width: board.width - 16, height: board.height - HEADING - 11 };
  const flying = messages.filter(({ fate, label }) => fate === "flying" && label !== "ack");
  const mail = { messages: flying, hasLabel: false };
  const bubble = isWide
    ? ({ x: shift + 30, y: y - 8, side: "right", size: 15, max: 124 } as const)
    : ({ y: y + person / 2, side: "below", size: 13, max: 102 } as const);
  return (
    <>
      <Room width={width} height={height} floor={top + board.height + (isWide ? 44 : 24)} />
      {ids.flatMap((a, i) =>
        ids.slice(i + 1).map((b, gap) => {
          const offset = gap > 0 ? 0 : board.width / 5;
          return (
            <Link
              key={a + b}
              {...{ a, b, ...mail }}
              from={[xOf(a) + offset, top]}
              to={[xOf(b) - offset, top]}
              bend={gap > 0 ? arc : 0.45 * arc}
            />
          );
        }),
      )}
      {replicas.map(({ id, client, copy, held }) => {
        const { outcomes, waitingSince } = nodeOf(client) ?? {};
        const answer = waitingSince ? undefined : outcomes?.latest;
        const isStuck =
          waitingSince !== undefined &&
          (nodeOf(id)?.status === "crashed" || isCutEitherWay(client, id));
        // A text has no spaces at which a bubble could wrap it.
        const isTooLong = /\S{14}/.test(answer?.text ?? "");
        return (
          <At key={id} x={xOf(id)}>
            <Link
              {...{ a: client, b: id, ...mail }}
              from={[shift, y - person / 2]}
              to={[shift, top + board.height]}
            />
            <At y={top}>
              <Clickable
                subject={{ type: "node", id }}
                x={-board.width / 2 - 3}
                y={-3}
                width={board.width + 6}
                height={board.height + 6}
              >
                <Board id={id} {...board}>
                  {copy.type === "rga" ? (
                    <Excerpt text={copy.value} {...inside} />
                  ) : (
                    <Contents copy={copy} ids={ids} {...inside} />
                  )}
                </Board>
              </Clickable>
              {held > 0 && (
                <Chip
                  x={board.width / 2}
                  y={board.height + 5}
                  anchor="end"
                  text={`${held} held`}
                  hue="warning"
                  look="solid"
                  size={bubble.size}
                />
              )}
            </At>
            <At x={shift} y={y}>
              <Clickable
                subject={{ type: "node", id: client }}
                x={-person / 2}
                y={-person / 2}
                width={person}
                height={person}
              >
                <Person id={client} size={person} mood={isStuck ? "worried" : undefined} />
              </Clickable>
              <Text
                {...(isWide ? { y: person / 2 + 12 } : { x: 39, y: 6 })}
                text={client}
                size={bubble.size}
              />
            </At>
            {answer?.service === "failed" ? (
              // The usual bubble would add the request as a raw command.
              <Bubble {...bubble} text={answer.text} hue="bad" />
            ) : isTooLong ? (
              <Bubble {...bubble} text="I see the text" hue="good" />
            ) : (
              <Speech id={client} {...bubble} />
            )}
          </At>
        );
      })}
    </>
  );
}
