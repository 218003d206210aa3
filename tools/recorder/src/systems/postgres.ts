/**
 * Experiments on a primary and a synchronous standby. c1 writes one value, c2 reads it from the primary, and c3 from
 * the standby.
 */
import pg from "pg";
import { SECOND, seconds, until } from "../clock.ts";
import { endOf, expected, type Timeline } from "../events.ts";
import { releaseOf, run, type Host } from "../host.ts";
import type { Lab } from "../lab.ts";
import { PORT, replication } from "../protocols/postgres.ts";
import type { Script } from "../script.ts";

const PACKAGE = "postgresql-15";
const AS_POSTGRES = ["--reuid=postgres", "--regid=postgres", "--init-groups"];
const program = (name: string) => `/usr/lib/postgresql/${parseInt(releaseOf(PACKAGE))}/bin/${name}`;

function connect({ address }: Host, options: pg.ClientConfig = {}): Promise<pg.Client> {
  return until("PostgreSQL accepts connections", async () => {
    const client = new pg.Client({ host: address, port: PORT, user: "postgres", ...options });
    // Ignore connection errors here. A broken connection fails its queries, and those failures are recorded.
    await client.on("error", () => {}).connect();
    return client;
  });
}

async function queryValue<T>(client: pg.Client, query: string): Promise<T> {
  return (await client.query<[T]>({ text: query, rowMode: "array" })).rows[0]![0];
}

/** Starts the servers and clients, begins the recording, and has c1 write 1. */
async function start(lab: Lab) {
  const [n1, n2] = [lab.host("n1"), lab.host("n2")];
  const data = ({ folder }: Host) => `${folder}/data`;
  run("setpriv", ...AS_POSTGRES, program("initdb"), "--auth=trust", "--no-sync", data(n1));
  n1.write("data/pg_hba.conf", [
    "host all all samenet trust",
    "host replication all samenet trust",
  ]);
  run("cp", "-a", data(n1), data(n2));
  n2.write("data/standby.signal", []);
  const serve = (host: Host, setting: string) =>
    host.start([
      "setpriv",
      ...AS_POSTGRES,
      program("postgres"),
      "-D",
      data(host),
      "-h",
      host.address,
      "-k",
      "",
      "-c",
      "dynamic_shared_memory_type=mmap",
      "-c",
      setting,
    ]);
  serve(n1, "synchronous_standby_names=n2");
  const [primary, writer] = [await connect(n1), await connect(n1, { statement_timeout: 2000 })];
  serve(
    n2,
    "primary_conninfo=host=n1 user=postgres application_name=n2 sslmode=disable gssencmode=disable",
  );
  const standby = await connect(n2);
  await primary.query("CREATE TABLE register AS SELECT 0 AS x");
  await until("n2 has the table", () => standby.query("SELECT x FROM register"));
  const observers = [await connect(n1), await connect(n2)] as const;
  lab.poll("n1", async () => {
    const waits = await queryValue<boolean>(
      observers[0],
      "SELECT count(*) > 0 FROM pg_stat_activity WHERE wait_event = 'SyncRep'",
    );
    return { mode: "primary", ...(waits && { detail: "waiting for n2" }) };
  });
  lab.poll("n2", async () => ({
    mode: (await queryValue<boolean>(observers[1], "SELECT pg_is_in_recovery()"))
      ? "standby"
      : "primary",
  }));
  writer.on("notice", ({ message, detail }) => lab.note("c1", `WARNING: ${message}. ${detail}`));
  const pid = await queryValue<number>(writer, "SELECT pg_backend_pid()");
  const readers = { c2: await connect(n1), c3: await connect(n2) };
  const write = (value: number) =>
    lab.perform("c1", { f: "write", key: "x", value }, () =>
      writer.query(`UPDATE register SET x = ${value}`),
    );

  await until("both roles are known", () => lab.roleOf("n1") && lab.roleOf("n2"));
  lab.begin();
  await lab.at(0.5);
  await write(1);
  await lab.at(0.8);
  const read = (name: keyof typeof readers) =>
    lab.perform(
      name,
      { f: "read", key: "x" },
      () => queryValue(readers[name], "SELECT x FROM register"),
      {
        timeout: 2 * SECOND,
      },
    );
  return {
    write,
    read,
    cancel: () => primary.query(`SELECT pg_cancel_backend(${pid})`),
    promote: () => standby.query("SELECT pg_promote()"),
  };
}

