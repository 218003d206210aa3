/** The question and the answer on their way to the last member, on one time scale. */
import type { Concerts } from "../../../../protocols/causal-broadcast/phones.ts";
import {
  Arrow,
  Chip,
  color,
  Emblem,
  Envelope,
  Explained,
  Handle,
  Head,
  Text,
  tint,
  useEnvironment,
  type Hue,
  type PictureProps,
} from "../../kit/index.ts";
import { hueFor } from "./Messages.tsx";

/** The race takes this much width beside the halls, or this much height above them. */
export const RACE = { width: 390, height: 68 };
/** The length of the time scale, in simulated µs. */
const SPAN = 900_000;
/** The heights of the question's label and path, and of the answer's path and label. */
const ROWS = { tight: [9, 24, 42, 61], roomy: [20, 46, 100, 127] } as const;

/** Says what becomes of an answer that reaches the reader `lead` µs before its question. */
function verdictOn(lead: number, hasQueue: boolean, isForChild: boolean): [string, Hue] {
  if (lead === 0) return ["It’s a tie!", "gray"];
  if (lead < 0) return ["Question wins", "good"];
  const time = `${lead / 1000} ms`;
  if (hasQueue) return [isForChild ? "Answer waits" : `Answer waits ${time}`, "warning"];
  return [`Answer is ${isForChild ? "too" : time} early`, "bad"];
}

/** Draws both paths from the moment of the question, with a finish line where the question arrives. */
export function Race({
  facts: { phones, race, hasStamps },
  messages,
  width,
}: PictureProps<Concerts>) {
  const { isForChild } = useEnvironment();
  const [asker, answerer, reader] = phones.map(({ id }) => id) as [string, string, string];
  const { direct, there, thinking, onward } = race;
  const isRoomy = width > 500;
  const [heading, top, bottom, footing] = isRoomy ? ROWS.roomy : ROWS.tight;
  const [left, right, size] = isRoomy ? [54, RACE.width - 6, 16] : [10, width - 16, 13];
  const xOf = (time: number) => left + ((right - left) * time) / SPAN;
  const answered = there + thinking;
  const lead = direct - answered - onward;
  const wait = xOf(lead) - left;
  const [verdict, hue] = verdictOn(lead, hasStamps, isForChild);
  const legs = [
    { from: asker, to: reader, start: 0, length: direct, y: top },
    { from: asker, to: answerer, start: 0, length: there, y: bottom },
    { from: answerer, to: reader, start: answered, length: onward, y: bottom },
  ];
  return (
    <>
      <Text
        x={left}
        y={heading}
        anchor="start"
        text={`“Friday?” ${isForChild ? "goes to" : `takes ${direct / 1000} ms to reach`} ${reader}`}
        size={size}
        hue={hueFor(asker)}
      />
      <Text
        x={isRoomy ? xOf(there) + 22 : left}
        y={footing}
        anchor="start"
        text={`${answerer} thinks${isForChild ? "" : ` for ${thinking / 1000} ms`}${isRoomy ? ", then answers" : ""}`}
        size={size}
        hue={hueFor(answerer)}
      />
      {isRoomy ? (
        <>
          <Head id={asker} mood="neutral" x={27} y={(top + bottom) / 2} size={36} />
          <Head id={answerer} mood="neutral" x={xOf(there)} y={footing + 2} size={30} />
          <Head id={reader} mood="neutral" x={xOf(direct) + 32} y={top} size={36} />
          <Chip x={RACE.width / 2} y={footing + 32} text={verdict} hue={hue} size={size} />
        </>
      ) : (
        <Text x={width - 8} y={footing} anchor="end" text={verdict} hue={hue} size={size} />
      )}
      <path
        d={`M${xOf(direct)} ${top - 7} V${bottom + 9}`}
        strokeWidth={2}
        strokeDasharray="3 4"
        style={{ stroke: color("ink") }}
      />
      <rect
        x={xOf(there)}
        y={bottom - 7}
        width={xOf(answered) - xOf(there)}
        height={14}
        rx={4}
        style={{ fill: color(hueFor(answerer)) }}
      />
      {hasStamps && wait > 1 && (
        <Explained
          as="Held back: how long the answer waits in the queue"
          forChild="Brown bar: the answer waits in the drawer"
        >
          <rect
            x={xOf(direct) - wait}
            y={bottom - 7}
            width={wait}
            height={14}
            rx={4}
            style={{ fill: tint("warning", 0.4), stroke: color("warning") }}
          />
        </Explained>
      )}
      {legs.map(({ from, to, start, length, y }) => {
        const flying = messages.find(
          (one) => one.from === from && one.to === to && one.fate === "flying",
        );
        const x = xOf(start + (flying?.progress ?? 0) * length);
        return (
          <g key={from + to}>
            <Arrow
              from={[xOf(start), y]}
              to={[xOf(start + length), y]}
              hue={hueFor(from)}
              width={isRoomy ? 3.5 : 2.5}
            />
            {flying && isRoomy && y === top && (
              <g transform="scale(-1 1)">
                <Emblem name="snail" x={24 - x} y={y - 2} size={22} />
              </g>
            )}
            {flying && <Envelope x={x} y={y} size={isRoomy ? 24 : 18} hue={hueFor(from)} />}
          </g>
        );
      })}
      {/* If there's room, the handle sits above the bar, which it would otherwise hide. */}
      <Handle
        setting="set thinking"
        at={(ms) => [xOf(there + 1000 * ms), isRoomy ? bottom - 22 : bottom]}
        isBare
      />
    </>
  );
}
