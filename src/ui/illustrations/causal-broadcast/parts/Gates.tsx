/** The delivery rules as a checkpoint: each nonzero entry of a timestamp has a gate, and a message must pass them all. */
import type { Check, Line, Phone } from "../../../../protocols/causal-broadcast/phones.ts";
import {
  At,
  Chip,
  color,
  EDGE,
  Explained,
  Panel,
  SCENERY,
  shade,
  SURFACE,
  Text,
} from "../../kit/index.ts";
import { Balloon, hueFor } from "./Messages.tsx";

/** Draws a barrier on a post, which swings up to let a message pass. */
function Gate({ isShut }: { readonly isShut: boolean }) {
  const hue = isShut ? "warning" : "good";
  return (
    <>
      <rect
        x={-5}
        y={-5}
        width={10}
        height={21}
        rx={2}
        style={{ fill: SCENERY.metal, stroke: EDGE }}
      />
      <At rotate={isShut ? 0 : -42}>
        <path d="M0 0 H36" strokeWidth={8} style={{ stroke: color(hue) }} />
        <path
          d="M10 0 H34"
          strokeWidth={5}
          strokeLinecap="butt"
          strokeDasharray="5 6"
          style={{ stroke: SURFACE }}
        />
      </At>
    </>
  );
}

interface RowProps {
  readonly check: Check;
  readonly own: Line["vector"];
  readonly xOf: (column: number) => number;
  readonly isLarge: boolean;
}

/** Draws a message, and for each of its nonzero entries, a gate and what the rule demands. */
function Row({ check, own, xOf, isLarge }: RowProps) {
  const { sender, text, vector, state, failing } = check;
  const size = isLarge ? 15 : 13;
  const label = isLarge ? 54 : 36;
  return (
    <>
      <At x={label}>
        <Balloon
          width={isLarge ? 84 : 62}
          height={isLarge ? 44 : 36}
          hue={hueFor(sender)}
          side={-1}
        />
        <Text text={`${sender}:\n${text}`} size={size} />
      </At>
      {isLarge && <Text x={label} y={-32} text="timestamp of" size={13} weight={500} />}
      <Text
        x={label}
        y={isLarge ? 35 : 29}
        text={state}
        size={13}
        hue={state === "held" ? "warning" : "good"}
      />
      {Object.entries(vector).map(([id, count], i) => {
        // A zero waits for nothing, so it needs no gate.
        if (count === 0)
          return (
            <Text key={id} x={xOf(i)} y={-6} text="0" size={isLarge ? 30 : 21} hue={hueFor(id)} />
          );
        const isShut = failing.includes(id);
        const seen = own[id] ?? 0;
        const isSender = id === sender;
        const rule = `Rule ${isSender ? 1 : 2}`;
        const answer = isShut ? "no" : "yes";
        const fact = isSender
          ? `${count} ${isShut ? "≠" : "="} ${seen} + 1`
          : `${count} ${isShut ? ">" : "≤"} ${seen}`;
        // A delivery changes the counts, so only the answer is still true afterward.
        const reason =
          isLarge && state !== "delivered"
            ? `${fact}\n${rule}: ${answer}`
            : `${rule}:${isLarge ? " " : "\n"}${answer}`;
        return (
          <At key={id} x={xOf(i)}>
            {(isShut || state === "ready") && (
              <Panel
                hue={isShut ? "warning" : "good"}
                {...(isLarge
                  ? { x: -51, y: -32, width: 102, height: 84 }
                  : { x: -26, y: -22, width: 52, height: 63 })}
              />
            )}
            <Text
              x={isLarge ? -26 : -16}
              y={-6}
              text={String(count)}
              size={isLarge ? 30 : 21}
              weight={800}
              hue={hueFor(id)}
            />
            <At x={isLarge ? 0 : -2} y={-6} scale={isLarge ? 1 : 0.62}>
              <Explained
                as={
                  isShut
                    ? "Closed gate: Cat’s count is too low for this entry"
                    : "Open gate: this entry passes its rule"
                }
              >
                <Gate isShut={isShut} />
              </Explained>
            </At>
            <Text
              y={isLarge ? 30 : 22}
              text={reason}
              size={size}
              hue={isShut ? "warning" : "good"}
            />
          </At>
        );
      })}
    </>
  );
}

interface GatesProps {
  readonly phone: Phone;
  readonly checks: readonly Check[];
  readonly width: number;
  readonly height: number;
}

/** Lines up a member's vector with the timestamps of some messages, from the top left corner. */
export function Gates({ phone, checks, width, height }: GatesProps) {
  const isLarge = width > 300;
  const [left, header] = isLarge ? [108, 80] : [72, 54];
  const column = (width - left - 6) / 3;
  const xOf = (i: number) => left + (i + 0.5) * column;
  const row = (height - header - 6) / 2;
  const own = phone.vector ?? {};
  return (
    <>
      <Panel x={0} y={0} width={width} height={height} />
      <rect
        width={width}
        height={height}
        rx={10}
        strokeWidth={4}
        style={{ fill: "none", stroke: shade(hueFor(phone.id)) }}
      />
      {/* On a phone, a passing message would cover this tab. */}
      {isLarge && (
        <Chip
          x={width / 2}
          y={-9}
          text={`Inside ${phone.id}’s phone`}
          hue={hueFor(phone.id)}
          look="solid"
          size={15}
        />
      )}
      <Text
        x={left / 2}
        y={header / 2 + 2}
        text={`${phone.id} has\nseen`}
        size={isLarge ? 17 : 13}
      />
      {Object.entries(own).map(([id, count], i) => (
        <At key={id} x={xOf(i)}>
          <rect
            x={2 - column / 2}
            y={6}
            width={column - 4}
            height={height - 12}
            rx={8}
            opacity={0.09}
            style={{ fill: color(hueFor(id)) }}
          />
          <rect
            x={2 - column / 2}
            y={6}
            width={column - 4}
            height={header - 10}
            rx={8}
            style={{ fill: shade(hueFor(id)) }}
          />
          <Text
            y={0.3 * header}
            text={isLarge ? `from ${id}` : id}
            size={isLarge ? 15 : 13}
            fill={SURFACE}
          />
          <Text
            y={0.68 * header}
            text={String(count)}
            size={isLarge ? 30 : 21}
            weight={800}
            fill={SURFACE}
          />
        </At>
      ))}
      <path d={`M6 ${header} H${width - 6}`} strokeWidth={2} style={{ stroke: EDGE }} />
      {checks.length === 0 && (
        <Chip
          x={xOf(1)}
          y={header + row}
          text={"No timestamp\nto check yet"}
          look="open"
          size={isLarge ? 17 : 13}
        />
      )}
      {checks.map((check, i) => (
        <At key={check.text} y={header + (checks.length === 1 ? 0.85 : i + 0.45) * row}>
          <Row check={check} own={own} xOf={xOf} isLarge={isLarge} />
        </At>
      ))}
    </>
  );
}
