/** The messages that cross the cafeteria's floor. */
import type { Cafeteria } from "../../../../protocols/caching/cafeteria.ts";
import {
  along,
  Arrow,
  At,
  Chip,
  Envelope,
  Explained,
  hueOf,
  SURFACE,
  Token,
  useEnvironment,
  type Point,
  type Traveler,
} from "../../kit/index.ts";
import { Dish, Ticket } from "./Props.tsx";

/** The labels of the acknowledgments that get no arrow, unless they're lost. */
const ACKS = ["written", "deleted"];
/** The distance that two labels need between their centers. */
const ROOM = 125;

const CHILD_LABELS: Readonly<Record<string, string>> = {
  "get menu": "Lunch?",
  "query menu": "Lunch?",
  miss: "Nothing here",
  "delete menu": "Erase!",
  wait: "Wait!",
};
const forChild = (label: string): string => CHILD_LABELS[label] ?? "OK!";

/** Returns how far along its arrow a message's label is. */
const placeOf = ({ fate, progress }: Traveler): number =>
  fate === "flying" ? 0.3 + 0.4 * progress : 0.5;
const pairOf = ({ from, to }: Traveler): string => [from, to].toSorted().join();
const isWebServer = (id: string): boolean => id !== "cache" && id !== "db";

/** Picks the last two messages that `viewer` knows about, on different links. A lost reply stays in view. */
export function latestOf(messages: readonly Traveler[], viewer: string | null): Traveler[] {
  const known = messages.filter(
    ({ from, to, label, fate, progress }) =>
      // A set that has only just left doesn't replace the answer that it copies.
      !(fate === "flying" && label.startsWith("set") && progress < 0.25) &&
      (fate === "lost" || !ACKS.includes(label)) &&
      (!viewer || from === viewer || to === viewer),
  );
  const latest = known.filter(
    (one, i) => !known.slice(i + 1).some((later) => pairOf(later) === pairOf(one)),
  );
  const lost = latest.slice(0, -1).findLast(({ label }) => ACKS.includes(label));
  return lost ? [lost, ...latest.slice(-1)] : latest.slice(-2);
}

interface Props {
  readonly facts: Cafeteria;
  readonly shown: readonly Traveler[];
  /** Returns where the link between two nodes meets the first one. */
  readonly portOf: (id: string, other: string) => Point;
  readonly kitchenX: number;
  readonly isWide: boolean;
}

interface AcknowledgmentsProps extends Pick<Props, "portOf"> {
  readonly messages: readonly Traveler[];
  readonly viewer: string | null;
}

/** Draws each acknowledgment in flight as an envelope that curves back around its request's label. */
export function Acknowledgments({ messages, viewer, portOf }: AcknowledgmentsProps) {
  return messages
    .filter(
      ({ from, to, label, fate, progress }) =>
        ACKS.includes(label) &&
        fate === "flying" &&
        progress > 0 &&
        (!viewer || from === viewer || to === viewer),
    )
    .map(({ id, from, to, progress }) => {
      const [x, y] = along(portOf(from, to), portOf(to, from), 0.1 + 0.8 * progress, -44);
      return (
        <g key={id} pointerEvents="none">
          <Envelope x={x} y={y} hue="good" />
        </g>
      );
    });
}

/** Draws each message as an arrow with its dish and its lease. Clicks pass through to the links. */
export function Messages({ facts, shown, portOf, kitchenX, isWide }: Props) {
  const { isForChild, isLab, you, measure } = useEnvironment();
  const { refused, kiosks, answers } = facts;
  // The lab can be paused at any moment, so it checks where the labels are right now.
  const middles = shown.map(
    (one) =>
      along(portOf(one.from, one.to), portOf(one.to, one.from), isLab ? placeOf(one) : 0.5)[0],
  );
  const isCrowded = shown.length > 1 && Math.abs(middles[0]! - middles[1]!) <= ROOM;
  // Of two crossing arrows, only a lost reply stays. The labels then move apart.
  const isSpread = isCrowded && ACKS.includes(shown[0]!.label);
  const drawn = isCrowded && !isSpread ? shown.slice(-1) : shown;
  const isRefused = ({ from, fate, label }: Traveler): boolean =>
    from === refused?.by && fate === "arrived" && label.startsWith("set");
  const [size, font] = isWide ? [48, 16] : [30, 13];
  return (
    <g pointerEvents="none">
      {drawn.map((one) => (
        <Explained
          key={one.id}
          as={one.fate === "flying" && "Dashed arrow: a message that’s still in flight"}
        >
          <Arrow
            from={portOf(one.from, one.to)}
            to={portOf(one.to, one.from)}
            hue={one.fate === "lost" ? "bad" : one.value ? hueOf(one.value) : "blue"}
            width={3.5}
            isDashed={one.fate === "flying"}
            isLost={one.fate === "lost" || isRefused(one)}
            progress={one.fate === "lost" ? one.progress : 1}
          />
        </Explained>
      ))}
      {drawn.map((one) => {
        const { id, from, to, fate, label, value } = one;
        const [start, end] = [portOf(from, to), portOf(to, from)];
        // On a phone, the last web server's path to the kitchen passes a waiting answer, so its label stays below that.
        const isByAnswer = !isWide && answers.length > 0 && Math.min(start[0], end[0]) > kitchenX;
        const apart = ACKS.includes(label) ? 0.2 : isWide ? 0.25 : 0.18;
        const low = isSpread ? apart : isByAnswer ? 0.65 : null;
        const usual = placeOf(one);
        const [x, y] = along(start, end, low === null ? usual : isWebServer(to) ? low : 1 - low);
        const isSetting = fate === "flying" && label.startsWith("set");
        const isGranting = fate === "flying" && label.startsWith("miss") && drawn.length === 1;
        const lease = isRefused(one)
          ? refused?.lease
          : isGranting
            ? kiosks.find((kiosk) => kiosk.id === to)?.granted
            : isSetting && kiosks.find((kiosk) => kiosk.id === from)?.lease;
        // On a phone, only a dish fits between the chalkboard and the kitchen.
        const isTight = !isWide && !isWebServer(from) && !isWebServer(to);
        const isLostReply = ACKS.includes(label);
        const words = isLostReply
          ? "reply lost"
          : isRefused(one)
            ? "refused"
            : isForChild
              ? forChild(label)
              : label;
        return (
          // A new key keeps the label from gliding backward when its message arrives.
          <At key={`${id} ${fate}`} x={x} y={y}>
            <g pointerEvents={isSetting && you === "cache" ? "auto" : undefined}>
              <Token
                choices={isSetting ? ["Store it", "Refuse it"] : []}
                x={-size - 6}
                y={-0.9 * size}
                width={2 * size + 42}
                height={1.3 * size + 15}
              >
                {value && <circle cy={-0.3 * size} r={0.56 * size} style={{ fill: SURFACE }} />}
                {value && <Dish dish={value} size={size} y={-0.3 * size} />}
                {(!value || !(isForChild || isTight)) && (
                  <Chip
                    y={value ? 0.36 * size : 0}
                    text={words}
                    hue={fate === "lost" ? "bad" : value ? hueOf(value) : "blue"}
                    look="solid"
                    size={font}
                  />
                )}
                {typeof lease === "number" && (
                  <Ticket
                    x={isGranting ? measure(words, font) / 2 + 32 : size + 6}
                    y={isGranting ? 0 : -0.36 * size}
                    number={lease}
                    isRevoked={isRefused(one)}
                  />
                )}
              </Token>
            </g>
          </At>
        );
      })}
    </g>
  );
}
