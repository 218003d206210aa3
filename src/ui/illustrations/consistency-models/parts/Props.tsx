/** The party's props: the park, a notice board, a calendar page, a dish, the van, and a wall. */
import type { ReactNode } from "react";
import {
  At,
  color,
  EDGE,
  hueOf,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  tint,
  WHITE,
  type Hue,
} from "../../kit/index.ts";

/** Each model's color, which its flags and its place on the ladder share. */
export const MODEL_HUES: Record<string, Hue> = {
  Linearizable: "blue",
  Sequential: "indigo",
  Causal: "cyan",
  Eventual: "orange",
};

const FLAGS = ["orange", "purple", "cyan", "lime"] as const;

/** Draws the sky, the lawn, and a string of flags. The flags have the model’s color, if there is one. */
export function Park({
  width,
  height,
  horizon,
  hue,
}: Record<"width" | "height" | "horizon", number> & { hue?: Hue | undefined }) {
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      <path
        d={`M0 ${horizon} q${width / 4} -50 ${width / 2} -14 t${width / 2} -10 v60 H0 Z`}
        style={{ fill: SCENERY.hill }}
      />
      <path
        d={`M0 ${horizon} H${width} V${height - 12} q0 12 -12 12 H12 q-12 0 -12 -12 Z`}
        style={{ fill: SCENERY.grass }}
      />
      {Array.from({ length: Math.floor(width / 30) }, (_, i) => (
        <path
          key={i}
          d={`M${30 * i + 6} 0 h20 l-10 14 Z`}
          style={{ fill: tint(hue ?? FLAGS[i % FLAGS.length]!, i % 2 ? 0.45 : 0.75) }}
        />
      ))}
    </>
  );
}

/** Draws an empty notice board around the origin. A `hue` paints its frame. */
export function Board({ hue }: { readonly hue?: Hue | undefined }) {
  return (
    <g strokeWidth={1.5} style={{ stroke: EDGE, fill: SCENERY.wood }}>
      <path d="M-46 40 v24 h8 v-24 M38 40 v24 h8 v-24" />
      <rect
        x={-56}
        y={-46}
        width={112}
        height={92}
        rx={7}
        style={hue && { fill: tint(hue, 0.4), stroke: color(hue), strokeWidth: 4 }}
      />
      <rect x={-51} y={-23} width={102} height={63} rx={3} style={{ fill: SCENERY.paper }} />
    </g>
  );
}

/** Draws a page of a tear-off calendar, 44 units wide. */
export function Page({ day }: { readonly day: string }) {
  const hue = day === "?" ? "gray" : hueOf(day);
  return (
    <>
      <g strokeWidth={1.4} style={{ stroke: EDGE }}>
        <rect x={-22} y={-24} width={44} height={48} rx={4} style={{ fill: tint(hue, 0.14) }} />
        <path d="M-22 -10 V-20 q0 -4 4 -4 H18 q4 0 4 4 V-10 Z" style={{ fill: color(hue) }} />
        <path d="M-11 -27 v8 M11 -27 v8" strokeWidth={2.5} />
      </g>
      <Text y={7} text={day.replace(" ", "\n")} size={day.length > 3 ? 13 : 18} weight={800} />
    </>
  );
}

/** Draws a food above its name. Anything but a cake or a pie comes in a picnic basket. */
export function Dish({
  food,
  hasName = true,
}: {
  readonly food: string;
  readonly hasName?: boolean;
}) {
  return (
    <>
      <g strokeWidth={1.4} style={{ stroke: EDGE }}>
        {food === "Cake" ? (
          <>
            <rect
              x={-16}
              y={-13}
              width={32}
              height={20}
              rx={4}
              style={{ fill: tint(hueOf(food), 0.6) }}
            />
            <path
              d="M-16 -5 v-4 q0 -4 4 -4 h24 q4 0 4 4 v4 q-4 5 -8 0 q-4 5 -8 0 q-4 5 -8 0 q-4 5 -8 0 M0 -13 v-7"
              style={{ fill: WHITE }}
            />
            <circle cy={-23} r={3} style={{ fill: SCENERY.sun }} />
          </>
        ) : food.startsWith("Pie") ? (
          <>
            <path
              d="M-19 -3 q19 -22 38 0 Z M-7 -10 l-2 4 M0 -11 v5 M7 -10 l2 4"
              style={{ fill: SCENERY.sun }}
            />
            <path d="M-20 -3 h40 l-5 10 h-30 Z" style={{ fill: tint(hueOf(food), 0.6) }} />
          </>
        ) : (
          <>
            <path d="M-11 -10 a11 14 0 0 1 22 0" strokeWidth={2.5} fill="none" />
            <path
              d="M-18 -10 h36 l-4 17 h-28 Z M-16 -1 h32 M-8 -10 v17 M0 -10 v17 M8 -10 v17"
              style={{ fill: SCENERY.wood }}
            />
            <path d="M-19 -12 h26 l-13 13 Z" style={{ fill: tint(hueOf(food), 0.7) }} />
          </>
        )}
        <path d="M-21 8 h42" strokeWidth={2.5} />
      </g>
      {hasName && <Text y={19} text={food} size={13} />}
    </>
  );
}

/** Draws the place of a dish on a board that doesn't list any food yet. */
export function EmptyPlate() {
  return (
    <>
      <g style={{ stroke: color("gray"), fill: "none" }}>
        <path d="M-16 7 v-16 q0 -4 4 -4 h24 q4 0 4 4 v16" strokeWidth={1.4} strokeDasharray="3 3" />
        <path d="M-21 8 h42" strokeWidth={2.5} />
      </g>
      <Text y={19} text="No food" hue="gray" size={13} />
    </>
  );
}

/** Draws a notice board with a day and a food. Its `hue` says whether that plan is good or bad. */
export function Plan({
  title,
  day,
  food,
  hue,
}: Readonly<Record<"title" | "day" | "food", string> & { hue: Hue }>) {
  return (
    <>
      <Board hue={hue} />
      <Text y={-34} text={title} size={13} weight={800} />
      <At x={-25} y={9}>
        <Page day={day} />
      </At>
      <At x={25} y={8}>
        <Dish food={food} />
      </At>
    </>
  );
}

/** Draws the van, 110 units long. Its children go in its windows. */
export function Van({ children }: { readonly children?: ReactNode }) {
  return (
    <g>
      <g strokeWidth={1.6} style={{ stroke: EDGE }}>
        <path
          d="M-55 22 V-22 q0 -10 10 -10 H30 q8 0 12 8 L55 0 V22 Z"
          style={{ fill: SCENERY.sun }}
        />
        <path d="M-46 -26 h34 v26 h-34 Z M-4 -26 h36 l13 26 H-4 Z" style={{ fill: SCENERY.sky }} />
        {[-30, 30].map((x) => (
          <circle key={x} cx={x} cy={23} r={8} strokeWidth={6} style={{ fill: SURFACE }} />
        ))}
      </g>
      {children}
    </g>
  );
}

/** Draws a partition as a brick wall that stands on the origin. */
export function Wall({ rows }: { readonly rows: number }) {
  return Array.from({ length: rows }, (_, i) => (
    <path
      key={i}
      d={`M-18 ${-12 * i} h36 v-12 h-36 Z m${i % 2 ? 12 : 24} 0 v-12`}
      strokeWidth={1.2}
      style={{ fill: SCENERY.stone, stroke: EDGE }}
    />
  ));
}
