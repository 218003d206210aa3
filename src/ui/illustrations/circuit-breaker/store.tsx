/** The store: shoppers wait at each client, whose wire runs through its breaker to the server's warehouse. */
import type { Store } from "../../../protocols/circuit-breaker/store.ts";
import { At, Chip, Emblem, Link, Machine, Mark, Panel, SCENERY, Text } from "../kit/index.ts";
import { useEnvironment, type Drawing, type PictureProps } from "../kit/index.ts";
import { Attempts, Herd, Load } from "./parts/Charts.tsx";
import { Demand, DEMAND } from "./parts/Demand.tsx";
import { Shoppers, SWAMPED, Switch, Warehouse } from "./parts/Floor.tsx";
import { STATES, States, Tally } from "./parts/States.tsx";

const WIDE = { shoppers: 3, client: 132, box: 92, lever: 52, server: 256, desk: 142, coin: 20 };
const NARROW = { shoppers: 2, client: 56, box: 72, lever: 28, server: 128, desk: 116, coin: 12 };

/** Draws the chart that explains this run. */
function Chart(props: PictureProps<Store>) {
  const { clients, herd, isBusy, queued, trip } = props.facts;
  const { breaker, endings, waiting } = clients[0]!;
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
  return (
    <Text x={props.width / 2} y={props.height / 2} text={`${queued} in the queue`} size={26} />
  );
}

function Picture(props: PictureProps<Store>) {
  const { facts, width, time, messages, deciding } = props;
  const { clients, config, isBusy } = facts;
  const { isForChild, nodeOf, dialFor } = useEnvironment();
  const box = width > 500 ? WIDE : NARROW;
  const hasDesk = props.height > 300;
  const hasDemand = dialFor("set load") !== null;
  const height = props.height - (hasDesk ? box.desk + 8 : 0) - (hasDemand ? DEMAND : 0);
  const pitch = height / clients.length;
  const wire = box.client + box.box;
  // The largest picture leaves room for the mark on a paused or crashed server's corner.
  const inset = box === WIDE && hasDesk ? 6 : 0;
  const dock = width - box.server - 6 - inset;
  const tall = height - 14 - 2 * inset;
  const shoppers = Math.max(1, ...clients.map(({ waiting, endings }) => waiting + endings.length));
  const room = isBusy || shoppers > 1 || clients.length > 1 ? box.shoppers : 1;
  const person = Math.min(pitch - 10, 120, box.client / (0.74 * room) - 2);
  // A paused server's attempts wait at the end of their link.
  const isPaused = nodeOf(config.server)?.status === "paused";
  const held = messages.filter(
    ({ to, fate, progress }) =>
      isPaused && to === config.server && fate === "flying" && progress > 0.9,
  );
  const moving = messages.filter((one) => !held.includes(one));
  const piled = {
    ...facts,
    queued: facts.queued + held.length,
    queue: [...facts.queue, ...held.map(({ value }) => value === "retry")],
  };
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sky }} />
      {clients.map(({ id }, i) => (
        <rect
          key={id}
          x={4}
          y={pitch * (i + 0.5) + 0.4 * person}
          width={dock}
          height={pitch / 2 - 0.4 * person}
          rx={5}
          style={{ fill: SCENERY.sand }}
        />
      ))}
      <At x={dock + box.server / 2} y={height / 2}>
        {deciding === null ? (
          <Warehouse facts={piled} width={box.server} height={tall} />
        ) : (
          <Machine id={config.server} width={box.server} height={tall} hue="gray">
            <Mark kind="unknown" y={-20} size={56} />
            <Text y={34} text="You can’t see inside" max={box.server - 20} />
          </Machine>
        )}
      </At>
      {clients.map((client, i) => {
        const { id, breaker, budget, waiting, endings } = client;
        const isRejecting = breaker !== "closed" && endings.at(-1)?.isRejected === true;
        const start = wire + (breaker ? box.lever + 20 : 2);
        const state = breaker ? STATES[breaker as keyof typeof STATES] : null;
        const isQuiet = !isBusy || breaker === "halfOpen";
        // In a sale, late responses would look like requests that slipped past an open breaker.
        const visible =
          isBusy && breaker === "open" ? moving.filter(({ to }) => to !== id) : moving;
        return (
          <At key={id} y={pitch * (i + 0.5)}>
            <At x={box.client - 2}>
              <Shoppers client={client} room={room} size={person} time={time} />
            </At>
            <Link
              a={id}
              b={config.server}
              from={[start, 0]}
              to={[dock, 0]}
              messages={
                isBusy || breaker
                  ? visible.filter(
                      ({ fate }, n) =>
                        fate === "flying" || (fate === "lost" && n > visible.length - 6),
                    )
                  : moving
              }
              hasLabel={isQuiet && !isForChild && box === WIDE}
            />
            <Machine
              id={id}
              x={box.client + box.box / 2}
              width={box.box}
              height={Math.min(pitch - (hasDemand ? 3 : 8), 66)}
              hue={waiting > SWAMPED ? "bad" : "green"}
            >
              {isRejecting ? (
                <Text text="Rejected!" hue="bad" size={box === WIDE ? 17 : 13} />
              ) : (
                <Text text={`${waiting} waiting`} size={box === WIDE ? 15 : 13} />
              )}
            </Machine>
            {breaker && (
              <At x={wire + 10}>
                <Switch state={breaker} length={box.lever} />
              </At>
            )}
            {state && hasDesk && (
              <Chip
                x={wire + 4}
                y={20}
                anchor="start"
                text={state.name}
                hue={state.hue}
                size={13}
              />
            )}
            {budget !== null && !breaker && (
              <At x={wire + 4 + box.coin / 2} y={-24}>
                {Array.from({ length: config.saved }, (_, n) => (
                  <At key={n} x={1.05 * box.coin * n} opacity={n + 1 <= budget ? 1 : 0.2}>
                    <Emblem name="coin" size={box.coin} />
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
      {facts.loss > 0 && box === WIDE && (
        <Chip
          x={dock - 8}
          y={pitch}
          anchor="end"
          text={`${Math.round(100 * facts.loss)}% get lost`}
          hue="bad"
          size={13}
        />
      )}
      {hasDemand && (
        <At y={height}>
          <Demand facts={facts} width={width} />
        </At>
      )}
      {hasDesk && (
        <At y={props.height - box.desk - 1}>
          <Panel x={1} y={0} width={width - 2} height={box.desk} />
          <Chart {...props} facts={piled} height={box.desk} />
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
  describe: ({ facts: { queued, clients }, deciding }) =>
    `${deciding ? "" : `Attempts in the queue: ${queued}. `}Requests waiting at c1: ${clients[0]!.waiting}.`,
  Picture,
} satisfies Drawing<Store>;
