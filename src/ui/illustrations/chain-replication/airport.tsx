/** The lesson's main scene: a chain of departure boards, above the gates that they send Bob to. */
import type { ComponentProps } from "react";
import type { Airport } from "../../../protocols/chain-replication/airport.ts";
import {
  along,
  Arrow,
  At,
  Bubble,
  Chip,
  Clickable,
  color,
  EDGE,
  Emblem,
  Explained,
  FAINT,
  Head,
  Link,
  Mark,
  Person,
  SCENERY,
  Speech,
  Text,
  Token,
  useEnvironment,
  type Drawing,
  type Mood,
  type PictureProps,
  type Point,
  type Traveler,
} from "../kit/index.ts";
import { Choice } from "./parts/Choice.tsx";
import { Call } from "./parts/Call.tsx";
import { Display, Stopwatch } from "./parts/Display.tsx";
import { Gate, Plane } from "./parts/Hall.tsx";
import { layoutOf } from "./parts/layout.ts";
import { Partition } from "./parts/Partition.tsx";
import { remarkOf } from "./parts/remark.ts";

const MASTER = "master";
/** In the lab, a longer label would cover the boards on each side of it. */
const MAX_LABEL = 10;
/** The role-plays' choices that pass Bob's question to the last board. */
const TO_THE_TAIL = ["Ask the tail", "Send him to D"];

/** A message that has come this far has as good as reached the learner's server. */
const ARRIVING = 0.7;
/** A server's next heartbeat is due this long after the master got its last one, in µs. */
const HEARTBEAT_DUE = 900_000;
/** A client starts to worry about a blocked request after this long, in µs. */
const LONG_WAIT = 600_000;

const isBetween = (a: string, b: string) => (one: Traveler) =>
  (one.from === a && one.to === b) || (one.from === b && one.to === a);

const shorten = (message: Traveler): Traveler => ({
  ...message,
  label: message.label
    .replace(/^(write gate|gate =) /, "")
    .replace(/^read gate$/, "gate?")
    .replace(/^version (\d)/, "v$1"),
});

/** Returns Bob's mood if his answers have upset him. In the lab, the plane moves too often for that to worry him. */
function moodOfBob({ directions, plane, isLab }: Airport): Mood | undefined {
  const last = directions.at(-1);
  if (!last) return undefined;
  if (isLab) return last.isRight || last.gate === plane ? undefined : "sad";
  if (!last.isRight) return "sad";
  return last.gate === plane && directions.every(({ isRight }) => isRight) ? undefined : "worried";
}

interface MasterProps {
  readonly chain: readonly string[];
  readonly width: number;
}

/** Draws the master with its list of the chain. */
function Master({ chain, width }: MasterProps) {
  const { nodeOf, isForChild } = useEnvironment();
  const isDown = nodeOf(MASTER)?.status === "crashed";
  return (
    <Clickable
      subject={{ type: "node", id: MASTER }}
      x={-width / 2 - 4}
      y={-22}
      width={width + 8}
      height={44}
    >
      <rect
        x={-width / 2}
        y={-19}
        width={width}
        height={38}
        rx={8}
        strokeWidth={2}
        style={{ fill: isDown ? SCENERY.stone : SCENERY.paper, stroke: EDGE }}
      />
      {isForChild ? (
        <Head id={MASTER} x={-width / 2} size={32} />
      ) : (
        <Emblem name="clipboard" x={-width / 2} size={32} />
      )}
      <Text x={6} y={-8} text={MASTER} size={13} hue="gray" />
      <Text
        x={6}
        y={8}
        text={
          chain.length === 1 && !isForChild
            ? `chain: ${chain[0]}`
            : chain.join(isForChild ? ", " : " → ")
        }
        size={13}
      />
      {isDown && <Mark kind="cross" x={width / 2} y={-12} />}
    </Clickable>
  );
}

