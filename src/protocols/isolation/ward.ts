/** Collects the facts for the picture of the ward: the database's rows, each doctor's transaction, and the schedule. */
import {
  defineChecks,
  MILLISECOND,
  nodeSelectors,
  numberOf,
  type EventId,
  type Illustration,
  type Micros,
  type NodeId,
  type World,
} from "#sdk";
import type { Database } from "./database.ts";
import type { Doctor } from "./doctor.ts";
import { followHistory, NO_HISTORY, type History } from "./history.ts";
import { followJobs, testsOf, type Job, type Test } from "./jobs.ts";
import { locksOf, type RowLocks } from "./locks.ts";
import { DOCTORS, hasDocuments, ICU, INITIAL, isAtLeast, isRepeatableRead } from "./settings.ts";
import { misses, running, valuesOf, type Values } from "./store.ts";
import { describeRead, describeWrite, parameters, type logEvents } from "./text.ts";

/** The table that the latest statement used. */
type Table = "count" | "on call" | "ICU";

interface Step {
  readonly by: NodeId;
  readonly kind: "read" | "write" | "commit" | "abort";
  readonly text: string;
  /** The name of the anomaly that this step caused. */
  readonly anomaly?: string;
  /** When the database ran this step. */
  readonly at?: Micros;
}

/** A doctor's latest transaction. */
export interface Attempt {
  readonly number: number;
  /** What each read returned. */
  readonly reads: readonly Values[];
  readonly write: Values | null;
  readonly outcome: "running" | "committed" | "aborted";
  /** The check that aborted it: a row that it read or wrote had changed, or a cycle could form. */
  readonly conflict?: "read" | "wrote" | "cycle" | undefined;
}

export interface Ward {
  readonly level: string;
  /** Where a repeated read comes from: the latest data, the rows that were read before, or a snapshot. */
  readonly source: "read" | "remembered" | "snapshot";
  readonly table: Table;
  /** The committed rows, and an older count that a snapshot still needs. */
  readonly rows: Values;
  readonly oldCount: number | null;
  /** How many patients are really there. */
  readonly admitted: number;
  /** The doctor who committed the first new patient. */
  readonly firstToAdmit: NodeId | null;
  /** The doctors whose new patient is still waiting for a commit. */
  readonly admitting: readonly NodeId[];
  readonly doctors: readonly (Attempt & { readonly id: NodeId })[];
  readonly steps: readonly Step[];
  /** The doctors who must go first, because they took the earlier of two conflicting steps. Null if not shown. */
  readonly precede: readonly NodeId[] | null;
  /** Whether to show all of the tables at the same time, because the lab's doctors keep switching among them. */
  readonly showsAll?: true;
  /** The average network delay, if the picture shows it as the distance to the database. */
  readonly delay?: Micros;
  /** How long after Ann’s commit Bob first read, if the picture shows it. It’s negative if he read too soon. */
  readonly spareMs?: number;
  /** The final challenge's tests, if the picture shows them instead of the steps. */
  readonly tests?: readonly Test[];
  /** Whether a sign in the picture names the level. */
  readonly showsLevel?: true;
}

interface Seen extends Pick<Ward, "table" | "admitted" | "firstToAdmit" | "steps"> {
  readonly attempts: Readonly<Record<NodeId, Attempt>>;
  readonly jobs: readonly Job[];
  readonly history: History;
  readonly event: EventId | null;
}

const stores = nodeSelectors<Database>("database");
const clients = nodeSelectors<Doctor>("client");
const FRESH: Attempt = { number: 0, reads: [], write: null, outcome: "running" };
const MAX_STEPS = 9;

function tableOf(values: Values): Table {
  if ("patients" in values) return "count";
  return Object.keys(values).some((key) => key in ICU) ? "ICU" : "on call";
}

/** Describes a read. A search of the ICU finds its rows, because it doesn't ask for them by name. */
const describeQuery = (rows: Values): string =>
  tableOf(rows) === "ICU" ? describeRead(rows).replace("read", "finds") : describeRead(rows);

/** Appends a step to the schedule, and updates its doctor's transaction. */
function after(
  seen: Seen,
  world: World,
  step: Step,
  change: (attempt: Attempt) => Partial<Attempt>,
): Seen {
  if (!DOCTORS.includes(step.by)) return seen;
  const last = seen.attempts[step.by];
  // A transaction can end without a commit or an abort, such as when its rollback is lost.
  const number = stores.contextOrDisk(stores.one(world)).last?.[step.by]?.number ?? 0;
  const attempt =
    last?.outcome === "running" && last.number === number ? last : { ...FRESH, number };
  const attempts = { ...seen.attempts, [step.by]: { ...attempt, ...change(attempt) } };
  return {
    ...seen,
    attempts,
    steps: [...seen.steps, { ...step, at: world.time }].slice(-MAX_STEPS),
  };
}

