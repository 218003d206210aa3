/** The bank as a loop: a command goes right to the ledger, and its event comes back along the bottom to the board. */
import type { Branch, Pipeline } from "../../../protocols/event-sourcing/branch.ts";
import {
  At,
  Bubble,
  Chip,
  Link,
  SCENERY,
  Scenery,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Claims } from "./parts/Claims.tsx";
import { Counter, COUNTER, hasRoomForLabel } from "./parts/Counter.tsx";
import { Decision, useIsChoosing } from "./parts/Decision.tsx";
import { Facade } from "./parts/Facade.tsx";
import { Fold, Ledger } from "./parts/Ledger.tsx";
import { Belt, Board, Garage, Tray, Truck } from "./parts/Mail.tsx";
import { money, signed } from "./parts/money.ts";
import { Sides } from "./parts/Sides.tsx";
import { sumOf, withGap } from "./parts/split.ts";
import { Strip } from "./parts/Strip.tsx";

/** The ledger's left edge and bottom, the counter's bottom, and where the parts below it begin and end. */
const WIDE = { ledger: 492, page: 238, floor: 278, lower: 336, board: 196, belt: 330, relay: 650 };
const NARROW = {
  ledger: 260,
  page: 164,
  floor: 192,
  lower: 244,
  board: 104,
  belt: 166,
  relay: 322,
};

type Props = PictureProps<Branch> & { readonly pipeline: Pipeline };

/** Returns the latest version in the log and the latest one in the queue. */
const versionsOf = ({ lines }: Branch, { letters }: Pipeline) => ({
  saved: lines.at(-1)?.version ?? 0,
  published: letters.at(-1)?.version ?? 0,
});

/** Points at both halves of a dual write that the handler's crash has split. */
function SplitWrite({ facts, pipeline, width }: Props) {
  const { nodeOf, isForChild } = useEnvironment();
  const { saved, published } = versionsOf(facts, pipeline);
  const isDown = nodeOf(facts.tellers[0]!.handler)?.status === "crashed";
  if (!isDown || saved === published) return null;
  const { ledger, page, lower } = width > 500 ? WIDE : NARROW;
  const halves = [
    {
      y: page,
      side: "below",
      noun: "Line",
      verb: isForChild ? "written" : "saved",
      isDone: saved > published,
    },
    {
      y: lower,
      side: "above",
      noun: "Note",
      verb: isForChild ? "mailed" : "published",
      isDone: published > saved,
    },
  ] as const;
  return halves.map(({ noun, verb, isDone, ...place }) => (
    <Bubble
      key={verb}
      {...place}
      x={(ledger + width) / 2 - 16}
      text={`${isForChild ? `${noun} ` : "v"}${Math.max(saved, published)} ${isDone ? "" : "not "}${verb}`}
      // Publishing an event that the log doesn't have is what corrupts the projection.
      hue={isDone && saved > published ? "good" : "bad"}
      size={width > 500 ? 19 : 13}
    />
  ));
}

