/** Five servers side by side, with their entries for slot 1 and the quorums that they belong to. */
import type { Airport, Desk } from "../../../protocols/multi-paxos/airport.ts";
import {
  Arrow,
  At,
  Chip,
  Clickable,
  color,
  Explained,
  Machine,
  Mark,
  Person,
  SCENERY,
  Scenery,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Flight } from "./parts/Flight.tsx";
import { commandHue, ROLE_HUES } from "./parts/hues.ts";
import { deliveriesIn, describeLogs } from "./parts/logs.ts";
import { Belt, CarryOn, Suitcase } from "./parts/Luggage.tsx";
import { ServerFace } from "./parts/ServerFace.tsx";
import { CLIENTS, Terminal } from "./parts/Terminal.tsx";

const PASSENGERS = ["Alice", "Bob"];

/** These are the bottom of the sky and the centers of the servers and their bags, as fractions of the height. */
const ROWS = {
  quorums: { sky: 0.355, server: 0.595, bag: 0.775 },
  rolePlay: { server: 0.52, bag: 0.8 },
};

/** Returns whether the learner can't see this server's log, because it sent no promise. */
const isHidden = ({ role }: Desk, deciding: string | null): boolean =>
  deciding !== null && role === "down";

/** Shades each quorum's members. Phase 2 reaches up to its label, and phase 1 reaches down. */
function Bands({ facts: { desks, members, quorums }, width, height }: PictureProps<Airport>) {
  const span = width / desks.length;
  // Before anything is accepted, phase 1's members are the servers that promised a candidate's ballot.
  const ballot = desks.find(({ role }) => role === "candidate")?.promised;
  const promised =
    members.accepted.length > 0
      ? members.promised
      : desks.filter((desk) => desk.promised === ballot).map(({ id }) => id);
  const inset = width > 500 ? 10 : 4;
  const bands = [
    { ids: members.accepted, phase: 2, hue: "orange", top: 0.37, label: 0.41 },
    { ids: promised, phase: 1, hue: "purple", top: 0.452, label: 0.94 },
  ] as const;
  return bands.map(({ ids, phase, hue, top, label }) => {
    const columns = desks.flatMap(({ id }, i) => (ids.includes(id) ? [i] : []));
    const starts = columns.filter((i) => !columns.includes(i - 1));
    const ends = columns.filter((i) => !columns.includes(i + 1));
    const middle = starts.length > 0 ? (starts[0]! + ends[0]! + 1) / 2 : 0;
    const needed = quorums[phase - 1]!;
    const isShort = ids.length < needed;
    // A band of one column is too narrow for the numbers.
    const detail = isShort ? `: ${ids.length} of ${needed}` : ` needs ${needed}`;
    const count = ends[0]! > starts[0]! || width > 500 ? detail : "";
    return (
      <g key={phase}>
        {starts.map((start, k) => (
          <rect
            key={start}
            x={start * span + inset}
            y={top * height}
            width={(ends[k]! - start + 1) * span - 2 * inset}
            height={0.53 * height}
            rx={14}
            strokeWidth={3}
            strokeDasharray={isShort ? "8 8" : undefined}
            fillOpacity={0.14}
            style={{ fill: color(hue), stroke: color(hue) }}
          />
        ))}
        {starts.length > 0 && (
          <Text
            x={span * middle}
            y={label * height}
            text={`Phase ${phase}${count}`}
            hue={hue}
            size={width > 500 ? 16 : 13}
          />
        )}
      </g>
    );
  });
}