/** Returns whether a doctor's running transaction found that they had already signed off. */
function isAlreadyOff({ attempts }: Seen, id: NodeId): boolean {
  const attempt = attempts[id];
  return attempt?.outcome === "running" && attempt.reads.at(-1)?.[id] === "off";
}

const aborts =
  (text: string, conflict?: Attempt["conflict"]) =>
  (seen: Seen, { by }: { readonly by: NodeId }, _: unknown, world: World) =>
    after(seen, world, { by, kind: "abort", text }, () => ({ outcome: "aborted", conflict }));

/** A crash of the database rolls back the running transactions. */
function afterCrash(seen: Seen, { node }: { readonly node: NodeId }): Seen {
  if (DOCTORS.includes(node)) return seen;
  const attempts = Object.entries(seen.attempts).map(([id, attempt]): [NodeId, Attempt] => [
    id,
    attempt.outcome === "running" ? { ...attempt, outcome: "aborted" } : attempt,
  ]);
  return { ...seen, attempts: Object.fromEntries(attempts) };
}

/** Returns whether a doctor's read is part of the cycle that just caused an abort. The database has already forgotten it. */
function wasInCycle({ attempts }: Seen, id: NodeId): boolean {
  const other = attempts[DOCTORS.find((one) => one !== id)!];
  const isAborted = Object.values(attempts).some(({ conflict }) => conflict === "cycle");
  const written = Object.keys(other?.write ?? {});
  const mine = attempts[id];
  if (!isAborted || !mine?.write) return false;
  return mine.reads.some((rows) => written.some((key) => key in rows));
}

/** Returns whether the other doctor has read what this doctor committed. */
function wasReadBack({ attempts }: Seen, id: NodeId): boolean {
  const mine = attempts[id];
  const reads = attempts[DOCTORS.find((one) => one !== id)!]?.reads ?? [];
  return (
    mine?.outcome === "committed" &&
    Object.entries(mine.write ?? {}).some(([key, value]) =>
      reads.some((rows) => rows[key] === value),
    )
  );
}

function factsOf(seen: Seen, world: World, showsGraph: boolean): Ward {
  const { settings } = world;
  const { versions = [], transactions = [] } = stores.contextOrDisk(stores.one(world));
  const counts = versions.filter(({ key }) => key === "patients");
  const by = (id: NodeId) => transactions.filter((txn) => txn.by === id);
  const levels = parameters.find(({ id }) => id === "isolation")!.values;
  const level = levels.find(({ value }) => value === settings.parameters["isolation"])!.label;
  // Until the first statement arrives, the doctors' tasks say which table matters.
  const tasks =
    seen.steps.length > 0
      ? ""
      : clients
          .all(world)
          .map((node) => clients.getContext(node)?.task)
          .join();
  const isHeld = running({ commits: 0, versions, transactions }).length > 0;
  return {
    level: hasDocuments(settings) ? "Documents" : level,
    source: isAtLeast(settings, "snapshot-isolation")
      ? "snapshot"
      : isRepeatableRead(settings)
        ? "remembered"
        : "read",
    table: tasks.includes("icu") ? "ICU" : tasks.includes("sign") ? "on call" : seen.table,
    rows: { ...INITIAL, ...ICU, ...valuesOf(versions) },
    oldCount: isHeld && counts.length > 1 ? Number(counts[0]!.value) : null,
    admitted: seen.admitted,
    firstToAdmit: seen.firstToAdmit,
    admitting: clients
      .all(world)
      .filter((node) => clients.getContext(node)?.task === "admit")
      .map(({ spec }) => spec.id)
      .filter((id) => seen.attempts[id]?.outcome !== "committed"),
    doctors: DOCTORS.map((id) => ({ id, ...(seen.attempts[id] ?? FRESH) })),
    steps: seen.steps,
    precede: showsGraph
      ? DOCTORS.filter(
          (id) =>
            wasInCycle(seen, id) ||
            wasReadBack(seen, id) ||
            by(id).some((reader) =>
              transactions.some((writer) => writer.by !== id && misses(reader, writer)),
            ),
        )
      : null,
  };
}

/** Names a new anomaly on the latest step or job of the doctor who caused it. */
function withAnomaly<T extends Step | Job>(
  items: readonly T[],
  found: History["newest"],
): readonly T[] {
  if (!found) return items;
  const last = items.findLast(({ by }) => by === found.nodes[0]);
  return items.map((item) => (item === last ? { ...item, anomaly: found.name } : item));
}

