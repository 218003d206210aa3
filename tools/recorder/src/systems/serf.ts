/**
 * An experiment on five Serf agents with LAN timing. Serf has no roles, so each node's recorded state (`mode`) is the
 * number of members that it considers alive.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { seconds, until } from "../clock.ts";
import { expected } from "../events.ts";
import type { Host } from "../host.ts";
import type { Lab } from "../lab.ts";
import { GOSSIP_PORT, memberlist } from "../protocols/memberlist.ts";
import type { Script } from "../script.ts";

const OTHERS = ["n1", "n2", "n3", "n4"];
const NODES = [...OTHERS, "n5"];
const sees = (count: number) => `sees ${count} of ${NODES.length}`;

function startAgent(lab: Lab, host: Host): void {
  const alive = new Set<string>();
  const flags = [
    `-node=${host.name}`,
    `-bind=${host.address}:${GOSSIP_PORT}`,
    "-disable-compression",
  ];
  const join = host.name === "n1" ? [] : [`-join=${lab.host("n1").address}`];
  host.start(["serf", "agent", ...flags, ...join], {
    onLine(line) {
      const refuted = /Refuting an? \w+ message/.exec(line);
      if (refuted) lab.note(host.name, refuted[0]);
      const [, event, member] = /serf: EventMember(Join|Failed): (\w+)/.exec(line) ?? [];
      if (!member) return;
      if (event === "Join") alive.add(member);
      else alive.delete(member);
      const failed = NODES.filter((name) => !alive.has(name)).join(" ");
      lab.mode(host.name, {
        mode: sees(alive.size),
        ...(failed && { detail: `failed: ${failed}` }),
      });
    },
  });
}

export const serf: Script = {
  name: "serf-member-alone",
  lesson: "swim",
  packages: ["serf"],
  header: {
    title: "One member is cut off",
    product: "Serf",
    settings: { profile: "lan", compression: false },
    what: "n5 is cut off from the other four members for 70 s.",
    guess:
      "The other members declare n5 failed after 5 to 8 s, and n5 takes 25 to 40 s to declare them failed. The two sides reconnect within 30 s after the network heals.",
    nodes: NODES,
  },
  observed:
    "Each member’s list of failed members comes from its log. The term shown on a message is the incarnation number that it carries.",
  protocol: memberlist,
  async run(lab) {
    for (const host of lab.hosts) {
      startAgent(lab, host);
      await until(`${host.name} runs`, () => lab.roleOf(host.name));
    }
    await until("all members know each other", () =>
      NODES.every((name) => lab.roleOf(name)?.mode === sees(5)),
    );
    // Wait for the gossip about the joins to die down.
    await sleep(3000);
    lab.begin();
    await lab.at(3, `partition n5 | ${OTHERS.join(" ")}`);
    await lab.at(73, "heal");
    await lab.at(110);
  },
  summarize(run) {
    const [cut, heal] = [run.when("partition"), run.when("heal")];
    const noticed = OTHERS.map(
      (name) => expected("a member declaring n5 failed", run.spans(name, sees(4))[0]).from,
    );
    const declarations = run.modes("n5").filter(({ time }) => time > cut && time < heal);
    const first = seconds(expected("n5 declaring a member failed", declarations[0]).time - cut);
    const alone = declarations.find(({ mode }) => mode === sees(1));
    const whole = NODES.map(
      (name) =>
        expected(
          "a complete membership list after healing",
          run.spans(name, sees(5)).findLast(({ from }) => from > heal),
        ).from,
    );
    const [all, again] = [seconds(Math.max(...noticed) - cut), seconds(Math.max(...whole) - heal)];
    const falsePositives = run
      .modes(...OTHERS)
      .filter(({ detail }) => /n[1-4]/.test(detail ?? "")).length;
    return {
      seen:
        `The other four members all declared n5 failed within ${all} of the cut. No one could confirm n5’s suspicions, so it took ${first} to declare even one member failed` +
        (alone
          ? `, and ${seconds(alone.time - cut)} to declare all four failed. `
          : ". When the network healed, it still considered some members alive. ") +
        `Every membership list was complete again ${again} after the network healed.`,
      figures: {
        "all others know after": all,
        "n5 declares a failure after": first,
        "n5 knows it is alone after": alone ? seconds(alone.time - cut) : "not by the heal",
        "lists complete after the heal": again,
        "false positives in the majority": falsePositives,
      },
    };
  },
};
