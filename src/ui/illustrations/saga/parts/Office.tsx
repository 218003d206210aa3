/** The travelers, their agents, and the first traveler's bill. */
import type { Agency } from "../../../../protocols/saga/trip.ts";
import {
  At,
  Bubble,
  Chip,
  Clickable,
  color,
  EDGE,
  Emblem,
  Explained,
  Person,
  SCENERY,
  Speech,
  Text,
  Timer,
  useEnvironment,
  type PictureProps,
} from "../../kit/index.ts";
import { DESK_HEIGHT, layoutOf } from "./layout.ts";
import { NodeArea } from "./NodeArea.tsx";
import { contestRemarkOf, deskSignOf, isAllSet, remarkOf } from "./remarks.ts";
import { Sunglasses } from "./Vacation.tsx";

type Props = PictureProps<Agency> & { readonly side: number };

const LOG = "Saga log: the agent’s progress, saved on disk";

export function Traveler({ side, ...props }: Props) {
  const { clients, deskTop, person, isFull, isNarrow, isContest } = layoutOf(props);
  const agent = props.facts.agents[side]!;
  const id = agent.client;
  const { nodeOf } = useEnvironment();
  const isPaused = nodeOf(id)?.status === "paused";
  const isKnown = props.deciding === null;
  const hasBill = isKnown && props.facts.agents.length === 1;
  const isWaiting = nodeOf(id)?.waitingSince !== undefined;
  const isLeaving = isKnown && !isWaiting && isAllSet(agent, props.facts);
  const remark = isContest
    ? contestRemarkOf(agent, side, isWaiting)
    : hasBill
      ? remarkOf(props.facts, nodeOf(agent.id)?.status === "crashed", isWaiting)
      : null;
  const isTiny = isNarrow && !isFull;
  // In a phone's lab, the request's bubble would cover the agent's face.
  const isCramped = isNarrow && props.facts.isLab === true && isWaiting;
  const bubble = isTiny
    ? ({ x: 22, side: "right" } as const)
    : {
        y: -person / 2 - 1,
        shift: (side === 0 ? 1 : -1) * (isNarrow ? (isContest ? 20 : 32) : 14),
      };
  return (
    <At x={clients[side]!} y={isTiny ? 28 : deskTop + 16}>
      {!isNarrow && (
        <Emblem
          name={isLeaving ? "beach-with-umbrella" : "luggage"}
          x={side === 0 ? 50 : -50}
          y={24}
          size={38}
        />
      )}
      <NodeArea
        id={id}
        isInert={isContest}
        x={-person / 2}
        y={-person / 2}
        width={person}
        height={person + 20}
      >
        <Person
          id={id}
          size={person}
          mood={isKnown ? remark?.mood : props.deciding === agent.id ? "worried" : "neutral"}
        />
        {isLeaving && <Sunglasses size={person} />}
        {!isTiny && <Text y={person / 2 + 11} text={isPaused ? "paused" : id} />}
      </NodeArea>
      {remark && (
        <Bubble text={remark.text} hue={remark.hue} size={isNarrow ? 13 : 14} {...bubble} />
      )}
      {isKnown && !remark && !isCramped && <Speech id={id} size={isNarrow ? 13 : 14} {...bubble} />}
    </At>
  );
}

