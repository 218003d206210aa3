/** Alice’s edit arrives after Bob’s has moved the lines. East’s items are covered, so the learner has to work out the new line from the two edits. */
import { useState } from "react";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  Emblem,
  ExampleTag,
  Panel,
  Person,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { EMBLEMS } from "./parts/Card.tsx";
import { Coasts } from "./parts/Coasts.tsx";
import { afterBob, explainShift, ROUNDS } from "./parts/edits.ts";

const lineY = (index: number): number => 72 + 42 * index;

interface SheetProps {
  readonly title: string;
  readonly items: readonly string[];
  /** The index of the deleted line. Until there is one, every line is a covered button. */
  readonly deleted: number | null;
  readonly onPick?: (index: number) => void;
}

function Sheet({ title, items, deleted, onPick }: SheetProps) {
  return (
    <>
      <Panel x={-62} y={16} width={124} height={168} />
      <Text y={34} text={title} size={14} />
      {items.map((item, i) => (
        <At key={item} y={lineY(i)}>
          {deleted === null ? (
            <Button
              label={`Delete line ${i + 1}`}
              onPress={() => onPick?.(i)}
              width={114}
              height={38}
            >
              <Text text={`Delete line ${i + 1}`} hue="blue" size={14} />
            </Button>
          ) : (
            <>
              {i === deleted && (
                <Panel
                  x={-57}
                  y={-19}
                  width={114}
                  height={38}
                  hue={item === "nuts" ? "good" : "bad"}
                />
              )}
              <Text x={-44} text={`${i + 1}`} hue="gray" size={16} />
              <Emblem name={EMBLEMS[item]!} x={-16} size={30} />
              <Text x={26} text={item} size={17} isStruck={i === deleted} />
            </>
          )}
        </At>
      ))}
    </>
  );
}

function Picture({ width, height }: PictureProps<object>) {
  const [index, setIndex] = useState(0);
  const [picked, setPicked] = useState<number | null>(null);
  const round = ROUNDS[index]!;
  const [items, nuts] = [afterBob(round), round.list.indexOf("nuts")];
  const item = picked === null ? null : items[picked]!;
  const isRight = item === "nuts";
  const isSolved = isRight && index === ROUNDS.length - 1;
  const scale = width > 500 ? 1.45 : 1;
  const [west, east] = [0.18 * width, 0.82 * width];
  const action = isRight ? "Next round" : "Try again";
  const edit = round.added
    ? `I added ${round.added}\nas line ${round.line}.`
    : `I deleted\nline ${round.line}.`;
  function advance(): void {
    if (isRight) setIndex(index + 1);
    setPicked(null);
  }
  return (
    <>
      <Coasts width={width} height={height} coast={0.35 * width} />
      <At x={west} scale={scale}>
        <Sheet title="West’s list" items={round.list} deleted={nuts} />
        <Bubble
          y={242}
          text={isRight ? "No more nuts!" : `I deleted\nline ${nuts + 1}.`}
          size={14}
        />
        <Person id="c1" y={274} size={56} mood={isRight ? "happy" : item ? "sad" : "worried"} />
      </At>
      <At x={east} scale={scale}>
        <Sheet title="East’s list" items={items} deleted={picked} onPick={setPicked} />
        <g aria-live="polite">
          <Bubble
            y={242}
            text={item === null ? edit : isRight ? "Bye, nuts!" : `Hey, my ${item}!`}
            {...(item !== null && { hue: isRight ? "good" : "bad" })}
            size={14}
          />
        </g>
        <Person id="c2" y={274} size={56} mood={item === null || isRight ? "happy" : "sad"} />
      </At>
      {picked !== null && (
        <Arrow
          from={[west + 56 * scale, lineY(nuts) * scale]}
          to={[east - 56 * scale, lineY(picked) * scale]}
          gap={12}
          width={5}
          hue={isRight ? "good" : "bad"}
        />
      )}
      <At x={width / 2} scale={scale}>
        <Chip y={26} text={`Round ${index + 1} of ${ROUNDS.length}`} size={14} />
        {picked === null && <Chip y={110} text={"Where are\nthe nuts\nat East?"} size={16} />}
        {isRight && <Chip y={200} text={explainShift(round)} hue="good" look="solid" size={14} />}
        {picked !== null && !isSolved && (
          <At y={254}>
            <Button label={action} onPress={advance} width={100} height={34}>
              <Text text={action} size={14} hue="blue" />
            </Button>
          </At>
        )}
      </At>
      <ExampleTag x={width / 2} y={height - 26} size={13} />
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
    "Alice deletes the nuts at West, just as Bob edits East’s list, whose items are covered. In round 1, she deletes line 1, and he adds line 1. In round 2, she deletes line 1, and he adds line 2. In round 3, she deletes line 3, and he deletes line 1.",
  Picture,
} satisfies Drawing<object>;
