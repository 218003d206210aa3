/** A puzzle in which the learner gives every event of a run its timestamp, from left to right. */
import { useEffect, useEffectEvent, useState } from "react";
import type { Trails } from "../../../protocols/lamport-clocks/trails.ts";
import { At, SCENERY, Text, type Drawing } from "../kit/index.ts";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { describeDiagram, Diagram } from "./parts/Diagram.tsx";
import { letterOf } from "./parts/Signpost.tsx";
import type { TrailProps } from "./parts/trail-layout.ts";

const DIGITS = [1, 2, 3, 4, 5, 6, 7, 8, 9];

/** Asks for the next timestamp, or gives a hint after a wrong guess. */
function promptOf({ stones }: Trails, index: number, guess: number | null): string {
  const stone = stones[index];
  if (!stone) return "Every timestamp is right!";
  const name = letterOf(index);
  if (guess === null) return `What timestamp does event ${name} get?`;
  return stone.send === null
    ? `Not ${guess}. No message arrives at ${name},\nso only ${stone.node}’s own counter matters.`
    : `Not ${guess}. Compare ${stone.node}’s counter with\nthe stamp from ${letterOf(stone.send)}, and then add 1.`;
}

function Picture(props: TrailProps) {
  const { facts, width, height } = props;
  const [known, setKnown] = useState(0);
  const [guess, setGuess] = useState<number | null>(null);
  const [header, font, pitch, key] = width > 500 ? [52, 19, 62, 48] : [38, 13, 40, 38];
  const isDone = known > 0 && known >= facts.stones.length;

  function answer(digit: number): void {
    if (isDone) return;
    const isRight = digit === facts.stones[known]?.stamp;
    setGuess(isRight ? null : digit);
    if (isRight) setKnown(known + 1);
  }

  const onKeyDown = useEffectEvent((event: KeyboardEvent) => {
    const isElsewhere =
      event.ctrlKey || event.metaKey || event.altKey || event.target instanceof HTMLInputElement;
    if (!isElsewhere && !event.repeat && DIGITS.includes(Number(event.key)))
      answer(Number(event.key));
  });
  useEffect(() => {
    const stop = new AbortController();
    window.addEventListener("keydown", (event) => onKeyDown(event), { signal: stop.signal });
    return () => stop.abort();
  }, []);

  const keys = DIGITS.map((digit) => (
    <At key={digit} x={(digit - 5) * pitch} opacity={isDone ? 0.4 : 1}>
      <Button label={`Timestamp ${digit}`} width={key} height={key} onPress={() => answer(digit)}>
        <Text text={String(digit)} size={font + 5} />
      </Button>
    </At>
  ));
  return (
    <>
      <rect width={width} height={header} style={{ fill: SCENERY.paper }} />
      <Text
        x={width / 2}
        y={header / 2}
        text={promptOf(facts, known, guess)}
        size={guess === null ? font + 3 : font}
        hue={isDone ? "good" : guess === null ? undefined : "bad"}
      />
      <At y={header}>
        <Diagram {...props} height={height - header} known={known} sign={keys} />
      </At>
      <Cheer when={isDone} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: (props) => describeDiagram({ ...props, known: 0 }),
  Picture,
} satisfies Drawing<Trails>;