/** Draws the path from the ledger to the projection, below the counter. */
function Publishing({ facts, pipeline, width, height, time, messages, deciding }: Props) {
  const isWide = width > 500;
  const { ledger, page, floor, lower, board, belt, relay } = isWide ? WIDE : NARROW;
  const { client, handler, width: calculator } = isWide ? COUNTER.wide : COUNTER.narrow;
  const { queue, view, outbox, isDualWrite } = pipeline;
  const { isForChild, nodeOf } = useEnvironment();
  const [first] = facts.tellers;
  const isAlone = facts.tellers.length === 1;
  const [tall, middle] = [height - lower - 6, (lower + height) / 2];
  const isUnseen = deciding !== null;
  const isDown = nodeOf(facts.store)?.status === "crashed";
  const stuck = first ? withGap(facts, pipeline, first.handler, messages) : null;
  const hasLabel = (a: string, b: string): boolean =>
    isWide
      ? !facts.isLab || hasRoomForLabel(messages, a, b)
      : !facts.isLab && hasRoomForLabel(messages, a, b);
  // With two tellers, these links would cross the counter, so each one starts at its node's name instead.
  const shortcuts = (isAlone ? [] : facts.tellers).flatMap((teller, i) => [
    ...(facts.isLab ? [{ a: teller.client, b: view, x: board * (0.27 + 0.48 * i) }] : []),
    ...(isDualWrite && (facts.isLab || isWide)
      ? [{ a: teller.handler, b: queue, x: belt + board * (0.18 + 0.44 * i) }]
      : []),
  ]);
  return (
    <>
      <At x={belt} y={lower}>
        <Belt
          pipeline={stuck ?? pipeline}
          width={width - belt - 6}
          height={tall}
          isUnseen={isUnseen}
        />
      </At>

      <At x={6} y={lower}>
        <Board
          pipeline={pipeline}
          sum={sumOf(facts)}
          time={time}
          isUnseen={isUnseen}
          isStuck={stuck !== null}
          width={board - 6}
          height={tall}
          noteShift={isWide && !facts.isLab ? 66 : undefined}
        />
      </At>
      <Link
        a={queue}
        b={view}
        from={[belt - 2, middle]}
        to={[board + 2, middle]}
        // On a phone, a label would hide this whole arrow.
        hasLabel={isWide && hasLabel(queue, view)}
        messages={isUnseen ? [] : messages}
      />

      {outbox && isWide && (
        <At x={ledger + 1.5} y={floor}>
          <Garage width={114} height={lower - floor - 10} isDown={isDown} />
        </At>
      )}
      {outbox && (
        <>
          <At x={ledger} y={page + 3}>
            <Tray
              events={outbox}
              count={facts.isLab ? pipeline.unsent : undefined}
              width={width - ledger - 6}
              height={floor - page - 5}
            />
          </At>
          {outbox.length > 0 &&
            isWide &&
            isAlone &&
            !facts.isLab &&
            !isForChild &&
            facts.lostAcks === 0 &&
            pipeline.backlog < 2 && (
              <Bubble
                x={ledger}
                y={page + 20}
                side="left"
                text={"One transaction:\nlog and outbox"}
                hue="good"
                size={15}
              />
            )}
        </>
      )}
      {outbox && (isWide || isAlone) && (
        <At x={relay - 150} y={lower - (isWide ? 15 : 8)}>
          <Truck isDown={isDown} />
          {isWide && isAlone && pipeline.letters.at(-1)?.state === "skipped" && (
            <Bubble
              x={-4}
              y={-28}
              side="left"
              text={"Special delivery!\nWait, again?"}
              hue="warning"
              size={16}
            />
          )}
        </At>
      )}
      {outbox && (
        <Link
          a={facts.store}
          b={queue}
          from={[relay, floor]}
          to={[relay, lower - 1]}
          hasLabel={hasLabel(facts.store, queue)}
          messages={messages.filter(({ label }) => !isUnseen || label !== "ack")}
        />
      )}
      {isDualWrite && isAlone && first && (
        <Link
          a={first.handler}
          b={queue}
          from={[handler + calculator / 4, 0.84 * floor]}
          to={[belt + 0.22 * (width - belt), lower - 1]}
          messages={messages.filter(({ label }) => label !== "ack")}
        />
      )}
      {shortcuts.map(({ a, b, x }) => (
        <g key={a}>
          <Text
            x={x}
            y={floor + 11}
            text={isWide ? (b === view ? `${a} reads` : `from ${a}`) : a}
            size={13}
          />
          <Link
            a={a}
            b={b}
            from={[x, floor + 20]}
            to={[x, lower - 2]}
            messages={messages}
            hasLabel={false}
          />
        </g>
      ))}
      {isAlone && first && (
        <Link
          a={first.client}
          b={view}
          from={[client, 0.85 * floor]}
          to={[client, lower - 2]}
          messages={messages}
          hasLabel={false}
        />
      )}
    </>
  );
}

/** Labels the store, the projection, and a lone handler if they have crashed and come back. */
function Restarts({ facts: { crashed, store, tellers, pipeline }, width }: PictureProps<Branch>) {
  const { nodeOf, isForChild } = useEnvironment();
  const isWide = width > 500;
  const { ledger, floor, lower, board } = isWide ? WIDE : NARROW;
  const { handler } = isWide ? COUNTER.wide : COUNTER.narrow;
  const places = [
    { id: store, x: ledger - 42, y: 16 },
    {
      id: tellers.length === 1 && tellers[0]!.handler,
      // On a phone, the client's speech bubble reaches over the handler.
      x: handler + (isWide ? 0 : 24),
      y: 0.58 * floor - (isWide ? 86 : 54),
    },
    { id: pipeline?.view, x: board + (isWide ? 44 : -16), y: lower + (isWide ? 12 : -11) },
  ];
  return places.map(
    ({ id, ...place }) =>
      id &&
      !isForChild &&
      crashed.includes(id) &&
      nodeOf(id)?.status !== "crashed" && <Chip key={id} {...place} text="restarted" size={13} />,
  );
}

