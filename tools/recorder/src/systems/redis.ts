/** An experiment on a master and two replicas, each with a Sentinel on its host. Two clients add numbers to one set. */
import { Redis } from "ioredis";
import { SECOND, seconds, until } from "../clock.ts";
import { endOf, expected, overlap } from "../events.ts";
import type { Host } from "../host.ts";
import type { Lab } from "../lab.ts";
import { REDIS_PORT, resp, SENTINEL_PORT } from "../protocols/redis.ts";
import type { Script } from "../script.ts";

const CLIENTS = { c1: "n1", c2: "n2" };
const DOWN_AFTER_MS = 5000;

/**
 * Opens a client that reconnects automatically. Sentinel disconnects a server's clients whenever it promotes or demotes
 * that server.
 */
const connect = ({ address }: Host, port = REDIS_PORT, repeats = false) =>
  new Redis(port, address, { autoResendUnfulfilledCommands: repeats, retryStrategy: () => 50 }).on(
    "error",
    () => {},
  );

async function start(lab: Lab): Promise<void> {
  const master = `${lab.host("n1").address} ${REDIS_PORT}`;
  for (const host of lab.hosts) {
    const common = [`bind ${host.address}`, "protected-mode no"];
    const replica = [`replicaof ${master}`, `replica-priority ${host.name === "n2" ? 1 : 100}`];
    host.start([
      "redis-server",
      host.write("redis.conf", [...common, ...(host.name === "n1" ? [] : replica)]),
    ]);
    const observer = connect(host, REDIS_PORT, true);
    lab.poll(host.name, async () => {
      const [role, address, , state] = (await observer.role()) as string[];
      if (role === "master") return { mode: "master" };
      const link = state === "connected" ? "following" : "waiting for";
      return { mode: "replica", detail: `${link} ${lab.named(address!)}` };
    });
  }
  await until("both replicas follow", () =>
    ["n2", "n3"].every((name) => lab.roleOf(name)?.detail === "following n1"),
  );
  for (const host of lab.hosts) {
    const configuration = host.write("sentinel.conf", [
      `bind ${host.address}`,
      `sentinel monitor main ${master} 2`,
      `sentinel down-after-milliseconds main ${DOWN_AFTER_MS}`,
    ]);
    host.start(["redis-sentinel", configuration], {
      onLine(line) {
        const match =
          /\+(sdown master|odown|elected-leader|switch-master|convert-to-slave) .*/.exec(line);
        if (match) lab.note(host.name, `Sentinel: ${lab.named(match[0])}`);
      },
    });
  }
  for (const host of lab.hosts) {
    const sentinel = connect(host, SENTINEL_PORT);
    await until("the Sentinels know each other", async () =>
      (await sentinel.info("sentinel")).includes("slaves=2,sentinels=3"),
    );
  }
}

export const redis: Script = {
  name: "redis-master-cut",
  lesson: "split-brain",
  packages: ["redis-server", "redis-sentinel"],
  header: {
    title: "The master is cut off",
    product: "Redis with Sentinel",
    settings: {
      "down-after-milliseconds": DOWN_AFTER_MS,
      quorum: 2,
      "min-replicas-to-write": 0,
      "replica-priority of n2": 1,
    },
    what: "The master, n1, is cut off for 15 s, along with its Sentinel and its client, c1. That client keeps adding numbers to a set on n1, while c2 tries to do the same on n2. At the end, both clients read the whole set.",
    guess:
      "All writes that n1 acknowledges during the cut are lost, and n1 remains a master for about 10 s after the network heals.",
    nodes: ["n1", "n2", "n3"],
    clients: CLIENTS,
    model: "set",
  },
  observed:
    "Each node is a Redis server and its Sentinel. The recorder polls each server’s role every 50 ms. Clients wait 0.5 s between requests.",
  protocol: resp,
  thinning: {
    types: /^(PING|PONG|INFO|hello|REPLCONF ACK)|bytes$/,
    called:
      "the routine traffic: pings, hellos, INFO commands, their replies, acknowledgments from replicas, and bytes that never left the sender’s queue",
    period: 8 * SECOND,
  },
  async run(lab) {
    await start(lab);
    const clients = Object.entries(CLIENTS).map(([name, node]) => ({
      name,
      redis: connect(lab.host(node)),
    }));
    lab.begin();
    let adding = true;
    for (const [i, { name, redis }] of clients.entries()) {
      await lab.at(0.1 + i / 4);
      lab.every(SECOND / 2, (count) => {
        const value = 100 * (i + 1) + count;
        const options = { timeout: 2 * SECOND, rejection: /^READONLY/ };
        return (
          adding && lab.perform(name, { f: "add", value }, () => redis.sadd("set", value), options)
        );
      });
    }
    await lab.at(3, "partition n1 c1 | n2 n3 c2");
    await lab.at(18, "heal");
    await lab.at(42);
    adding = false;
    await lab.at(43);
    for (const { name, redis } of clients)
      await lab.perform(name, { f: "read" }, async () => (await redis.smembers("set")).map(Number));
    await lab.at(44);
  },
  summarize(run) {
    const [cut, heal] = [run.when("partition"), run.when("heal")];
    const [old, next] = [run.spans("n1", "master"), run.spans("n2", "master")];
    const promoted = seconds(expected("a failover", next[0]).from - cut);
    const deposed = seconds(expected("n1's demotion", run.spans("n1", "replica")[0]).from - heal);
    const read = expected(
      "a last read",
      run.succeeded("c2").find(({ f }) => f === "read"),
    );
    const acknowledged = run.succeeded("c1").filter(({ f }) => f === "add");
    const lost = acknowledged.filter(({ value }) => !(read.value as unknown[]).includes(value));
    const after = lost.filter((add) => endOf(add) > heal).length;
    const both = seconds(overlap(old, next));
    return {
      seen:
        `n2 was promoted ${promoted} after the cut. n1 didn’t step down until ${deposed} after the network healed, so there were two masters for ${both}. ` +
        `Of the writes that n1 acknowledged to c1, ${lost.length} were lost, including ${after} that it acknowledged after the network healed.`,
      figures: {
        "new master after": promoted,
        "n1 is master after the heal for": deposed,
        "two masters for": both,
        "acknowledged writes lost": lost.length,
        "of them after the heal": after,
      },
    };
  },
};