/** Outlines the servers whose promises the learner has, and the crashed ones, which could be holding anything. */
function Reports({ facts: { desks }, width, height }: PictureProps<Airport>) {
  const span = width / desks.length;
  const heard = desks.filter(({ role }) => role !== "down").length;
  const groups = [
    { first: 0, size: heard, hue: "purple", text: "Your phase 1 quorum" },
    { first: heard, size: desks.length - heard, hue: "gray", text: "No answer" },
  ] as const;
  return groups.map(({ first, size, hue, text }) => (
    <At key={text} x={first * span}>
      <rect
        x={3}
        y={0.37 * height}
        width={size * span - 6}
        height={0.62 * height}
        rx={14}
        strokeWidth={3}
        strokeDasharray={first > 0 ? "8 8" : undefined}
        fillOpacity={0.12}
        style={{ fill: color(hue), stroke: color(hue) }}
      />
      <Text
        x={(size * span) / 2}
        y={0.952 * height}
        text={text}
        hue={hue}
        size={width > 500 ? 17 : 13}
      />
    </At>
  ));
}

/** Compares the running servers with each quorum, while the learner crashes them. */
function Survivors({ facts: { desks, quorums }, width, height }: PictureProps<Airport>) {
  const running = desks.filter(({ role }) => role !== "down").length;
  return ["Phase 1 (to take over)", "Phase 2 (to book)"].map((name, i) => (
    <Chip
      key={name}
      x={width * (0.75 - 0.5 * i)}
      y={0.935 * height}
      text={`${name}\nneeds ${quorums[i]}, has ${running}`}
      hue={running < quorums[i]! ? "bad" : "good"}
      look={running < quorums[i]! ? "open" : "soft"}
      size={width > 500 ? 17 : 13}
    />
  ));
}

/** Highlights the server in both quorums that told the new leader about the booking. */
function Witness({ facts: { desks, members }, width, height }: PictureProps<Airport>) {
  const leader = desks.find(({ role }) => role === "leader");
  const id = members.promised.find((one) => members.accepted.includes(one));
  if (!leader?.bags[0] || !id || members.accepted.includes(leader.id)) return null;
  const from = desks.findIndex((desk) => desk.id === id);
  const to = desks.indexOf(leader);
  const [span, isWide] = [width / desks.length, width > 500];
  const inset = isWide ? 10 : 4;
  const pointOf = (i: number) => [(i + 0.5) * span, ROWS.quorums.bag * height] as const;
  return (
    <>
      <rect
        x={from * span + inset}
        y={0.452 * height}
        width={span - 2 * inset}
        height={0.448 * height}
        rx={14}
        strokeWidth={4}
        style={{ fill: tint("good", 0.35), stroke: color("good") }}
      />
      <Chip
        x={(from + 0.5) * span}
        y={0.94 * height}
        text="in both"
        hue="good"
        look="solid"
        size={isWide ? 16 : 13}
      />
      {Math.abs(from - to) === 1 && (
        <Arrow
          from={pointOf(from)}
          to={pointOf(to)}
          gap={isWide ? 38 : 27}
          width={isWide ? 6 : 4}
          hue="good"
        />
      )}
    </>
  );
}

/** Draws the two passengers with their bags. The learner proposes one of them. */
function Counter({ width, height }: PictureProps<Airport>) {
  const size = 0.19 * height;
  return (
    <At y={0.15 * height}>
      {CLIENTS.map((id, i) => (
        <At key={id} x={width * (0.15 + 0.7 * i)}>
          <Clickable
            subject={{ type: "choice", label: PASSENGERS[i]! }}
            x={-0.7 * size}
            y={-0.6 * size}
            width={1.4 * size}
            height={1.2 * size + 22}
          >
            <Person id={id} size={size} mood="neutral" />
            <Text y={size / 2 + 13} text={id} />
            <At x={(0.5 - i) * 0.9 * size} y={0.36 * size} scale={size / 50}>
              <CarryOn hue={commandHue(PASSENGERS[i]!)} />
            </At>
          </Clickable>
        </At>
      ))}
      <Text
        x={width / 2}
        y={8}
        text={"Whose booking\ngoes in slot 1?"}
        size={width > 500 ? 22 : 16}
      />
    </At>
  );
}