/** Draws an agent behind a desk, on which the saga log lies in the lab and in the agent's role-play. */
export function Desk({ side, ...props }: Props) {
  const { nodeOf, you, isForChild } = useEnvironment();
  const { desks, deskTop, deskWidth, person, isNarrow, isPair } = layoutOf(props);
  const agent = props.facts.agents[side]!;
  const { id, log, hasCrashed } = agent;
  const isHidden = (props.deciding ?? id) !== id;
  const node = isHidden ? undefined : nodeOf(id);
  const [isDown, isPaused] = [node?.status === "crashed", node?.status === "paused"];
  const [half, timer] = [deskWidth / 2, node?.timers[0]];
  const attempt = /try \d+/.exec(node?.view.caption ?? "")?.[0];
  const status =
    isDown && !isForChild ? " down" : isPaused ? " paused" : you === id ? " (you)" : "";
  const hasLog = props.facts.isLab === true || (props.facts.entries !== undefined && you !== null);
  const left = timer ? (timer.due - props.time) / (timer.due - timer.set || 1) : 1;
  // A scene shows the timer only once a reply is overdue.
  const isOverdue = left <= 0.5 || attempt !== undefined;
  const entry = isHidden ? "?" : log;
  const isBlank = agent.hasForgotten === true && props.deciding === null;
  return (
    <At x={desks[side]!} y={deskTop}>
      <Clickable
        subject={{ type: "node", id }}
        x={-half - 4}
        y={-0.95 * person}
        width={deskWidth + 8}
        height={0.95 * person + DESK_HEIGHT + 4}
      >
        <At y={-0.39 * person} rotate={isDown ? 16 : 0} opacity={isHidden ? 0.35 : 1}>
          <Person
            id={id}
            look={3 + 2 * side}
            size={person}
            mood={
              isDown || isPaused
                ? "asleep"
                : isBlank || (isOverdue && !props.facts.isLab)
                  ? "worried"
                  : "neutral"
            }
          />
        </At>
        {hasCrashed && !isNarrow && !isDown && !isHidden && !isForChild && (
          <Chip x={-0.42 * person} y={-18} anchor="end" text="restarted" size={13} />
        )}
        <At
          x={(props.facts.isLab && isNarrow && side === 1 ? -0.66 : 0.66) * half}
          y={-0.24 * person}
        >
          {isDown && <Emblem name={isForChild ? "zzz" : "collision"} size={0.55 * person} />}
          {timer && (isOverdue || props.facts.isLab) && (
            <Explained
              as="Timeout: how much longer the agent waits for a reply"
              forChild="Timer: how much longer the agent waits for an answer"
            >
              <Timer left={left} size={0.42 * person} />
            </Explained>
          )}
          {attempt && <Chip y={-0.3 * person - 13} text={attempt} hue="orange" size={13} />}
        </At>
        <g strokeWidth={2} style={{ stroke: EDGE }}>
          <rect
            x={-half}
            width={deskWidth}
            height={DESK_HEIGHT}
            rx={5}
            style={{ fill: isDown ? SCENERY.stone : SCENERY.wood }}
          />
          <rect
            x={4 - half}
            y={24}
            width={deskWidth - 8}
            height={22}
            rx={3}
            strokeWidth={1}
            style={{ fill: SCENERY.paper }}
          />
        </g>
        <Text
          y={13}
          text={id + status}
          hue={isDown ? "bad" : undefined}
          size={isNarrow ? 13 : 15}
        />
        {hasLog ? (
          <>
            <Explained as={LOG}>
              <Emblem name={isForChild ? "ledger" : "floppy-disk"} x={15 - half} y={35} size={15} />
            </Explained>
            <Text
              x={9}
              y={35}
              text={isNarrow || isPair || isForChild ? entry : `log: ${entry}`}
              size={isNarrow ? 13 : 15}
            />
          </>
        ) : (
          <Text
            y={35}
            text={isForChild && !isBlank ? "travel agent" : deskSignOf(agent, !isHidden && !isDown)}
            hue={isBlank ? "bad" : undefined}
            size={isNarrow ? 13 : 15}
            weight={isBlank ? 800 : 500}
          />
        )}
      </Clickable>
    </At>
  );
}

/** Draws the saga log as a notebook page. The last entry is the step that is under way. */
export function Log(props: PictureProps<Agency>) {
  const { isForChild } = useEnvironment();
  const { entries = [] } = props.facts;
  const [width, size] = layoutOf(props).isNarrow ? [120, 13] : [180, 18];
  const row = 1.5 * size;
  return (
    <At x={props.width - width - 0.7 * size} y={12}>
      <g strokeWidth={2} style={{ stroke: EDGE }}>
        <rect width={width} height={4.6 * row} rx={6} style={{ fill: SCENERY.paper }} />
        {[1, 2, 3, 4, 5].map((ring) => (
          <path key={ring} d={`M${(ring * width) / 6} -4 v9`} strokeWidth={3} />
        ))}
      </g>
      <Text x={width / 2} y={0.8 * row} text="Saga log" size={size} />
      {!isForChild && (
        <Explained as={LOG}>
          <Emblem name="floppy-disk" x={1.2 * size} y={0.8 * row} size={1.1 * size} />
        </Explained>
      )}
      {entries.map((entry, i) => {
        const isLast = i === entries.length - 1;
        return (
          <At key={i} y={(i + 1.9) * row}>
            {isLast && (
              <rect
                x={4}
                y={-row / 2}
                width={width - 8}
                height={row}
                rx={4}
                style={{ fill: SCENERY.sun }}
              />
            )}
            <Text
              x={10}
              anchor="start"
              text={`${i + 1}. ${entry}`}
              size={size}
              weight={isLast ? 680 : 500}
            />
          </At>
        );
      })}
    </At>
  );
}

