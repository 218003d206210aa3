/** The lesson's main scene: a chain of departure boards, above the gates that they send Bob to. */
import type { Airport } from "../../../protocols/chain-replication/airport.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  Clickable,
  color,
  EDGE,
  Explained,
  Mark,
  Person,
  SCENERY,
  Scenery,
  Text,
  Token,
  useEnvironment,
  type Drawing,
  type Mood,
  type PictureProps,
} from "../kit/index.ts";
import { Boards } from "./parts/Boards.tsx";
import { ChainLinks } from "./parts/ChainLinks.tsx";
import { Choice } from "./parts/Choice.tsx";
import { ClientWires } from "./parts/ClientWires.tsx";
import { Gate, Plane } from "./parts/Hall.tsx";
import { LabClients } from "./parts/LabClients.tsx";
import { Master } from "./parts/Master.tsx";
import { Border } from "./parts/Border.tsx";
import { remarkOf } from "./parts/remark.ts";
import { Roof } from "./parts/Roof.tsx";
import { useScene } from "./parts/scene.ts";

/** The role-plays' choices that pass Bob's question to the last board. */
const TO_THE_TAIL = ["Ask the tail", "Send him to D"];

/** Returns Bob's mood if his answers have upset him. In the lab, the plane moves too often for that to worry him. */
function moodOfBob({ directions, plane, isLab }: Airport): Mood | undefined {
  const last = directions.at(-1);
  if (!last) return undefined;
  if (isLab) return last.isRight || last.gate === plane ? undefined : "sad";
  if (!last.isRight) return "sad";
  return last.gate === plane && directions.every(({ isRight }) => isRight) ? undefined : "worried";
}

/** Draws a place for a choice that isn't a gate, while a role-play offers it. */
function Sign({ label }: { readonly label: string }) {
  const { actionOn, measure } = useEnvironment();
  const subject = { type: "choice", label } as const;
  const width = measure(label, 13) + 24;
  return (
    actionOn(subject) && (
      <Clickable subject={subject} x={-width / 2} y={-18} width={width} height={36}>
        <Chip text={label} hue="blue" size={13} />
      </Clickable>
    )
  );
}