const common = {
  lesson: "primary-backup",
  packages: [PACKAGE],
  protocol: replication,
  observed:
    "The recorder polls each server’s role every 50 ms. Each write is a single UPDATE and its COMMIT.",
} as const;

const header = {
  product: "PostgreSQL",
  settings: { synchronous_standby_names: "n2", synchronous_commit: "on", statement_timeout: "2s" },
  nodes: ["n1", "n2"],
  model: "register",
  initial: 0,
};

const secondWrite = (timeline: Timeline) =>
  expected("a second write that succeeds", timeline.succeeded("c1")[1]);

const commitWaits: Script = {
  ...common,
  name: "postgres-commit-waits",
  header: {
    ...header,
    clients: { c1: "n1", c2: "n1" },
    title: "A COMMIT waits for an unreachable standby",
    what: "The synchronous standby, n2, is cut off for 10 s. Meanwhile, c1 writes the value 2, and c2 reads from the primary once per second.",
    guess:
      "The COMMIT waits, regardless of statement_timeout, and readers see the old value. It returns when the network heals.",
  },
  async run(lab) {
    const { write, read } = await start(lab);
    lab.every(SECOND, () => read("c2"));
    await lab.at(2, "partition n1 c1 c2 | n2");
    await lab.at(3);
    void write(2);
    await lab.at(12, "heal");
    await lab.at(22);
  },
  summarize(timeline) {
    const write = secondWrite(timeline);
    const [waited, late] = [seconds(write.took!), seconds(endOf(write) - timeline.when("heal"))];
    const old = timeline
      .succeeded("c2")
      .filter(({ time, value }) => time > write.time && value === 1);
    return {
      seen:
        `The COMMIT waited ${waited}, even though statement_timeout was 2 s. Meanwhile, c2 read the old value ${old.length} times. ` +
        `The COMMIT didn’t return until ${late} after the network healed, when TCP retransmitted the write-ahead log (WAL) data.`,
      figures: { "COMMIT waits for": waited, "returns after the heal": late },
    };
  },
};

const commitCanceled: Script = {
  ...common,
  name: "postgres-commit-cancelled",
  header: {
    ...header,
    clients: { c1: "n1", c2: "n1", c3: "n2" },
    title: "A waiting COMMIT is canceled",
    what: "The synchronous standby, n2, is cut off. c1 writes the value 2 and cancels its COMMIT after waiting for 5 s. Then n1 crashes, and n2 is promoted.",
    guess: "The canceled COMMIT is reported as a success, with a warning.",
  },
  async run(lab) {
    const { write, read, cancel, promote } = await start(lab);
    await read("c2");
    await lab.at(2, "partition n1 c1 c2 | n2 c3");
    await lab.at(3);
    void write(2);
    await lab.at(6);
    await read("c2");
    await lab.at(8);
    lab.note("c1", "Cancels the waiting COMMIT.");
    await cancel();
    await lab.at(9);
    await read("c2");
    await lab.at(11, "crash n1");
    await lab.at(12);
    lab.note("n2", "Promoted to primary with pg_promote().");
    await promote();
    await lab.at(14, "heal");
    await lab.at(15);
    lab.every(2 * SECOND, () => read("c3"));
    await lab.at(20);
  },
  summarize(timeline) {
    const waited = seconds(secondWrite(timeline).took!);
    const [before, after] = ["c2", "c3"].map((name) =>
      Number(expected("a read", timeline.succeeded(name).at(-1)).value),
    );
    return {
      seen:
        `The canceled COMMIT was reported as a success after ${waited}, and c2 then read ${before}. ` +
        `After the failover, c3 read ${after}${after === 2 ? "" : ", so the acknowledged write was lost"}.`,
      figures: { "read after the cancel": before!, "read after the failover": after! },
    };
  },
};

export const postgres: readonly Script[] = [commitWaits, commitCanceled];
