/** Each hiker's phone, with a trail from each of the other two. A longer trail is a slower text. */
import type { Hiker, Inboxes } from "../../../protocols/consensus-impossibility/mountain.ts";
import {
  Arrow,
  At,
  Chip,
  Handle,
  Head,
  Person,
  Scenery,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Phone } from "./parts/Phone.tsx";
import { hueFor, nameOf, Pine, Token, valueOf } from "./parts/Places.tsx";

/** `hiker` and `phone` are their centers, and a trail runs from at most `far` to `near`. */
const WIDE = { hiker: 72, phone: 186, near: 234, far: 650, person: 70, row: 27, font: 15 };
const NARROW = { hiker: 40, phone: 116, near: 155, far: 324, person: 44, row: 17, font: 13 };
const DELAYS = [100_000, 200_000, 400_000, 800_000];

/** Returns what a hiker made of the votes, or null while they're still counting. */
const resultOf = ({ step, proposal }: Hiker): string | null =>
  step !== "proposing" ? null : proposal === null ? "A tie!" : nameOf(proposal);

function Picture({ facts: { hikers, links }, width, height, messages }: PictureProps<Inboxes>) {
  const { near, far, person, row, font, ...column } = width > 500 ? WIDE : NARROW;
  const pitch = height / hikers.length;
  // The square root leaves room for a text on the shortest trail.
  const xOf = (delay: number) =>
    near + (far - near) * Math.sqrt(Math.min(1, delay / DELAYS.at(-1)!));
  return hikers.map((hiker, i) => {
    const { id } = hiker;
    const result = resultOf(hiker);
    return (
      <At key={id} y={(i + 0.5) * pitch}>
        <Scenery
          y={2 - pitch / 2}
          width={width}
          height={pitch - 4}
          rx={12}
          fill={tint("blue", i % 2 === 0 ? 0.14 : 0.07)}
        />
        {width > 500 &&
          [20, 126].map((x) => (
            <At key={x} x={x} y={-8} scale={0.8}>
              <Pine />
            </At>
          ))}
        <At x={column.hiker} y={-0.2 * pitch}>
          <Person id={id} size={person} mood={result === "A tie!" ? "worried" : "neutral"} />
          <Chip y={person / 2 + 8} text={id} size={13} />
          {result && (
            <Chip
              y={person / 2 + 36}
              text={result}
              hue={hueFor(hiker.proposal)}
              look="solid"
              size={font}
            />
          )}
        </At>
        <At x={column.phone}>
          <Phone
            hiker={result ? { ...hiker, step: "voting" } : hiker}
            senders={hikers.map((one) => one.id)}
            row={row}
            isHidden={false}
          />
        </At>
        {links
          .filter(({ to }) => to === id)
          .map(({ from, delay }, k) => {
            const x = xOf(delay);
            const vote = messages.find(
              (one) =>
                one.from === from &&
                one.to === id &&
                one.fate === "flying" &&
                one.label.startsWith("vote"),
            );
            return (
              <At key={from} y={(0.45 * k - 0.14) * pitch}>
                <Text
                  x={near + 4}
                  y={-22}
                  anchor="start"
                  text={`From ${from}: ${delay / 1000} ms`}
                  size={font}
                />
                <path
                  d={`M${x} 0 H${far}`}
                  strokeWidth={3}
                  strokeDasharray="1 7"
                  style={{ stroke: tint("blue", 0.5) }}
                />
                <Arrow from={[x, 0]} to={[near, 0]} hue={delay > DELAYS[0]! ? "orange" : "gray"} />
                {vote && (
                  <Token
                    x={near + 10 + (x - near - 32) * (1 - vote.progress)}
                    value={valueOf(vote)}
                    size={22}
                  />
                )}
                <Handle
                  setting={`latency ${from}>${id}`}
                  stops={DELAYS}
                  at={(value) => [xOf(value), 0]}
                  isBare
                />
                <g pointerEvents="none">
                  <Head id={from} mood="neutral" x={x + 16 + 0.6 * row} size={1.2 * row} />
                </g>
              </At>
            );
          })}
      </At>
    );
  });
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    facts.links.map(({ from, to, delay }) => `${from} to ${to}: ${delay / 1000} ms.`).join(" "),
  Picture,
} satisfies Drawing<Inboxes>;
