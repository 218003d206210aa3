/** Experiments on a three-member etcd cluster led by n1. Two clients write and read one key. */
import { plural } from "../../../../src/sim/text/plural.ts";
import { MS, NoAnswer, now, SECOND, seconds, until } from "../clock.ts";
import { endOf, expected, overlap, type Timeline } from "../events.ts";
import type { Host } from "../host.ts";
import type { Lab } from "../lab.ts";
import { PEER_PORT, rafthttp } from "../protocols/etcd.ts";
import { writeAndRead } from "../register.ts";
import type { Script } from "../script.ts";

const CLIENT_PORT = 2379;
const TIMEOUT = 2 * SECOND;
const base64 = (text: string) => Buffer.from(text).toString("base64");

interface GatewayResponse {
  readonly error?: string;
  readonly header: { readonly member_id: string };
  readonly leader?: string;
  readonly kvs?: readonly { readonly value: string }[];
}

/** Sends a request to a member's JSON gateway. On a timeout, it closes the connection and throws `NoAnswer`. */
async function call(host: Host, path: string, body: object = {}): Promise<GatewayResponse> {
  const signal = AbortSignal.timeout(TIMEOUT / MS);
  const url = `http://${host.address}:${CLIENT_PORT}/v3/${path}`;
  const response = await fetch(url, { method: "POST", body: JSON.stringify(body), signal }).catch(
    (error: unknown) => {
      throw signal.aborted ? new NoAnswer(TIMEOUT) : error;
    },
  );
  const answer = (await response.json()) as GatewayResponse;
  if (answer.error) throw new Error(answer.error);
  return answer;
}

const put = (host: Host, value: number) =>
  call(host, "kv/put", { key: base64("x"), value: base64(String(value)) });

async function get(host: Host): Promise<number> {
  const { kvs } = await call(host, "kv/range", { key: base64("x") });
  return Number(Buffer.from(kvs![0]!.value, "base64").toString());
}

