/**
 * An experiment on two NATS servers joined by a route, without JetStream. `shop` publishes at n1, and `screen`
 * subscribes at n2.
 */
import { connect } from "nats";
import { SECOND, seconds, until } from "../clock.ts";
import { endOf } from "../events.ts";
import { ROUTE_PORT, routes } from "../protocols/nats.ts";
import type { Script } from "../script.ts";

const MONITOR_PORT = 8222;
const SUBJECT = "orders";

export const nats: Script = {
  name: "nats-route-cut",
  lesson: "publish-subscribe",
  packages: ["nats-server"],
  header: {
    title: "The route between two servers is cut",
    product: "NATS",
    settings: { jetstream: false, ping_interval: "2m" },
    what: "The shop publishes four messages per second to n1, and the screen subscribes through n2. The link between the two servers is cut for 10 s.",
    guess:
      "Core NATS guarantees only at-most-once delivery, but a cut this short delays messages instead of losing them.",
    nodes: ["n1", "n2"],
    clients: { shop: "n1", screen: "n2" },
    model: "queue",
  },
  observed:
    "The recorder polls each server’s routes every 50 ms. An “enqueue” publishes a message and flushes it to the shop’s server, and a “dequeue” waits for the next message.",
  protocol: routes,
  async run(lab) {
    for (const host of lab.hosts) {
      const route = ({ address } = host) => `nats://${address}:${ROUTE_PORT}`;
      const peers = host.name === "n1" ? [] : ["--routes", route(lab.host("n1"))];
      host.start([
        "nats-server",
        "-m",
        String(MONITOR_PORT),
        "--cluster_name",
        "lab",
        "--cluster",
        route(),
        ...peers,
      ]);
      lab.poll(host.name, async () => {
        const response = await fetch(`http://${host.address}:${MONITOR_PORT}/routez`);
        const { num_routes } = (await response.json()) as { num_routes: number };
        return { mode: num_routes > 0 ? "route up" : "no route" };
      });
    }
    await until("the route is up", () =>
      lab.hosts.every(({ name }) => lab.roleOf(name)?.mode === "route up"),
    );
    const [shop, screen] = [await connect({ servers: "n1" }), await connect({ servers: "n2" })];
    const messages = screen.subscribe(SUBJECT)[Symbol.asyncIterator]();
    await screen.flush();
    lab.begin();
    lab.every(0, () =>
      lab.perform("screen", { f: "dequeue" }, async () =>
        Number((await messages.next()).value.string()),
      ),
    );
    await lab.at(0.2);
    let publishing = true;
    lab.every(
      SECOND / 4,
      (value) =>
        publishing &&
        lab.perform("shop", { f: "enqueue", value }, () => {
          shop.publish(SUBJECT, String(value));
          return shop.flush();
        }),
    );
    await lab.at(2, "partition n1 shop | n2 screen");
    await lab.at(12, "heal");
    await lab.at(21);
    publishing = false;
    await lab.at(22);
  },
  summarize(run) {
    const [cut, heal] = [run.when("partition"), run.when("heal")];
    const received = run.succeeded("screen");
    const during = run.succeeded("shop").filter(({ time }) => time > cut && time < heal);
    const late = during.flatMap(({ time, value }) =>
      received
        .filter((operation) => operation.value === value)
        .map((operation) => ({ time, arrived: endOf(operation) })),
    );
    const inOrder = received.every(
      ({ value }, i) => i === 0 || Number(value) > Number(received[i - 1]!.value),
    );
    const first = seconds(Math.min(...late.map(({ arrived }) => arrived)) - heal);
    const oldest = seconds(Math.max(...late.map(({ time, arrived }) => arrived - time)));
    const noticed = run.modes("n1", "n2").some(({ mode }) => mode === "no route");
    return {
      seen:
        `${late.length === during.length ? "All" : `${late.length} of the`} ${during.length} messages published during the cut arrived, ${inOrder ? "in" : "out of"} order. ` +
        (late.length > 0
          ? `The first one came ${first} after the network healed, when it was ${oldest} old. `
          : "") +
        (noticed
          ? "At least one server reported the route as down."
          : "Both servers reported the route as up the whole time."),
      figures: {
        "arrived late": `${late.length} of ${during.length}`,
        "first after the heal": first,
        oldest,
      },
    };
  },
};