/** Draws a client's speech bubble, with plain words in place of a pending command about the belt. */
function Words({ id, ...bubble }: ComponentProps<typeof Speech>) {
  const node = useEnvironment().nodeOf(id);
  const command = /^(?:read|write) belt(.*) …$/.exec(node?.view.caption ?? "");
  if (!command || node?.status === "crashed") return <Speech id={id} {...bubble} />;
  const text = command[1] ? `Saving belt${command[1]}…` : "Which belt?";
  return <Bubble {...bubble} text={text} hue={node?.overdue ? "warning" : undefined} />;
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

interface LabClientsProps {
  readonly alice: Point;
  readonly bob: Point;
  readonly person: number;
  readonly width: number;
  readonly height: number;
}

/** Gives each client a button and a speech bubble. */
function LabClients({ alice, bob, person, width, height }: LabClientsProps) {
  const top = alice[1] - person / 2 - 8;
  const area = { y: top, height: height - 1 - top };
  const isOnRight = bob[0] > 0.55 * width;
  return (
    <>
      <Clickable
        subject={{ type: "node", id: "c1" }}
        x={alice[0] - 0.7 * person}
        width={1.4 * person}
        {...area}
      />
      <Clickable
        subject={{ type: "node", id: "c2" }}
        x={bob[0] - 0.45 * person}
        width={0.9 * person}
        {...area}
      />
      <Words id="c1" x={alice[0]} y={top} shift={0.5 * person} size={13} max={2 * person} />
      <Words
        id="c2"
        x={bob[0] + (isOnRight ? -0.4 : 0.4) * person}
        y={bob[1] + 8}
        side={isOnRight ? "left" : "right"}
        size={13}
      />
    </>
  );
}

function Picture({ facts, width, height, time, messages, deciding }: PictureProps<Airport>) {
  const { isCut, isCutEitherWay, actionOn, isForChild, nodeOf, you, isPlanning, plan } =
    useEnvironment();
  const { boards, plane, isCraq, isLab } = facts;
  // A server doesn't know where Bob went, or what a master that it can't reach has decided.
  const directions = deciding === null ? facts.directions : [];
  const isUninformed = deciding !== null && isCut(MASTER, deciding);
  const chain = isUninformed ? boards.map(({ id }) => id) : facts.chain;
  const { row, hall, elbow, floor, person, hasStaff } = layoutOf(width, height);
  const isLarge = height > 400;
  const board =
    (row.right - row.left) /
    (boards.length + (isLarge ? 0.62 : width > 500 ? 0.52 : 0.46) * (boards.length - 1));
  const slotOf = (id: string) => boards.findIndex((one) => one.id === id);
  const xOf = (id: string) =>
    row.left +
    board / 2 +
    (slotOf(id) * (row.right - row.left - board)) / Math.max(1, boards.length - 1);
  const [middle, bottom] = [row.top + row.height / 2, row.top + row.height];
  const gates = hasStaff || isLab ? facts.gates : facts.gates.slice(0, 2);
  const pitch = (width - 6 - hall.left) / gates.length;
  const gateAt = (gate: string) => hall.left + (Math.max(0, gates.indexOf(gate)) + 0.5) * pitch;
  const [first, last] = [directions[0], directions.at(-1)];
  const standing = height - 0.5 * person - (hasStaff ? 17 : 3);
  const alice: Point = [0.8 * person, standing];
  const bob: Point = [
    last ? gateAt(last.gate) - (isLab ? 0.43 : 0.4) * pitch : hall.left - 0.7 * person,
    standing,
  ];
  const master: Point = [isLarge ? width / 2 : 92, 24];

  const known = messages
    .filter((one) => deciding === null || one.from === deciding || one.to === deciding)
    .filter(({ fate }) => deciding === null || fate !== "lost")
    .filter(({ fate }) => !isLab || fate === "flying")
    // A server can't see how far a write or an ack has traveled.
    .filter(
      ({ label, to, progress }) =>
        deciding === null ||
        !/^(gate =|ack)/.test(label) ||
        (to === deciding && progress > ARRIVING),
    )
    .map(shorten);
  const flying = known.filter(({ fate }) => fate === "flying");
  // What the servers told each other before Bob's latest question is no part of its answer.
  const asked = known.findLastIndex(({ from, fate }) => from === "c2" && fate === "arrived");
  // Once the plane has moved, the messages that led Bob to its old gate are out of date.
  const isOutdated = last?.isRight === true && last.gate !== plane;
  const recent = known.filter(
    ({ fate, label }, i) =>
      fate !== "arrived" || (i > asked && !(isOutdated && label.startsWith("v"))),
  );
  const inReach = boards.filter(({ id }) => !isCut("c2", id)).map(({ id }) => id);
  const isSilent = ({ id, isDown }: Airport["boards"][number]) => isDown || isCut(id, MASTER);
  const members = boards.filter(({ id }) => chain.includes(id));
  const elapsed = time - facts.now;
  const isMissed = ({ timeout }: Airport["boards"][number]) =>
    timeout !== null && timeout.span - timeout.left + elapsed * timeout.rate >= HEARTBEAT_DUE;
  // The master notices nothing until a heartbeat is missing, and it never removes its last server.
  const overdue = members.every(isSilent)
    ? undefined
    : members.find((one) => isSilent(one) && isMissed(one));
  const isLeaseEnding = (one: Airport["boards"][number]) =>
    isSilent(one) || (isLab && (nodeOf(MASTER)?.status !== "up" || isCut(MASTER, one.id)));
  /** Keeps a client from smiling about an earlier answer while they wait. The lab uses the canvas's moods. */
  const moodWhileWaiting = (id: string): Mood | undefined => {
    const since = nodeOf(id)?.waitingSince?.[0];
    if (isLab || since === undefined) return undefined;
    const isBlocked = members.some(isSilent) && time - since > LONG_WAIT;
    return deciding === null && (nodeOf(id)?.overdue || isBlocked) ? "worried" : "neutral";
  };

  const isBobAway = deciding !== null && facts.directions.length > 0 && !nodeOf("c2")?.waitingSince;
  const remark =
    width > 500 && !isLab && !nodeOf("c2")?.waitingSince && remarkOf({ directions, plane });
  /** Whether the picture has room for longer labels. */
  const isRoomy = isLarge && !isLab;
  // The third question in final-challenge.md picks Bob's server, and its options are in the chain's order.
  const planned = isPlanning && plan ? boards[plan[2]!] : undefined;
  const hasPartition =
    hasStaff &&
    !isLab &&
    deciding === null &&
    boards.length > 1 &&
    inReach.length === 1 &&
    inReach[0] === boards.at(-1)!.id &&
    isCut(MASTER, boards.at(-1)!.id);
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.wall }} />
      <path
        d={`M0 ${floor} H${width} V${height - 12} q0 12 -12 12 H12 q-12 0 -12 -12 Z`}
        style={{ fill: SCENERY.stone }}
      />
      {hasPartition && (
        <Partition
          right={row.right - (isLarge ? 1.31 : 1.23) * board}
          left={(alice[0] + bob[0]) / 2 + 0.14 * person}
          top={row.top - 10}
          turn={bottom + (isLarge ? 36 : 23)}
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
            <Gate gate={gate} width={pitch - hall.gap} height={hall.height} />
          </Clickable>
          {deciding !== null &&
            (actionOn({ type: "choice", label: `Say ${gate}` }) ? (
              <Chip y={0.55 * hall.height} text={`Say ${gate}`} hue="blue" size={13} />
            ) : (
              <Mark kind="unknown" y={0.55 * hall.height} size={22} />
            ))}
          {deciding === null &&
            gate !== plane &&
            directions.some((one) => one.gate === gate && !one.isRight) && (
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
          {boards.map((one) => {
            const [from, to]: [Point, Point] = [
              [master[0], 43],
              [xOf(one.id), row.top],
            ];
            const orders = flying.filter(({ label }) => label.startsWith("chain "));
            const beats = flying.filter(
              ({ from: id, label }) =>
                id === one.id &&
                label === "heartbeat" &&
                you === null &&
                (isLab || (chain.includes(id) && members.some(isSilent))) &&
                (isLab || !actionOn({ type: "link", from: MASTER, to: id })),
            );
            return (
              <g key={one.id}>
                <Link
                  a={MASTER}
                  b={one.id}
                  from={from}
                  to={to}
                  messages={orders}
                  hasLabel={false}
                />
                {beats.map(({ id, progress }) => {
                  const [x, y] = along(to, from, 0.25 + 0.5 * progress);
                  return (
                    <Explained
                      key={id}
                      as="Heartbeat: tells the master that a server is alive"
                      forChild="Heart: “I’m awake!”"
                    >
                      <Emblem name="green-heart" x={x} y={y} size={16} />
                    </Explained>
                  );
                })}
              </g>
            );
          })}
          <At x={master[0]} y={master[1]}>
            <Master chain={isUninformed ? ["?"] : chain} width={isLarge ? 170 : 134} />
          </At>
          {overdue?.timeout && deciding === null && (
            <At x={master[0] + (isLarge ? 116 : 88)} y={26}>
              <Stopwatch
                countdown={overdue.timeout}
                elapsed={elapsed}
                label={`removes ${overdue.id} in`}
                over={`removes ${overdue.id}`}
                size={isLarge ? 32 : 24}
              />
            </At>
          )}
        </>
      )}
      {boards.map((one, i) => (
        <At key={one.id} x={xOf(one.id)} y={row.top}>
          {!isLab && hasStaff && i > 0 && boards[i - 1]!.id > one.id && chain.at(-1) === one.id && (
            <Chip
              y={-14}
              text={isLarge ? `${one.id} moved to the end` : "moved"}
              hue="blue"
              look="solid"
              size={13}
            />
          )}
          {isRoomy &&
            !isForChild &&
            deciding === null &&
            !one.isDown &&
            !chain.includes(one.id) && (
              <Chip
                x={isCut(MASTER, one.id) && i < boards.length - 1 ? 70 : 0}
                y={-14}
                text="not in the chain"
                hue="warning"
                look="solid"
                size={13}
              />
            )}
          <Display
            board={one}
            width={board}
            height={row.height}
            // The lab's version numbers are too long to fit.
            isCraq={isCraq && !isLab}
            isCrowded={boards.length > 3}
            isHidden={deciding !== null && deciding !== one.id}
            leaked={directions.find(({ from, isRight }) => from === one.id && !isRight)?.gate}
          >
            {one.lease && hasStaff && deciding === null && isLeaseEnding(one) && (
              <Explained as="Lease: temporary permission to answer reads">
                <Stopwatch
                  countdown={one.lease}
                  elapsed={elapsed}
                  label="lease"
                  over="no lease"
                  size={isLarge ? 26 : 16}
                />
              </Explained>
            )}
          </Display>
          {/* In a small picture, this badge would cover the scissors on the master's links. */}
          {isCraq && isLab && isLarge && !isForChild && !one.isDown && chain.includes(one.id) && (
            <Explained
              as={
                one.isDirty
                  ? "Dirty: holds a gate change that has no ack yet"
                  : "Clean: holds only acknowledged gate changes"
              }
            >
              <Chip
                x={5 - board / 2}
                y={-10}
                anchor="start"
                text={one.isDirty ? "dirty" : "clean"}
                hue={one.isDirty ? "orange" : "good"}
                look="solid"
                size={16}
              />
            </Explained>
          )}
        </At>
      ))}
      {boards.flatMap(({ id: a }, i) =>
        boards.slice(i + 1).map(({ id: b }, skipped) => {
          const isNext = chain.includes(a) && chain[chain.indexOf(a) + 1] === b;
          const hasTrack =
            isNext &&
            skipped === 0 &&
            hasStaff &&
            !isLab &&
            deciding === null &&
            !isCutEitherWay(a, b);
          // A chain link is an arrow already, so only messages that haven't arrived are added to it.
          const own = (isNext ? known.filter(({ fate }) => fate !== "arrived") : recent)
            .filter(isBetween(a, b))
            .filter(({ fate }) => fate !== "lost" || (isNext && hasStaff))
            .filter(
              ({ label, fate }) => !(hasTrack && fate === "flying" && label.startsWith("ack")),
            );
          // A small picture has no partition line, so it keeps the cut link.
          const isSplit = !hasStaff && skipped === 0 && isCutEitherWay(a, b);
          if (
            !isNext &&
            !isSplit &&
            own.length === 0 &&
            !actionOn({ type: "link", from: a, to: b })
          )
            return null;
          // The tail's answer matters more than a write or an ack that would cover it.
          const answer = own.findLast(
            (one) =>
              (one.fate === "flying" || (one.fate === "arrived" && one === own.at(-1))) &&
              /^v\d/.test(one.label),
          );
          // An ack travels in its own track under the link, where a copy and the tail's answer also leave a trail.
          const traffic = hasTrack ? recent.filter(isBetween(a, b)) : [];
          const version = traffic.findLast(
            ({ label, fate }) => fate === "arrived" && /^v\d/.test(label),
          );
          const trail =
            version ??
            (own.length === 0
              ? traffic.findLast(({ label }) => /^(ack|copy)/.test(label))
              : undefined);
          const isCopy = traffic.some(({ label }) => label.startsWith("copy"));
          const hasRoom =
            isLarge && skipped === 0 && own.every(({ label }) => label.length <= MAX_LABEL);
          const [inset, y, bend] =
            skipped > 0
              ? isLarge
                ? [0.35 * board, bottom, -34]
                : [0.46 * board, bottom + 4, -12]
              : [board / 2, middle, 0];
          const ends = {
            from: [xOf(a) + inset, y] as Point,
            to: [xOf(b) - inset, y] as Point,
            bend,
          };
          return (
            <g key={a + b}>
              {isNext && !isCut(a, b) && <Arrow {...ends} width={isLarge ? 6 : 4} gap={2} />}
              {trail && trail.fate !== "lost" && (
                <At y={0.24 * row.height}>
                  <Arrow
                    from={isCopy ? ends.from : ends.to}
                    to={isCopy ? ends.to : ends.from}
                    hue="good"
                    width={3}
                    gap={4}
                    progress={
                      trail.fate === "flying" && boards[i]!.sent.length > 0
                        ? 0.2 + 0.8 * trail.progress
                        : 1
                    }
                  />
                  {!isForChild && (isLarge || !hasPartition) && (
                    <Text
                      x={(xOf(a) + xOf(b)) / 2}
                      y={y + 15}
                      text={isCopy ? "copy" : (version?.label ?? "ack")}
                      hue="good"
                      size={isLarge ? 16 : 13}
                    />
                  )}
                </At>
              )}
              <Link
                a={a}
                b={b}
                {...ends}
                messages={
                  answer
                    ? [
                        isRoomy && skipped > 0
                          ? { ...answer, label: `${answer.label} is committed` }
                          : answer,
                      ]
                    : own
                }
                isBare={isNext}
                hasLabel={
                  (!isLab || hasRoom) &&
                  (isLarge || own.at(-1)?.fate !== "lost") &&
                  (!isForChild || own.at(-1)?.value !== undefined)
                }
              />
            </g>
          );
        }),
      )}
      {(hasStaff ? ["c1", "c2"] : ["c2"]).map((client) => {
        const [x, y] = client === "c1" ? alice : bob;
        // From a gate, Bob's wire rises through the gap on its left.
        const riser = client === "c2" && last ? gateAt(last.gate) - pitch / 2 : x;
        const latest = known.findLast((one) => one.from === client || one.to === client);
        const isOver =
          latest?.fate === "lost" ||
          (isOutdated && latest?.fate === "arrived" && latest.to === "c2");
        const message = isOver ? undefined : latest;
        const server = message && (message.from === client ? message.to : message.from);
        const wired = boards.filter(
          ({ id }) => id === server || (isLab && isCutEitherWay(client, id)),
        );
        if (wired.length === 0) return null;
        // Alice's old message makes way for Bob's.
        const isOld = client === "c1" && message?.fate === "arrived";
        if (isOld && (deciding !== null || known.some(({ to }) => to === "c2"))) return null;
        const hasLabel =
          hasStaff && !isLab && (!isForChild || /^(\d+|done|gate\?)$/.test(message?.label ?? ""));
        if (!hasStaff && width > 500)
          return wired.map(({ id }) => (
            <g key={id}>
              <Link
                a={client}
                b={id}
                from={[x - 0.4 * person, y]}
                to={[xOf(id), bottom + 2]}
                messages={message ? [message] : []}
                hasLabel={false}
              />
              {message?.from === id && message.fate === "arrived" && !isLab && (
                <Chip
                  x={Math.max(68, xOf(id) - 10)}
                  y={elbow}
                  anchor="end"
                  text={`${id}: “${message.label}”`}
                  hue="blue"
                />
              )}
            </g>
          ));
        const foot = y - (riser === x ? 0.6 : 0.5) * person;
        const portOf = (id: string): Point => [
          Math.abs(xOf(id) - riser) < (isLarge ? 0.4 : 0.46) * board ? riser : xOf(id),
          bottom + 2,
        ];
        if (!isLab && message && server)
          return (
            <Call
              key={client}
              client={client}
              message={message}
              from={[riser, foot]}
              to={portOf(server)}

              // Alice's wire stays on her side of a partition.
              elbow={
                hasPartition && client === "c1" && portOf(server)[0] !== riser
                  ? bottom + (isLarge ? 13 : 10)
                  : elbow
              }
              isAtGate={riser !== x}
              hasLabel={hasLabel}
            />
          );
        return (
          <g key={client}>
            <path d={`M${riser} ${foot} V${elbow}`} strokeWidth={2} style={{ stroke: FAINT }} />
            {wired.map(({ id }) => (
              <Link
                key={id}
                a={client}
                b={id}
                from={[riser, elbow]}
                to={portOf(id)}
                messages={message ? [message] : []}
                hasLabel={hasLabel}
              />
            ))}
          </g>
        );
      })}
      {planned && (
        <>
          <path
            d={`M${bob[0]} ${standing - 0.6 * person} V${elbow + 6} H${xOf(planned.id)} V${bottom}`}
            strokeWidth={3}
            strokeDasharray="6 6"
            style={{ fill: "none", stroke: color("blue") }}
          />
          {boards.slice(facts.readsAnywhere ? 0 : -1).map(({ id }) => (
            <Chip
              key={id}
              x={xOf(id)}
              y={bottom + 18}
              text={isLarge ? "answers reads" : "answers"}
              hue="good"
              size={isLarge ? 15 : 13}
            />
          ))}
        </>
      )}
      {TO_THE_TAIL.map((label) => (
        <At
          key={label}
          x={Math.min(xOf(boards.at(-1)!.id), width - 56)}
          y={bottom - (isLarge ? 18 : 12)}
        >
          <Sign label={label} />
        </At>
      ))}
      <At x={alice[0] + 2} y={hall.top + 18}>
        <Sign label="Refuse" />
      </At>
      <At x={bob[0]} y={bob[1]}>
        {hasStaff && <Text y={0.5 * person + 8} text="c2" size={13} />}
        {hasStaff && !isLab && deciding === null && inReach.length === 1 && (
          <Text
            x={92}
            y={0.5 * person + 8}
            text={`can reach only ${inReach[0]}`}
            size={13}
            hue="bad"
          />
        )}
        {remark && (
          <Bubble x={0.36 * person} y={isLarge ? 12 : -4} side="right" {...remark} size={14} />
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
