/** The learner merges two copies in any order, and tries to get a different answer under each of three rules. */
import { useState } from "react";
import type { Copy } from "../../../protocols/crdt/party.ts";
import {
  At,
  Chip,
  Emblem,
  ExampleTag,
  Panel,
  Text,
  useEnvironment,
  type Drawing,
  type Hue,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Button, Pressable } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { Grab } from "../kit/Grab.tsx";
import { Contents, hueOfReplica } from "./parts/Contents.tsx";
import {
  breaks,
  COPIES,
  hasBoth,
  MAX_MERGES,
  mergeAll,
  ORDERS,
  RULES,
  WRITERS,
  type Counter,
  type Rule,
  type Writer,
} from "./parts/merge-rules.ts";
import { Board, HEADING, Room, Sheet } from "./parts/Props.tsx";

/** The layout is for a phone's height, and it's scaled up from there. */
const HEIGHT = 330;
const TOP = 62;
const BOARD_HEIGHT = 138;
const CARD = { width: 100, height: 74, pitch: 96 };

const copyOf = (counter: Counter): Copy => ({
  type: "g-counter",
  value: String(counter[0] + counter[1]),
  items: WRITERS.map((by, i) => ({ text: "like", by, count: counter[i]!, isGone: false })).filter(
    ({ count }) => count > 0,
  ),
});

interface ReceiverProps {
  readonly id: string;
  readonly rule: Rule;
  readonly order: readonly Writer[];
  readonly width: number;
}

/** Draws a replica above the copies that it has merged. The origin is its top center. */
function Receiver({ id, rule, order, width }: ReceiverProps) {
  const counter = mergeAll(rule, order);
  const inside = BOARD_HEIGHT - HEADING - 11;
  return (
    <>
      <Board id={id} width={width} height={BOARD_HEIGHT}>
        <Contents copy={copyOf(counter)} width={width - 16} height={inside} ids={WRITERS} />
      </Board>
      {WRITERS.map((writer, i) => {
        const lost = order.includes(writer) ? COPIES[writer][i]! - counter[i]! : 0;
        return (
          lost > 0 && (
            <Chip
              key={writer}
              x={0.22 * width}
              y={HEADING + 5 + ((i + 0.5) * inside) / (WRITERS.length + 1)}
              text={`${lost} lost`}
              hue="bad"
              look="solid"
              size={13}
            />
          )
        );
      })}
      <Text
        y={BOARD_HEIGHT + 14}
        text={order.length > 0 ? "merge order:" : "drop copies here"}
        size={13}
      />
      {order.map((writer, i) => (
        <Chip
          key={i}
          x={24 * (i - (order.length - 1) / 2)}
          y={BOARD_HEIGHT + 35}
          text={writer}
          hue={hueOfReplica(writer)}
          look="solid"
          size={13}
        />
      ))}
    </>
  );
}

interface CardProps {
  readonly writer: Writer;
  /** Returns whether the card is on the receiver after it has moved this far. */
  readonly isOnTarget: (offset: Point) => boolean;
  readonly onMerge: () => void;
}

/** Draws a copy that can be dragged or pressed. The origin is its top center. */
function Card({ writer, isOnTarget, onMerge }: CardProps) {
  const { nameOf } = useEnvironment();
  const [offset, setOffset] = useState<Point>([0, 0]);
  function drop(end: Point | null): void {
    setOffset([0, 0]);
    if (end && isOnTarget(end)) onMerge();
  }
  return (
    <Pressable label={`Merge ${nameOf(writer)}’s copy`} onPress={onMerge}>
      <Panel
        x={-CARD.width / 2 - 7}
        y={-10}
        width={CARD.width + 14}
        height={CARD.height + 17}
        hue="blue"
      />
      <Grab onMove={(drag) => setOffset(drag.offset)} onEnd={(drag) => drop(drag && drag.offset)}>
        <g transform={`translate(${offset.join(" ")})`}>
          <Sheet from={writer} heading={`${writer}’s copy`} width={CARD.width} height={CARD.height}>
            {WRITERS.map((id, i) => (
              <At key={id} y={13 + 22 * i}>
                <Text
                  x={-44}
                  anchor="start"
                  text={`${id} = ${COPIES[writer][i]}`}
                  hue={hueOfReplica(id)}
                  size={15}
                />
                {Array.from({ length: COPIES[writer][i]! }, (_, k) => (
                  <Emblem key={k} name="red-heart" x={8 + 18 * k} size={18} />
                ))}
              </At>
            ))}
          </Sheet>
        </g>
      </Grab>
    </Pressable>
  );
}

