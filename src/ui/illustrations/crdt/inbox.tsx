/** One like, the message that the network delivers twice, and what the receiver makes of it. */
import type { Inbox } from "../../../protocols/crdt/party.ts";
import {
  Arrow,
  At,
  Chip,
  Envelope,
  Mark,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Contents } from "./parts/Contents.tsx";
import { Board, HEADING } from "./parts/Props.tsx";

function Picture({
  facts: { sender, receiver, arrived },
  width,
  height,
  messages,
}: PictureProps<Inbox>) {
  const board = { width: width > 500 ? 200 : 116, height: height - 24 };
  const [start, end] = [board.width + 12, width - board.width - 12];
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
      {[sender, receiver].map((copy, i) => (
        <At key={i} x={i === 0 ? board.width / 2 + 8 : width - board.width / 2 - 8} y={12}>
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
          x={width - 18}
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
