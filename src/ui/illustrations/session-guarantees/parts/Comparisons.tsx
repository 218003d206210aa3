/** How a server numbers and compares writes, on cards that are centered on the origin. */
import type {
  Counter,
  Step,
  Street,
  Visit,
} from "../../../../protocols/session-guarantees/illustrations.ts";
import { At, Chip, Mark, Panel, Text, useEnvironment } from "../../kit/index.ts";
import { guaranteeFor } from "./guarantee.ts";
import { Cake, Page, useWriteName } from "./Props.tsx";

const CARD = { x: -105, y: -56, width: 210, height: 112 };

/** Compares a token with a server's version vector, in an entry where the server is behind if there is one. */
export function TokenCheck({
  host: { id, seen },
  visit,
  facts: { writes, guarantees },
}: {
  readonly host: Counter;
  readonly visit: Visit;
  readonly facts: Street;
}) {
  const nameWrite = useWriteName();
  const { isForChild } = useEnvironment();
  const entries = Object.entries(visit.needs);
  const gap = entries.find(([by, needed]) => (seen[by] ?? 0) < needed);
  const entry = gap ?? entries[0];
  if (!entry) return null;
  const [by, needed] = entry;
  const hue = gap ? "warning" : "good";
  const writeAt = (number: number) =>
    writes.find(({ stamp }) => stamp?.by === by && stamp.counter === number);
  /** Adds what a write says to its name, as in “Sun A2.” */
  const labelOf = (number: number): string => {
    const write = writeAt(number);
    const name = nameWrite(by, number);
    return write ? `${write.key === "day" ? write.value : write.key} ${name}` : name;
  };
  // A token names a write, but doesn't hold its value.
  const rows = [
    [`${id} has`, labelOf(seen[by] ?? 0)],
    [`${isForChild ? "Ticket" : "Token"} needs`, nameWrite(by, needed)],
  ] as const;
  return (
    <>
      {isForChild ? (
        <Panel {...CARD} hue={hue} />
      ) : (
        <>
          <Panel {...CARD} y={-80} height={136} hue={hue} />
          <Text
            y={-62}
            text={guaranteeFor(visit, writeAt(needed)?.client, guarantees)}
            hue="blue"
            size={18}
            weight={800}
          />
        </>
      )}
      {rows.map(([text, write], i) => (
        <At key={text} y={32 * i - 32}>
          <Text x={-95} anchor="start" text={text} size={17} />
          <Chip x={57} width={78} text={write} hue={hue} look="solid" size={17} />
        </At>
      ))}
      <Text
        y={36}
        text={gap ? "Catch up first" : "OK to go ahead"}
        hue={hue}
        size={19}
        weight={800}
      />
    </>
  );
}

/** Takes a write's name apart. */
export function Naming({ by, counter }: NonNullable<Step["stamp"]>) {
  const nameWrite = useWriteName();
  return (
    <>
      <Panel x={-95} y={-50} width={190} height={100} />
      <Text y={-26} text={nameWrite(by, counter)} hue="blue" size={26} weight={800} />
      <Text y={18} text={`Made at server ${by},\nwrite number ${counter}`} size={17} />
    </>
  );
}

/** Shows how a server picked a new write's number. */
export function Numbering({ by, counter }: NonNullable<Step["stamp"]>) {
  const nameWrite = useWriteName();
  return (
    <>
      <Panel x={-78} y={-44} width={156} height={94} />
      <Text y={-18} text={`Highest number\n${by} had seen: ${counter - 1}`} size={16} />
      <Text
        y={27}
        text={`${counter - 1} + 1 gives ${nameWrite(by, counter)}`}
        hue="blue"
        size={18}
        weight={800}
      />
    </>
  );
}

/** Points out that a client has stayed at one server since its write. */
export function Sticky({ server }: { readonly server: string }) {
  return (
    <>
      <Panel x={-90} y={-44} width={180} height={94} hue="good" />
      <Text y={-22} text="Sticky session" hue="good" size={19} weight={800} />
      <Text y={18} text={`Write at ${server},\nthen read at ${server}`} size={17} />
    </>
  );
}

type Copy = Counter["copies"][string];

/** Shows the write that a server kept beside the one that it dropped. */
export function Contest({ winner, loser }: { readonly winner: Copy; readonly loser: Copy }) {
  return (
    <>
      <Panel {...CARD} />
      <At x={-62} y={-14} scale={1.25}>
        <Page {...winner} />
      </At>
      <Text y={-12} text="beats" size={17} />
      <At x={62} y={-14} scale={1.25}>
        <Page {...loser} />
        <Mark kind="cross" x={23} y={21} size={15} />
      </At>
      <Text
        y={38}
        text={
          winner.number > loser.number
            ? `${winner.number} is higher than ${loser.number}`
            : "Names break the tie"
        }
        size={17}
      />
    </>
  );
}

/** Shows the latest three writes in order, and crosses out those that a server skipped. */
export function Gap({
  host: { id, seen },
  writes,
}: {
  readonly host: Counter;
  readonly writes: readonly Step[];
}) {
  return (
    <>
      <Panel x={-77} y={-48} width={154} height={96} />
      <Text y={-36} text={`${id}’s history has a gap`} size={13} />
      {writes.slice(-3).map(({ key, value, stamp }, i) => {
        const isMissing = stamp !== null && (seen[stamp.by] ?? 0) < stamp.counter;
        const Prop = key === "day" ? Page : Cake;
        return (
          <At key={i} x={50 * (i - 1)} y={1}>
            <g opacity={isMissing ? 0.5 : 1}>
              <Prop value={value} />
            </g>
            {isMissing ? (
              <Text y={35} text="missing" hue="bad" size={13} />
            ) : (
              <Mark kind="check" y={35} size={15} />
            )}
          </At>
        );
      })}
    </>
  );
}

/** Shows a write that only a crashed server has. */
export function OnlyCopy({ copy }: { readonly copy: Copy }) {
  const { isForChild } = useEnvironment();
  return (
    <>
      <Panel x={-70} y={-36} width={140} height={72} hue="bad" />
      <At x={-42} y={1}>
        <Page {...copy} />
      </At>
      <Text
        x={25}
        text={isForChild ? "Locked\ninside!" : `The only\ncopy is\nstuck at ${copy.by}`}
        hue="bad"
        size={13}
      />
    </>
  );
}
