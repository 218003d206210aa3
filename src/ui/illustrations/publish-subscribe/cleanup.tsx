/** A puzzle: the learner trims a log of addresses, first by age and then by choice, and a courier reads what's left. */
import { useState } from "react";
import { Button, Pressable } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import {
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  Emblem,
  ExampleTag,
  hueOf,
  Panel,
  SCENERY,
  Scenery,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { CustomerHead } from "./parts/Subscribers.tsx";
import { addressOf, CUSTOMERS, isDelivered, MOVES, ROOM } from "./parts/trimming.ts";

/** The layout is for a phone's height, and it's scaled up from there. */
const HEIGHT = 330;

function Letter({ index, width }: Record<"index" | "width", number>) {
  const { name, city } = MOVES[index]!;
  const half = width / 2;
  return (
    <>
      <path
        d={`M${-half} -30 H${half} V30 H${-half} Z M${half} -30 L0 -13 L${-half} -30`}
        strokeWidth={1.6}
        style={{ fill: tint(hueOf(name), 0.35), stroke: EDGE }}
      />
      <Text y={-1} text={name} size={16} weight={800} />
      <Text y={17} text={width > 60 ? `to ${city}` : city} size={14} weight={500} />
    </>
  );
}

interface DoorstepProps {
  readonly name: string;
  /** The events that the courier never saw, or null before it sets out. */
  readonly deleted: readonly number[] | null;
}

function Doorstep({ name, deleted }: DoorstepProps) {
  const isHappy = deleted !== null && isDelivered(name, deleted);
  const address = deleted && addressOf(name, deleted);
  const complaint = address === null ? `They asked,\n“${name} who?”` : `But I left\n${address}!`;
  return (
    <>
      <Emblem name="house" x={24} y={-4} size={52} />
      <CustomerHead
        name={name}
        x={-22}
        size={44}
        mood={deleted ? (isHappy ? "happy" : "sad") : "neutral"}
      />
      {isHappy && <Emblem name="package" x={22} y={14} size={34} />}
      <Text y={38} text={`${name} is in ${addressOf(name, [])}`} size={14} />
      {deleted && (
        <Bubble
          y={-28}
          text={isHappy ? "It’s here!" : complaint}
          hue={isHappy ? "good" : "bad"}
          size={13}
        />
      )}
    </>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const [isByAge, setByAge] = useState(true);
  const [deleted, setDeleted] = useState<readonly number[]>([]);
  const scale = height / HEIGHT;
  const span = width / scale;
  const pitch = (span - 20) / MOVES.length;
  const excess = MOVES.length - deleted.length - ROOM;
  const isSolved = excess === 0 && CUSTOMERS.every((name) => isDelivered(name, deleted));
  const title = isSolved
    ? "★ That’s compaction!"
    : isByAge
      ? "Retention: the oldest go first"
      : "Now you choose what goes";
  const action = isSolved ? "Start over" : isByAge ? "Try your own way" : "Try again";
  const canDelete = (i: number): boolean => excess > 0 && (!isByAge || i === deleted.length);
  function restart(): void {
    setByAge(isSolved);
    setDeleted([]);
  }
  return (
    <>
      <Scenery width={width} height={height} rx={10} fill={SCENERY.sky} />
      <Scenery
        y={0.68 * height}
        width={width}
        height={0.32 * height}
        rx={10}
        fill={SCENERY.grass}
      />
      <ExampleTag x={width - 4} y={16} anchor="end" size={13} />
      <Cheer when={isSolved} />
      <g transform={`scale(${scale})`}>
        <Text
          x={12}
          y={17}
          anchor="start"
          text={title}
          hue={isSolved ? "good" : undefined}
          size={15}
          weight={800}
        />
        <Panel x={6} y={34} width={span - 12} height={100} />
        {MOVES.map(({ day, name }, i) => (
          <At key={day} x={10 + pitch * (i + 0.5)} y={94}>
            <Text y={-46} text={day} size={13} hue="gray" />
            {deleted.includes(i) ? (
              <>
                <Emblem name="wastebasket" y={-10} size={36} />
                <Text y={20} text={name} hue="gray" isStruck />
              </>
            ) : canDelete(i) ? (
              <Pressable
                label={`Delete ${name}’s event from ${day}`}
                onPress={() => setDeleted([...deleted, i])}
              >
                <rect
                  x={2 - pitch / 2}
                  y={-34}
                  width={pitch - 4}
                  height={68}
                  rx={6}
                  strokeWidth={2.5}
                  style={{ fill: tint("blue"), stroke: color("blue") }}
                />
                <Letter index={i} width={pitch - 12} />
              </Pressable>
            ) : (
              <Letter index={i} width={pitch - 12} />
            )}
          </At>
        ))}
        {excess > 0 && (
          <At x={span / 2} y={166}>
            <Emblem name="package" x={-152} size={34} />
            <Chip
              x={20}
              text={
                isByAge
                  ? `First, keep only the ${ROOM} newest events.\nWill every package still arrive?`
                  : `Goal: keep only ${ROOM} events, and still get\nevery package to the right city`
              }
              hue="warning"
              size={14}
            />
          </At>
        )}
        {CUSTOMERS.map((name, i) => (
          <At key={name} x={(span * (i + 0.5)) / CUSTOMERS.length} y={230}>
            <Doorstep name={name} deleted={excess === 0 ? deleted : null} />
          </At>
        ))}
        <At x={span / 2} y={HEIGHT - 25}>
          {excess > 0 ? (
            <Chip
              text={`Pick ${isByAge ? "the oldest" : "an"} event to delete. ${excess} to go.`}
              size={14}
            />
          ) : (
            <Button label={action} width={150} height={34} onPress={restart}>
              <Text text={action} size={15} />
            </Button>
          )}
        </At>
      </g>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    `A log has six address changes, but room for only three: ${MOVES.map(({ name, city }) => `${name} to ${city}`).join(", ")}.`,
  Picture,
} satisfies Drawing<null>;