const wardOf = (
  id: string,
  draw: (seen: Seen, world: World) => Illustration<Ward | readonly RowLocks[]> | null,
) =>
  defineChecks<typeof logEvents>().defineMetric<Seen>({
    id,
    start: () => ({
      table: "count",
      admitted: INITIAL.patients,
      firstToAdmit: null,
      steps: [],
      attempts: {},
      jobs: [],
      history: NO_HISTORY,
      event: null,
    }),
    on: {
      crash: afterCrash,
      log: {
        read: (seen, { by, rows }, _, world) =>
          after(
            { ...seen, table: tableOf(rows) },
            world,
            { by, kind: "read", text: describeQuery(rows) },
            ({ reads }) => ({ reads: [...reads.slice(-1), rows] }),
          ),
        wrote: (seen, { by, writes }, _, world) =>
          after(
            { ...seen, table: tableOf(writes) },
            world,
            {
              by,
              kind: "write",
              text:
                writes[by] === "off" && isAlreadyOff(seen, by) ? "stay off" : describeWrite(writes),
            },
            () => ({ write: writes }),
          ),
        committed: (seen, { by, writes }, _, world) =>
          after(
            "patients" in writes
              ? { ...seen, admitted: seen.admitted + 1, firstToAdmit: seen.firstToAdmit ?? by }
              : seen,
            world,
            hasDocuments(world.settings)
              ? { by, kind: "write", text: describeWrite(writes) }
              : { by, kind: "commit", text: "commit" },
            () => ({ outcome: "committed" }),
          ),
        late: aborts("abort", "wrote"),
        invalid: aborts("abort", "read"),
        dangerous: aborts("abort", "cycle"),
        refused: aborts("rejected"),
        "rolled-back": aborts("roll back"),
      },
    },
    step(seen, step, world) {
      const history = followHistory(seen.history, step, world);
      const found = history.newest === seen.history.newest ? null : history.newest;
      const steps = withAnomaly(seen.steps, found);
      const jobs = followJobs(withAnomaly(seen.jobs, found), world);
      return { ...seen, steps, jobs, history, event: world.lastEvent };
    },
    read: () => [],
    figure: draw,
  });

const QUESTIONS = {
  count: "How many patients are there?",
  ICU: "Who’s in the ICU?",
  "on call": "Is anyone on call?",
};

export const ward = wardOf("ward", (seen, world) => {
  const facts: Ward = { ...factsOf(seen, world, false), showsLevel: true };
  return { type: "illustration", name: "isolation/ward", title: QUESTIONS[facts.table], facts };
});

/** The same picture without the level's name, for the first scene and for runs that have their own titles. */
export const plainWard = wardOf("plain-ward", (seen, world) => {
  const facts = factsOf(seen, world, false);
  return { type: "illustration", name: "isolation/ward", title: QUESTIONS[facts.table], facts };
});

/** Returns the time from Ann's commit to Bob's first read, once both have happened. */
function spareIn({ steps }: Seen): Pick<Ward, "spareMs"> {
  const commit = steps.find(({ by, kind }) => by === DOCTORS[0] && kind === "commit")?.at;
  const read = steps.find(({ by }) => by === DOCTORS[1])?.at;
  if (commit === undefined || read === undefined) return {};
  return { spareMs: Math.floor((read - commit) / MILLISECOND) };
}

export const hallway = wardOf("hallway", (seen, world) => {
  const delay = numberOf(world.settings.parameters["delay"]);
  const facts: Ward = { ...factsOf(seen, world, false), delay, ...spareIn(seen) };
  return { type: "illustration", name: "isolation/ward", title: QUESTIONS.count, facts };
});

export const labWard = wardOf("lab-ward", (seen, world) => {
  if (clients.all(world).length === 0) return null;
  const facts: Ward = { ...factsOf(seen, world, false), table: "count", showsAll: true };
  return { type: "illustration", name: "isolation/ward", title: facts.level, facts };
});

export const precedence = wardOf("precedence", (seen, world) => ({
  type: "illustration",
  name: "isolation/ward",
  title: "Precedence graph",
  facts: { ...factsOf(seen, world, true), table: "on call" },
}));

export const schedule = wardOf("schedule", (seen, world) => ({
  type: "illustration",
  name: "isolation/schedule",
  title: "Schedule",
  facts: factsOf(seen, world, false),
}));

export const audit = wardOf("audit", (seen, world) => {
  const facts: Ward = {
    ...factsOf(seen, world, false),
    tests: testsOf(seen.jobs),
    showsLevel: true,
  };
  return {
    type: "illustration",
    name: "isolation/audit",
    title: "Is it really serializable?",
    facts,
  };
});

export const locks = wardOf("locks", (seen, world) => ({
  type: "illustration",
  name: "isolation/locks",
  title: "If the database used locks",
  facts: locksOf(factsOf(seen, world, false).doctors),
}));
