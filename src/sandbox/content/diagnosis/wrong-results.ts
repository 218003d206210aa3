/**
 * Explains what the checkers have found. The design may have changed since, so a cause is named only as something that
 * the current design allows.
 */
import { SECOND } from "../../../sim/time.ts";
import { componentNamed, settingsOf, type Component, type Design } from "../../design/design.ts";
import { phraseFor } from "../../design/names.ts";
import { isBroker, isService, isStore } from "../../design/kinds.ts";
import type { Anomaly } from "../../measure/anomalies.ts";
import { shortList, ofKind, setOnWires, wiresLeadingTo } from "./facts.ts";
import { edit, polished, type Explanation, type Finding, type Situation } from "./finding.ts";

type Evidence = Pick<Situation, "design" | "status">;

/** A wrong result counts as news for this long. */
const RECENT = 10 * SECOND;
/** Below this share of the served requests, stale reads get only a remark, because any cache causes a few. */
const FEW_STALE = 0.01;

const EXPLANATIONS: Readonly<Record<Anomaly, (evidence: Evidence) => Explanation>> = {
  "lost-writes": lostWrites,
  "double-charges": doubleCharges,
  oversold,
  "stale-reads": staleReads,
};

/** Explains one kind of wrong result that the run has had. */
export function explainAnomaly(evidence: Evidence, anomaly: Anomaly): Explanation {
  return polished(EXPLANATIONS[anomaly](evidence));
}

export function wrongResultFindings(situation: Situation): Finding[] {
  const { anomalies, time, total } = situation.status;
  const found = (Object.keys(EXPLANATIONS) as Anomaly[]).flatMap((id): Finding | [] => {
    const { count, latest } = anomalies[id];
    if (latest === null) return [];
    const isRecent = time - latest < RECENT;
    const ofStale = isRecent && count >= FEW_STALE * total.served ? "wrong-results" : "note";
    const ofOthers = isRecent ? "damage" : "wrong-results";
    return {
      topic: id,
      rank: id === "stale-reads" ? ofStale : ofOthers,
      ...explainAnomaly(situation, id),
    };
  });
  return [...found, ...messageFindings(situation)];
}

function lostWrites({ design, status }: Evidence): Explanation {
  const title = { five: "Something that was saved is gone", student: "Confirmed writes were lost" };
  const where = Object.keys(status.lostWrites).flatMap(
    (name) => componentNamed(design, name) ?? [],
  );
  const sql = where.find(
    (one) => one.kind === "sql" && settingsOf(one, "sql").replication === "async",
  );
  if (sql) {
    const name = phraseFor(sql);
    const needsReplicas = settingsOf(sql, "sql").replicas < 2;
    return {
      title,
      text: {
        five: `${name} says “Got it!” before anyone has made a copy. If its notebook goes missing right then, the newest notes are gone.`,
        student: `${name}’s primary confirms a write before any replica has it. If the primary is replaced or its disk is wiped, the writes that it hadn’t shipped are gone.`,
        expert: `${name} replicates asynchronously, so losing the primary discards its unshipped log suffix. The recovery point is the replication lag, or a whole partition under split brain.`,
      },
      lesson: "primary-backup",
      suggestion: edit(
        "Make a copy first, and only then say “Got it!”",
        `Switch ${name} to semi-synchronous replication${needsReplicas ? " with two replicas, which restarts the run" : ""}.`,
        [
          `set ${sql.name}.replication semi-sync`,
          ...(needsReplicas ? [`set ${sql.name}.replicas 2`] : []),
        ],
      ),
    };
  }
  const broker = where.find(({ kind }) => kind === "queue" || kind === "log");
  if (broker) {
    const hasty = consumersOf(design, [broker]).filter(
      (one) => one.kind === "worker" && settingsOf(one, "worker").ack === "before",
    );
    const names = shortList(hasty.map(phraseFor));
    return {
      title: { five: "Some jobs never got done", student: "Confirmed messages were lost" },
      text: {
        five: `${phraseFor(broker)} promised that some jobs would get done, but they came off its list before anyone finished them.`,
        student:
          hasty.length > 0
            ? `A message is acknowledged by ${names} before it’s processed. If the work then fails, ${phraseFor(broker)} never delivers it again.`
            : `${phraseFor(broker)} confirmed messages and then dropped them unprocessed. That happens after an early acknowledgment, at a log’s retention limit, or when its disk is gone.`,
      },
      lesson: "message-queue",
      suggestion: edit(
        "Cross a job off only after it’s done.",
        `Make ${names} acknowledge after processing.`,
        hasty.map(({ name }) => `set ${name}.ack after`),
      ),
    };
  }
  const isOverwritten = Object.keys(status.lostWrites).length === 0;
  return {
    title,
    text: isOverwritten
      ? {
          five: "The note with the latest time on it wins. One clock was wrong, so an old note beat a new one.",
          student:
            "The write with the latest timestamp wins. When clocks disagree, a newer write can get an earlier timestamp and be discarded.",
        }
      : {
          five: "People were told that their notes were saved, but no notebook that’s still in use has them.",
          student:
            "A store confirmed these writes, but none of the copies that it now relies on has them. A write survives only as long as one of its copies does.",
        },
    lesson: isOverwritten ? "clock-skew" : "primary-backup",
    suggestion: null,
  };
}

