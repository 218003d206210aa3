/** This drawing shows three servers as airport gates. Baggage trucks carry their messages. */
import type { Tarmac } from "../../../protocols/multi-paxos/airport.ts";
import {
  At,
  Chip,
  Explained,
  SCENERY,
  Scenery,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Gate, GATES } from "./parts/Gate.tsx";
import { commandHue } from "./parts/hues.ts";
import { describeLogs } from "./parts/logs.ts";
import { CarryOn } from "./parts/Luggage.tsx";
import { Requests } from "./parts/Requests.tsx";
import { Road, Scissors, Traffic, type Route } from "./parts/Road.tsx";
import { phase1Of, StatusBoard } from "./parts/StatusBoard.tsx";
import { Terminal } from "./parts/Terminal.tsx";

/** `road` and `board` are heights in the picture, and `truck` is the room that a truck needs on each side. */
const LAYOUTS = {
  wide: { terminal: 84, margin: 8, top: 120, road: 172, board: 197, truck: 54, ramp: 82 },
  narrow: { terminal: 58, margin: 2, top: 81, road: 132, board: 155, truck: 40, ramp: 72 },
};

function Picture({ facts, width, height, time, messages }: PictureProps<Tarmac>) {
  const { isForChild } = useEnvironment();
  const isWide = width > 500;
  const size = isWide ? "wide" : "narrow";
  const { terminal, margin, top, road, board, truck, ramp } = LAYOUTS[size];
  const gate = GATES[size];
  const desks = facts.desks.slice(0, 3);
  const [inner, middle, low] = [
    margin + gate.width,
    (width - gate.width) / 2,
    height - gate.height - 2,
  ];
  const corners: readonly Point[] = [
    [margin, top],
    [width - inner, top],
    [middle, low],
  ];
  const [foot, floor] = [top + gate.height, height - (isWide ? 26 : 16)];
  const sideRoute = (xOf: (x: number) => number): Route => [
    [xOf(truck + 2), top + gate.belt],
    [xOf(truck + 2), foot + ramp],
    [xOf(middle - truck), floor],
    [xOf(middle + 2), floor],
  ];
  const topRoute: Route = [
    [inner, road],
    [inner + truck, road],
    [width - inner - truck, road],
    [width - inner, road],
  ];
  const roads = [
    { a: desks[0]!, b: desks[1]!, route: topRoute },
    { a: desks[0]!, b: desks[2]!, route: sideRoute((x) => x) },
    { a: desks[1]!, b: desks[2]!, route: sideRoute((x) => width - x) },
  ];
  const { replaced } = desks[2]!;
  /** The walkway under the terminal reaches the two upper gates, which are the ones that lead in these scenes. */
  const wayOf = (client: string, server: string): [Point, Point] | null => {
    if (server === "n3") return null;
    const door = inner - gate.server + 10;
    return [
      [(client === "c1" ? 0.07 : 0.93) * width, terminal + 11],
      [server === "n1" ? door : width - door, top - 9],
    ];
  };
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <Scenery width={width} height={height} rx={12} opacity={0.5} fill={SCENERY.grass} />
      <Terminal width={width} height={terminal} facts={facts} time={time} />
      {roads.map((one, i) => (
        <Road key={i} {...one} isWide={isWide} />
      ))}
      <At x={width / 2} y={board}>
        <StatusBoard facts={facts} isWide={isWide} />
      </At>
      <Requests messages={messages} wayOf={wayOf} />
      {desks.map((desk, i) => (
        <At key={desk.id} x={corners[i]![0]} y={corners[i]![1]}>
          <Gate
            desk={desk}
            facts={facts}
            isWide={isWide}
            isMirrored={i === 0}
            hasSlotNumbers={isWide || i === 2}
          />
        </At>
      ))}
      {/* An overwritten bag tumbles out of the bottom gate's first slot. */}
      <At
        x={middle + (replaced === null ? gate.width / 6 : -0.22 * gate.width)}
        y={low + (replaced === null ? gate.belt - gate.bag / 2 : 0.7 * gate.roof)}
      >
        {replaced !== null && (
          <Explained
            as="Overwritten: what this server had in slot 1 before"
            forChild="Crossed out: this name was erased"
          >
            {!isForChild && (
              <At scale={isWide ? 3 : 2.2} rotate={-20}>
                <CarryOn hue={commandHue(replaced)} />
              </At>
            )}
            <Chip text={replaced} look="gone" size={isWide ? 16 : 13} />
          </Explained>
        )}
      </At>
      {roads.map((one, i) => (
        <Traffic key={i} {...one} isWide={isWide} messages={messages} />
      ))}
      {roads.map((one, i) => (
        <Scissors key={i} {...one} />
      ))}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `Phase 1: ${phase1Of(facts, false).status}. ${describeLogs(facts.desks, facts.first)}`,
  Picture,
} satisfies Drawing<Tarmac>;
