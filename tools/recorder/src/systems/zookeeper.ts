/**
 * An experiment with a lock on three ZooKeeper servers, led by n1. The lock is an ephemeral znode. If another client
 * holds the lock, a client watches that znode and waits.
 */
import { connect } from "node:net";
import { text } from "node:stream/consumers";
import client, { type Client } from "node-zookeeper-client";
import { MS, SECOND, seconds, until } from "../clock.ts";
import { expected, overlap } from "../events.ts";
import type { Host } from "../host.ts";
import type { Lab } from "../lab.ts";
import { ELECTION_PORT, QUORUM_PORT, zab } from "../protocols/zookeeper.ts";
import type { Script } from "../script.ts";

const CLIENT_PORT = 2181;
const SESSION = 4 * SECOND;
const HOLDS = "holds the lock";
const EXPIRED = "session expired";
/** The values from ZooKeeper's sample configuration. */
const TIMING = { tickTime: 2000, initLimit: 10, syncLimit: 5 };

function startServer(lab: Lab, host: Host): void {
  // Give n1 the highest ID, so that it wins the first election.
  const idOf = (server: Host) => lab.hosts.length - lab.hosts.indexOf(server);
  host.write("myid", [String(idOf(host))]);
  const configuration = host.write("zoo.cfg", [
    ...Object.entries(TIMING).map(([name, value]) => `${name}=${value}`),
    `dataDir=${host.folder}`,
    `clientPort=${CLIENT_PORT}`,
    "admin.enableServer=false",
    ...lab.hosts.map(
      (peer) => `server.${idOf(peer)}=${peer.address}:${QUORUM_PORT}:${ELECTION_PORT}`,
    ),
  ]);
  const java =
    "java -Xmx256m -XX:-UsePerfData -XX:TieredStopAtLevel=1 -cp /usr/share/java/zookeeper.jar";
  host.start([
    ...java.split(" "),
    "org.apache.zookeeper.server.quorum.QuorumPeerMain",
    configuration,
  ]);
  lab.poll(host.name, async () => {
    const socket = connect(CLIENT_PORT, host.address);
    socket.write("srvr");
    const answer = await text(socket);
    const mode = answer.includes("not currently serving")
      ? "looking"
      : /Mode: (\w+)/.exec(answer)?.[1];
    return { mode: expected("a mode", mode) };
  });
}

async function open(lab: Lab, name: string, node: string): Promise<Client> {
  const session = client.createClient(`${node}:${CLIENT_PORT}`, { sessionTimeout: SESSION / MS });
  session.on("connected", () => lab.mode(name, { mode: "connected" }));
  session.on("disconnected", () => {
    // The client library emits “disconnected” once more after “expired.”
    if (lab.roleOf(name)?.mode !== EXPIRED) lab.mode(name, { mode: "disconnected" });
  });
  session.on("expired", () => lab.mode(name, { mode: EXPIRED }));
  session.connect();
  await until(`${name} has a session`, () => lab.roleOf(name)?.mode === "connected");
  return session;
}

async function acquire(lab: Lab, name: string, session: Client): Promise<void> {
  const attempt = (done: () => void, failed: (error: unknown) => void): void =>
    session.create("/lock", Buffer.from(name), client.CreateMode.EPHEMERAL, (error) => {
      if (!error) return done();
      if (error.name !== "NODE_EXISTS") return failed(error);
      lab.mode(name, { mode: "waiting" });
      const again = () => attempt(done, failed);
      session.exists("/lock", again, (_, stat) => stat || again());
    });
  const { outcome } = await lab.perform(name, { f: "acquire" }, () => new Promise<void>(attempt));
  if (outcome === "ok") lab.mode(name, { mode: HOLDS });
}

export const zookeeper: Script = {
  name: "zookeeper-two-holders",
  lesson: "lock-lease",
  packages: ["zookeeper"],
  header: {
    title: "The lock holder’s server is cut off",
    product: "ZooKeeper",
    settings: { ...TIMING, "session timeout": "4s" },
    what: "Alice acquires a lock through n3, a follower, and Bob waits for it. Then Alice and n3 are cut off for 14 s. No process is paused.",
    guess:
      "Bob gets the lock when Alice’s session expires. By then, Alice has already been warned.",
    nodes: ["n1", "n2", "n3"],
    clients: { alice: "n3", bob: "n2" },
    roles: { [HOLDS]: "leader", looking: "candidate" },
    model: "lock",
  },
  observed:
    "The recorder polls each server’s role every 50 ms. The clients use node-zookeeper-client. Alice reads the lock once per second, " +
    "but the result is shown only while Bob holds it. She gives up the lock as soon as she’s disconnected.",
  protocol: zab,
  async run(lab) {
    for (const name of ["n1", "n2"]) startServer(lab, lab.host(name));
    await until("n1 leads", () => lab.roleOf("n1")?.mode === "leader");
    startServer(lab, lab.host("n3"));
    await until("n2 and n3 follow", () =>
      ["n2", "n3"].every((name) => lab.roleOf(name)?.mode === "follower"),
    );
    const [alice, bob] = [await open(lab, "alice", "n3"), await open(lab, "bob", "n2")];
    lab.begin();
    await lab.at(0.5);
    await acquire(lab, "alice", alice);
    lab.every(SECOND, () => {
      if (lab.roleOf("alice")?.mode !== HOLDS) return;
      alice.getData("/lock", (error, holder) => {
        if (!error && lab.roleOf("bob")?.mode === HOLDS)
          lab.note("alice", `Reads the lock from n3, which says that ${String(holder)} holds it.`);
      });
    });
    await lab.at(1.5);
    void acquire(lab, "bob", bob);
    await lab.at(3, "partition n3 alice | n1 n2 bob");
    await lab.at(17, "heal");
    await lab.at(35);
  },
  summarize(run) {
    const [cut, heal] = [run.when("partition"), run.when("heal")];
    const [alice, bob] = [run.spans("alice", HOLDS), run.spans("bob", HOLDS)];
    const taken = seconds(expected("bob holding the lock", bob[0]).from - cut);
    const warned = seconds(expected("alice holding the lock", alice[0]).to - cut);
    const both = seconds(overlap(alice, bob));
    const expired = seconds(
      expected("the expiration of Alice's session", run.spans("alice", EXPIRED)[0]).from - heal,
    );
    return {
      seen:
        `Bob got the lock ${taken} after the cut. n3 kept serving Alice until ${warned} after the cut, so they both held the lock for ${both}. ` +
        `Alice didn’t learn that her session had expired until ${expired} after the network healed.`,
      figures: {
        "bob has the lock after": taken,
        "alice is warned after": warned,
        "two holders for": both,
        "“expired” after the heal": expired,
      },
    };
  },
};
