/** The services along the road, and the saga's path: steps to the right, and compensations back to the left. */
import type { Agency } from "../../../../protocols/saga/trip.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  Explained,
  Mark,
  Text,
  useEnvironment,
  type Hue,
  type PictureProps,
} from "../../kit/index.ts";
import { Booking } from "./Bookings.tsx";
import { layoutOf, ROAD } from "./layout.ts";
import { NodeArea } from "./NodeArea.tsx";
import { Sign } from "./Scenery.tsx";
import { isBusy } from "./traffic.ts";

type Props = PictureProps<Agency> & { readonly index: number };

const ANSWER_HUES: Readonly<Record<string, Hue>> = {
  booked: "good",
  refused: "bad",
  canceled: "blue",
};
const NOTES = { repeated: "A repeat!", "too-late": "Too late!" };
/** In the story, this step has no refunds. */
const PIVOT = "show";

/** Draws a service with its name and its records. An agent who is deciding sees only what its log and an incoming refusal imply. */
export function Service({ index, ...props }: Props) {
  const { nodeOf, you, isPlanning, isForChild } = useEnvironment();
  const { facts, deciding } = props;
  const { xOf, ground, column, scale, isNarrow, isFull, isPair, isContest, hasRoad } =
    layoutOf(props);
  const { id, guests, records, isSoldOut, ignored, lab, price, lateCharges } = facts.stops[index]!;
  const agent = facts.agents[0]!;
  const isRefusing =
    isSoldOut && props.messages.some(({ from, fate }) => from === id && fate === "flying");
  const isHidden =
    (deciding ?? id) !== id && !(deciding === agent.id && (isRefusing || agent.knows.includes(id)));
  const isDown = !isHidden && nodeOf(id)?.status === "crashed";
  const isTight = column < 100;
  const isEmpty = isSoldOut && guests.length === 0;
  const hasMovedOn = facts.stops.some((stop) => stop.id !== id && isBusy(props.messages, stop.id));
  const note = deciding === null && !hasMovedOn && ignored ? NOTES[ignored] : null;
  const sign = isDown
    ? "down"
    : nodeOf(id)?.status === "paused"
      ? "paused"
      : isEmpty
        ? "sold out"
        : null;
  const isLeftOver =
    !isPair && (agent.isCalledOff || agent.hasForgotten === true) && guests.length > 0;
  const isDuplicated = guests.length > 1 && !isPair;
  const isWrong = guests.length > 1 || isLeftOver;
  // The road already shows each step's outcome, so a record appears above it only when it matters.
  const isRedundant = hasRoad && !isWrong && !note && you !== id;
  // The contest is about the seat, so the other services list only their refusals.
  const relevant =
    isContest && index > 0 ? records.filter((record) => record.endsWith("refused")) : records;
  const shown = lab || isRedundant ? [] : relevant.slice(column < 220 && !isContest ? -1 : -2);
  // A refusal under a service that has stock again needs the rest of its story.
  const isRestocked = isContest && index > 0 && shown.length === 1 && !isSoldOut;
  // The flight's bubble stands over its wires, so it waits until they're clear.
  const hasTurnedAway =
    index === 0 && isContest && !isBusy(props.messages, id) && records.includes("B1 refused");
  // In the lab, each traveler has their own copy.
  const seated = lab
    ? facts.agents.map(({ client }) => guests.find((guest) => guest === client))
    : guests;
  const suffix = you === id ? " (you)" : isPlanning && isNarrow ? `: $${price}` : "";
  return (
    <At x={xOf(index)} y={ground}>
      <NodeArea
        id={id}
        isInert={isContest}
        x={4 - column / 2}
        y={-102 * scale}
        width={column - 8}
        height={102 * scale + (isNarrow ? 44 : 49)}
      >
        <At opacity={isHidden || isDown ? 0.35 : 1}>
          <Booking
            index={index}
            guests={isHidden ? [] : seated}
            scale={scale}
            isSoldOut={isEmpty && !isHidden}
          />
        </At>
        {isHidden && (
          <Explained as="Unknown: you can’t see this service’s record">
            <Mark kind="unknown" y={-36 * scale} size={36 * scale} />
          </Explained>
        )}
        {!isHidden && sign && (
          <Sign
            y={-22 * scale}
            text={sign}
            hue={sign === "paused" ? "warning" : "bad"}
            size={isNarrow ? 13 : 16}
          />
        )}
        {id === PIVOT && !isNarrow && !lab && (
          <Chip y={-60 * scale} text="no refunds" hue="purple" size={14} />
        )}
        {id === PIVOT && isNarrow && !lab && shown.length === 0 && (
          <Chip y={32} text="no undo" hue="purple" size={13} />
        )}
        {note && isNarrow && !sign && <Sign y={-14 * scale} text={note} hue="good" size={13} />}
        {note && !isNarrow && (
          <Bubble
            x={(index === facts.stops.length - 1 ? 0.14 : 0.27) * column}
            y={(index === 1 ? -99 : -84) * scale}
            shift={index === 1 ? 26 : 0}
            text={note}
            hue="good"
            size={16}
          />
        )}
        <Text y={11} text={id + suffix} size={isNarrow ? 13 : 16} />
        {lab && lab.leftBehind > 0 && (
          <Chip
            y={31}
            text={`${lab.leftBehind} ${isTight ? "unused" : "left behind"}`}
            hue="bad"
            look="solid"
            size={13}
          />
        )}
        {!isHidden &&
          (isFull || !isPair) &&
          shown.map((record, i) => (
            <Explained
              key={i}
              as={
                !isTight &&
                isFull &&
                !isWrong &&
                (isPair
                  ? "Service’s record: the status of a traveler’s booking"
                  : "Service’s record: a trip’s ID and status (A1 is Alice’s first trip)")
              }
            >
              <Chip
                x={isContest ? 0 : 112 * (i - (shown.length - 1) / 2)}
                y={isContest ? 33 + 25 * i : 33}
                text={
                  isDuplicated
                    ? `${guests.length} booked`
                    : isTight || (!isFull && !isLeftOver && !isForChild)
                      ? record.split(" ")[1]!
                      : isContest || (isForChild && !isLeftOver)
                        ? record.replace("A1", "c1:").replace("B1", "c2:")
                        : isLeftOver
                          ? lateCharges > 0
                            ? "booked again"
                            : "still booked"
                          : `trip ${record}`
                }
                hue={isWrong ? "bad" : (ANSWER_HUES[record.split(" ")[1]!] ?? "gray")}
                size={13}
              />
            </Explained>
          ))}
        {isRestocked && (
          <Chip
            y={58}
            text={isForChild ? "one came back" : "then restocked"}
            hue="good"
            size={13}
          />
        )}
        {hasTurnedAway && (
          <Bubble
            x={-10}
            y={-93 * scale}
            shift={isNarrow ? -8 : -34}
            text={
              guests.length > 0
                ? isNarrow
                  ? "Full!"
                  : "Sorry, c2.\nWe’re full."
                : isNarrow
                  ? "Empty!"
                  : "Wait, c2!\nIt’s empty!"
            }
            hue="warning"
            size={isNarrow ? 13 : 18}
          />
        )}
      </NodeArea>
    </At>
  );
}