function Picture(picture: PictureProps<Airport>) {
  const { facts, width, height, time, deciding, messages } = picture;
  const { you, isCutEitherWay, actionOn } = useEnvironment();
  const span = width / facts.desks.length;
  const isDisputed = you === null && facts.verdicts[0] === "two values";
  const hasRivals = facts.desks.filter(({ role }) => role === "leader").length > 1;
  // The count makes way for the quorums' bands once a booking or a takeover starts.
  const isUntested =
    you === null &&
    facts.members.accepted.length === 0 &&
    facts.desks.every(({ role }) => role !== "candidate") &&
    facts.desks.some(({ id }) => actionOn({ type: "node", id }));
  const copies = deliveriesIn(
    messages.filter(
      ({ from, to, label }) =>
        you === null && /^(?:accept |promise)/.test(label) && !isCutEitherWay(from, to),
    ),
    facts.desks,
  ).filter(({ slot }) => slot === 1);
  const scale = width > 500 ? (you === null ? 1.3 : 1.45) : 1;
  const rows = you === null ? ROWS.quorums : ROWS.rolePlay;
  const bagSize = you === null ? { width: 54, height: 40 } : { width: 62, height: 46 };
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      {you === null && <Flight facts={facts} width={width} height={ROWS.quorums.sky * height} />}
      {you === null && <Bands {...picture} />}
      {deciding !== null && <Reports {...picture} />}
      {isUntested && <Survivors {...picture} />}
      {you === null && !isDisputed && <Witness {...picture} />}
      {copies.map(({ id, name, from, to, progress }) => (
        <At
          key={id}
          x={(from + progress * (to - from) + 0.5) * span}
          y={rows.bag * height}
          scale={1.8 * scale}
        >
          <CarryOn hue={commandHue(name)} />
        </At>
      ))}
      {facts.desks.map((desk, i) => {
        const {
          id,
          role,
          bags: [bag],
        } = desk;
        return (
          <At key={id} x={(i + 0.5) * span}>
            {i > 0 && you === null && isCutEitherWay(facts.desks[i - 1]!.id, id) && (
              <path
                d={`M${-span / 2} ${(hasRivals ? 0.02 : 0.37) * height} V${height - 4}`}
                strokeWidth={5}
                strokeDasharray="9 10"
                style={{ stroke: color("bad") }}
              />
            )}
            <At y={rows.server * height} scale={scale}>
              <Machine id={id} width={54} hue={ROLE_HUES[role]} isLeader={role === "leader"}>
                <ServerFace state={role} scale={0.85} />
              </Machine>
            </At>
            <At y={rows.bag * height} scale={scale}>
              <At x={-1 - bagSize.width / 2} y={1 + bagSize.height / 2}>
                <Belt width={bagSize.width + 2} applied={0} />
              </At>
              {isHidden(desk, deciding) ? (
                <Mark kind="unknown" size={32} />
              ) : bag ? (
                <Suitcase bag={bag} {...bagSize} hasBallots={you !== null} />
              ) : (
                copies.length === 0 && (
                  <Text y={10} text="empty" hue="gray" weight={500} size={13} />
                )
              )}
            </At>
            {you !== null && deciding === null && desk.replaced !== null && (
              <Explained as="Overwritten: what this server had in slot 1 before">
                <Chip
                  y={0.95 * height}
                  text={desk.replaced}
                  look="gone"
                  size={width > 500 ? 16 : 13}
                />
              </Explained>
            )}
          </At>
        );
      })}
      {you !== null && deciding === null && (
        <Terminal width={width} height={width > 500 ? 92 : 58} facts={facts} time={time} />
      )}
      {deciding !== null && <Counter {...picture} />}
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts, deciding }) =>
    describeLogs(
      facts.desks.filter((desk) => !isHidden(desk, deciding)),
      facts.first,
    ),
  Picture,
} satisfies Drawing<Airport>;