function Picture(props: PictureProps<Airport>) {
  const scene = useScene(props);
  const { actionOn, nodeOf, you, isPlanning } = useEnvironment();
  const { facts, width, height, deciding, boards, plane, isLab, directions, row } = scene;
  const { hall, elbow, floor, person, hasStaff, isLarge, board, xOf, bottom } = scene;
  const { gates, pitch, gateAt, first, last, standing, alice, bob, inReach } = scene;
  const { moodWhileWaiting, hasPartition, hasAliceGivenUp, hasFoundPlane } = scene;
  const isBobAway = deciding !== null && facts.directions.length > 0 && !nodeOf("c2")?.waitingSince;
  const remark =
    (width > 500 || hasStaff) &&
    !isLab &&
    !nodeOf("c2")?.waitingSince &&
    remarkOf({ directions, plane });
  const isAliceStuck = you === null && !hasPartition && moodWhileWaiting("c1") === "worried";
  const remarkSide = width - bob[0] < 140 && !isLarge ? -1 : 1;
  const isEmptyGate = (gate: string) =>
    gate !== plane && directions.some((one) => one.gate === gate && !one.isRight);
  const isFound = (gate: string) => hasFoundPlane && gate === plane;
  // The final challenge uses this picture only in its first round, in which Bob always asks the head.
  const planned = isPlanning ? boards[0] : undefined;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <path
        d={`M0 ${floor} H${width} V${height - 12} q0 12 -12 12 H12 q-12 0 -12 -12 Z`}
        style={{ fill: SCENERY.stone }}
      />
      {hasPartition && (
        <Border
          right={row.right - (isLarge ? 1.31 : 1.23) * board}
          left={(alice[0] + bob[0]) / 2 + 0.14 * person}
          top={row.top - 10}
          turn={bottom + (isLarge ? 36 : 17)}
          bottom={height}
        />
      )}
      {gates.map((gate) => (
        <At key={gate} x={gateAt(gate)} y={hall.top}>
          <Clickable
            subject={{ type: "choice", label: `Say ${gate}` }}
            x={(hall.gap - pitch) / 2 - 3}
            y={-4}
            width={pitch - hall.gap + 6}
            height={hall.height + 8}
          >
            <Gate
              gate={gate}
              width={pitch - hall.gap}
              height={hall.height}
              outcome={isEmptyGate(gate) ? "bad" : isFound(gate) ? "good" : undefined}
            />
          </Clickable>
          {deciding !== null &&
            (actionOn({ type: "choice", label: `Say ${gate}` }) ? (
              <Chip y={0.55 * hall.height} text={`Say ${gate}`} hue="blue" size={13} />
            ) : (
              <Mark kind="unknown" y={0.55 * hall.height} size={22} />
            ))}
          {isFound(gate) && (
            <Mark kind="check" x={(pitch - hall.gap) / 2 - 2} y={2} size={isLarge ? 30 : 18} />
          )}
          {isEmptyGate(gate) && (
            <Chip
              y={(hasStaff ? 0.5 : 0.72) * hall.height}
              text="no plane!"
              hue="bad"
              look="solid"
              size={13}
            />
          )}
        </At>
      ))}
      {deciding === null && plane !== null && (
        <At
          x={gateAt(plane)}
          y={hall.top + 0.65 * hall.height}
          scale={Math.min((pitch - hall.gap) / 142, hall.height / 105)}
        >
          <Explained
            as="Plane: waits at the official (committed) gate"
            forChild="Plane: it’s at the real gate"
          >
            <Plane />
          </Explained>
        </At>
      )}
      {first && last && !first.isRight && first.gate !== last.gate && (
        <Arrow
          from={[gateAt(first.gate), height - 14]}
          to={[bob[0], height - 14]}
          gap={0.45 * person}
          hue="bad"
          label={
            width < 500
              ? undefined
              : `${first.from === you ? "You" : first.from} said ${first.gate}`
          }
          labelAt={0.05}
          isDashed
        />
      )}
      {hasStaff && (
        <>
          <Person
            id="c1"
            x={alice[0]}
            y={standing - 6}
            size={person}
            mood={deciding === null ? moodWhileWaiting("c1") : "neutral"}
          />
          <rect
            x={alice[0] - 0.65 * person}
            y={height - 30}
            width={1.3 * person}
            height={26}
            rx={4}
            strokeWidth={2}
            style={{ fill: SCENERY.wood, stroke: EDGE }}
          />
          <Text x={alice[0]} y={height - 17} text="c1" />
          {isLarge && (hasAliceGivenUp || isAliceStuck) && (
            <Bubble
              x={alice[0] + 0.3 * person}
              y={standing - 0.8 * person}
              side="right"
              text={hasAliceGivenUp ? "I give up!" : "Hello? Anyone?"}
              hue={hasAliceGivenUp ? "bad" : "warning"}
              size={14}
            />
          )}
          {facts.hasMaster ? <Master scene={scene} /> : <Roof scene={scene} />}
        </>
      )}
      <Boards scene={scene} />
      <ClientWires scene={scene} />
      <ChainLinks scene={scene} />
      {planned && (
        <path
          d={`M${bob[0]} ${standing - 0.6 * person} V${elbow + 6} H${xOf(planned.id)} V${bottom}`}
          strokeWidth={3}
          strokeDasharray="6 6"
          style={{ fill: "none", stroke: color("blue") }}
        />
      )}
      {isPlanning &&
        boards
          .slice(facts.readsAnywhere ? 0 : -1)
          .map(({ id }) => (
            <Chip
              key={id}
              x={xOf(id)}
              y={bottom + 18}
              text={isLarge ? "answers reads" : "answers"}
              hue="good"
              size={isLarge ? 15 : 13}
            />
          ))}
      {TO_THE_TAIL.map((label) => (
        <At
          key={label}
          x={Math.min(xOf(boards.at(-1)!.id), width - 62)}
          y={bottom + (isLarge ? -18 : 22)}
        >
          <Sign label={label} />
        </At>
      ))}
      <At x={alice[0] + 2} y={hall.top + 18}>
        <Sign label="Refuse" />
      </At>
      <At x={bob[0]} y={bob[1]}>
        {hasStaff && <Text y={0.5 * person + 8} text="c2" size={13} />}
        {hasStaff && !isLab && deciding === null && inReach.length === 1 && !hasPartition && (
          <Text
            x={92}
            y={0.5 * person + 8}
            text={`can reach only ${inReach[0]}`}
            size={13}
            hue="bad"
          />
        )}
        {remark && (
          <Bubble
            x={0.36 * person * remarkSide}
            y={isLarge ? 12 : hasStaff ? 3 : -4}
            side={remarkSide > 0 ? "right" : "left"}
            {...remark}
            size={isLarge ? 17 : 13}
          />
        )}
        {width > 500 && (isLarge || !last) && !isLab && nodeOf("c2")?.waitingSince && (
          <Bubble x={0.4 * person} y={14} side="right" text="Which gate?" size={13} />
        )}
        {isBobAway ? (
          <Explained as="Faded traveler: a server can’t see which gate he’s at">
            <At opacity={0.4}>
              <Person id="c2" size={person} mood="neutral" />
            </At>
            <Mark kind="unknown" x={0.36 * person} y={-0.36 * person} size={22} />
          </Explained>
        ) : (
          <Token
            choices={gates.map((gate) => `Say ${gate}`)}
            x={-0.36 * person}
            y={-0.52 * person}
            width={0.72 * person}
            height={person}
          >
            <Person
              id="c2"
              size={person}
              mood={deciding === null ? (moodOfBob(facts) ?? moodWhileWaiting("c2")) : "neutral"}
            />
          </Token>
        )}
      </At>
      {isLab && hasStaff && (
        <LabClients alice={alice} bob={bob} person={person} width={width} height={height} />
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
  describe: ({ facts: { boards, chain, plane }, deciding }) =>
    [
      // A server that was cut off doesn't know that the master removed it.
      deciding === null || chain.includes(deciding) ? `The chain is ${chain.join(", ")}.` : "",
      ...boards
        .filter(({ id }) => deciding === null || id === deciding)
        .map(
          ({ id, committed, sent }) =>
            `${id} has gate ${committed?.gate ?? "none"}${sent.map(({ gate }) => `, and ${gate} in its Sent list`).join("")}.`,
        ),
      deciding === null && plane !== null ? `The plane is at gate ${plane}.` : "",
    ].join(" "),
  Picture,
} satisfies Drawing<Airport>;
