/** The store: shoppers wait at each client, whose wire runs through its breaker to the server's warehouse. */
import type { Store } from "../../../protocols/circuit-breaker/store.ts";
import {
  At,
  Bubble,
  Chip,
  EDGE,
  Emblem,
  Envelope,
  Explained,
  Head,
  Link,
  Machine,
  Mark,
  Panel,
  SCENERY,
  Scenery,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Backoffs } from "./parts/Backoffs.tsx";
import { Budget } from "./parts/Budget.tsx";
import { Attempts, Herd, Load, SECOND } from "./parts/Charts.tsx";
import { DEFENSES, Defenses } from "./parts/Defenses.tsx";
import { Demand, DEMAND, WorstLoad } from "./parts/Demand.tsx";
import { Bunting, Switch, Warehouse } from "./parts/Floor.tsx";
import { Plan } from "./parts/Plan.tsx";
import { Scoreboard } from "./parts/Scoreboard.tsx";
import { remarkOn, Shoppers } from "./parts/Shoppers.tsx";
import { STATES, States, Tally } from "./parts/States.tsx";
import { isStruggling } from "./parts/struggling.ts";
import { Together } from "./parts/Together.tsx";
import { Waits } from "./parts/Waits.tsx";

const WIDE = { client: 132, box: 92, lever: 52, server: 256, desk: 142, coin: 24 };
const NARROW = { client: 56, box: 72, lever: 28, server: 128, desk: 116, coin: 12 };

/** The looks of Ms. Lee, Mr. Diaz, and Ms. Hill. */
const TEACHERS = [6, 3, 4];

/** A client announces a rejection for this long. */
const REJECTION_SHOWN = 0.25 * SECOND;

/** After a queue this long, its chart matters more than the breaker's states. */
const STORM = 60;

const FOCUSED = {
  queue: Load,
  traffic: Load,
  budget: Budget,
  record: Tally,
  waits: Waits,
  reset: Together,
};

/** Adds a count to the label of identical messages on one link, because they travel together and share one arrow. */
function withCounts(messages: PictureProps<Store>["messages"]) {
  return messages.map((one) => {
    const { length } = messages.filter(
      ({ from, to, label, fate }) =>
        from === one.from && to === one.to && label === one.label && fate === one.fate,
    );
    return length > 1 && one.fate !== "lost" ? { ...one, label: `${length} × ${one.label}` } : one;
  });
}

/** Draws the chart that explains this run. */
function Chart(props: PictureProps<Store>) {
  const { clients, focus, herd, isBusy, past, queued, trip } = props.facts;
  const { isChallenge, isLab, isOffered } = useEnvironment();
  const { breaker, endings, waiting } = clients[0]!;
  if (focus) {
    const Focused = FOCUSED[focus];
    return <Focused {...props} />;
  }
  if (isChallenge) return isBusy ? <Scoreboard {...props} /> : <Attempts {...props} />;
  if (DEFENSES.some(({ label }) => isOffered(label))) return <Defenses {...props} />;
  if (!isLab && past.some(({ length }) => length > STORM)) return <Load {...props} />;
  // The other two states don't matter until the breaker has opened.
  if (breaker !== null) return trip.failures > 0 ? <States {...props} /> : <Tally {...props} />;
  if (herd || (!isBusy && clients.length > 1))
    return (
      <>
        <Text x={10} y={14} anchor="start" text="When the retries arrive" />
        <Herd {...props} />
      </>
    );
  if (isBusy) return <Load {...props} />;
  if (endings.length + waiting <= 1) return <Attempts {...props} />;
  const pitch = (props.width - 24) / Math.max(14, queued);
  return (
    <At x={props.width / 2} y={props.height / 2}>
      <Text y={-26} text={`${queued} in the queue`} size={20} />
      {Array.from({ length: queued }, (_, i) => (
        <Envelope key={i} x={pitch * (i - (queued - 1) / 2)} y={20} size={0.85 * pitch} />
      ))}
    </At>
  );
}

