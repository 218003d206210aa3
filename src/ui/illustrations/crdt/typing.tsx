/** The two copies of the invitation's last word, one above the other, with each letter's tag and arrow. */
import type { Item, Party } from "../../../protocols/crdt/party.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  color,
  Envelope,
  Explained,
  Person,
  Speech,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Glow, hueOfReplica, isSame, newsIn, parentOf } from "./parts/Contents.tsx";
import { Meaning } from "./parts/Emblems.tsx";
import { placementOf, tagOf } from "./parts/placement.ts";
import { Board, Room } from "./parts/Props.tsx";
import { remarkOf } from "./parts/remarks.ts";

interface LettersProps {
  readonly items: readonly Item[];
  readonly news: readonly Item[];
  /** The letters whose tags a merge just compared. */
  readonly rivals: readonly Item[];
  readonly pitch: number;
}

/** Draws a word from left to right. The origin is the top center of its first letter. */
function Letters({ items, news, rivals, pitch }: LettersProps) {
  const tile = 0.72 * pitch;
  const font = pitch > 60 ? 17 : 14;
  return items.map((item, i) => {
    const hue = hueOfReplica(item.by);
    const steps = i - parentOf(items, i);
    const isRival = rivals.some((one) => isSame(one, item));
    const isFocus = isRival || news.some((one) => isSame(one, item));
    return (
      <At key={`${item.text} ${tagOf(item)}`} x={i * pitch}>
        <At y={tile / 2 + 0.8 * font}>
          <Glow item={item} news={news} width={pitch - 4} height={tile + 1.6 * font + 10} />
        </At>
        <rect
          x={-tile / 2}
          width={tile}
          height={tile}
          rx={7}
          strokeWidth={2}
          style={{ fill: tint(hue, 0.25), stroke: color(hue) }}
        />
        <Text y={0.45 * tile} text={item.text} size={0.62 * tile} weight={800} />
        <Explained as="Tag: a letter’s permanent name, even when its position shifts">
          {isRival ? (
            <Chip y={tile + font} text={tagOf(item)} hue={hue} look="solid" size={font} />
          ) : (
            <Text y={tile + font} text={tagOf(item)} hue={hue} size={font} />
          )}
        </Explained>
        {steps <= i && (
          <Explained as="Typed after: points to the letter that this one followed">
            <Arrow
              from={[-0.15 * tile, -3]}
              to={[(steps > 1 ? -0.25 : 0.25) * tile - steps * pitch, -3]}
              bend={-0.24 * pitch * Math.min(2, steps)}
              hue={hue}
              width={isFocus ? 3.2 : 2}
            />
          </Explained>
        )}
      </At>
    );
  });
}

function Picture({ facts: { replicas, letters }, width, height, messages }: PictureProps<Party>) {
  const isWide = width > 500;
  const [left, top, tall, person] = isWide ? [160, 26, 172, 88] : [100, 17, 130, 56];
  const board = { width: width - left - (isWide ? 16 : 4), height: tall };
  const lower = height - tall - (isWide ? 8 : 4);
  const pitch = isWide ? 76 : 50;
  const copyAt = (id: string) => replicas.find((one) => one.id === id)!.copy;
  // Only a copy that brings a new letter is worth showing.
  const latest = letters
    .flatMap(({ id, sent, merge }) => {
      const message = messages.find((one) => one.id === id && one.fate !== "lost");
      if (!message) return [];
      const [letter] = newsIn(merge?.[0] ?? copyAt(message.to), sent);
      return letter ? [{ message, letter, sent }] : [];
    })
    .at(-1);
  const isMerged = replicas.some((replica) => remarkOf(replica, replicas, false) !== null);
  const receiver = latest?.message.fate === "arrived" ? latest.message.to : null;
  const placement =
    latest && receiver !== null ? placementOf(copyAt(receiver).items, latest.letter) : null;
  const [wireX, gapY] = [left + (isWide ? 60 : 20), (top + tall + lower) / 2];
  const [from, to] = latest?.message.to === "n1" ? [lower, top + tall] : [top + tall, lower];
  const note = {
    x: wireX + (isWide ? 34 : 20),
    y: gapY,
    anchor: "start",
    size: isWide ? 18 : 13,
  } as const;
  return (
    <>
      <Room width={width} height={height} floor={0.88 * height} />
      {replicas.map((replica, i) => {
        const { id, client, copy } = replica;
        const remark = remarkOf(replica, replicas, false);
        const bubble = { y: -0.52 * person, size: isWide ? 16 : 13 };
        return (
          <At key={id} y={i === 0 ? top : lower}>
            <At x={left / 2} y={tall - 0.5 * person - 16}>
              <Person id={client} size={person} mood={remark?.mood} />
              <Text y={0.5 * person + 9} text={client} size={isWide ? 15 : 13} />
              {remark && <Bubble {...bubble} text={remark.text} />}
              {!isMerged && !latest && <Speech id={client} {...bubble} max={left - 24} />}
            </At>
            <At x={left + board.width / 2}>
              <Board id={id} {...board}>
                <At x={(isWide ? 52 : 33) - board.width / 2} y={0.62 * pitch - (isWide ? 3 : 1)}>
                  <Letters
                    items={copy.items}
                    news={latest && id === receiver ? [latest.letter] : []}
                    rivals={placement && id === receiver ? placement.rivals : []}
                    pitch={pitch}
                  />
                </At>
                <At x={board.width / 2 - (isWide ? 78 : 36)} y={isWide ? 70 : -16}>
                  <Meaning word={copy.value} size={isWide ? 58 : 24} />
                </At>
              </Board>
            </At>
          </At>
        );
      })}
      {latest && (
        <>
          <Arrow
            from={[wireX, from]}
            to={[wireX, to]}
            hue={hueOfReplica(latest.message.from)}
            width={3}
          />
          {placement ? (
            <Chip {...note} text={placement.reason} hue="good" />
          ) : (
            <>
              <Envelope
                x={wireX}
                y={from + (to - from) * latest.message.progress}
                hue={hueOfReplica(latest.message.from)}
                size={isWide ? 36 : 26}
              />
              <Text
                {...note}
                text={`${latest.message.from}’s copy: “${latest.sent.value}”`}
                hue={hueOfReplica(latest.message.from)}
              />
            </>
          )}
        </>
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
    facts.replicas.map(({ id, copy }) => `${id} shows ${copy.value || "nothing"}.`).join(" "),
  Picture,
} satisfies Drawing<Party>;
