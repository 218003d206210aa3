import { useEffect, useId, useState } from "react";
import { clientLine, type ClientRequest } from "../../store/scripts.ts";
import { useLab, usePage } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";
import styles from "./Inspect.module.css";

interface ClientFormProps {
  readonly clients: readonly string[];
  /** The operations to offer, or null for all of them. */
  readonly only?: readonly string[] | null;
  /**
   * Set in an exercise, where the form starts blank so that it doesn't give away the answer. It lists what the learner
   * couldn't otherwise enter: more keys, values that the task doesn't spell out, and the servers to send through.
   */
  readonly exercise?: Readonly<Record<"keys" | "values" | "servers", readonly string[]>>;
}

const LABELS = {
  client: "Client",
  operation: "Operation",
  key: "Key",
  node: "Node",
  value: "Value",
  via: "Send to",
  anywhere: "Any server",
};
const CHILD_LABELS: typeof LABELS = {
  client: "Who",
  operation: "What to do",
  key: "Which one",
  node: "Which helper",
  value: "What to say",
  via: "Who to ask",
  anywhere: "Anyone",
};

/** A form that sends a request from a client. Selecting a client on the canvas also selects it here. */
export function ClientForm({ clients, only = null, exercise }: ClientFormProps) {
  const lab = useLab();
  const list = useId();
  const labels = usePage((page) => (page.level === "five" ? CHILD_LABELS : LABELS));
  const all = usePage((page) => page.manifest?.operations) ?? [];
  const operations = only === null ? all : all.filter(({ f }) => only.includes(f));
  const nodes = usePage((page) => page.manifest?.nodes) ?? [];
  const usualKeys = usePage((page) => page.manifest?.keys) ?? [];
  const keys = exercise
    ? [...new Set([...usualKeys, ...exercise.keys])].filter((key) => key !== "").toSorted()
    : usualKeys;
  const initial = (choices: readonly string[]): string =>
    exercise && choices.length > 1 ? "" : (choices[0] ?? "");
  const [request, setRequest] = useState<ClientRequest>({
    client: initial(clients),
    f: initial(operations.map(({ f }) => f)),
    via: null,
    key: initial(keys),
    value: exercise ? "" : "1",
  });
  const set = (change: Partial<ClientRequest>): void => setRequest({ ...request, ...change });
  useEffect(
    () =>
      lab.page.subscribe(({ selected }, before) => {
        if (
          selected !== before.selected &&
          selected?.type === "node" &&
          clients.includes(selected.id)
        )
          setRequest((old) => ({ ...old, client: selected.id }));
      }),
    [lab, clients],
  );
  if (operations.length === 0)
    return <p className={styles.quiet}>Clients in this lesson send their own requests.</p>;
  const operation =
    operations.find(({ f }) => f === request.f) ?? (exercise ? undefined : operations[0]);
  const takes = (name: "key" | "value"): boolean => operation?.arguments.includes(name) ?? false;
  const send = async (): Promise<void> => {
    const value = request.value.trim();
    if (
      !operation ||
      !(await lab.interventions.tryIntervene(clientLine({ ...request, value }, operation)))
    )
      return;
    // Increment the value, because a run is easier to follow when each write is different.
    if (takes("value") && /^\d+$/.test(value)) set({ value: String(+value + 1) });
  };
  const blank = (value: string) => value === "" && <option value="">Choose…</option>;
  return (
    <form
      className={styles.form}
      onSubmit={(event) => {
        event.preventDefault();
        void send();
      }}
    >
      {clients.length > 1 && (
        <label>
          <span>{labels.client}</span>
          <select
            required
            value={request.client}
            onChange={(event) => set({ client: event.target.value })}
          >
            {blank(request.client)}
            {clients.map((client) => (
              <option key={client}>{client}</option>
            ))}
          </select>
        </label>
      )}
      <label>
        <span>{labels.operation}</span>
        <select
          required
          value={operation?.f ?? ""}
          onChange={(event) => set({ f: event.target.value })}
        >
          {blank(operation?.f ?? "")}
          {operations.map((option) => (
            <option key={option.f} value={option.f}>
              {option.label}
            </option>
          ))}
        </select>
      </label>
      {takes("key") && (
        <label>
          <span>{labels.key}</span>
          <select
            required
            value={request.key}
            onChange={(event) => set({ key: event.target.value })}
          >
            {blank(request.key)}
            {keys.map((key) => (
              <option key={key}>{key}</option>
            ))}
          </select>
        </label>
      )}
      {operation?.nodeKind !== undefined && (
        <label>
          <span>{labels.node}</span>
          <select
            required
            value={nodes.some(({ id }) => id === request.value) ? request.value : ""}
            onChange={(event) => set({ value: event.target.value })}
          >
            {blank("")}
            {nodes
              .filter(({ kind }) => kind === operation.nodeKind)
              .map(({ id }) => (
                <option key={id} value={id}>
                  {id}
                </option>
              ))}
          </select>
        </label>
      )}
      {takes("value") && operation?.nodeKind === undefined && (
        <label>
          <span>{labels.value}</span>
          <input
            required
            size={6}
            list={exercise?.values.length ? list : undefined}
            pattern="[^\s;#]+"
            title="One word, without spaces"
            value={request.value}
            onChange={(event) => set({ value: event.target.value })}
          />
        </label>
      )}
      {exercise && (
        <datalist id={list}>
          {[...new Set(exercise.values)].toSorted().map((value) => (
            <option key={value}>{value}</option>
          ))}
        </datalist>
      )}
      {exercise && exercise.servers.length > 0 && (
        <label>
          <span>{labels.via}</span>
          <select
            value={request.via ?? ""}
            onChange={(event) => set({ via: event.target.value || null })}
          >
            <option value="">{labels.anywhere}</option>
            {exercise.servers.map((server) => (
              <option key={server}>{server}</option>
            ))}
          </select>
        </label>
      )}
      <Button variant="act" type="submit">
        Send
      </Button>
    </form>
  );
}
