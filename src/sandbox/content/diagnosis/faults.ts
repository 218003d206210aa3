/** Diagnoses the faults that are in effect, and what they do to this design. */
import { SECOND } from "../../../sim/time.ts";
import { componentOfNode, nodesOf, settingsOf, type Component } from "../../design/design.ts";
import { phraseFor, phraseForNode } from "../../design/names.ts";
import { isService, isStore, KINDS } from "../../design/kinds.ts";
import {
  awaitedFrom,
  shortList,
  notableFailures,
  setOnWires,
  settingsOfWire,
  wiresInto,
} from "./facts.ts";
import { action, edit, type Finding, type Leveled, type Situation } from "./finding.ts";

/** What differs between outages. It can also override the rank and the suggestion. */
type Account = Pick<Finding, "title" | "text" | "lesson"> & Partial<Finding>;

export function faultFindings(situation: Situation): Finding[] {
  return [
    ...partition(situation),
    ...situation.design.components.flatMap((component) => stoppedNodes(situation, component)),
    ...slowNodes(situation),
    ...lostMessages(situation),
  ];
}

/** Returns the display names of the nodes that act as a store's leader. The status can be a moment older than the faults. */
function leadersOf({ design, status, faults }: Situation, { name }: Component): string[] {
  return status.leaders
    .filter(
      (id) =>
        componentOfNode(id) === name && !faults.crashed.includes(id) && !faults.paused.includes(id),
    )
    .map((id) => phraseForNode(design, id));
}

/** Returns whether a store needs a leader and has none. A store that has just started gets a moment to elect one. */
export function isLeaderless(situation: Situation, store: Component): boolean {
  const { status, faults } = situation;
  if (store.kind !== "sql" && store.kind !== "raft") return false;
  const hasFault = [...faults.crashed, ...faults.paused].some(
    (id) => componentOfNode(id) === store.name,
  );
  const uptime = status.recent.components[store.name]?.uptime ?? 0;
  return leadersOf(situation, store).length === 0 && (hasFault || uptime > SECOND);
}

function stoppedNodes(situation: Situation, component: Component): Finding[] {
  const { design, status, faults } = situation;
  const members = nodesOf(component);
  const isOwn = (id: string) =>
    members.includes(id) ||
    id === `${component.name}.operator` ||
    id === `${component.name}.scaler`;
  const [crashed, paused] = [faults.crashed.filter(isOwn), faults.paused.filter(isOwn)];
  const stopped = [...crashed, ...paused];
  if (stopped.length === 0 && !isLeaderless(situation, component)) return [];
  const running = members.filter((id) => !stopped.includes(id));
  const isFailing = notableFailures(status).some(
    (failure) =>
      failure.component === component.name ||
      (paused.length > 0 && awaitedFrom(design, failure.component).has(component.name)),
  );
  const isAll = running.length === 0;
  const names = shortList(stopped.map((id) => phraseForNode(design, id)));
  const who = `${isAll ? phraseFor(component) : names} ${isAll || stopped.length === 1 ? "is" : "are"}`;
  const title =
    paused.length === 0
      ? { five: `${who} asleep`, student: `${who} down` }
      : crashed.length === 0
        ? { five: `${who} frozen`, student: `${who} paused` }
        : { five: `${who} not answering`, student: `${who} down or paused` };
  const outage = { component, title, running, isSilent: paused.length > 0, isFailing };
  const repair = [...crashed.map((id) => `restart ${id}`), ...paused.map((id) => `resume ${id}`)];
  return [
    {
      topic: `nodes ${component.name}`,
      rank: isFailing ? "outage" : "fault",
      suggestion:
        stopped.length === 0 ? null : action(`Wake up ${names}.`, `Bring ${names} back.`, repair),
      ...(isAll
        ? allStopped(outage)
        : running.length === members.length && !isLeaderless(situation, component)
          ? helperStopped(outage)
          : isStore(component.kind)
            ? replicasStopped(situation, outage)
            : instancesStopped(situation, outage)),
    },
  ];
}

interface Outage {
  readonly component: Component;
  /** Says which nodes have stopped. */
  readonly title: Leveled;
  readonly running: readonly string[];
  /** Whether any of them is paused, as opposed to crashed. */
  readonly isSilent: boolean;
  /** Whether users' requests are failing because of it. */
  readonly isFailing: boolean;
}

const SILENCE = "A paused node doesn’t refuse calls, so its callers have to wait for a timeout.";

function allStopped({ component, title, isSilent }: Outage): Account {
  const name = phraseFor(component);
  const { kind } = component;
  if (kind === "users")
    return {
      title,
      text: {
        five: "Nobody there is asking for anything.",
        student: "These users send no requests.",
      },
      lesson: null,
    };
  const silence = isSilent ? ` ${SILENCE}` : "";
  if (kind === "cache")
    return {
      title,
      text: {
        five: `Nobody can get a saved answer from ${name}, so every question has to be looked up the slow way.`,
        student: `A lookup that fails counts as a miss, so every read goes to whatever is behind ${name}.${silence}`,
        expert: `Lookups fail open, so the origin takes the full read load.${silence}`,
      },
      lesson: "caching",
    };
  return {
    title,
    text: {
      five: `Nobody else can do ${name}’s job, so anything that needs it can’t get done.`,
      student: `${name} has no node left to answer, so no call to it can succeed.${silence}`,
      expert: `${name} has no running node, so it’s a single point of failure for every call that requires it.${silence}`,
    },
    lesson: isSilent ? "failure-detection" : KINDS[kind].lesson,
  };
}

