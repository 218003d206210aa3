/** The event store as a ledger, and the fold that turns its lines into a balance. */
import type { Branch } from "../../../../protocols/event-sourcing/branch.ts";
import {
  Arrow,
  At,
  Chip,
  Clickable,
  color,
  EDGE,
  Emblem,
  Explained,
  FAINT,
  Mark,
  Panel,
  SCENERY,
  Scenery,
  shade,
  SURFACE,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";
import { hueOfAmount, money, signed, type Area } from "./money.ts";

interface Props extends Area {
  readonly facts: Branch;
}

const RULES = 6;

/** Draws the log from its top left corner, with one event on each line and a pen at the next free one. */
export function Ledger({ facts: { store, lines, dispute }, width, height }: Props) {
  const { nodeOf, you, isForChild } = useEnvironment();
  const status = nodeOf(store)?.status ?? "up";
  const isWide = width > 180;
  const head = isWide ? 32 : 22;
  const pitch = (height - head - 8) / RULES;
  const spine = isWide ? 18 : 8;
  const size = Math.max(13, Math.min(22, 0.66 * pitch));
  const cover = (lines.at(-1)?.balance ?? 0) < 0 ? "bad" : "brown";
  const verbs = isForChild ? ["in", "out"] : ["deposited", "withdrew"];
  return (
    <Clickable
      subject={{ type: "node", id: store }}
      x={-4}
      y={-3}
      width={width + 8}
      height={height + 6}
    >
      <rect
        width={width}
        height={height}
        rx={8}
        style={{ fill: shade(status === "up" ? cover : "gray") }}
      />
      <Scenery
        x={spine}
        y={head}
        width={width - spine - 5}
        height={height - head - 5}
        rx={3}
        fill={status === "up" ? SCENERY.paper : SCENERY.stone}
      />
      <Text
        x={width / 2}
        y={head / 2}
        text={you === store ? "You" : store}
        size={isWide ? 17 : 13}
        fill={SURFACE}
      />
      {Array.from({ length: RULES }, (_, i) => (
        <At key={i} y={head + pitch * (i + 1)}>
          <path d={`M${spine + 3} 0 H${width - 9}`} strokeWidth={1} style={{ stroke: FAINT }} />
          <path
            d={`M2 ${-pitch / 2} h${spine}`}
            strokeWidth={3}
            style={{ stroke: SCENERY.metal }}
          />
        </At>
      ))}
      {lines.map(({ version, amount, balance }, i) => {
        // A log that doesn't fit starts with a subtotal, so that the lines still add up to the balance.
        if (i === 0 && version > 1)
          return (
            <At key={version} y={head + pitch / 2}>
              <Text
                x={spine + 7}
                text={isWide ? `v1 to v${version}` : `v1–${version}`}
                anchor="start"
                size={isWide ? 15 : 13}
              />
              <Text x={width - 13} text={money(balance)} anchor="end" size={size} weight={800} />
            </At>
          );
        const hue = balance < 0 && amount < 0 ? "bad" : hueOfAmount(amount);
        const note = dispute && version > dispute.version ? "correction" : null;
        return (
          <At key={version} y={head + pitch * (i + 0.5)}>
            <rect
              x={spine + 3}
              y={1.5 - pitch / 2}
              width={width - spine - 11}
              height={pitch - 3}
              rx={3}
              style={{ fill: tint(hue, 0.15) }}
            />
            <Explained as="Version: an event’s position in the log">
              <Text x={spine + 7} text={`v${version}`} anchor="start" size={isWide ? 15 : 13} />
            </Explained>
            {isWide && (
              <Text
                x={spine + (version > 99 ? 52 : 42)}
                text={note ?? verbs[amount < 0 ? 1 : 0]!}
                anchor="start"
                weight={500}
              />
            )}
            <Text
              x={width - 13}
              text={signed(amount)}
              anchor="end"
              size={size}
              weight={800}
              hue={hue}
            />
          </At>
        );
      })}
      {lines.length < RULES && (
        <Emblem
          name="fountain-pen"
          x={spine + 20}
          y={head + pitch * (lines.length + 0.5)}
          size={0.85 * pitch}
        />
      )}
      {status !== "up" && (
        <Mark
          kind={status === "paused" ? "waiting" : "cross"}
          x={width - (isWide ? 10 : 3)}
          y={isWide ? 11 : 6}
          size={isWide ? 22 : 16}
        />
      )}
    </Clickable>
  );
}

/** Draws the balance after each event as a pile of coins. The piles before a snapshot are faded. */
export function Fold({ facts: { lines, snapshot, hasFolded, dispute }, width, height }: Props) {
  const isWide = width > 500;
  const total = isWide ? 150 : 78;
  const column = (width - total) / Math.max(5, lines.length);
  const floor = height - (isWide ? 32 : 26);
  const scale = (floor - 26) / Math.max(100, ...lines.map(({ balance }) => Math.abs(balance)));
  const sum = lines.at(-1)?.balance ?? 0;
  // The dispute comes before snapshots are taught, so it hides one that is brand new.
  const isEarly = dispute !== null && snapshot === lines.at(-1)?.version;
  const start = isEarly ? 0 : snapshot;
  const half = 0.24 * column;
  return (
    <>
      <Scenery y={floor} width={width} height={height - floor} rx={6} fill={SCENERY.wood} />
      {lines.map(({ version, amount, balance }, i) => {
        const coins = hasFolded ? Math.min(20, Math.ceil(Math.abs(balance) / 10)) : 0;
        const tall = hasFolded ? Math.abs(balance) * scale : 0.6 * floor;
        const isDebt = balance < 0;
        return (
          <At key={version} x={column * (i + 0.5)} y={floor}>
            {!hasFolded && (
              <Panel x={-half} y={-tall} width={2 * half} height={tall - 2} hue="gray" isDashed />
            )}
            {i > 0 && version > start && (
              <At x={-column / 2} y={-12}>
                <Arrow from={[-half + 2, 0]} to={[half - 2, 0]} hue={hueOfAmount(amount)} />
                {isWide && (
                  <Text y={-16} text={signed(amount)} size={15} hue={hueOfAmount(amount)} />
                )}
              </At>
            )}
            {version === start && (
              <Panel
                x={-half - 5}
                y={-tall - 28}
                width={2 * half + 10}
                height={tall + 28}
                hue="good"
              />
            )}
            {version === start && (
              <Emblem
                name="camera"
                x={-half - (isWide ? 26 : 18)}
                y={-tall - 8}
                size={isWide ? 38 : 24}
              />
            )}
            <g opacity={version < start ? 0.25 : 1}>
              {Array.from({ length: coins }, (_, n) => (
                <rect
                  key={n}
                  x={-half}
                  y={(-tall * (n + 1)) / coins}
                  width={2 * half}
                  height={tall / coins}
                  rx={4}
                  strokeWidth={1.2}
                  strokeDasharray={isDebt ? "4 3" : undefined}
                  style={{
                    fill: isDebt ? tint("bad") : SCENERY.sun,
                    stroke: color(isDebt ? "bad" : "brown"),
                  }}
                />
              ))}
            </g>
            <Text
              y={hasFolded ? -tall - 13 : -tall / 2}
              text={hasFolded ? money(balance) : "?"}
              size={isWide ? 19 : 14}
              weight={800}
              hue={isDebt ? "bad" : version < start ? "gray" : undefined}
            />
            <Explained
              as={version === start && "Snapshot: a saved balance, so a fold can start here"}
            >
              <Chip
                y={(height - floor) / 2}
                size={13}
                hue={version < start ? "gray" : hueOfAmount(amount)}
                text={
                  isWide
                    ? version === start
                      ? `snapshot v${version}`
                      : `after v${version}`
                    : version === start
                      ? `v${version}`
                      : signed(amount)
                }
                look={version === start ? "solid" : "soft"}
              />
            </Explained>
          </At>
        );
      })}
      <At x={width - total / 2} y={floor / 2}>
        <Total sum={hasFolded ? sum : null} width={total} height={0.72 * floor} />
      </At>
    </>
  );
}

/** Draws what the log adds up to, centered on its origin. The sum is null until a handler has computed it. */
export function Total({ sum, width, height }: Area & { readonly sum: number | null }) {
  const isWide = width > 100;
  const isDebt = sum !== null && sum < 0;
  return (
    <>
      <rect
        x={6 - width / 2}
        y={-height / 2}
        width={width - 12}
        height={height}
        rx={12}
        strokeWidth={2}
        strokeDasharray="6 5"
        style={{ fill: SURFACE, stroke: isDebt ? color("bad") : EDGE }}
      />
      <Text y={-0.25 * height} text={isWide ? "Adds up to" : "Sum"} size={isWide ? 16 : 13} />
      <Text
        y={0.153 * height}
        text={sum === null ? "?" : money(sum)}
        size={isWide ? 42 : 24}
        weight={800}
        hue={isDebt ? "bad" : undefined}
      />
    </>
  );
}
