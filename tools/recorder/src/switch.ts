/**
 * The switch: a bridge in the sandbox's own network namespace, with a cable to each host. Links are cut
 * here and not in the hosts, so a sender is told nothing and its packets can still be captured.
 */
import { writeFileSync } from "node:fs";
import type { Intervention } from "../../../src/sim/intervention.ts";
import { Host, run } from "./host.ts";

/** Where clients and observers ask from. Their packets are not forwarded, so no cut touches them. */
export const RECORDER_ADDRESS = "10.77.0.254";

/** Builds the switch and a host for each name. Nothing here has a route to anywhere else. */
export function buildNetwork(names: readonly string[]): Host[] {
  const ip = (words: string) => run("ip", ...words.split(" "));
  // Small tables of connections are quick to list, which `send-queues.ts` does many times a second.
  writeFileSync("/proc/sys/net/ipv4/tcp_child_ehash_entries", "128");
  ip("link set lo up");
  ip("link add switch type bridge");
  ip(`address add ${RECORDER_ADDRESS}/24 dev switch`);
  ip("link set switch up");
  const hosts = names.map((name, i) => new Host(name, `10.77.0.${i + 1}`));
  for (const { name, address } of hosts) {
    ip(`netns add ${name}`);
    ip(`link add to-${name} type veth peer name eth0 netns ${name}`);
    ip(`link set to-${name} master switch up`);
    ip(`-n ${name} address add ${address}/24 dev eth0`);
    ip(`-n ${name} link set eth0 up`);
    ip(`-n ${name} link set lo up`);
  }
  const known = ["127.0.0.1 localhost", ...hosts.map(({ name, address }) => `${address} ${name}`)];
  writeFileSync("/run/hosts/names", `${known.join("\n")}\n`);
  run("mount", "--bind", "/run/hosts/names", "/etc/hosts");
  // ARP still passes: without it a host would soon report “no route to host”, and the cut would not be silent.
  run(
    "nft",
    `table bridge switch {
      set cut { type ipv4_addr . ipv4_addr; }
      chain forward { type filter hook forward priority 0; ip saddr . ip daddr @cut drop; }
    }`,
  );
  return hosts;
}

/** Does to the network or to a host what a line of script says. @throws for what a switch cannot do */
export function apply(what: Intervention, hosts: readonly Host[]): void {
  const addresses = (names: readonly string[]) =>
    hosts.filter(({ name }) => names.includes(name)).map(({ address }) => address);
  const ways = (from: readonly string[], to: readonly string[]) =>
    addresses(from).flatMap((a) => addresses(to).map((b) => `${a} . ${b}`));
  const cut = (pairs: string[]) => run("nft", `add element bridge switch cut { ${pairs.join()} }`);

  if (what.type === "partition") {
    const { groups } = what;
    cut(groups.flatMap((a) => groups.flatMap((b) => (a === b ? [] : ways(a, b)))));
  } else if (what.type === "cut") {
    const { from, to, both } = what.link;
    cut([...ways([from], [to]), ...(both ? ways([to], [from]) : [])]);
  } else if (what.type === "heal" && !what.link) {
    run("nft", "flush set bridge switch cut");
  } else if (what.type === "crash") {
    // Its cable first: the kernel would else say goodbye on each connection, and go on resending.
    run("ip", "link", "set", `to-${what.node}`, "nomaster");
    for (const pid of run("ip", "netns", "pids", what.node).match(/\d+/g) ?? [])
      process.kill(Number(pid), "SIGKILL");
  } else {
    throw new Error(`The recorder cannot do this “${what.type}”.`);
  }
}