function helperStopped({ component, title }: Outage): Account {
  const name = phraseFor(component);
  return component.kind === "sql"
    ? {
        title,
        text: {
          five: `Nobody is watching over ${name}. If its boss falls asleep, nobody will pick a new one.`,
          student: `The operator watches ${name}’s primary. Without it, no replica is promoted if the primary fails.`,
        },
        lesson: "primary-backup",
      }
    : {
        title,
        text: {
          five: `Nobody is calling in more helpers when ${name} gets busy.`,
          student: `Without its autoscaler, ${name} keeps its current number of instances.`,
        },
        lesson: "load-balancing",
      };
}

function instancesStopped({ design }: Situation, outage: Outage): Account {
  const { component, title, isSilent, isFailing } = outage;
  const name = phraseFor(component);
  const silence = isSilent ? ` ${SILENCE}` : "";
  if (!isService(component.kind))
    return {
      title,
      text: {
        five: `Some of ${name}’s saved answers are out of reach, so they have to be looked up the slow way.`,
        student: `Each key belongs to one instance of ${name}, so the keys of a stopped instance all miss.${silence}`,
      },
      lesson: "caching",
    };
  const unretried = wiresInto(design, component.name).filter(
    (wire) => settingsOfWire(design, wire).retries === 0,
  );
  const retry = edit(
    "When one helper doesn’t answer, ask another.",
    `Retry a failed call to ${name} once, on another instance.`,
    setOnWires(design, unretried, "retries", "1"),
  );
  return {
    title,
    text: {
      five: `The rest of ${name} has to do all the work. A job that goes to the wrong helper doesn’t get done there.`,
      student: `${name} has less capacity now. A call that goes to a stopped instance fails unless it’s retried, and callers keep sending some until they notice.${silence}`,
      expert: `${name} runs at reduced capacity. Callers route around a stopped instance only after a health check, a lease, or a failed delivery reveals it.${silence}`,
    },
    lesson: "load-balancing",
    ...(isFailing && retry && { suggestion: retry }),
  };
}

function replicasStopped(situation: Situation, outage: Outage): Account {
  const { component, title, running } = outage;
  const name = phraseFor(component);
  if (component.kind === "quorum")
    return {
      title,
      text: {
        five: `${name} keeps several copies of everything. It can go on as long as enough of them answer.`,
        student:
          settingsOf(component, "quorum").mode === "CP"
            ? `${name} has no leader to replace. A read still needs answers from R of the key’s nodes, and a write needs W.`
            : `${name} is in AP mode, so it answers with the nodes that it can reach, even if they’re out of date.`,
      },
      lesson: "quorum",
    };
  const [leader] = leadersOf(situation, component);
  if (component.kind === "raft") {
    const majority = Math.floor(nodesOf(component).length / 2) + 1;
    if (running.length < majority)
      return {
        rank: "outage",
        title: { five: `Too few at ${name} are awake`, student: `${name} has lost its majority` },
        text: {
          five: "More than half of the group has to agree on every change. Too many are missing, so nothing can change.",
          student: `Raft needs ${majority} running nodes to elect a leader or commit a write. ${name} stops accepting writes rather than risk losing one.`,
          expert: `With fewer than ${majority} nodes, there’s no quorum for elections, commits, or ReadIndex, so Raft keeps safety and gives up liveness.`,
        },
        lesson: "raft-election",
      };
    if (leader === undefined)
      return {
        rank: "outage",
        title: { five: `${name} needs a new boss`, student: `${name} has no leader` },
        text: {
          five: "The group has to vote for a new boss. Until more than half agree, nothing can change.",
          student:
            "A follower starts an election after 300 to 600 ms without a leader. Writes have to wait until a majority votes for one node.",
          expert:
            "An election starts after a randomized timeout of 300 to 600 ms. The winner needs a connected majority, and it serves once an entry from its own term commits.",
        },
        lesson: "raft-election",
      };
    return {
      title,
      text: {
        five: `More than half of the group is still awake, so ${name} keeps going with ${leader} as the boss.`,
        student: `A majority of ${name}’s nodes is still running, and ${leader} is the leader. Every committed write is on at least one of them.`,
      },
      lesson: "raft-replication",
    };
  }
  if (leader === undefined)
    return {
      rank: "outage",
      title: { five: `${name} needs a new boss`, student: `${name} has no primary` },
      text: {
        five: "Only the boss can write in the notebook. Until a helper takes over, nothing can be written down.",
        student:
          "Only the primary accepts writes. In a failover, the operator waits through 600 ms of silence and then promotes a replica that it can reach.",
        expert:
          "Failover needs a running operator. After 600 ms without a health check response, it seals the old epoch and promotes a reachable replica.",
      },
      lesson: "primary-backup",
    };
  const { replication, replicas } = settingsOf(component, "sql");
  const needed = { async: 0, "semi-sync": 1, majority: (replicas + 1) >> 1, sync: replicas }[
    replication
  ];
  const isStuck = running.length - 1 < needed && outage.isFailing;
  return {
    title,
    text: isStuck
      ? {
          five: `${leader} is the boss, but it only says “Got it!” after its helpers have made a copy, and a helper is missing.`,
          student: `${leader} is the primary, but it confirms a write only once ${replication === "sync" ? "every replica" : replication === "majority" ? "a majority" : "a replica"} has it. A missing replica can therefore block writes.`,
        }
      : {
          five: `${leader} is the boss of ${name} right now, so it keeps going with fewer copies of the notebook.`,
          student: `${leader} is the primary now, and ${name} is running with fewer copies of its data.`,
        },
    lesson: "primary-backup",
  };
}

