/** Three callers try to cancel one ticket, and the learner predicts where each request ends. */
import { useState } from "react";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import {
  Arrow,
  At,
  Chip,
  EDGE,
  Emblem,
  ExampleTag,
  Mark,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";

const PLACES = [
  { title: "g1\nValid key?", label: "stops at Gateway" },
  { title: "tickets\nYour ticket?", label: "stops at Tickets" },
  { title: "Ticket\ncanceled", label: "cancels the ticket" },
];
/** Each caller's request ends at the place with the index `end`. */
const CALLERS = [
  { id: "bot", name: "Bot", end: 1, status: "403\nforbidden" },
  { id: "alice", name: "Alice", end: 2, status: null },
  { id: "eve", name: "Eve", end: 0, status: "401\nbad key" },
];

function feedbackOn({ id, end }: (typeof CALLERS)[number], guess: number): string {
  if (guess === end)
    return [
      "Right. eve fails authentication.",
      "Right. bot is known, but not authorized.",
      "Right. alice passes both checks.",
    ][end]!;
  if (end === 0) return "No. eve made up her key.";
  if (guess === 0) return `No. ${id} has a valid key.`;
  return end === 1 ? "No. The ticket isn’t bot’s." : "No. It’s her own ticket.";
}

function Picture({ width, height }: PictureProps<null>) {
  const [guesses, setGuesses] = useState<Readonly<Record<string, number>>>({});
  const [latest, setLatest] = useState<(typeof CALLERS)[number]>();
  const xOf = (place: number) => width * (0.33 + 0.28 * place);
  return (
    <>
      <Scenery width={width} height={height} rx={6} fill={SCENERY.wall} />
      <Cheer when={CALLERS.every(({ id, end }) => guesses[id] === end)} />
      <ExampleTag x={6} y={14} anchor="start" size={13} />
      {PLACES.map(({ title }, i) => (
        <At key={title} x={xOf(i)}>
          <Text y={44} text={title} size={14} />
          {i < PLACES.length - 1 && (
            <rect
              x={-14}
              y={66}
              width={28}
              height={height - 96}
              rx={4}
              strokeWidth={1.5}
              style={{ fill: SCENERY.velvet, stroke: EDGE }}
            />
          )}
        </At>
      ))}
      {CALLERS.map((caller, row) => {
        const { id, name, end, status } = caller;
        const isFound = guesses[id] === end;
        const mood = isFound ? (status ? "sad" : "happy") : "neutral";
        return (
          <At key={id} y={100 + 68 * row}>
            {id === "bot" ? (
              <Emblem name="robot" x={36} y={-8} size={44} />
            ) : (
              <Person id={id} x={36} y={-8} size={48} mood={mood} />
            )}
            <Text x={36} y={25} text={id} size={13} />
            {isFound ? (
              <>
                <Arrow from={[66, 0]} to={[xOf(end) - 20, 0]} hue="blue" width={4} />
                {[0, 1].slice(0, end + 1).map((i) => (
                  <Mark key={i} kind={i < end ? "check" : "cross"} x={xOf(i)} size={32} />
                ))}
                {status ? (
                  <Chip x={xOf(end) + 20} anchor="start" text={status} hue="bad" size={13} />
                ) : (
                  <Emblem name="admission-tickets" x={xOf(end)} size={40} />
                )}
              </>
            ) : (
              PLACES.map(({ label }, i) => (
                <At key={label} x={xOf(i)}>
                  <Button
                    label={`${name} ${label}`}
                    width={56}
                    height={44}
                    onPress={() => {
                      setGuesses({ ...guesses, [id]: i });
                      setLatest(caller);
                    }}
                  >
                    <Text
                      text={guesses[id] === i ? "No" : "Here?"}
                      hue={guesses[id] === i ? "bad" : "blue"}
                      size={14}
                    />
                  </Button>
                </At>
              ))
            )}
          </At>
        );
      })}
      <g aria-live="polite">
        <Text
          x={width / 2}
          y={height - 14}
          text={latest ? feedbackOn(latest, guesses[latest.id]!) : "Where does each request end?"}
          hue={latest && (guesses[latest.id] === latest.end ? "good" : "bad")}
          size={14}
        />
      </g>
    </>
  );
}

export default {
  sizes: [
    [480, 300],
    [360, 300],
  ],
  describe: () =>
    "In this example, Bot, Alice, and Eve each try to cancel Alice’s ticket. Gateway checks the key, and then Tickets checks who owns the ticket.",
  Picture,
} satisfies Drawing<null>;
