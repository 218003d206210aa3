/** Two bars compare how long an error takes with a closed breaker and with an open one. */
import type { Store } from "../../../../protocols/circuit-breaker/store.ts";
import { At, color, Head, Text, useEnvironment, type PictureProps } from "../../kit/index.ts";
import { SECOND } from "./Charts.tsx";

export function Waits({ facts: { config }, width, height }: PictureProps<Store>) {
  const { isForChild } = useEnvironment();
  const [size, left] = width > 500 ? [18, 130] : [13, 66];
  const rows = [
    {
      state: "Closed",
      length: 0.42 * width,
      text: isForChild ? "a long wait" : `${config.timeout / SECOND} s or more`,
      hue: "bad",
      mood: "sad",
    },
    { state: "Open", length: 5, text: "no wait", hue: "blue", mood: "neutral" },
  ] as const;
  return (
    <>
      <Text
        x={width / 2}
        y={0.14 * height}
        text={isForChild ? "How long until Mia hears “no”?" : "How long does an error take?"}
        size={size}
      />
      {rows.map(({ state, length, text, hue, mood }, i) => (
        <At key={state} x={left} y={height * (0.43 + 0.34 * i)}>
          <Text x={-10} anchor="end" text={state} size={size} />
          <rect
            y={-0.8 * size}
            width={length}
            height={1.6 * size}
            rx={3}
            style={{ fill: color(hue) }}
          />
          <Head
            x={length + 1.5 * size}
            {...(isForChild ? { id: "Mia" } : { look: 3 })}
            size={0.25 * height}
            mood={mood}
          />
          <Text x={length + 3.2 * size} anchor="start" text={text} size={size} hue={hue} />
        </At>
      ))}
    </>
  );
}