function staleReads({ design, status }: Evidence): Explanation {
  const [cdns, caches] = [ofKind(design, "cdn"), ofKind(design, "cache")];
  const lagging = [
    ...ofKind(design, "sql").filter((one) => settingsOf(one, "sql").reads === "replicas"),
    ...ofKind(design, "raft").filter((one) => settingsOf(one, "raft").reads === "followers"),
  ];
  const quorums = ofKind(design, "quorum").map((one) => ({ one, ...settingsOf(one, "quorum") }));
  const small = quorums.filter(({ r, w, n, nodes }) => r + w <= Math.min(n, nodes));
  const available = quorums.filter(({ mode }) => mode === "AP");
  const beforeStores = design.components
    .filter(({ kind }) => isStore(kind))
    .flatMap(({ name }) => wiresLeadingTo(design, name));
  const brokers = design.components.filter(
    ({ name, kind }) => isBroker(kind) && beforeStores.some(({ from }) => from === name),
  );
  const hasLostWrites = status.anomalies["lost-writes"].count > 0;
  const causes = [
    ...(hasLostWrites ? ["a lost write leaves the older value in place"] : []),
    ...brokers.map((one) => `${phraseFor(one)} confirms a write before a worker has stored it`),
    ...cdns.map(
      (one) =>
        `${phraseFor(one)} serves its copy until it expires${settingsOf(one, "cdn").purge === "off" ? "" : " or a purge arrives"}`,
    ),
    ...lagging.map((one) => `${phraseFor(one)} answers from replicas that can lag`),
    ...small.map(({ one }) => `${phraseFor(one)}’s read and write quorums don’t have to overlap`),
    ...available.map(({ one }) => `${phraseFor(one)} answers without a quorum in AP mode`),
    ...caches.map(
      (one) =>
        `a slow read can put an old value back in ${phraseFor(one)} after a write removed it`,
    ),
  ];
  const why =
    causes.length === 0
      ? "The replay shows which node gave the first such answer."
      : `Here, that can happen because ${causes.slice(0, 2).join(", and because ")}.`;
  return {
    title: { five: "Some people got an old answer", student: "Some reads were stale" },
    text: {
      five: "Somebody changed the answer, but the next person was told the old one, because not every copy had the change.",
      student: `A read returned an old value after a newer write had been confirmed. ${why}`,
      expert: `Reads missed writes that were acknowledged before they began, which violates linearizability. ${why}`,
    },
    lesson:
      lagging.length > 0
        ? "session-guarantees"
        : small.length + available.length > 0
          ? "quorum"
          : brokers.length > 0
            ? "event-sourcing"
            : causes.length > 0 && !hasLostWrites
              ? "caching"
              : "primary-backup",
    suggestion:
      edit(
        "Always ask the boss.",
        `Send the reads of ${shortList(lagging.map(phraseFor))} to the leader.`,
        lagging.map(
          ({ name, kind }) => `set ${name}.reads ${kind === "sql" ? "primary" : "leader"}`,
        ),
      ) ??
      edit(
        "Check more copies before answering.",
        "Raise R until R + W is greater than N.",
        small.map(({ one, w, n, nodes }) => `set ${one.name}.r ${Math.min(n, nodes) - w + 1}`),
      ),
  };
}

function doubleCharges({ design }: Evidence): Explanation {
  const wires = ofKind(design, "external").flatMap(({ name }) => wiresLeadingTo(design, name));
  return {
    title: { five: "Somebody paid twice", student: "Users were charged twice" },
    text: {
      five: "The payment worked, but it was sent again to be safe. The shop couldn’t tell that it was the same one.",
      student:
        "A payment took effect and was then sent again, as happens after a timeout or a redelivery. The provider recognizes a repeat only if it carries the same idempotency key.",
      expert:
        "At-least-once delivery repeated a call that isn’t idempotent. The key must be created at or above the outermost layer that retries, and passed on at every hop.",
    },
    lesson: "exactly-once",
    suggestion: edit(
      "Put a number on each payment, so the shop can spot a repeat.",
      "Turn on the idempotency key on every wire that leads to the provider.",
      setOnWires(design, [...new Set(wires)], "idempotency", "on"),
    ),
  };
}

