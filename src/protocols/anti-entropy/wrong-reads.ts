/** Marks reads that return a stale, deleted, or corrupt value, which no replica could detect on its own. */
import {
  defineChecks,
  formatValue,
  type EventId,
  type VisualMetric,
  type Micros,
  type NodeId,
} from "#sdk";
import { SMALL } from "./table.ts";
import { results, type logEvents } from "./text.ts";

interface Version {
  /** The value, or null if the row is deleted or doesn't exist. */
  readonly value: unknown;
  readonly at: Micros;
}

interface Reads {
  /** For each key, the newest acknowledged version and any later ones. */
  readonly current: Readonly<Record<string, readonly Version[]>>;
  /** For each client's latest read, the values that it may return. */
  readonly allowed: Readonly<Record<NodeId, { key: string; values: readonly unknown[] }>>;
  readonly last: {
    readonly client: NodeId;
    readonly key: string;
    readonly value: unknown;
    readonly event: EventId;
  } | null;
}

const versionsOf = ({ current }: Reads, key: string): readonly Version[] =>
  current[key] ?? [{ value: SMALL[key]?.value ?? null, at: 0 }];

const tracker = defineChecks<typeof logEvents>().defineMetric<Reads>({
  id: "wrong-reads",
  start: () => ({ current: {}, allowed: {}, last: null }),
  on: {
    call(state, { node, data: { operation } }) {
      if (operation.f !== "read") return state;
      const key = operation.key!;
      const values = versionsOf(state, key).map(({ value }) => value);
      return { ...state, allowed: { ...state.allowed, [node]: { key, values } } };
    },
    log: {
      written: (state, { key, value, at }) => ({
        ...state,
        current: { ...state.current, [key]: [...versionsOf(state, key), { value, at }] },
        allowed: Object.fromEntries(
          Object.entries(state.allowed).map(([client, read]) => [
            client,
            read.key === key ? { key, values: [...read.values, value] } : read,
          ]),
        ),
      }),
    },
    return(state, { id, node, data: { operation, outcome, value = null } }) {
      if (outcome !== "ok") return state;
      const key = operation.key!;
      if (operation.f === "read") {
        const { [node]: read, ...allowed } = state.allowed;
        const isCorrect = read!.values.includes(value);
        return {
          ...state,
          allowed,
          last: isCorrect ? state.last : { client: node, key, value, event: id },
        };
      }
      const versions = versionsOf(state, key);
      const written = operation.f === "delete" ? null : formatValue(operation.value);
      const since = versions.find((version) => version.value === written)?.at ?? 0;
      const remaining = versions.filter(({ at }) => at >= since);
      return { ...state, current: { ...state.current, [key]: remaining } };
    },
  },
  read: () => [],
});

export const wrongReads: VisualMetric<Reads> = {
  ...tracker,
  annotate: ({ last }, before) =>
    last === null || last === before.last
      ? null
      : {
          node: last.client,
          word: "wrong",
          cause: last.event,
          ...results.wrongRead(
            last.client,
            last.key,
            last.value === null ? null : formatValue(last.value),
          ),
        },
};
