import type { Kiosk } from "../../../../protocols/caching/cafeteria.ts";
import {
  At,
  Chip,
  Clickable,
  EDGE,
  Emblem,
  Machine,
  Person,
  SURFACE,
  Text,
  useEnvironment,
  type Mood,
} from "../../kit/index.ts";
import { Dish } from "./Props.tsx";

interface Props {
  readonly kiosk: Kiosk;
  readonly menu: string;
  readonly isWide: boolean;
  /** Leaves the screen free for a lease. */
  readonly isBlank: boolean;
}

/** Draws a web server and the student who uses it, or only a kid in the child's story. */
export function WebServer({
  kiosk: { id, dish, doing, isLost, isOld },
  menu,
  isWide,
  isBlank,
}: Props) {
  const { nodeOf, isForChild, you } = useEnvironment();
  const { status = "up", annotation } = nodeOf(id) ?? {};
  const isStale = doing === "read" && dish !== menu;
  const hasTimedOut = doing === "timed out";
  const isHurt = hasTimedOut || isLost || (isStale && annotation === "stale");
  const isBusy = doing === "reading" || doing === "writing";
  const calm = isBusy || isStale || !dish ? "neutral" : "happy";
  const mood: Mood = isHurt ? "sad" : status === "up" && !isOld ? calm : "worried";
  const [width, height] = isWide ? [100, 92] : [68, 68];
  const size = isWide ? 58 : 38;
  const verb = isForChild ? "" : `${doing} `;
  const news = hasTimedOut
    ? isForChild
      ? "no answer"
      : doing
    : isLost
      ? `${dish} lost!`
      : isHurt || isOld
        ? `${dish === menu ? "still" : "stale"} ${dish}!`
        : `${verb}${dish ?? ""}`;
  const halted = isForChild ? "frozen" : "paused";
  const words = status === "paused" ? halted : doing === "idle" ? "" : news.trim();
  const meal = dish ? (
    <Dish dish={dish} size={size} />
  ) : isBusy ? (
    <Text text="?" size={26} />
  ) : (
    <At opacity={0.45}>
      <Emblem name="fork-and-knife-with-plate" size={size} />
    </At>
  );
  return (
    <>
      {isForChild ? (
        <Clickable
          subject={{ type: "node", id }}
          x={-0.8 * width}
          y={-height / 2 - 4}
          width={1.5 * width}
          height={height + 12}
        >
          <Person
            id={id}
            x={-0.38 * width}
            size={height}
            mood={status === "up" ? mood : "asleep"}
          />
          <Chip x={-0.38 * width} y={height / 2 - 4} text={id} size={13} />
          <At x={0.33 * width} y={6}>
            <circle r={0.6 * size} strokeWidth={2} style={{ fill: SURFACE, stroke: EDGE }} />
            {meal}
          </At>
        </Clickable>
      ) : (
        <>
          <Person
            look={Number(id.slice(1)) + 2}
            x={(isWide ? -0.87 : -0.78) * width}
            y={0.12 * height}
            size={(isWide ? 0.78 : 0.66) * height}
            mood={mood}
          />
          <Machine id={id} width={width} height={height} hue={isHurt ? "bad" : "green"}>
            {!isBlank && meal}
          </Machine>
        </>
      )}
      {/* A phone has room only for bad news. The screen already shows the dish. */}
      {words && (isWide || isHurt || isOld || status !== "up") && (
        <Chip
          x={isWide ? 0 : -10}
          y={height / 2 + (isWide ? (you === id || isForChild ? 33 : 22) : you === id ? 30 : 17)}
          text={words}
          size={isWide ? 15 : 13}
          hue={isHurt ? "bad" : isOld || status === "paused" ? "warning" : "gray"}
          look={isHurt ? "solid" : "soft"}
        />
      )}
    </>
  );
}
