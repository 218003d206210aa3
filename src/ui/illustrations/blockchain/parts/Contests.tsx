/** The two ways to pick who writes a block, and the final challenge's day. Each is drawn in the town's sky. */
import type { Town } from "../../../../protocols/nakamoto/town.ts";
import {
  Arrow,
  At,
  Chip,
  color,
  EDGE,
  Emblem,
  Explained,
  Head,
  hueOf,
  Machine,
  Panel,
  SCENERY,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";
import { Cube } from "./Props.tsx";

interface ContestProps {
  readonly facts: Town;
  /** The horizontal position of each node. */
  readonly xs: ReadonlyMap<string, number>;
  readonly width: number;
  /** The height of the sky. */
  readonly height: number;
}

/** Each layer of a miner's pile stands for this many losing tickets, until the pile reaches the top of the sky. */
const [TICKETS_PER_LAYER, MOST_LAYERS] = [20, 15];

/** Returns the outline of a ticket, given half of its width and half of its height. */
const outlineOf = (half: number, low: number): string =>
  `M${-half} ${-low} H${half} V-4 a4 4 0 0 0 0 8 V${low} H${-half} V4 a4 4 0 0 0 0 -8 Z`;

/** Draws each miner's latest ticket under its pile of losing ones, and the rule that picks the winner. */
export function Lottery({ facts: { miners }, xs, width, height }: ContestProps) {
  const { isForChild } = useEnvironment();
  const isWide = width > 500;
  const [half, row, font] = isWide ? [40, 45, 19] : [22, 29, 13];
  const layer = isWide ? 11 : 7.5;
  const winner = miners.find(({ hasWon }) => hasWon);
  return (
    <>
      {miners.map(({ id, ticket, hasWon, ink }) => {
        if (ticket === null) return null;
        const { nonce, hash } = ticket;
        const layers = Math.min(MOST_LAYERS, Math.ceil(nonce / TICKETS_PER_LAYER));
        const heightOf = (i: number) => -row / 2 - 12 - layer * i;
        return (
          <At key={id} x={xs.get(id)!} y={height - 8 - row / 2}>
            {Array.from({ length: layers }, (_, i) => (
              <path
                key={i}
                transform={`translate(${((i * 3) % 5) - 2} ${heightOf(i)}) rotate(${2 * ((i * 7) % 5) - 4})`}
                d={outlineOf(0.75 * half, isWide ? 9 : 6)}
                strokeWidth={1.2}
                style={{ fill: tint(hueOf(ink), 0.25), stroke: tint(hueOf(ink), 0.8) }}
              />
            ))}
            {layers > 0 && id === miners[0]?.id && (
              <Text
                y={heightOf(layers) - 18}
                text={isForChild ? "old\nrolls" : "losing\ntickets"}
                size={isWide ? 15 : 13}
                weight={500}
              />
            )}
            <Explained as="Ticket: the hash that came out of the latest try">
              <path
                d={outlineOf(half, row / 2 - 2)}
                strokeWidth={hasWon ? (isWide ? 3.5 : 2) : 1.2}
                style={{
                  fill: hasWon ? tint("good", 0.25) : SCENERY.paper,
                  stroke: color(hasWon ? "good" : "gray"),
                }}
              />
              {isWide && (
                <Text
                  y={-11}
                  text={`${isForChild ? "roll" : "nonce"} ${nonce}`}
                  hue="gray"
                  size={13}
                  weight={500}
                />
              )}
              <Text y={isWide ? 10 : 0} weight={680} text={hash} size={font} />
            </Explained>
          </At>
        );
      })}
      <At x={0.82 * width} y={height / 2}>
        <Chip
          y={-0.28 * height}
          text={isForChild ? "Start with 00\nto win!" : "Target: a hash\nbelow 100 wins"}
          hue="gray"
          size={font}
        />
        <At y={0.08 * height}>
          <Cube
            size={1.7 * half}
            hue={winner ? hueOf(winner.ink) : "gray"}
            text={winner ? String(winner.tip.height) : "?"}
            state={winner ? undefined : "open"}
          />
        </At>
        {winner && isWide && (
          <Arrow
            from={[xs.get(winner.id)! + half + 6 - 0.82 * width, height / 2 - 8 - row / 2]}
            to={[-half - 4, 0.12 * height]}
            hue="good"
            width={4}
          />
        )}
        {winner && <Text y={0.3 * height} text={`${winner.id} wins!`} size={font} />}
      </At>
    </>
  );
}

const [COLUMNS, ROWS] = [10, 6];

/** Draws an imaginary election, in which the customer votes under many names. */
export function Election({ facts: { miners, customer }, width, height }: ContestProps) {
  const { isForChild } = useEnvironment();
  const [cell, font] = width > 500 ? [35, 19] : [21, 13];
  const left = width - 24 - COLUMNS * cell;
  const top = height - 20 - ROWS * cell;
  return (
    <>
      <Panel x={12} y={top - 6} width={left - 36} height={ROWS * cell + 12} />
      <Chip x={left / 2 - 6} y={top - 24} text={`Honest: ${miners.length} votes`} size={font} />
      {miners.map(({ id, ink }, i) => (
        <At
          key={id}
          x={left / 2 - 6 + 0.34 * left * (i < 4 ? (i % 2) - 0.5 : 0)}
          y={top + cell * (1 + 2 * Math.floor(i / 2))}
        >
          {isForChild ? (
            <Head id={id} mood="sad" size={1.4 * cell} />
          ) : (
            <Machine id={id} hue={hueOf(ink)} width={1.8 * cell} height={1.8 * cell}>
              {width > 500 && <Emblem name="pick" size={28} />}
            </Machine>
          )}
        </At>
      ))}
      <Panel
        x={left - 10}
        y={top - 6}
        width={COLUMNS * cell + 20}
        height={ROWS * cell + 12}
        hue="warning"
      />
      <Chip
        x={left + (COLUMNS * cell) / 2}
        y={top - 24}
        text={`${customer} wins: ${COLUMNS * ROWS} fake votes`}
        hue="warning"
        look="solid"
        size={font}
      />
      {Array.from({ length: COLUMNS * ROWS }, (_, i) => (
        <At
          key={i}
          x={left + cell * ((i % COLUMNS) + 0.5)}
          y={top + cell * (Math.floor(i / COLUMNS) + 0.55)}
          scale={cell / 35}
          rotate={((i * 7) % 5) * 5 - 10}
        >
          <Head id={customer} mood="happy" size={26} />
          {i % 3 === 0 && (
            <path
              d="M-14 -9 H14 V-12 H8 V-20 H-8 V-12 H-14 Z"
              style={{ fill: color(hueOf(i + 1)) }}
            />
          )}
          {i % 3 === 1 && (
            <path d="M0 4 Q-6 1 -11 7 Q-4 10 0 6 Q4 10 11 7 Q6 1 0 4 Z" style={{ fill: EDGE }} />
          )}
        </At>
      ))}
    </>
  );
}

/** Draws the sun on its way from dawn to dusk. */
export function Day({
  dawn,
  dusk,
  theft,
  time,
  width,
}: NonNullable<Town["day"]> & { readonly time: number; readonly width: number }) {
  const length = width - 48;
  const passed = Math.max(0, Math.min(1, (time - dawn) / (dusk - dawn)));
  return (
    <At x={24} y={35}>
      <path d={`M0 0 H${length} M${length / 2} -5 v10`} strokeWidth={3} style={{ stroke: EDGE }} />
      {["morning", "noon", "afternoon"].map((text, i) => (
        <Text key={text} x={(length * (i + 1)) / 4} y={-24} text={text} size={13} />
      ))}
      {theft !== null && (
        <At x={(length * (theft - dawn)) / (dusk - dawn)}>
          <circle r={6} style={{ fill: color("bad") }} />
          {/* The label is on the left, where the sun has already passed. */}
          <Chip x={-16} anchor="end" text="theft" hue="bad" look="solid" size={13} />
        </At>
      )}
      <circle
        cx={passed * length}
        r={12.6}
        strokeWidth={4}
        strokeDasharray="2.5 6.3"
        strokeLinecap="butt"
        style={{ fill: "none", stroke: color("warning") }}
      />
      <circle
        cx={passed * length}
        r={9}
        strokeWidth={2}
        style={{ fill: "var(--star)", stroke: color("warning") }}
      />
    </At>
  );
}
