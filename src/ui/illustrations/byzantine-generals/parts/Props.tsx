/** The tokens, people, and buildings of the siege. */
import type { Plan } from "../../../../protocols/byzantine-generals/messages.ts";
import {
  At,
  color,
  EDGE,
  Emblem,
  Explained,
  Head,
  Person,
  SCENERY,
  shade,
  SURFACE,
  tint,
  useEnvironment,
  type Hue,
  type Mood,
} from "../../kit/index.ts";

export const HUES = { attack: "purple", retreat: "blue" } as const;
const OUTLINE = { stroke: EDGE, strokeWidth: 1.6 };
const SNOW = "light-dark(white, #dfe9f5)";
const SWORDS = "M-6 6 L6 -6 M6 6 L-6 -6 M-6.5 1.5 L-1.5 6.5 M6.5 1.5 L1.5 6.5";
const SNOWFLAKE = "M0 -7 V7 M-6 -3.5 L6 3.5 M6 -3.5 L-6 3.5";
const HOUSE = "M-7 0 L0 -7 L7 0 M-4.5 -1 V6 H4.5 V-1";

/** Each plan's entry in the legend, for a student and for a child. */
const ENTRIES = {
  attack: ["Swords: an order or a vote to attack", "Snowflake: attack"],
  retreat: ["House: an order or a vote to retreat", "House: go home"],
} as const;

interface Placed {
  readonly x?: number;
  readonly y?: number;
  readonly size: number;
}

export const VERDICTS = {
  victory: { text: "City taken", hue: "good" },
  safe: { text: "All safe", hue: "good" },
  split: { text: "Crushed!", hue: "bad" },
} as const;

/** Draws an order or a vote: swords for attack, a house for retreat, or an empty place. */
export function Token({ plan, size, ...place }: Placed & { readonly plan: Plan | null }) {
  const attack = useEnvironment().isForChild ? SNOWFLAKE : SWORDS;
  return (
    <Explained as={plan !== null && ENTRIES[plan][0]} forChild={plan !== null && ENTRIES[plan][1]}>
      <At {...place} scale={size / 24}>
        <circle
          r={11.5}
          strokeWidth={1.2}
          strokeDasharray={plan ? undefined : "3 3"}
          style={
            plan
              ? { fill: color(HUES[plan]), stroke: shade(HUES[plan]) }
              : { fill: SURFACE, stroke: color("gray") }
          }
        />
        {plan && (
          <path
            d={plan === "attack" ? attack : HOUSE}
            strokeWidth={2}
            style={{ fill: "none", stroke: SURFACE }}
          />
        )}
      </At>
    </Explained>
  );
}

export function Horns() {
  return (
    <path
      d="M-19 -27 Q-31 -38 -24 -53 Q-20 -41 -9 -37 Z M19 -27 Q31 -38 24 -53 Q20 -41 9 -37 Z"
      {...OUTLINE}
      style={{ fill: color("bad") }}
    />
  );
}

/** Draws a general's face, with horns for a traitor. */
export function Face({
  id,
  hasHorns,
  size,
  ...place
}: Placed & { readonly id: string; readonly hasHorns: boolean }) {
  return (
    <At {...place} scale={size / 46}>
      <Head id={id} mood="neutral" size={46} />
      {hasHorns && (
        <At y={17}>
          <Horns />
        </At>
      )}
    </At>
  );
}

const WAX = Array.from({ length: 24 }, (_, i) => {
  const radius = i % 2 === 0 ? 12 : 10.2;
  return [radius * Math.cos((i * Math.PI) / 12), radius * Math.sin((i * Math.PI) / 12)];
}).join(" ");

/** Draws the commander's seal, which is cracked on a forgery. */
export function Seal({ isBroken, size, ...place }: Placed & { readonly isBroken: boolean }) {
  return (
    <Explained
      as={
        isBroken
          ? "Broken seal: the commander’s signature doesn’t match this order"
          : "Seal: the commander’s signature on this order"
      }
      forChild={
        isBroken ? "Cracked stamp: a fake note" : "Gold stamp: the captain signed this note"
      }
    >
      <At {...place} scale={size / 24}>
        <polygon
          points={WAX}
          style={{ fill: isBroken ? SCENERY.stone : "var(--star)", stroke: EDGE }}
        />
        <path
          d="M-6 4.5 L-7 -3.5 L-3 0 L0 -6 L3 0 L7 -3.5 L6 4.5 Z"
          style={{ fill: color(isBroken ? "gray" : "brown") }}
        />
        {isBroken && (
          <path
            d="M3 -13 L-3 -4 L3 2 L-3 13"
            strokeWidth={3}
            style={{ fill: "none", stroke: color("bad") }}
          />
        )}
      </At>
    </Explained>
  );
}

