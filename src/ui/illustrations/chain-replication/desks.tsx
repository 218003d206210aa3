/** The servers as help desks in a storm. Each figure stands for a fixed number of reads per second. */
import type { Desks } from "../../../protocols/chain-replication/airport.ts";
import {
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  Emblem,
  Explained,
  Handle,
  LabNode,
  Person,
  SCENERY,
  Scenery,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Choice } from "./parts/Choice.tsx";
import { WriteTrip } from "./parts/WriteTrip.tsx";

/** The travelers in line stay calm until this time, in simulated µs. */
const LONG_WAIT = 1_500_000;

const numeral = (count: number) => count.toLocaleString("en-US");
/** Returns a traveler's look. The first two looks belong to Alice and Bob. */
const lookOf = (i: number) => 2 + (i % 6);

function Picture({
  facts: { load, capacity, desks, readsAnywhere },
  width,
  height,
  time,
}: PictureProps<Desks>) {
  const { dialFor, isChallenge, isPlanning, isForChild } = useEnvironment();
  const isTall = height > 200;
  // The toy's row has a spot for every desk that the learner can add, and room for the handle at its end.
  const spots = dialFor("set replicas")?.stops.at(-1);
  const pitch = (width - (spots ? 32 : 12)) / Math.max(isChallenge ? 4 : 10, desks.length);
  const person = Math.min(1.15 * pitch, isTall && width > 500 ? 76 : 46);
  const sign = 0.6 * Math.min(pitch, person);
  const counter = (isTall ? 0.24 : 0.14) * height;
  const left = spots ? 6 : (width - pitch * desks.length) / 2;
  const answered = desks.reduce((sum, { rate }) => sum + rate, 0);
  const unanswered = Math.max(0, load - answered);
  // The final challenge has a lighter load, so it takes more travelers per desk to make a crowd.
  const perDesk = isChallenge ? 4 : 1;
  const waiting = Math.round((perDesk * unanswered) / capacity);
  const backlog = (waiting * capacity) / perDesk;
  const isOpen = desks.some(({ rate }) => rate > 0);
  const isFedUp = time > LONG_WAIT;
  const step = Math.min(0.8 * person, (width - 20) / Math.max(1, waiting));
  // In the tall picture, the line folds into two rows, and its front is at the last desk.
  const [front, back, perRow] = [0.56 * height, 0.77 * height, Math.max(6, Math.ceil(waiting / 2))];
  const lastDesk = left + (desks.length - 0.5) * pitch;
  const head = lastDesk - 0.12 * width;
  const stride = Math.min(
    0.13 * width,
    (head - 0.16 * width) / Math.max(1, Math.min(waiting, perRow) - 1),
  );
  const lineStart = Math.min(
    width - 0.5 * person,
    Math.max(lastDesk, 0.5 * person + (waiting - 1) * step),
  );
  const placeOf = (i: number) =>
    isTall
      ? {
          x: head - stride * (i < perRow ? i : 2 * perRow - 1 - i),
          y: i < perRow ? front : back,
        }
      : { x: lineStart - i * step, y: height - 52 };
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.night} />
      {isTall &&
        width > 500 &&
        [0.2, 0.8].map((x) => (
          <Emblem key={x} name="cloud-with-lightning-and-rain" x={x * width} y={24} size={42} />
        ))}
      <path
        d={`M0 ${counter + 12} H${width} V${height - 12} q0 12 -12 12 H12 q-12 0 -12 -12 Z`}
        style={{ fill: SCENERY.wall }}
      />
      {!isTall && isOpen && waiting > 0 && (
        <path
          d={`${(readsAnywhere ? desks : desks.slice(-1))
            .map((_, i) => `M${lastDesk - i * pitch} ${counter + 20} V${height - 42}`)
            .join(" ")} M${left + pitch / 2} ${height - 42} H${width - left - pitch / 2}`}
          strokeWidth={0.4 * person}
          strokeLinecap="round"
          strokeLinejoin="round"
          style={{ fill: "none", stroke: tint("indigo", 0.35) }}
        />
      )}
      {isTall && isOpen && isChallenge && waiting === 0 && (
        <WriteTrip chain={desks.map(({ id }) => id)} width={width} y={0.63 * height} />
      )}
      {isTall && isOpen && waiting > 0 && (
        <path
          d={`M${lastDesk} ${counter + 20} V${front + 0.3 * person} H${0.07 * width} V${back + 0.3 * person} H${0.94 * width}`}
          strokeWidth={0.5 * person}
          strokeLinejoin="round"
          style={{ fill: "none", stroke: tint("indigo", 0.35) }}
        />
      )}
      {Array.from({ length: (spots ?? 0) - desks.length }, (_, i) => (
        <rect
          key={i}
          x={left + (desks.length + i) * pitch + 3}
          y={counter - 16}
          width={pitch - 6}
          height={32}
          rx={5}
          strokeDasharray="4 4"
          style={{ fill: "none", stroke: color("gray") }}
        />
      ))}
      {desks.map(({ id, rate }, i) => {
        const isBusy = rate > capacity / 2;
        return (
          <At key={id} x={left + (i + 0.5) * pitch} y={counter}>
            {isTall && isOpen && (
              <Emblem
                name={isBusy ? "airplane-departure" : "zzz"}
                y={-18 - 0.67 * sign}
                size={sign}
              />
            )}
            {!isTall && isOpen && !isBusy && (
              <Explained as="Idle server: has the data, but answers no reads">
                <Emblem name="zzz" y={20 + person / 2} size={sign} />
              </Explained>
            )}
            <LabNode id={id} x={-pitch / 2} y={-21} width={pitch} height={42}>
              <rect
                x={3 - pitch / 2}
                y={-16}
                width={pitch - 6}
                height={32}
                rx={5}
                strokeWidth={2}
                style={{ fill: isBusy ? tint("good", 0.45) : SCENERY.wood, stroke: EDGE }}
              />
              <Text
                text={i === desks.length - 1 && pitch > 60 && !isForChild ? `${id} · tail` : id}
                size={17}
              />
            </LabNode>
            {isPlanning && (
              <Chip
                y={-38}
                size={width > 500 ? 17 : 13}
                {...(readsAnywhere || i === desks.length - 1
                  ? { text: "open", hue: "good" }
                  : { text: "closed" })}
              />
            )}
            {Array.from(
              { length: Math.min(perDesk, Math.round((perDesk * rate) / capacity)) },
              (_, j) => (
                <Person
                  key={j}
                  look={lookOf(i + j)}
                  x={0.21 * pitch * (j - (perDesk - 1) / 2)}
                  y={20 + person / 2}
                  size={person}
                  mood="happy"
                />
              ),
            )}
          </At>
        );
      })}
      <Handle setting="set replicas" at={(count) => [left + count * pitch + 10, counter]} isBare />
      {Array.from({ length: waiting }, (_, i) => (
        <Person
          key={i}
          look={lookOf(i + desks.length)}
          {...placeOf(i)}
          size={person}
          mood={isFedUp ? "sad" : "neutral"}
        />
      ))}
      {isFedUp && isTall && width > 500 && waiting > 0 && (
        <At {...placeOf(waiting - 1)}>
          <Bubble
            {...(waiting > perRow
              ? { x: 0.45 * person, side: "right" as const }
              : { y: -0.56 * person })}
            text="I live here now."
            size={15}
          />
        </At>
      )}
      {isOpen && (
        <Chip
          x={width / 2}
          y={height - (isTall ? 30 : 14)}
          text={
            waiting > 0
              ? `Each second: about ${numeral(load - backlog)} answered, ${numeral(backlog)} waiting`
              : "No traveler is left waiting"
          }
          hue={waiting > desks.length / 2 ? "bad" : waiting > 0 ? "warning" : "good"}
          size={isTall && width > 500 ? 18 : 13}
        />
      )}
      {isTall && (
        <Text
          x={width / 2}
          y={20}
          text={`Each traveler is ${numeral(capacity / perDesk)} reads per second.`}
          hue="gray"
        />
      )}
      <Choice width={width} height={height} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts: { load, desks } }) =>
    `Of ${numeral(load)} reads per second, the servers answer ${numeral(desks.reduce((sum, { rate }) => sum + rate, 0))}.`,
  Picture,
} satisfies Drawing<Desks>;
