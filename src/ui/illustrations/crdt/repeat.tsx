/** A copy reaches a replica that already has its likes. */
import type { Party } from "../../../protocols/crdt/party.ts";
import {
  At,
  Bubble,
  Chip,
  Link,
  Mark,
  Person,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Contents, newsIn } from "./parts/Contents.tsx";
import { Board, HEADING, Room, Sheet } from "./parts/Props.tsx";
import { workOf } from "./parts/work.ts";

const ENTRIES = ["n1", "n2"];

function Picture({ facts: { replicas, letters }, width, height, messages }: PictureProps<Party>) {
  const { isForChild } = useEnvironment();
  const isWide = width > 500;
  const board = isWide ? { width: 220, height: 236 } : { width: 118, height: 168 };
  const [top, margin, person, font] = isWide ? [36, 12, 92, 18] : [22, 3, 54, 13];
  const sheet = { width: isWide ? 176 : 114, height: board.height - 16 };
  const inside = { width: board.width - 16, height: board.height - HEADING - 11, ids: ENTRIES };
  const [left, right] = [margin + board.width / 2, width - margin - board.width / 2];
  const letter = letters.findLast(({ id }) => messages.some((one) => one.id === id));
  const merge = letter?.merge;
  const isRepeat = merge ? newsIn(...merge).length === 0 : false;
  const floor = height - 0.5 * person - 22;
  return (
    <>
      <Room width={width} height={height} floor={0.68 * height} />
      {replicas
        .filter(({ id }) => id !== "n2")
        .map(({ id, copy }, i) => (
          <At key={id} x={i === 0 ? left : right} y={top}>
            <Board id={id} {...board} legs={isWide ? 0.71 * height - top - board.height : 0}>
              <Contents copy={copy} {...inside} />
            </Board>
          </At>
        ))}
      <Link
        a="n1"
        b="n3"
        from={[margin + board.width, top + 12]}
        to={[width - margin - board.width, top + 12]}
        messages={messages.filter(({ id }) => id === letter?.id)}
        hasLabel={false}
      />
      {letter && (
        <At x={width / 2} y={top + HEADING + 3}>
          <Sheet from="n1" heading={isWide ? "n1’s copy, for n3" : "n1’s copy"} {...sheet}>
            <Contents copy={letter.sent} {...inside} width={sheet.width - 10} />
          </Sheet>
          {merge && !isForChild && (
            <Chip
              y={sheet.height + (isWide ? 28 : 24)}
              text={workOf(merge[0], letter.sent, merge[1], ENTRIES)}
              hue="purple"
              size={isWide ? 15 : 13}
            />
          )}
        </At>
      )}
      <At x={0.75 * person} y={floor}>
        <Person id="c1" size={person} mood={isRepeat ? "happy" : letter ? "worried" : "neutral"} />
        <Text y={0.5 * person + 9} text="c1" size={isWide ? 15 : 13} />
        {letter && (
          <Bubble
            x={0.46 * person}
            side="right"
            text={isRepeat ? "Phew!" : "Will my likes\ncount twice?"}
            size={isWide ? 16 : 13}
          />
        )}
      </At>
      {letter && merge && isRepeat && (
        <At x={right} y={floor}>
          <Mark kind="check" y={-1.9 * font} size={1.7 * font} />
          <Chip text={`Still ${merge[1].value} likes`} hue="good" look="solid" size={font + 3} />
          <Text
            y={1.9 * font}
            text={`not ${Number(merge[0].value) + Number(letter.sent.value)}`}
            size={font}
          />
        </At>
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    facts.replicas
      .filter(({ id }) => id !== "n2")
      .map(({ id, copy }) => `${id} shows ${copy.value || "nothing"}.`)
      .join(" "),
  Picture,
} satisfies Drawing<Party>;
