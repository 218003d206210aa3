/** An experiment on three brokers with one quorum queue, led by n1. Each publisher waits for its publisher confirm. */
import { setTimeout as sleep } from "node:timers/promises";
import { connect, type ConfirmChannel } from "amqplib";
import { SECOND, seconds, until } from "../clock.ts";
import { endOf, expected, overlap } from "../events.ts";
import type { Host } from "../host.ts";
import type { Lab } from "../lab.ts";
import type { Script } from "../script.ts";

const QUEUE = "jobs";
const DISTRIBUTION_PORT = 25672;

async function channelTo({ address }: Host): Promise<ConfirmChannel> {
  const connection = await until("RabbitMQ accepts connections", () =>
    connect(`amqp://${address}`),
  );
  return connection.createConfirmChannel();
}

function startBroker(lab: Lab, host: Host): void {
  const configuration = host.write("rabbitmq.conf", [
    "loopback_users = none",
    "log.console = true",
    "log.console.level = debug",
    "log.file = false",
    "cluster_formation.peer_discovery_backend = classic_config",
    ...lab.hosts.map(
      ({ name }, i) => `cluster_formation.classic_config.nodes.${i + 1} = rabbit@${name}`,
    ),
  ]);
  host.start(["/usr/lib/rabbitmq/bin/rabbitmq-server"], {
    env: {
      RABBITMQ_NODENAME: `rabbit@${host.name}`,
      RABBITMQ_CONFIG_FILE: configuration,
      RABBITMQ_MNESIA_BASE: `${host.folder}/data`,
      RABBITMQ_LOG_BASE: host.folder,
      RABBITMQ_ENABLED_PLUGINS_FILE: host.write("plugins", ["[]."]),
      // Turn off busy waiting in Erlang's schedulers, because all hosts share the same CPUs.
      RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS:
        "-setcookie recorder +sbwt none +sbwtdcpu none +sbwtdio none",
    },
    onLine(line) {
      const term = /queue 'jobs'.*: detected a new leader .* in term (\d+)/.exec(line)?.[1];
      if (term) lab.mode(host.name, { mode: "follower", term: Number(term) });
      const role = /queue 'jobs'.*: \w+ -> (\w+) in term: (\d+)/.exec(line);
      if (role) lab.mode(host.name, { mode: role[1]!.replace("_", " "), term: Number(role[2]) });
    },
  });
}

const publish = (channel: ConfirmChannel, value: number) =>
  new Promise<void>((resolve, reject) =>
    channel.sendToQueue(QUEUE, Buffer.from(String(value)), { persistent: true }, (error) =>
      error ? reject(error as Error) : resolve(),
    ),
  );

async function drain(channel: ConfirmChannel): Promise<number[]> {
  const values: number[] = [];
  for (let message; (message = await channel.get(QUEUE)); channel.ack(message))
    values.push(Number(message.content.toString()));
  return values;
}

export const rabbitmq: Script = {
  name: "rabbitmq-leader-cut",
  lesson: "message-queue",
  packages: ["rabbitmq-server"],
  header: {
    title: "A quorum queue’s leader is cut off",
    product: "RabbitMQ",
    settings: { "x-queue-type": "quorum", "publisher confirms": true, net_ticktime: "60s" },
    what: "The queue’s leader, n1, and its publisher, p1, are cut off for 30 s. A second publisher, p2, publishes to n2. At the end, a worker, w1, drains the queue.",
    guess:
      "p2 starts getting publisher confirms again after 5 to 10 s. p1’s message is confirmed a few seconds after the network heals.",
    nodes: ["n1", "n2", "n3"],
    clients: { p1: "n1", p2: "n2", w1: "n2" },
    roles: { "pre vote": "candidate" },
    model: "unordered-queue",
  },
  observed:
    "Roles come from the brokers’ logs. Each publisher waits for a confirm and then pauses for 1 s before it publishes again.",
  protocol: { ports: [DISTRIBUTION_PORT] },
  thinning: { types: /bytes$/, called: "the traffic between brokers", period: SECOND / 2 },
  async run(lab) {
    const channels: ConfirmChannel[] = [];
    // Start the brokers one at a time, so that each finds a cluster to join.
    for (const host of lab.hosts) {
      startBroker(lab, host);
      channels.push(await channelTo(host));
    }
    const worker = await channelTo(lab.host("n2"));
    await channels[0]!.assertQueue(QUEUE, { arguments: { "x-queue-type": "quorum" } });
    await until("n1 leads the queue", () =>
      lab.hosts.every(
        ({ name }) => lab.roleOf(name)?.mode === (name === "n1" ? "leader" : "follower"),
      ),
    );
    // The failure detector relies on its history of heartbeats, so give the new cluster time to build one up.
    await sleep(15_000);
    lab.begin();
    let publishing = true;
    for (const [i, name] of ["p1", "p2"].entries()) {
      await lab.at(0.2 + i / 2);
      lab.every(SECOND, (count) => {
        const value = 1000 * (i + 1) + count;
        return (
          publishing &&
          lab.perform(name, { f: "enqueue", value }, () => publish(channels[i]!, value))
        );
      });
    }
    await lab.at(3, "partition n1 p1 | n2 n3 p2 w1");
    await lab.at(33, "heal");
    await lab.at(88);
    publishing = false;
    await lab.at(89);
    await lab.perform("w1", { f: "drain" }, () => drain(worker));
    await lab.at(90);
  },
  summarize(run) {
    const [cut, heal] = [run.when("partition"), run.when("heal")];
    const next = expected(
      "a new leader",
      run.modes("n2", "n3").find(({ mode }) => mode === "leader"),
    );
    const old = run.spans("n1", "leader").slice(0, 1);
    const both = seconds(overlap(old, run.spans(next.node, "leader")));
    const stuck = expected(
      "a confirm for p1 after the heal",
      run.succeeded("p1").find((operation) => endOf(operation) > heal),
    );
    const drained = expected("an emptied queue", run.succeeded("w1")[0]).value as unknown[];
    const confirmed = [...run.succeeded("p1"), ...run.succeeded("p2")];
    const lost = confirmed.filter(({ value }) => !drained.includes(value)).length;
    const twice = drained.length - new Set(drained).size;
    const heard = run.messages.find(
      (m) => m.from === "n1" && m.to === next.node && m.took !== null && endOf(m) > heal,
    );
    const resent = seconds(endOf(expected("a message from n1 after the heal", heard)) - heal);
    const [elected, late] = [seconds(next.time - cut), seconds(endOf(stuck) - heal)];
    return {
      seen:
        `${next.node} was elected ${elected} after the cut. For another ${both}, n1 still believed that it was the leader. ` +
        `p1 waited ${seconds(stuck.took!)} for one confirm, which came ${late} after the network healed. ` +
        `TCP didn’t deliver n1’s buffered messages to ${next.node} until the network had been back for ${resent}. ` +
        (lost + twice === 0
          ? `None of the ${confirmed.length} confirmed messages were lost or duplicated.`
          : `Of the ${confirmed.length} confirmed messages, the queue lost ${lost} and duplicated ${twice}.`),
      figures: {
        "new leader after": elected,
        "two leaders for": both,
        "p1's confirm after the heal": late,
        "TCP delivers after the heal": resent,
        "confirmed and lost": lost,
        "delivered twice": twice,
      },
    };
  },
};
