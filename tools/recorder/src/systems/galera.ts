/** An experiment on three MariaDB servers in a Galera cluster, all of which accept writes. */
import { createConnection, type Connection, type RowDataPacket } from "mysql2/promise";
import { SECOND, seconds, until } from "../clock.ts";
import { endOf, expected } from "../events.ts";
import { run, type Host } from "../host.ts";
import type { Lab } from "../lab.ts";
import { writeAndRead, type Register } from "../register.ts";
import type { Script } from "../script.ts";

const GROUP_PORT = 4567;

const connect = ({ address }: Host) =>
  until("MariaDB accepts connections", async () =>
    // Ignore connection errors here. A broken connection fails its queries, and those failures are recorded.
    (await createConnection({ host: address, user: "root" })).on("error", () => {}),
  );

const rows = async (connection: Connection, query: string) =>
  (await connection.query<RowDataPacket[]>(query))[0];

async function startServer(lab: Lab, host: Host): Promise<void> {
  const configuration = host.write("my.cnf", [
    "[mysqld]",
    "user=mysql",
    `datadir=${host.folder}/data`,
    `socket=${host.folder}/socket`,
    `tmpdir=${host.folder}`,
    "skip-name-resolve",
    "binlog_format=ROW",
    "innodb_log_file_size=8M",
    "innodb_use_native_aio=OFF",
    "wsrep_on=ON",
    "wsrep_provider=/usr/lib/galera/libgalera_smm.so",
    "wsrep_provider_options=gcache.size=16M",
    `wsrep_cluster_address=gcomm://${lab.hosts.map(({ address }) => address).join()}`,
    `wsrep_node_address=${host.address}`,
    `wsrep_node_name=${host.name}`,
  ]);
  const defaults = `--defaults-file=${configuration}`;
  const first = host.name === "n1";
  // Only the first server needs a new database. The others copy its data when they join.
  if (first) run("mariadb-install-db", defaults, "--wsrep-on=OFF");
  else run("install", "--directory", "--owner=mysql", `${host.folder}/data`);
  const setUp = host.write("set-up.sql", [
    "CREATE USER root@'%';",
    "GRANT ALL ON *.* TO root@'%';",
  ]);
  host.start([
    "mariadbd",
    defaults,
    ...(first ? ["--wsrep-new-cluster", `--init-file=${setUp}`] : []),
  ]);
  const observer = await connect(host);
  lab.poll(host.name, async () => {
    const found = await rows(observer, "SHOW STATUS LIKE 'wsrep_%'");
    const status = (name: string) =>
      String(found.find((row) => row["Variable_name"] === `wsrep_${name}`)?.["Value"]);
    if (status("cluster_status") !== "Primary") return { mode: "non-primary" };
    return {
      mode: status("local_state_comment").split(/\W/)[0]!.toLowerCase(),
      term: Number(status("cluster_conf_id")),
      detail: `sees ${status("cluster_size")} of ${lab.hosts.length}`,
    };
  });
  await until(`${host.name} has joined`, () => lab.roleOf(host.name)?.mode === "synced");
}

async function registerAt(host: Host): Promise<Register> {
  const connection = await connect(host);
  return {
    write: (value) => connection.query(`UPDATE test.register SET x = ${value}`),
    read: async () => Number((await rows(connection, "SELECT x FROM test.register"))[0]!["x"]),
    rejection: /not yet prepared node/,
  };
}

export const galera: Script = {
  name: "galera-node-cut",
  lesson: "cap",
  packages: ["mariadb-server", "galera-4", "rsync", "lsof"],
  header: {
    title: "One of three servers is cut off",
    product: "MariaDB with Galera",
    settings: { "evs.suspect_timeout": "5s", wsrep_sync_wait: 0 },
    what: "n1 and its two clients are cut off for 15 s. c1 reads and writes through n1, and c3 only reads. On the majority side, c2 reads and writes through n2.",
    guess:
      "Commits on the majority side stall for 5 to 7 s. The commit on n1 waits just as long and then returns an error.",
    nodes: ["n1", "n2", "n3"],
    clients: { c1: "n1", c2: "n2", c3: "n1" },
    roles: { synced: "plain", "non-primary": "candidate" },
    model: "register",
    initial: 0,
  },
  observed:
    "The recorder polls each server’s role every 50 ms. The term shown is the cluster’s view number. Clients wait 0.5 s between requests.",
  protocol: { ports: [GROUP_PORT, GROUP_PORT + 1] },
  thinning: { types: /bytes$/, called: "the traffic between servers", period: SECOND / 5 },
  async run(lab) {
    for (const host of lab.hosts) await startServer(lab, host);
    const [n1, n2] = [lab.host("n1"), lab.host("n2")];
    await (
      await connect(n1)
    ).query("CREATE TABLE test.register (id INT PRIMARY KEY, x INT) SELECT 1 AS id, 0 AS x");
    const [c1, c2, c3] = [await registerAt(n1), await registerAt(n2), await registerAt(n1)];
    await until(
      "all servers are in sync",
      async () =>
        (await c2.read()) === 0 &&
        lab.hosts.every(
          ({ name }) =>
            lab.roleOf(name)?.mode === "synced" && lab.roleOf(name)?.detail === "sees 3 of 3",
        ),
    );
    lab.begin();
    await lab.at(0.1);
    writeAndRead(lab, "c1", c1);
    await lab.at(0.25);
    writeAndRead(lab, "c2", c2);
    await lab.at(0.4);
    lab.every(SECOND / 2, () => lab.perform("c3", { f: "read", key: "x" }, () => c3.read()));
    await lab.at(3, "partition n1 c1 c3 | n2 n3 c2");
    await lab.at(18, "heal");
    await lab.at(33);
  },
  summarize(timeline) {
    const [cut, heal] = [timeline.when("partition"), timeline.when("heal")];
    const stalled = seconds(Math.max(...timeline.succeeded("c2").map(({ took }) => took!)));
    const failed = expected(
      "a failed write",
      timeline
        .operations("c1")
        .find((operation) => endOf(operation) > cut && operation.f === "write"),
    );
    const failedAfter = seconds(endOf(failed) - cut);
    const lastRead = timeline.succeeded("c3").findLast(({ time }) => time < heal);
    const reads = seconds(endOf(expected("a read at n1", lastRead)) - cut);
    const back = seconds(
      endOf(
        expected(
          "n1's return",
          timeline.succeeded("c3").find(({ time }) => time > heal),
        ),
      ) - heal,
    );
    return {
      seen:
        `Even the majority stalled: c2 waited ${stalled} for one response. c1’s write returned ${failedAfter} after the cut with the message “${failed.error ?? "OK"}.” ` +
        `n1 kept serving reads for ${reads} after the cut, and it resumed serving them ${back} after the network healed.`,
      figures: {
        "majority stalls for": stalled,
        "c1's write ends after": failedAfter,
        "n1 answers reads for": reads,
        "n1 is back after the heal": back,
      },
    };
  },
};