/** Draws a receipt with a line for each charge, then each refund, and then each charge that came after its refund. */
export function Receipt(props: PictureProps<Agency>) {
  const { stops, paid, isOvercharged } = props.facts;
  const { isNarrow, isFull } = layoutOf(props);
  const hue = isOvercharged ? "bad" : undefined;
  // When a phone compares two runs, each run's heading already has the total.
  if (isNarrow && !isFull) return null;
  const [width, size] = isNarrow ? [130, 13] : [156, 15];
  const linesOf = (name: string, count: number, price: number, isExtra = count > 1) =>
    count > 0
      ? [{ text: count > 1 ? `${name} ×${count}` : name, isExtra, sum: count * price }]
      : [];
  const charged = stops.flatMap(({ id, charges, lateCharges, price }) =>
    linesOf(id, charges - lateCharges, price),
  );
  const refunded = stops
    .toReversed()
    .flatMap(({ id, refunds, price }) => linesOf(`Undo ${id}`, refunds, -price));
  const late = stops.flatMap(({ id, lateCharges, price }) =>
    linesOf(`${id} again`, lateCharges, price, true),
  );
  const subtotal = (name: string, group: typeof charged) =>
    linesOf(
      name,
      Math.min(1, group.length),
      group.reduce((total, { sum }) => total + sum, 0),
    );
  const itemized = [...charged, ...refunded, ...late];
  // A longer bill would reach the messages on the last wire.
  const lines =
    itemized.length > (isNarrow ? 5 : 6)
      ? [...subtotal("Bookings", charged), ...subtotal("Refunds", refunded), ...late]
      : itemized;
  const rows = Math.max(stops.length, lines.length);
  const row = (isNarrow ? 1.25 : 1.45) * size - (rows > 4 && !isNarrow ? 3 : 0);
  const height = row * (rows + 2) + 18;
  const teeth = `l${-width / 20} 5 l${-width / 20} -5 `.repeat(10);
  return (
    <At x={props.width - width - (isNarrow ? 4 : 14)} y={isNarrow ? 4 : 12}>
      <path
        d={`M0 0 H${width} V${height} ${teeth} Z`}
        strokeWidth={isOvercharged ? 3 : 1.5}
        style={{ fill: SCENERY.paper, stroke: hue ? color(hue) : EDGE }}
      />
      <Text x={width / 2} y={0.7 * row} text="c1’s bill" size={size} />
      {lines.map(({ text, isExtra, sum }, i) => {
        const look = {
          y: (i + 1.75) * row,
          size,
          weight: sum < 0 || isExtra ? 680 : 500,
          hue: sum < 0 ? "blue" : isExtra ? "bad" : undefined,
        } as const;
        return (
          <g key={i}>
            <Text {...look} x={8} anchor="start" text={text} />
            <Text
              {...look}
              x={width - 8}
              anchor="end"
              text={`${sum < 0 ? "−" : ""}$${Math.abs(sum).toLocaleString("en-US")}`}
            />
          </g>
        );
      })}
      <path
        d={`M8 ${height - row - 9} H${width - 8}`}
        strokeDasharray="3 3"
        style={{ stroke: EDGE }}
      />
      <Text
        x={width - 8}
        y={height - 0.5 * row - 3}
        anchor="end"
        text={`$${paid.toLocaleString("en-US")}`}
        hue={hue}
        size={size + 6}
      />
    </At>
  );
}
