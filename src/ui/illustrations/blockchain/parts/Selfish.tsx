/** One fork, in which the learner publishes Mallory's hidden blocks and wipes out an honest miner's reward. */
import { useState } from "react";
import { Button } from "../../kit/Button.tsx";
import { At, Bubble, EDGE, Emblem, Machine, Person, Text } from "../../kit/index.ts";
import { Cube } from "./Props.tsx";

function Fork({ isPublished }: { readonly isPublished: boolean }) {
  return (
    <>
      <g strokeWidth={2.5} style={{ fill: "none", stroke: EDGE }}>
        <path d="M-96 0 L-26 -32" />
        <path d="M-96 0 L-26 32 H40" strokeDasharray={isPublished ? undefined : "4 6"} />
      </g>
      <At x={-96}>
        <Cube size={40} hue="gray" text="1" />
      </At>
      <At x={-26} y={-32}>
        <Cube size={40} hue="blue" text="2" state={isPublished ? "gone" : undefined} />
        <Text x={36} anchor="start" text={isPublished ? "stale" : "by A"} size={14} />
      </At>
      {[2, 3].map((height, i) => (
        <At key={height} x={66 * i - 26} y={32}>
          <Cube
            size={40}
            hue={isPublished ? "bad" : "lime"}
            text={String(height)}
            state={isPublished ? undefined : "open"}
          />
        </At>
      ))}
      <Text x={76} y={32} anchor="start" text={isPublished ? "longest" : "secret"} size={14} />
    </>
  );
}

export function Selfish({ width, height }: Record<"width" | "height", number>) {
  const [isPublished, setIsPublished] = useState(false);
  const [scale, font] = width > 500 ? [1.45, 19] : [1, 14];
  const action = isPublished ? "Rewind" : "Publish";
  const [miner, mallory, ground] = [0.19 * width, 0.81 * width, height - 74 * scale];
  return (
    <>
      <At x={width / 2} y={0.26 * height} scale={1.1 * scale}>
        <Fork isPublished={isPublished} />
      </At>
      <At x={miner} y={ground} scale={scale}>
        <Machine id="A" width={58} height={62} hue="blue">
          <Emblem name="pick" size={28} />
        </Machine>
        {!isPublished && <Emblem name="coin" y={52} size={34} />}
        {isPublished && <Text y={52} text="no reward" hue="bad" size={14} />}
      </At>
      <At x={mallory} y={ground} scale={scale}>
        <Person id="mallory" size={68} mood={isPublished ? "happy" : "neutral"} />
        {isPublished && [-18, 18].map((x) => <Emblem key={x} name="coin" x={x} y={52} size={34} />)}
      </At>
      <g aria-live="polite">
        <Bubble
          x={miner}
          y={ground - 36 * scale}
          text={isPublished ? "Hey, my coin!" : "I won a coin!"}
          hue={isPublished ? "bad" : undefined}
          size={font}
        />
        <Bubble
          x={mallory}
          y={ground - 36 * scale}
          text={isPublished ? "All mine!" : "Shh…"}
          size={font}
        />
      </g>
      <At x={width / 2} y={ground + 20 * scale}>
        <Button
          label={action}
          width={104 * scale}
          height={44 * Math.sqrt(scale)}
          onPress={() => setIsPublished(!isPublished)}
        >
          <Text text={action} hue="blue" size={font + 3} />
        </Button>
      </At>
    </>
  );
}