/** Draws one step as an arrow to the right, and its compensation, if there was one, as an arrow back. */
export function Step({ index, ...props }: Props) {
  const { isForChild } = useEnvironment();
  const { xOf, column } = layoutOf(props);
  const { id, charges, hasRefused, isCompensated } = props.facts.stops[index]!;
  const reach = column / 2 - 6;
  const hue = charges > 0 ? "good" : hasRefused ? "bad" : "gray";
  const isRoomy = column > 200 && !isForChild;
  const outcome = { good: " committed", bad: " refused", gray: "" }[hue];
  const [forward, back] = isForChild ? ["book", "undo"] : [`T${index + 1}`, `C${index + 1}`];
  return (
    <At x={xOf(index)} y={props.height - 0.8 * ROAD}>
      <Arrow
        from={[-reach, 0]}
        to={[hue === "bad" ? reach - 8 : reach, 0]}
        hue={hue}
        width={charges > 0 ? 4 : 2}
        isDashed={hue === "gray"}
        isLost={hue === "bad"}
      />
      <Explained as="Transaction: one step of Alice’s saga, which books one service">
        <Chip y={-1} text={isRoomy ? forward + outcome : forward} hue={hue} size={13} />
      </Explained>
      {isCompensated && (
        <At y={ROAD / 2}>
          <Arrow from={[reach, 0]} to={[-reach, 0]} hue="blue" width={4} />
          <Explained as="Compensation: a new transaction that reverses a step">
            <Chip
              y={1}
              text={isRoomy ? `${back} undid ${forward}` : back}
              look="solid"
              hue="blue"
              size={13}
            />
          </Explained>
        </At>
      )}
      {id === PIVOT && <Pivot {...props} />}
    </At>
  );
}

/** Draws what one booking costs, which the final challenge's plan depends on. A phone has it next to the service's name. */
export function Price({ index, ...props }: Props) {
  const { xOf, isNarrow } = layoutOf(props);
  const text = `$${props.facts.stops[index]!.price} each`;
  return !isNarrow && <Text x={xOf(index)} y={props.height - ROAD / 2} text={text} size={18} />;
}

/** Draws one step of each traveler's latest trip, on that traveler's own track. A canceled one points back. */
export function Legs({ index, ...props }: Props) {
  const { xOf, column } = layoutOf(props);
  const { agents, stops } = props.facts;
  return stops[index]!.lab?.legs.map(({ answer, held }, side) => {
    const { client } = agents[side]!;
    const hue = answer === null ? "gray" : ANSWER_HUES[answer];
    const reach = (answer === "canceled" ? -1 : 1) * (column / 2 - 6);
    const word = held > 1 ? `${held} times` : answer;
    return (
      <At key={client} x={xOf(index)} y={props.height - 0.8 * ROAD + (side * ROAD) / 2}>
        <Arrow
          from={[-reach, 0]}
          to={[hue === "bad" ? reach - 8 : reach, 0]}
          hue={hue}
          width={answer === null ? 2 : 4}
          isDashed={answer === null}
          isLost={hue === "bad"}
          label={word === null || column < 140 ? client : `${client}: ${word}`}
        />
      </At>
    );
  });
}

/** Labels the pivot, in the place where the other steps have their compensations. */
function Pivot(props: PictureProps<Agency>) {
  const { isNarrow } = layoutOf(props);
  return (
    <Chip
      y={ROAD / 2 + 1}
      text={isNarrow ? "Pivot" : "Pivot: no undo"}
      hue="purple"
      look="solid"
      size={13}
    />
  );
}
