/** A puzzle in which the learner reorders a chat and sees which delivery orders it satisfies. */
import { useState } from "react";
import type { Line } from "../../../protocols/causal-broadcast/phones.ts";
import {
  At,
  Chip,
  EDGE,
  ExampleTag,
  Explained,
  Head,
  Mark,
  Panel,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Grab } from "../kit/Grab.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Balloon, hueFor, Stamp } from "./parts/Messages.tsx";
import { CHAT, check, GOALS, isEarly, meetsGoal } from "./parts/orders.ts";

function Picture({ width, height }: PictureProps<null>) {
  const [chat, setChat] = useState(CHAT.toReversed());
  const [goal, setGoal] = useState(0);
  const [drag, setDrag] = useState<{ readonly line: Line; readonly y: number } | null>(null);
  if (goal === 0 && meetsGoal(chat, goal)) setGoal(1);
  const font = width > 500 ? 20 : 13;
  const verdicts = check(chat);
  const isSolved = goal === 1 && meetsGoal(chat, goal);
  const yOf = (place: number) => height * (0.245 + 0.17 * place);
  const move = (line: Line, place: number) =>
    setChat((before) => before.filter((one) => one !== line).toSpliced(place, 0, line));
  function drop(line: Line, y: number | undefined): void {
    setDrag(null);
    if (y !== undefined) move(line, Math.max(0, Math.round((y - yOf(0)) / (yOf(1) - yOf(0)))));
  }
  return (
    <>
      <rect width={width} height={height} style={{ fill: isSolved ? SCENERY.dawn : SCENERY.sky }} />
      <Scenery y={0.89 * height} width={width} height={height} fill={SCENERY.wood} />
      <ExampleTag x={8} y={18} anchor="start" size={13} />

      <Chip
        x={width - 8}
        y={font + 5}
        anchor="end"
        text={
          isSolved
            ? "Different, yet causal!"
            : `${goal === 0 ? "Goal 1 of 2" : "✓ Done! Now"}: ${GOALS[goal]}`
        }
        hue={isSolved ? "good" : goal === 0 ? "warning" : "blue"}
        look="solid"
        size={Math.min(18, font)}
        width={width > 500 ? 340 : 230}
      />
      <rect
        x={10}
        y={0.13 * height}
        width={0.55 * width}
        height={0.74 * height}
        rx={24}
        strokeWidth={5}
        style={{ fill: SURFACE, stroke: EDGE }}
      />
      {CHAT.map((line) => (
        <g key={line.text}>
          <Grab
            onMove={({ at }) => setDrag({ line, y: at[1] })}
            onEnd={(last) => drop(line, last?.at[1])}
          >
            <At x={0.26 * width} y={drag?.line === line ? drag.y : yOf(chat.indexOf(line))}>
              <Balloon
                width={0.4 * width}
                height={0.15 * height}
                hue={hueFor(line.sender)}
                side={-1}
              />
              <Head
                id={line.sender}
                mood={isSolved ? "happy" : "neutral"}
                x={-0.15 * width}
                size={2 * font}
              />
              <Text x={font} y={-0.8 * font} text={`${line.sender}: ${line.text}`} size={font} />
              <At x={font} y={0.8 * font}>
                <Stamp vector={line.vector} cell={font + 4} />
              </At>
              {isEarly(chat, line) && (
                <At x={0.2 * width - font} y={0.8 * font}>
                  <Explained as="Too early: shown before one of its causes">
                    <Mark kind="alert" size={font + 4} />
                  </Explained>
                </At>
              )}
            </At>
          </Grab>
          <Thumb
            dial={createDial(
              `The place of “${line.text}”`,
              [...CHAT.keys()],
              [chat.indexOf(line), (place) => move(line, place)],
              (place) => `#${place + 1}`,
            )}
            at={(place) => [0.51 * width, yOf(place)]}
            isBare
          />
        </g>
      ))}
      {verdicts.slice(goal, goal + 2).map(({ name, holds, text }, i) => {
        const isWanted = i === 0;
        const isMet = holds === isWanted;
        const hue = isMet ? "good" : "gray";
        return (
          <At key={name} x={0.8 * width} y={height * (0.13 + 0.38 * i)}>
            <Panel x={-0.18 * width} y={0} width={0.36 * width} height={0.36 * height} hue={hue} />
            <Chip
              y={0.06 * height}
              text={`${isWanted ? "Keep" : "Violate"} ${name === "FIFO" ? name : name.toLowerCase()}`}
              hue="ink"
              look="solid"
              size={font}
            />
            <Text
              y={0.16 * height}
              text={isMet ? "✓ Done" : "✗ Not yet"}
              hue={isMet ? "good" : "bad"}
              size={1.3 * font}
            />
            <Text y={0.27 * height} text={text} size={font} weight={500} />
          </At>
        );
      })}
      {/* Only the second goal compares this chat with the others. */}
      {goal === 1 && (
        <>
          <Text
            x={8}
            y={0.945 * height}
            anchor="start"
            text={width > 500 ? "Other phones" : "Others"}
            size={Math.min(17, font)}
          />
          {CHAT.map(({ sender, text }, i) => (
            <Chip
              key={text}
              x={width * (width > 500 ? 0.28 + 0.2 * i : 0.26 + 0.208 * i)}
              y={0.945 * height}
              text={width > 500 ? `${i + 1}. ${text}` : text}
              hue={hueFor(sender)}
              size={Math.min(18, font)}
            />
          ))}
        </>
      )}
      <Cheer when={isSolved} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    `In this example, you reorder four messages. The other phones show: ${CHAT.map(({ sender, text, vector }) => `${sender}’s “${text}” (${Object.values(vector).join(",")})`).join(", ")}.`,
  Picture,
} satisfies Drawing<null>;