async function start(lab: Lab, preVote: boolean): Promise<void> {
  const peer = ({ address }: Host) => `http://${address}:${PEER_PORT}`;
  for (const host of lab.hosts) {
    const client = `http://${host.address}:${CLIENT_PORT}`;
    const flags = {
      name: host.name,
      logger: "zap",
      "pre-vote": preVote,
      "listen-client-urls": client,
      "advertise-client-urls": client,
      "listen-peer-urls": peer(host),
      "initial-advertise-peer-urls": peer(host),
      "initial-cluster": lab.hosts.map((member) => `${member.name}=${peer(member)}`).join(),
    };
    host.start(["etcd", ...Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`)], {
      onLine(line) {
        const role = /"ts":"([^"]+)".* became (\S+) at term (\d+)/.exec(line);
        if (!role) return;
        // etcd's log truncates times to whole ms. Round up, so that a role change never appears before the message that
        // caused it.
        const time = Math.min(now(), (Date.parse(role[1]!) + 1) * MS);
        lab.mode(host.name, { mode: role[2]!, term: Number(role[3]) }, time);
      },
    });
  }
  const n1 = lab.host("n1");
  await until("n1 leads", async () => {
    const leader = lab.hosts.find(({ name }) => lab.roleOf(name)?.mode === "leader");
    if (!leader || leader === n1) return leader;
    const { header } = await call(n1, "maintenance/status");
    await call(leader, "maintenance/transfer-leadership", { targetID: header.member_id });
    return false;
  });
  for (const host of lab.hosts) await until(`${host.name} accepts writes`, () => put(host, 0));
}

/** Creates a script whose fault starts at 2 s and lasts 10 s. */
function experiment(
  {
    name,
    preVote,
    fault,
    summarize,
  }: Pick<Script, "name" | "summarize"> & { preVote: boolean; fault: string[] },
  texts: Pick<Script["header"], "title" | "what" | "guess">,
): Script {
  const clients = { c1: "n1", c2: "n2" };
  return {
    name,
    lesson: "raft-election",
    packages: ["etcd-server"],
    header: {
      ...texts,
      product: "etcd",
      settings: {
        "heartbeat-interval": "100ms",
        "election-timeout": "1000ms",
        "pre-vote": preVote,
      },
      nodes: ["n1", "n2", "n3"],
      clients,
      roles: { "pre-candidate": "candidate" },
      model: "register",
      initial: 0,
    },
    observed:
      "Roles come from the servers’ logs, which have millisecond precision. Clients time out after 2 s and wait 0.5 s between requests.",
    protocol: rafthttp,
    async run(lab) {
      await start(lab, preVote);
      lab.begin();
      for (const [i, [client, node]] of Object.entries(clients).entries()) {
        const host = lab.host(node);
        await lab.at(0.1 + i / 4);
        writeAndRead(lab, client, { write: (value) => put(host, value), read: () => get(host) });
      }
      await lab.at(2, ...fault);
      await lab.at(12, "heal");
      await lab.at(22);
    },
    summarize,
  };
}

/** Summarizes how the other members replaced n1 after the fault at time `cut`. */
function failover(run: Timeline, cut: number) {
  const next = expected(
    "a new leader",
    run.modes("n2", "n3").find(({ mode }) => mode === "leader"),
  );
  const old = run.spans("n1", "leader").slice(0, 1);
  const both = overlap(old, run.spans(next.node, "leader"));
  // Each election uses a new term, so every term between the old leader's and the new leader's was a failed election.
  const failed = next.term! - run.modes("n1")[0]!.term! - 1;
  const rounds =
    failed > 0
      ? plural(
          failed,
          " One earlier election had no winner.",
          " Before that, {n} elections had no winner.",
        )
      : "";
  const [elected, resigned] = [seconds(next.time - cut), seconds(old[0]!.to - cut)];
  return {
    seen:
      `${next.node} was elected ${elected} after the cut.${rounds} n1 stepped down ${resigned} after the cut. ` +
      (both > 0
        ? `There were two leaders for ${seconds(both)}.`
        : "There were never two leaders at the same time."),
    figures: {
      "new leader after": elected,
      "n1 steps down after": resigned,
      "two leaders for": seconds(both),
    },
  };
}

/** Summarizes whether the leader stepped down when `node` rejoined the cluster, and how long there was no leader. */
function aftermath(run: Timeline, node: string) {
  const heal = run.when("heal");
  const all = run.modes("n1", "n2", "n3");
  const termOf = (name: string) => run.modes(name).findLast(({ time }) => time < heal)!.term!;
  const leader = all.findLast(({ mode, time }) => mode === "leader" && time < heal)!.node;
  const deposed = run.modes(leader).find(({ time }) => time > heal);
  const terms = `When the network healed, ${node} was in term ${termOf(node)} and the leader, ${leader}, was in term ${termOf(leader)}.`;
  if (!deposed)
    return {
      seen: `${terms} ${leader} remained the leader.`,
      figures: { "no leader after the heal for": "0 s" },
    };
  const next = all.find(({ mode, time }) => mode === "leader" && time > deposed.time);
  const outage = seconds(expected("a leader after the heal", next).time - deposed.time);
  return {
    seen: `${terms} ${leader} stepped down ${seconds(deposed.time - heal)} later, and the cluster had no leader for ${outage}.`,
    figures: { "no leader after the heal for": outage },
  };
}

/** Summarizes the messages that TCP buffered during the cut and delivered after the heal. */
function late(run: Timeline) {
  const kept = run.kept();
  const oldest = seconds(Math.max(0, ...kept.map(({ took }) => took!)));
  return {
    seen: kept.length
      ? `After the network healed, TCP delivered ${plural(kept.length, "{n} delayed message", "{n} delayed messages")}, up to ${oldest} late.`
      : "None of the messages that the partition blocked were ever delivered.",
    figures: { "messages kept by TCP": kept.length },
  };
}

/** Summarizes how long the other members kept receiving n1's heartbeats after the links into n1 were cut. */
function lastHeartbeat(run: Timeline) {
  const [cut, heal] = [run.when("cut"), run.when("heal")];
  const last = run.messages.findLast(
    (m) => m.from === "n1" && m.type === "Heartbeat" && endOf(m) < heal,
  );
  const time = seconds(Math.max(0, endOf(expected("a heartbeat", last)) - cut));
  return {
    seen: `n1’s heartbeats kept reaching the followers for ${time} after the cut. Then TCP held them back, because it wasn’t getting any acknowledgments.`,
    figures: { "heartbeats heard for": time },
  };
}

const combine = (...parts: ReturnType<Script["summarize"]>[]) => ({
  seen: parts.map(({ seen }) => seen).join(" "),
  figures: Object.fromEntries(parts.flatMap(({ figures }) => Object.entries(figures))),
});

const followerReturns = (name: string, preVote: boolean, guess: string) =>
  experiment(
    {
      name,
      preVote,
      fault: ["partition n3 | n1 n2 c1 c2"],
      summarize: (run) => aftermath(run, "n3"),
    },
    {
      title: `A follower rejoins ${preVote ? "with" : "without"} pre-vote`,
      what: "One follower, n3, is cut off for 10 s. The leader, n1, still has a majority.",
      guess,
    },
  );

export const etcd: readonly Script[] = [
  experiment(
    {
      name: "etcd-leader-cut",
      preVote: false,
      fault: ["partition n1 c1 | n2 n3 c2"],
      summarize: (run) =>
        combine(failover(run, run.when("partition")), aftermath(run, "n1"), late(run)),
    },
    {
      title: "The leader is cut off",
      what: "The leader, n1, and its client, c1, are cut off from the rest of the cluster for 10 s.",
      guess:
        "The other two servers elect a new leader in 1 to 2 s, and n1 steps down at about the same time. Anything that n1 sends during the partition is lost.",
    },
  ),
  experiment(
    {
      name: "etcd-leader-deaf",
      preVote: false,
      fault: ["cut n2>n1", "cut n3>n1"],
      summarize: (run) =>
        combine(lastHeartbeat(run), failover(run, run.when("cut")), aftermath(run, "n1")),
    },
    {
      title: "The leader can send but not receive",
      what: "For 10 s, every packet from the followers to the leader, n1, is dropped. Packets in the other direction still get through.",
      guess:
        "n1’s heartbeats keep the followers from starting an election until it steps down on its own, so electing a new leader takes 2 to 3.5 s.",
    },
  ),
  followerReturns(
    "etcd-follower-returns",
    false,
    "n3 comes back with a higher term and forces an election, which takes 1 to 2 s.",
  ),
  followerReturns(
    "etcd-follower-returns-pre-vote",
    true,
    "n3 stays in the same term, so it rejoins without disrupting the cluster.",
  ),
];