/** Draws the seal that a lieutenant adds before forwarding an order. */
export function SecondSeal({ id, size, ...place }: Placed & { readonly id: string }) {
  return (
    <Explained
      as="Second seal: the lieutenant who forwarded this order"
      forChild="Face stamp: the friend who passed the note along"
    >
      <At {...place} scale={size / 24}>
        <circle r={12} style={{ fill: SCENERY.sun, stroke: EDGE }} />
        <Head id={id} size={16} mood="neutral" />
      </At>
    </Explained>
  );
}

/** Draws a general, with horns for a traitor. */
export function Officer({
  id,
  mood,
  hasHorns,
  size,
  ...place
}: Placed & { readonly id: string; readonly mood: Mood; readonly hasHorns: boolean }) {
  return (
    <At {...place} scale={size / 80}>
      <Person id={id} mood={mood} size={80} shirt={hasHorns ? "bad" : undefined} />
      {hasHorns && <Horns />}
    </At>
  );
}

/** Draws three soldiers under a banner with their general's face. In the child's story, it draws the friend who set out. */
export function Troops({
  id,
  hue,
  hasFallen,
}: {
  readonly id: string;
  readonly hue: Hue;
  readonly hasFallen: boolean;
}) {
  const { isForChild } = useEnvironment();
  if (isForChild)
    return (
      <g>
        {hue !== "gray" && (
          <Person
            id={id}
            y={-26}
            size={50}
            mood={hasFallen ? "sad" : hue === HUES.attack ? "happy" : "neutral"}
          />
        )}
        {(hasFallen || hue === "gray") &&
          [-14, 0, 14, -7, 7].map((x, i) => (
            <circle
              key={x}
              cx={x}
              cy={i < 3 ? -3 : -15}
              r={8}
              {...OUTLINE}
              style={{ fill: SNOW }}
            />
          ))}
      </g>
    );
  return (
    <g>
      {hasFallen && <Emblem name="collision" x={-8} y={-14} size={62} />}
      <path d="M0 -10 V-62" {...OUTLINE} />
      <path
        d="M-14 -62 H14 V-32 L0 -36 L-14 -32 Z"
        {...OUTLINE}
        style={{ fill: tint(hue, 0.35) }}
      />
      <Head id={id} y={-49} size={20} mood={hasFallen ? "sad" : "neutral"} />
      {[-14, 14, 0].map((x, i) => (
        <At key={x} x={hasFallen ? x + 10 : x} y={i === 2 ? 6 : 0} rotate={hasFallen ? -80 : 0}>
          <path
            d="M-3 0 V-6 M3 0 V-6 M-6 -16 H6 V-9 Q6 -4 0 -2 Q-6 -4 -6 -9 Z"
            {...OUTLINE}
            style={{ fill: color(hue) }}
          />
          <Head y={-22} size={14} look={2 * i + 1} mood={hasFallen ? "asleep" : "neutral"} />
          <path d="M-7 -24 A7 7 0 0 1 7 -24 Z" {...OUTLINE} style={{ fill: SCENERY.metal }} />
        </At>
      ))}
    </g>
  );
}

/** Draws the walled city, or the child's snow fort. It flies the attackers' flags once it's taken. */
export function City({ isTaken }: { readonly isTaken: boolean }) {
  const { isForChild } = useEnvironment();
  return (
    <g {...OUTLINE} style={{ fill: isForChild ? SNOW : SCENERY.stone }}>
      {!isForChild && (
        <path d="M-24 -40 V-54 A24 26 0 0 1 24 -54 V-40 Z" style={{ fill: SCENERY.sun }} />
      )}
      <path d="M-45 0 V-46 h10 v7 h10 v-7 h10 v7 h10 v-7 h10 v7 h10 v-7 h10 v7 h10 v-7 h10 V0 Z" />
      {[-50, 50].map((x) => (
        <g key={x} transform={`translate(${x} 0)`}>
          <path
            d="M0 -56 V-86 L18 -80 L0 -73"
            style={{ fill: color(isTaken ? HUES.attack : "brown") }}
          />
          <path d="M-12 0 V-52 H-15 V-65 h6 v6 h6 v-6 h6 v6 h6 v-6 h6 V-52 H12 V0 Z M0 -42 V-30" />
        </g>
      ))}
      <path
        d="M-13 0 V-16 A13 13 0 0 1 13 -16 V0 Z"
        style={{ fill: isTaken ? EDGE : SCENERY.wood }}
      />
      {isTaken && <Emblem name="trophy" y={-62} size={44} />}
    </g>
  );
}

/** Draws the cottages to which the troops retreat. */
export function Village() {
  const roof = useEnvironment().isForChild ? SNOW : tint(HUES.retreat, 0.7);
  return [22, -22].map((x) => (
    <g key={x} transform={`translate(${x} ${-x / 5})`} {...OUTLINE}>
      <path d="M-21 0 V-30 H21 V0 Z" style={{ fill: SCENERY.wall }} />
      <path d="M-28 -30 L0 -56 L28 -30 Z" style={{ fill: roof }} />
      <path d="M-13 0 V-19 H-2 V0 Z M5 -11 V-21 H15 V-11 Z" style={{ fill: SCENERY.sun }} />
    </g>
  ));
}