function partition(situation: Situation): Finding[] {
  const { design, status, faults } = situation;
  if (faults.partition === null) return [];
  const sideOf = (id: string) => faults.partition!.findIndex((group) => group.includes(id));
  const split = design.components.find(
    (one) =>
      isStore(one.kind) &&
      new Set(
        nodesOf(one)
          .map(sideOf)
          .filter((side) => side >= 0),
      ).size > 1,
  );
  const effect = split && splitStore(situation, split);
  const lead = "Messages between the sides get no answer, so callers can only time out.";
  return [
    {
      topic: "partition",
      rank: notableFailures(status).length > 0 ? "outage" : "fault",
      title: { five: "The network is split", student: "The network is partitioned" },
      text: {
        five: `Notes can’t get from one side to the other.${effect ? ` ${effect.five}` : ""}`,
        student: effect ? effect.student : lead,
        expert: effect
          ? (effect.expert ?? effect.student)
          : `${lead} A partition is indistinguishable from a slow peer, so a timed-out write has an unknown outcome.`,
      },
      lesson: split?.kind === "sql" ? "split-brain" : "cap",
      suggestion: action("Join the sides again.", "Heal the network.", ["heal"]),
    },
  ];
}

function splitStore(situation: Situation, store: Component): Leveled {
  const name = phraseFor(store);
  const lead = `The partition separates ${name}’s nodes.`;
  if (store.kind === "raft")
    return {
      five: `Only a side with more than half of ${name} can make changes.`,
      student: `${lead} Only a side with a majority can elect a leader and commit writes, so a caller that can’t reach such a side can’t write.`,
    };
  if (store.kind === "quorum")
    return settingsOf(store, "quorum").mode === "CP"
      ? {
          five: `${name} would rather say “I can’t” than give a wrong answer.`,
          student: `${lead} In CP mode, a node that can’t reach its quorum refuses the request, giving up availability.`,
        }
      : {
          five: `Both sides of ${name} keep answering, even though they might disagree.`,
          student: `${lead} In AP mode, every side keeps answering, so reads can be stale, and the last write wins once the network heals.`,
        };
  const leaders = leadersOf(situation, store);
  return leaders.length > 1
    ? {
        five: `${shortList(leaders)} each think they’re the boss of ${name}.`,
        student: `${shortList(leaders)} each act as ${name}’s primary, which is called split brain. Any write that the old primary confirms now is lost.`,
        expert: `Split brain: ${shortList(leaders)} each act as ${name}’s primary. The old one is fenced only when it learns about the new epoch, and its divergent writes are then discarded.`,
      }
    : {
        five: `Some of ${name}’s helpers can’t copy the boss’s notebook.`,
        student: `${lead} A replica that can’t reach the primary falls behind, and if the operator can’t reach the primary, it promotes a replica.`,
      };
}

function slowNodes({ design, faults: { slow } }: Situation): Finding[] {
  if (slow.length === 0) return [];
  const who = `${shortList(slow.map((id) => phraseForNode(design, id)))} ${slow.length === 1 ? "is" : "are"} slow`;
  return [
    {
      topic: "slow",
      rank: "fault",
      title: { five: who, student: who },
      text: {
        five: "A slow helper reads one note at a time, and the other notes have to wait.",
        student:
          "A slowed node handles one message or timer at a time, however many threads it has, so messages can pile up in front of it.",
      },
      lesson: "scatter-gather",
      suggestion: null,
    },
  ];
}

function lostMessages({ faults, status }: Situation): Finding[] {
  if (!faults.losesMessages) return [];
  const timesOut = notableFailures(status).some(({ reason }) => reason === "timeout");
  return [
    {
      topic: "links",
      rank: timesOut ? "outage" : "fault",
      title: { five: "Some notes get lost", student: "A link is losing messages" },
      text: {
        five: "When a note gets lost, nobody is told. Whoever sent it just waits and waits.",
        student:
          "A caller can’t tell a lost request from a lost reply. Either way, it waits for its timeout and doesn’t know whether the call took effect.",
      },
      lesson: "client-server",
      suggestion: null,
    },
  ];
}