function Picture(props: PictureProps<Store>) {
  const { facts, width, time, messages } = props;
  const { clients, config, isBusy } = facts;
  const { isForChild, isLab, nodeOf, dialFor, you, isPlanning, isChallenge } = useEnvironment();
  const box = width > 500 ? WIDE : NARROW;
  const hasDesk = props.height > 300;
  // Until a round starts, there's nothing to chart, so the plan takes the chart's place.
  const hasDemand = isPlanning ? !hasDesk : dialFor("set load") !== null;
  const height = props.height - (hasDesk ? box.desk + 8 : 0) - (hasDemand ? DEMAND : 0);
  const deskY = props.height - box.desk - 1;
  const pitch = height / clients.length;
  const wire = box.client + box.box;
  // A full-height picture leaves room for the mark on a paused or crashed server's corner.
  const inset = hasDesk ? (box === WIDE ? 6 : 3) : 0;
  // In the child's story, the chef's head sticks out above the kitchen.
  const headroom = isForChild ? 12 - inset : 0;
  const dock = width - box.server - 6 - inset;
  const tall = height - 14 - 2 * inset - headroom;
  const shoppers = Math.max(1, ...clients.map(({ waiting, endings }) => waiting + endings.length));
  const isCloseUp = clients.length === 1;
  const room = isCloseUp ? 1 : isBusy || box === NARROW ? 2 : 3;
  const person = Math.min(
    pitch - 10,
    120,
    (box.client - (box === WIDE ? 14 : 2)) / (0.74 * room) - 2,
  );
  // In the child's story, a client is a teacher who looks over a shorter card.
  const teacher = isForChild && pitch >= 66 ? Math.min(pitch - 46, 0.45 * box.box) : 0;
  const card = teacher > 0 ? Math.min(pitch - 24, 50) : Math.min(pitch - (hasDemand ? 3 : 8), 66);
  const shield = Math.min(0.45 * pitch, box === WIDE ? 80 : 32);
  const ground = height - pitch / 2 + 0.4 * person;
  // A paused server's attempts wait at the end of their link.
  const isPaused = nodeOf(config.server)?.status === "paused";
  const held = messages.filter(
    ({ to, fate, progress }) =>
      isPaused && to === config.server && fate === "flying" && progress > 0.9,
  );
  const wasted = facts.tries.filter(
    ({ sent, answered = sent }) => answered - sent >= config.timeout,
  ).length;
  const hasTrash = wasted > 0 && !isBusy && hasDesk && isCloseUp && shoppers === 1;
  const isScattered = new Set(facts.herd?.slots).size > 2;
  // The trash shows every late response, and one arrow for scattered retries would look like a herd.
  const moving = messages.filter(
    (one) => !held.includes(one) && !((hasTrash || isScattered) && one.fate === "arrived"),
  );
  // A learner who plays the breaker can't see the server until it closes again, or after a wrong choice.
  const isBreaker = you !== null && isCloseUp;
  const isServerShown =
    !isBreaker ||
    clients[0]!.breaker === null ||
    (facts.trip.failures > 0 && clients[0]!.breaker === "closed");
  const piled = {
    ...facts,
    queued: facts.queued + held.length,
    queue: [...facts.queue, ...held.map(({ value }) => value === "retry")],
  };
  const needsRest = isStruggling(
    piled.queued,
    config.workers,
    nodeOf(config.server)?.status === "up",
  );
  // The shopper's face must not tell a learner who plays the breaker how the hidden server is doing.
  const isSpared = needsRest || !isServerShown;
  return (
    <>
      <Scenery width={width} height={props.height} fill={SCENERY.sky} />
      <Scenery y={ground} width={width} height={props.height - ground} fill={SCENERY.sand} />
      {isCloseUp && hasDesk && box === WIDE && <Bunting width={dock + 4} />}
      {isForChild && isCloseUp && ((hasDesk && !isBusy) || facts.loss > 0) && (
        <Emblem
          name="deciduous-tree"
          x={hasDesk ? (wire + dock) / 2 : dock - 0.35 * person}
          y={height / 2}
          size={(hasDesk ? 1 : 0.7) * person}
        />
      )}
      <At x={dock + box.server / 2} y={(height + headroom) / 2}>
        {isServerShown ? (
          <Warehouse facts={piled} width={box.server} height={tall} />
        ) : (
          <>
            <Panel x={-box.server / 2} y={-tall / 2} width={box.server} height={tall} hue="gray" />
            <Text y={16 - tall / 2} text={config.server} />
            <Mark kind="unknown" y={-20} size={56} />
            <Text y={34} text="You can’t see inside" max={box.server - 20} />
          </>
        )}
      </At>
      {clients.map((client, i) => {
        const { id, budget, waiting, endings } = client;
        // A learner who never opens plays a run without a breaker.
        const breaker = client.breaker ?? (isBreaker ? "closed" : null);
        const last = endings.at(-1);
        const isRejecting =
          (breaker === "open" || (breaker === "halfOpen" && !isBusy)) &&
          last?.isRejected === true &&
          (isLab || time - last.at < REJECTION_SHOWN);
        const start = wire + (breaker ? box.lever + 20 : 2);
        const state = breaker ? STATES[breaker as keyof typeof STATES] : null;
        // An open breaker helps only if the server is behind. The role-play leaves that for the learner to work out.
        const isHelping = breaker === "open" && needsRest && !isBreaker;
        const isQuiet = !isBusy || breaker === "halfOpen";
        // In a sale, late responses would look like requests that slipped past an open breaker.
        const sent = isBusy && breaker === "open" ? moving.filter(({ to }) => to !== id) : moving;
        const visible = sent.map((one) =>
          breaker === "halfOpen" && one.from === id ? { ...one, label: "Trial" } : one,
        );
        return (
          <At key={id} y={pitch * (i + 0.5)}>
            <At x={box.client - (box === WIDE ? 8 : 3)}>
              <Shoppers client={client} room={room} size={person} time={time} isSpared={isSpared} />
            </At>
            {state && breaker !== "open" && (
              <path
                d={`M${start - 8} 0 H${dock - 4}`}
                strokeWidth={9}
                style={{ stroke: tint(state.hue, 0.45) }}
              />
            )}
            <Link
              a={id}
              b={config.server}
              from={[start, 0]}
              to={[dock, 0]}
              messages={
                isBusy || (breaker && !isChallenge)
                  ? visible.filter(
                      ({ fate }, n) =>
                        fate === "flying" || (fate === "lost" && n > visible.length - 6),
                    )
                  : isCloseUp
                    ? moving
                    : withCounts(moving)
              }
              hasLabel={isQuiet && !isForChild && box === WIDE}
            />
            {isHelping && (
              <Explained
                as="Shield: the open breaker gives Catalog a rest"
                forChild="Shield: Chef Sam gets a break"
              >
                <Emblem name="shield" x={dock - shield / 2} size={shield} />
              </Explained>
            )}
            {facts.herd &&
              !breaker &&
              !isLab &&
              !moving.some(({ from, to }) => from === id || to === id) && (
                <At x={start + 4}>
                  <Backoffs id={id} time={time} pitch={box === WIDE ? 36 : 28} />
                </At>
              )}
            {teacher > 0 && (
              <Head
                look={TEACHERS[i] ?? i}
                mood={nodeOf(id)?.status === "up" ? "neutral" : "asleep"}
                x={box.client + box.box / 2}
                y={-22}
                size={teacher}
              />
            )}
            <Machine
              id={id}
              x={box.client + box.box / 2}
              y={teacher > 0 ? (teacher + card) / 2 - 24 : 0}
              width={box.box}
              height={card}
              hue="green"
            >
              {isRejecting ? (
                <Text
                  text="Rejected!"
                  hue={isSpared ? "blue" : "bad"}
                  size={box === WIDE ? 17 : 13}
                />
              ) : (
                <Text text={`${waiting} waiting`} size={box === WIDE ? 15 : 13} />
              )}
            </Machine>
            {breaker && (
              <At x={wire + 10}>
                <Switch state={breaker} length={box.lever} />
              </At>
            )}
            {state && (hasDesk || isCloseUp) && (
              <Chip
                x={wire + 6}
                y={23}
                anchor="start"
                text={box === WIDE && !isForChild ? `${state.name}: ${state.effect}` : state.name}
                look={breaker === "closed" ? "soft" : "solid"}
                hue={state.hue}
                size={13}
              />
            )}
            {budget !== null && !breaker && facts.focus !== "budget" && (
              <At x={wire + 4 + box.coin / 2} y={-25}>
                {Array.from({ length: config.saved }, (_, n) => (
                  <At key={n} x={1.05 * box.coin * n}>
                    {n + 1 <= budget ? (
                      <Explained
                        as="Retry budget: each coin pays for one retry"
                        forChild="Sticker: pays for one extra note"
                      >
                        <Emblem name="coin" size={box.coin} />
                      </Explained>
                    ) : (
                      <Explained as="Empty slot: this coin was spent on a retry">
                        <circle
                          r={0.42 * box.coin}
                          strokeWidth={1.5}
                          strokeDasharray="2 3"
                          style={{ fill: "none", stroke: EDGE }}
                        />
                      </Explained>
                    )}
                  </At>
                ))}
                {budget < 1 && (
                  <Chip
                    x={-box.coin / 2}
                    y={44}
                    anchor="start"
                    text="can’t retry"
                    hue="warning"
                    size={13}
                  />
                )}
              </At>
            )}
          </At>
        );
      })}
      {isCloseUp && isForChild && (
        <Text x={box.client - 5 - 0.37 * person} y={(height - person) / 2 - 11} text="Mia" />
      )}
      {isCloseUp && !hasDesk && !isForChild && box === WIDE && (
        <Bubble
          x={box.client - 12}
          y={height / 2 - 55}
          side="right"
          text={remarkOn(facts, time, isSpared)}
          size={16}
        />
      )}
      {isCloseUp && hasDesk && !isForChild && (
        <Bubble
          x={0.6 * box.client}
          y={(height - person) / 2 - 8}
          shift={box === WIDE ? 44 : 62}
          text={remarkOn(facts, time, isSpared)}
          size={box === WIDE ? 17 : 13}
        />
      )}
      {isForChild && hasDesk && !isBusy && !isLab && messages.at(-1)?.label === "Reset" && (
        <Bubble
          x={dock - 2}
          y={pitch}
          side="left"
          text={"I lost your\norders!"}
          size={box === WIDE ? 17 : 13}
        />
      )}
      {hasTrash && (
        <At x={(box.client + dock) / 2} y={0.8 * height}>
          <Emblem name="wastebasket" x={-3.6 * box.coin} size={3 * box.coin} />
          {Array.from({ length: wasted }, (_, n) => (
            <At key={n} x={1.8 * box.coin * (n - 0.6)} y={-8} rotate={n % 2 ? 12 : -9}>
              <Emblem name={isForChild ? "pancakes" : "page-facing-up"} size={1.9 * box.coin} />
            </At>
          ))}
          <Chip
            x={box.coin * (box === WIDE ? 0.9 * Math.max(0, wasted - 2.2) : 1.6)}
            y={box.coin + 7}
            text={`${wasted} wasted`}
            hue="bad"
            look="solid"
          />
        </At>
      )}
      {facts.loss > 0 && box === WIDE && (
        <Chip
          x={dock - 8}
          y={isCloseUp ? height / 2 - 26 : pitch}
          anchor="end"
          text={`${isForChild ? "Some" : `${Math.round(100 * facts.loss)}%`} get lost`}
          hue="bad"
          size={13}
        />
      )}
      {hasDemand && !isPlanning && (
        <At y={height}>
          <Demand facts={facts} width={width} />
        </At>
      )}
      {hasDemand && !isPlanning && !isForChild && (
        <At x={(wire + dock) / 2} y={pitch}>
          <WorstLoad facts={facts} isWide={box === WIDE} />
        </At>
      )}
      {hasDesk && (
        <At y={deskY}>
          <Panel x={2} y={0} width={width - 4} height={box.desk - 1} />
          {!isPlanning && <Chart {...props} facts={piled} height={box.desk} />}
        </At>
      )}
      {isPlanning && (
        <At y={hasDemand ? height : deskY}>
          <Plan {...props} height={hasDemand ? DEMAND : box.desk} />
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
    [360, 170],
  ],
  describe: ({ facts: { queued, clients }, deciding, plan }) =>
    plan
      ? "Below the store, a row of envelopes sets the retries. In later rounds, buttons set the budget and the breaker."
      : `${deciding ? "" : `Attempts in the queue: ${queued}. `}Requests waiting at c1: ${clients[0]!.waiting}.`,
  Picture,
} satisfies Drawing<Store>;
