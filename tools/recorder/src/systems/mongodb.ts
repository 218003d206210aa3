/** An experiment on a sharded MongoDB cluster with two routers, in which nothing fails and all hosts share one clock. */
import { MongoClient, type MongoClientOptions } from "mongodb";
import { until } from "../clock.ts";
import type { Lab } from "../lab.ts";
import { commands, PORT } from "../protocols/mongodb.ts";
import type { Script } from "../script.ts";

const ROUTERS = ["r1", "r2"];
const WRITES = 3;
/** The time between writes, in seconds. */
const ROUND = 3;
/** The options of every server. The parser needs uncompressed messages, and diagnostics would fill the data folder. */
const COMMON = [
  "--port",
  String(PORT),
  "--bind_ip_all",
  "--networkMessageCompressors",
  "disabled",
].concat("--setParameter", "diagnosticDataCollectionEnabled=false");

export const mongodb: Script = {
  name: "mongodb-snapshot-misses-write",
  lesson: "commit-wait",
  packages: [],
  conda: { packages: ["mongodb"], version: ["mongod", "--version"] },
  header: {
    title: "A snapshot misses an acknowledged write",
    product: "MongoDB",
    settings: { writeConcern: "majority", readConcern: "snapshot", shards: 1, routers: 2 },
    what: "c1 writes x through router r1 and gets an acknowledgment. Half a second later, c2 reads x through router r2 in a snapshot transaction, and it reads x again a second after that. The clients do this three times. Nothing fails, and all hosts share one clock.",
    guess:
      "r2 doesn’t know about the write, so it picks an earlier timestamp, and the first read returns the old value. The second read returns the new one.",
    nodes: [...ROUTERS, "shard", "config"],
    machines: ROUTERS,
    clients: { c1: "r1", c2: "r2" },
    roles: { router: "plain" },
    model: "register",
    initial: 0,
  },
  observed:
    "The shard and the config server are replica sets with one member each. The clients don’t communicate, so they never pass timestamps to each other.",
  protocol: commands,
  async run(lab) {
    await startReplicaSet(lab, "config", "--configsvr");
    await startReplicaSet(lab, "shard", "--shardsvr");
    for (const name of ROUTERS) {
      lab.host(name).start(["mongos", ...COMMON, "--configdb", `config/config:${PORT}`]);
      lab.mode(name, { mode: "router" });
    }
    const [writer, reader] = [await connect("r1"), await connect("r2")];
    await writer.db("admin").command({ addShard: `shard/shard:${PORT}` });
    const write = (value: number) =>
      registersOf(writer).updateOne(
        { _id: "x" },
        { $set: { value } },
        { upsert: true, writeConcern: { w: "majority" } },
      );
    const read = () =>
      reader.withSession((session) =>
        session.withTransaction(
          async () => (await registersOf(reader).findOne({ _id: "x" }, { session }))?.value,
          { readConcern: { level: "snapshot" } },
        ),
      );
    await write(0);
    await until("r2 reads the initial value", async () => (await read()) === 0);
    lab.begin();
    for (let value = 1; value <= WRITES; value++) {
      const start = ROUND * (value - 1);
      await lab.at(start + 1);
      await lab.perform("c1", { f: "write", key: "x", value }, () => write(value));
      for (const delay of [1.5, 2.5]) {
        await lab.at(start + delay);
        await lab.perform("c2", { f: "read", key: "x" }, read);
      }
    }
    await lab.at(ROUND * WRITES + 0.5);
  },
  summarize(run) {
    const writes = run.succeeded("c1");
    const isStale = run.succeeded("c2").map(({ time, value }) => {
      const latest = writes.findLast((write) => write.time + write.took! < time);
      return value !== (latest?.value ?? 0);
    });
    const [first, second] = [0, 1].map(
      (turn) => isStale.filter((stale, i) => stale && i % 2 === turn).length,
    );
    return {
      seen: `In ${first === writes.length ? "all" : `${first} of`} ${writes.length} rounds, the first read returned the old value, even though the write had already been acknowledged. The second read was ${second === 0 ? "never stale" : `stale in ${second} of them`}.`,
      figures: { "stale first reads": first!, "stale second reads": second! },
    };
  },
};

const registersOf = (client: MongoClient) =>
  client.db("lab").collection<{ _id: string; value: number }>("registers");

function connect(host: string, options: MongoClientOptions = {}): Promise<MongoClient> {
  return until(`${host} accepts connections`, () =>
    MongoClient.connect(`mongodb://${host}:${PORT}`, {
      serverSelectionTimeoutMS: 5_000,
      ...options,
    }),
  );
}

/** Starts a replica set whose only member is the host with the same name, and waits until that member is primary. */
async function startReplicaSet(lab: Lab, name: string, role: string): Promise<void> {
  const host = lab.host(name);
  const storage = ["--dbpath", host.folder, "--wiredTigerCacheSizeGB", "0.25", "--oplogSize", "50"];
  host.start(["mongod", ...COMMON, ...storage, role, "--replSet", name]);
  const client = await connect(name, { directConnection: true });
  const admin = client.db("admin");
  await admin.command({
    replSetInitiate: { _id: name, members: [{ _id: 0, host: `${name}:${PORT}` }] },
  });
  await until(
    `${name} is primary`,
    async () => (await admin.command({ hello: 1 }))["isWritablePrimary"] === true,
  );
  await client.close();
  lab.mode(name, { mode: "primary" });
}
