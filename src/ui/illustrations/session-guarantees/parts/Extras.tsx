/** The people who share the street with the visitor. */
import type { Step, Street } from "../../../../protocols/session-guarantees/illustrations.ts";
import { At, Bubble, Chip, Explained, Person } from "../../kit/index.ts";
import { Stick, Ticket, Vector } from "./Props.tsx";

interface ObjectorProps {
  /** The write that the visitor missed. */
  readonly step: Step;
  readonly facts: Street;
  readonly ground: number;
  readonly personY: number;
  readonly person: number;
  readonly scale: number;
  readonly size: number;
}

/** Draws a writer whose own token lists the write that the visitor missed. */
export function Objector({ step, facts, ground, personY, person, scale, size }: ObjectorProps) {
  const vector = Object.fromEntries(
    facts.writes.flatMap(({ client, stamp }) =>
      client === step.client && stamp ? [[stamp.by, stamp.counter] as const] : [],
    ),
  );
  return (
    <>
      {facts.tokens.some(({ past }) => past === "write") && (
        <>
          <Stick x={-0.36 * person} top={ground + 24 * scale} bottom={personY + 0.42 * person} />
          <At y={ground + 26 * scale} scale={scale}>
            <Explained as="Write vector: a token for this client’s own writes">
              <Ticket />
              <Vector ids={facts.counters.map(({ id }) => id)} vector={vector} hues={{}} />
            </Explained>
          </At>
        </>
      )}
      <Person id={step.client} y={personY} size={person} mood="worried" />
      <Bubble
        x={0.42 * person}
        y={personY}
        side="right"
        text={`I booked\n${step.value}!`}
        hue="warning"
        size={size}
      />
    </>
  );
}

interface UnansweredProps {
  readonly client: string;
  readonly person: number;
  readonly size: number;
}

/** Draws the visitor's earlier try at a server that couldn't catch up. */
export function Unanswered({ client, person, size }: UnansweredProps) {
  return (
    <>
      <Chip y={-0.5 * person - 0.6 * size} text="no answer" hue="bad" size={size} />
      <Explained
        as="Earlier: where the previous request went"
        forChild="Faded kid: where they just were"
      >
        <g opacity={0.4}>
          <Person id={client} y={4} size={person} mood="sad" />
        </g>
      </Explained>
    </>
  );
}
