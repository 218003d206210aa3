import { useState } from "react";
import { clientLine, type ClientRequest } from "../../store/scripts.ts";
import { useLab, usePage } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";
import styles from "./Inspect.module.css";

interface ClientFormProps {
  readonly clients: readonly string[];
  /** The operations to offer, or null for all of them. */
  readonly only?: readonly string[] | null;
  /**
   * Suggested requests. The form starts with the first one, and fills in the next each time the user sends a request.
   */
  readonly suggests?: readonly ClientRequest[];
}

const NOTHING: readonly ClientRequest[] = [];

/** A form that sends a request from a client. */
export function ClientForm({ clients, only = null, suggests = NOTHING }: ClientFormProps) {
  const lab = useLab();
  const all = usePage((page) => page.manifest?.operations) ?? [];
  const operations = only === null ? all : all.filter(({ f }) => only.includes(f));
  const keys = usePage((page) => page.manifest?.keys) ?? [];
  const [first, ...later] = suggests;
  const [next, setNext] = useState(later);
  const [request, setRequest] = useState<ClientRequest>({
    client: clients[0] ?? "",
    f: operations[0]?.f ?? "",
    via: null,
    ...first,
    key: first?.key || (keys[0] ?? ""),
    value: first?.value || "1",
  });
  const set = (change: Partial<ClientRequest>): void => setRequest({ ...request, ...change });
  const operation = operations.find((candidate) => candidate.f === request.f) ?? operations[0];
  if (!operation)
    return <p className={styles.quiet}>Clients in this lesson send their own requests.</p>;
  const takes = (name: "key" | "value"): boolean => operation.arguments.includes(name);
  const send = async (): Promise<void> => {
    const value = request.value.trim();
    if (!(await lab.interventions.tryIntervene(clientLine({ ...request, value }, operation))))
      return;
    const [suggested, ...rest] = next;
    setNext(rest);
    if (suggested) setRequest(suggested);
    // Increment the value, because a run is easier to follow when each write is different.
    else if (takes("value") && /^\d+$/.test(value)) set({ value: String(+value + 1) });
  };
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
          <span>Client</span>
          <select value={request.client} onChange={(event) => set({ client: event.target.value })}>
            {clients.map((client) => (
              <option key={client}>{client}</option>
            ))}
          </select>
        </label>
      )}
      <label>
        <span>Operation</span>
        <select value={operation.f} onChange={(event) => set({ f: event.target.value })}>
          {operations.map((option) => (
            <option key={option.f} value={option.f}>
              {option.label}
            </option>
          ))}
        </select>
      </label>
      {takes("key") && (
        <label>
          <span>Key</span>
          <select value={request.key} onChange={(event) => set({ key: event.target.value })}>
            {keys.map((key) => (
              <option key={key}>{key}</option>
            ))}
          </select>
        </label>
      )}
      {takes("value") && (
        <label>
          <span>Value</span>
          <input
            required
            size={6}
            pattern="[^\s;#]+"
            title="One word, without spaces"
            value={request.value}
            onChange={(event) => set({ value: event.target.value })}
          />
        </label>
      )}
      {request.via !== null && <span>via {request.via}</span>}
      <Button variant="act" type="submit">
        Send
      </Button>
    </form>
  );
}
