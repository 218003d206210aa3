/** One like, the message that the network delivers twice, and what the receiver makes of it. */
import type { Inbox } from "../../../protocols/crdt/party.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  Envelope,
  Mark,
  Person,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Contents } from "./parts/Contents.tsx";
import { Board, HEADING, Room } from "./parts/Props.tsx";

const OVERCOUNTED = ["But I only\ntapped once!", "We’re going\nviral!"];
const COUNTED = ["One tap,\none like.", "Old news.\nStill 1."];

function Picture({
  facts: { sender, receiver, arrived },
  width,
  height,
  messages,
}: PictureProps<Inbox>) {
  const isWide = width > 500;
  const board = { width: isWide ? 156 : 116, height: height - 24 };
  const margin = isWide ? 116 : 8;
  const [start, end] = [margin + board.width + 4, width - margin - board.width - 4];
  const isOvercounted = Number(receiver.value) > Number(sender.value);
  const rowOf = (i: number) => (0.36 + 0.38 * i) * height;
  const flying = messages
    .filter(
      ({ fate, from, to, label }) =>
        fate === "flying" && from === "n1" && to === "n2" && label !== "ack",
    )
    .toSorted((a, b) => b.progress - a.progress)
    .slice(0, 2 - arrived.length);
  return (
    <>
      <Room width={width} height={height} floor={0.86 * height} />
      {isWide &&
        ["c1", "c2"].map((id, i) => (
          <At key={id} x={i === 0 ? 60 : width - 60} y={height - 50}>
            <Person id={id} size={80} mood={isOvercounted && i === 0 ? "worried" : "happy"} />
            {arrived.length === 2 && (
              <Bubble y={-44} text={(isOvercounted ? OVERCOUNTED : COUNTED)[i]!} size={14} />
            )}
          </At>
        ))}
      {[sender, receiver].map((copy, i) => (
        <At
          key={i}
          x={i === 0 ? margin + board.width / 2 : width - margin - board.width / 2}
          y={12}
        >
          <Board id={`n${i + 1}`} {...board}>
            <Contents
              copy={copy}
              width={board.width - 16}
              height={board.height - HEADING - 11}
              ids={["n1"]}
            />
          </Board>
        </At>
      ))}
      {arrived.map((text, i) => (
        <At key={i} y={rowOf(i)}>
          <Arrow from={[start, 0]} to={[end, 0]} hue="purple" isDashed={i > 0} width={3} />
          <Chip x={width / 2} text={text} hue="purple" look="solid" size={width > 500 ? 20 : 14} />
          <Text x={width / 2} y={-26} text={i > 0 ? "its duplicate" : "the message"} hue="gray" />
        </At>
      ))}
      {flying.map(({ id, progress }, i) => (
        <Envelope
          key={id}
          x={start + 16 + (end - start - 32) * progress}
          y={rowOf(arrived.length + i)}
          hue="purple"
          size={32}
        />
      ))}
      {arrived.length === 2 && (
        <Mark
          kind={sender.value === receiver.value ? "check" : "cross"}
          x={width - margin - 10}
          y={18}
          size={30}
        />
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts }) =>
    `Messages delivered: ${facts.arrived.length}. n1 shows ${facts.sender.value}, and n2 shows ${facts.receiver.value}.`,
  Picture,
} satisfies Drawing<Inbox>;
