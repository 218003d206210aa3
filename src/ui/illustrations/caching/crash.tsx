/** A write, a cache crash, and a read, in a strip that's short enough to compare two policies. */
import type { Cafeteria, Kiosk } from "../../../protocols/caching/cafeteria.ts";
import {
  At,
  Bubble,
  Chip,
  hueOf,
  Person,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { alarmOf } from "./parts/alarm.ts";
import { Burst, Chalkboard, Dish, Hall, Kitchen } from "./parts/Props.tsx";

const WIDE = { width: 205, height: 152, dish: 76, person: 76, edge: 72, row: 122, text: 16 };
const NARROW = { width: 168, height: 100, dish: 40, person: 40, edge: 30, row: 129, text: 13 };

function wordsOf({ doing, dish, isLost, isOld }: Kiosk): string | null {
  if (isLost) return `Where’s my\n${dish}?!`;
  if (doing === "writing") return `Make it\n${dish}!`;
  if (doing === "wrote") return "I was told\n“done.”";
  if (doing === "reading") return "What’s for\nlunch?";
  if (doing === "read") return isOld ? `It’s still\n${dish}?` : `Yay,\n${dish}!`;
  return null;
}

function Picture({ facts, width, height }: PictureProps<Cafeteria>) {
  const { copy, menu, isDirty, isWiped, kiosks } = facts;
  const { nodeOf, isForChild } = useEnvironment();
  const isWide = width > 500;
  const { dish, person, edge, row, text, ...box } = isWide ? WIDE : NARROW;
  const isDown = nodeOf("cache")?.status === "crashed";
  const isBlank = !copy && (isDown || isWiped);
  const [top, bottom] = isWide ? [-2, 48] : [2, 31];
  return (
    <>
      <Hall width={width} height={height} floor={box.height + (isWide ? 8 : 6)} />
      <Chalkboard
        x={width / 2 - box.width - 7}
        y={4}
        {...box}
        isDown={isDown}
        alarm={alarmOf(facts)}
      >
        {isBlank && <Burst y={top - 3} size={0.85 * dish} />}
        {copy && !isDown && <Dish y={top - 3} dish={copy} size={dish} />}
        {copy && !isDown ? (
          <Chip
            y={bottom}
            text={isDirty && !isForChild ? `dirty ${copy}` : copy}
            hue={isDirty ? "warning" : hueOf(copy)}
            look={isDirty ? "solid" : "soft"}
            size={text}
          />
        ) : (
          <Text
            y={isBlank ? bottom : 8}
            text={isBlank ? "wiped by a crash" : "empty"}
            size={text}
          />
        )}
      </Chalkboard>
      <Kitchen
        x={width / 2 + 7}
        y={4}
        {...box}
        isDown={nodeOf("db")?.status === "crashed"}
        mood={kiosks.some(({ isOld }) => isOld) ? "worried" : "happy"}
      >
        <At x={-0.18 * box.width}>
          <Dish y={top} dish={menu} size={dish} />
          <Chip y={bottom} text={menu} hue={hueOf(menu)} size={text} />
        </At>
      </Kitchen>
      {kiosks.slice(0, 2).map((kiosk, i) => {
        const { id, doing, isLost, isOld } = kiosk;
        const words = wordsOf(kiosk);
        const isHurt = isLost || isOld;
        const isDone = doing === "read" || doing === "wrote";
        const inward = i === 0 ? 1 : -1;
        return (
          <At key={id} x={i === 0 ? edge : width - edge} y={row}>
            <Person
              {...(isForChild ? { id } : { look: i + 3 })}
              size={person}
              mood={isHurt ? "sad" : isDone ? "happy" : "neutral"}
            />
            <Chip y={person / 2 + (isWide ? 14 : 9)} text={id} size={13} />
            {words && (
              <Bubble
                x={isWide ? 0 : 28 * inward}
                y={isWide ? -person / 2 - 4 : 8}
                side={isWide ? "above" : i === 0 ? "right" : "left"}
                text={words}
                size={isWide ? 18 : 13}
                hue={isHurt ? "bad" : doing === "read" ? "good" : undefined}
              />
            )}
          </At>
        );
      })}
    </>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts }) =>
    `The cache has ${facts.copy ?? "no copy"}. The database has ${facts.menu}.`,
  Picture,
} satisfies Drawing<Cafeteria>;