function Action({
  x,
  label,
  onPress,
}: {
  readonly x: number;
  readonly label: string;
  readonly onPress: () => void;
}) {
  return (
    <At x={x} y={HEIGHT - 21}>
      <Button label={label} width={120} height={32} onPress={onPress}>
        <Text text={label} hue="blue" size={15} />
      </Button>
    </At>
  );
}

/** Checks the merges so far. If the learner has given up, it tries every other way too. */
function verdictOn(
  rule: Rule,
  order: readonly Writer[],
  hasGivenUp: boolean,
): { readonly text: string; readonly hue: Hue } {
  if (breaks(rule, order)) return { text: `You broke it!\n${rule.moral}`, hue: "good" };
  if (hasGivenUp) {
    return ORDERS.some((other) => breaks(rule, other))
      ? { text: "No, you can break this rule. Keep trying.", hue: "bad" }
      : { text: `Right! Nothing breaks this rule.\n${rule.moral}`, hue: "good" };
  }
  if (order.length === MAX_MERGES)
    return {
      text: hasBoth(order)
        ? "Still the same, and you’re out of merges."
        : "n3 needs both copies. Start over.",
      hue: "warning",
    };
  return hasBoth(order)
    ? { text: "Same answer. What else could the network do?", hue: "warning" }
    : { text: "Give n3 both copies, but get a different answer.", hue: "gray" };
}

function Picture({ width, height }: PictureProps<object>) {
  const [level, setLevel] = useState(0);
  const [order, setOrder] = useState<readonly Writer[]>([]);
  const [hasGivenUp, setGivenUp] = useState(false);
  const rule = RULES[level]!;
  const verdict = verdictOn(rule, order, hasGivenUp);
  const isDecided = verdict.hue === "good";
  const isWon = isDecided && level === RULES.length - 1;
  const scale = height / HEIGHT;
  const across = width / scale;
  const board = Math.min(156, across / 3 - 5);
  const xOf = (column: number) => (across * (column + 0.5)) / 3;

  function start(next: number): void {
    setLevel(next);
    setOrder([]);
    setGivenUp(false);
  }
  function merge(writer: Writer): void {
    if (isDecided || order.length === MAX_MERGES) return;
    setOrder([...order, writer]);
    setGivenUp(false);
  }
  const isOnTarget =
    (top: number) =>
    ([dx, dy]: Point) =>
      Math.abs(xOf(0) + dx - xOf(1)) < 0.7 * board &&
      Math.abs(top + CARD.height / 2 + dy - TOP - BOARD_HEIGHT / 2) < BOARD_HEIGHT;

  return (
    <>
      <Room width={width} height={height} floor={0.75 * height} />
      <ExampleTag x={width - 6} y={35 * scale} anchor="end" size={13} />
      <At scale={scale}>
        <Text
          x={8}
          y={35}
          anchor="start"
          text={`Rule ${level + 1} of ${RULES.length}: ${rule.name}`}
          size={width > 500 ? 17 : 13}
        />
        <At x={xOf(1)} y={TOP - 4}>
          <Receiver id="n3" rule={rule} order={order} width={board} />
        </At>
        <At x={xOf(2)} y={TOP - 4}>
          <Receiver id="D" rule={rule} order={WRITERS} width={board} />
        </At>
        <g aria-live="polite">
          {verdict.hue === "gray" ? (
            <Text x={across / 2} y={268} text={verdict.text} size={14} />
          ) : (
            <Chip
              x={across / 2}
              y={268}
              {...verdict}
              look={isDecided ? "solid" : "soft"}
              size={13}
            />
          )}
        </g>
        {WRITERS.map((writer, i) => (
          <At key={writer} x={xOf(0)} y={TOP + i * CARD.pitch}>
            <Card
              writer={writer}
              isOnTarget={isOnTarget(TOP + i * CARD.pitch)}
              onMerge={() => merge(writer)}
            />
          </At>
        ))}
        {isWon && <Action x={across / 2} label="Play again" onPress={() => start(0)} />}
        {isDecided && !isWon && (
          <Action x={across / 2} label="Next rule" onPress={() => start(level + 1)} />
        )}
        {!isDecided && order.length > 0 && (
          <Action x={across / 2 - 66} label="Start over" onPress={() => start(level)} />
        )}
        {!isDecided && hasBoth(order) && (
          <Action x={across / 2 + 66} label="Impossible!" onPress={() => setGivenUp(true)} />
        )}
      </At>
      <Cheer when={isWon} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "An example: n1’s copy has 2 likes, and n2’s has 1. Replica D merged each one once, in that order. Merge both into n3, and try to get a different answer under each of three rules.",
  Picture,
} satisfies Drawing<object>;