function oversold({ design, status }: Evidence): Explanation {
  const title = { five: "More was sold than there was", student: "Items were oversold" };
  const racy = design.components.filter(
    (one) => isService(one.kind) && settingsOf(one, "service").take === "read-write",
  );
  const [seller] = [...racy, ...ofKind(design, "quorum")];
  if (seller)
    return {
      title,
      text: {
        five: "Two people looked at the shelf at the same time and saw the same ticket. Both of them got to buy it.",
        student: `${phraseFor(seller)} reads the stock and then writes it back in a separate step. Two buyers can read the same number, so two sales lower it by only one.`,
        expert: `${phraseFor(seller)} sells with a read-modify-write that isn’t atomic, so concurrent sales cause lost updates.`,
      },
      lesson: "isolation",
      suggestion: edit(
        "Look and take in one move.",
        `Make ${shortList(racy.map(phraseFor))} sell with an atomic update.`,
        racy.map(({ name }) => `set ${name}.take atomic`),
      ),
    };
  const hasLostWrites = status.anomalies["lost-writes"].count > 0;
  return {
    title,
    text: {
      five: "Not every sale was counted, so the shop thought it still had tickets left.",
      student: hasLostWrites
        ? "More sales were confirmed than there was stock. A store that loses a confirmed sale sells the same item again."
        : "More sales were confirmed than there was stock. To prevent that, every sale has to lower one shared count atomically before it’s confirmed.",
    },
    lesson: hasLostWrites ? "primary-backup" : "isolation",
    suggestion: null,
  };
}

function consumersOf(design: Design, brokers: readonly Component[]): Component[] {
  return design.components.filter(({ name }) =>
    design.wires.some(({ from, to }) => to === name && brokers.some((one) => one.name === from)),
  );
}

function messageFindings({ design, status: { messages } }: Situation): Finding[] {
  if (messages === null) return [];
  const findings: Finding[] = [];
  if (messages.twice > 0)
    findings.push({
      topic: "duplicates",
      rank: "wrong-results",
      title: { five: "Some jobs were done twice", student: "Messages were processed twice" },
      text: {
        five: "When nobody says “Done!” in time, the job is handed out again, even if it really was done.",
        student:
          "A message is sent again when its acknowledgment is late or missing, even if the work was done. Workers have to recognize duplicates or make their work safe to repeat.",
        expert:
          "Delivery is at least once, so redeliveries and retried publishes cause duplicates. Deduplication is per instance, while an idempotency key also covers redelivery to another one.",
      },
      lesson: "exactly-once",
      suggestion: edit(
        "Have each helper keep a list of finished jobs.",
        "Make the workers remember finished messages on disk, which catches repeats at the same instance.",
        ofKind(design, "worker")
          .filter((one) => settingsOf(one, "worker").dedupe !== "disk")
          .map(({ name }) => `set ${name}.dedupe disk`),
      ),
    });
  if (messages.outOfOrder > 0)
    findings.push({
      topic: "order",
      // A queue doesn't promise any order, so this is only a remark.
      rank: "note",
      title: {
        five: "Some jobs finished out of turn",
        student: "Messages were processed out of order",
      },
      text: {
        five: "Several helpers work at the same time, so a quick one can finish a later job first.",
        student:
          "A later message finished before an earlier one with the same key. A queue’s workers run side by side, so use a log if the order matters.",
        expert:
          "Competing consumers and redeliveries don’t preserve order per key. A log does, by processing each partition serially.",
      },
      lesson: "publish-subscribe",
      suggestion: null,
    });
  if (messages.deadLetters > 0)
    findings.push({
      topic: "dead-letters",
      rank: "wrong-results",
      title: { five: "Some jobs were put aside", student: "Jobs became dead letters" },
      text: {
        five: "Some jobs went wrong again and again, so they were put in a box for a grown-up to look at.",
        student:
          "These jobs failed until they reached the delivery limit. They’re set aside so that they don’t hold up the rest, but they haven’t been processed.",
      },
      lesson: "message-queue",
      suggestion: null,
    });
  return findings;
}