/** Names the answer to the third question in final-challenge.md. */
function SlowLink({ isWide }: { readonly isWide: boolean }) {
  const { isPlanning, plan } = useEnvironment();
  const choice = plan?.[2];
  if (!isPlanning || !choice) return null;
  const place = isWide
    ? { x: 380, y: WIDE.floor + 14, size: 15 }
    : { x: 180, y: NARROW.floor + 24, size: 13 };
  return (
    <Chip
      {...place}
      text={choice === 3 ? "Both apps publish slowly" : `App ${choice} publishes slowly`}
      hue="blue"
    />
  );
}

function Picture(all: PictureProps<Branch>) {
  const { facts, width, height, deciding } = all;
  const { store, tellers, pipeline } = facts;
  const { isForChild } = useEnvironment();
  const isChoosing = useIsChoosing();
  const event = isChoosing
    ? all.messages.find(
        ({ to, fate, label }) => to === store && fate === "flying" && label.includes("after"),
      )
    : undefined;
  // The token replaces its handler's messages, and older messages would crowd the choices.
  // The projection's polls would only clutter the picture, and a node can't see that a message was lost.
  const messages = all.messages.filter(
    ({ from, to, label, fate }) =>
      !(event && (fate === "arrived" || [from, to].includes(event.from))) &&
      label !== "what’s new?" &&
      (deciding === null || fate !== "lost"),
  );
  const props = { ...all, messages };
  const isShort = height < 250;
  const layout = width > 500 ? WIDE : NARROW;
  const [page, floor] = isShort ? [height - 4, height] : [layout.page, layout.floor];
  const row = floor / tellers.length;
  const wall = <Scenery width={width} height={height} rx={10} fill={SCENERY.wall} />;
  if (isShort && pipeline)
    return (
      <>
        {wall}
        <Strip {...props} pipeline={pipeline} />
      </>
    );
  const Coins = tellers.length > 1 ? Claims : Fold;
  const bottom = tellers.length > 1 && !pipeline ? floor - 4 : page;
  return (
    <>
      {wall}
      <rect
        width={width}
        height={floor + (isShort ? 0 : 2)}
        rx={10}
        style={{ fill: SCENERY.sky }}
      />
      {!isShort && tellers.length === 1 && (
        <rect
          y={0.74 * floor}
          width={width}
          height={0.26 * floor + 2}
          style={{ fill: tint("blue", 0.22) }}
        />
      )}
      {width > 500 &&
        !isShort &&
        !isForChild &&
        !pipeline &&
        !facts.dispute &&
        tellers.length === 1 && (
          <At x={COUNTER.wide.handler} y={232}>
            <Facade />
          </At>
        )}
      <At x={layout.ledger} y={4}>
        <Ledger facts={facts} width={width - layout.ledger - 6} height={bottom - 4} />
      </At>
      {pipeline && <Publishing {...props} pipeline={pipeline} />}
      {tellers.map((teller, i) => (
        <At key={teller.client} y={row * i}>
          <Counter
            {...{ teller, store }}
            messages={
              pipeline && tellers.length === 1
                ? messages.filter(({ fate }) => fate !== "arrived")
                : messages
            }
            complaint={
              facts.dispute &&
              (sumOf(facts) === facts.dispute.balance
                ? "That’s right!"
                : `I got only ${facts.dispute.cash}!`)
            }
            isSettled={sumOf(facts) === facts.dispute?.balance}
            isOverdrawn={sumOf(facts) < 0}
            right={layout.ledger}
            height={row}
            isRace={tellers.length > 1}
            isLab={facts.isLab}
            isUnseen={deciding !== null}
          />
        </At>
      ))}
      {pipeline?.isDualWrite && !pipeline.outbox && !facts.isLab && deciding === null && (
        <SplitWrite {...props} pipeline={pipeline} />
      )}
      {pipeline && deciding === null && <Restarts {...props} />}
      <SlowLink isWide={width > 500} />
      {facts.showsSides && <Sides width={width} floor={floor} />}
      {event && (
        <Decision
          event={event}
          row={tellers.findIndex(({ handler }) => handler === event.from)}
          {...{ width, page, floor }}
          ledger={layout.ledger}
        />
      )}
      {!pipeline && !isShort && (
        <At y={floor + 6}>
          <Coins facts={facts} width={width} height={height - floor - 6} />
        </At>
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
    [720, 190],
    [366, 174],
  ],
  describe: ({ facts: { lines, pipeline }, deciding }) =>
    `The log ends with ${lines.map(({ version, amount }) => `v${version}: ${signed(amount)}`).join(", ")}.` +
    (pipeline && deciding === null
      ? ` The projection says ${money(pipeline.balance)}, which is ${pipeline.verdict}.`
      : ""),
  Picture,
} satisfies Drawing<Branch>;
