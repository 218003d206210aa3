import { Search } from "lucide-react";
import { usePage } from "../../components/lab-context.ts";
import styles from "./Events.module.css";
import { CATEGORIES, type Filter, type Category } from "./filter.ts";

interface FilterBarProps {
  readonly filter: Filter;
  readonly onChange: (filter: Filter) => void;
}

/** Filters the event log by text, event type, and node. */
export function FilterBar({ filter, onChange }: FilterBarProps) {
  const nodes = usePage((page) => page.manifest?.nodes) ?? [];
  return (
    <search className={styles.filter}>
      <label className={styles.find}>
        <Search aria-hidden="true" />
        <input
          type="search"
          aria-label="Search the event log"
          placeholder="Search…"
          value={filter.text}
          onChange={(event) => onChange({ ...filter, text: event.target.value })}
        />
      </label>
      <select
        aria-label="Event type"
        value={filter.category}
        onChange={(event) => onChange({ ...filter, category: event.target.value as Category })}
      >
        {CATEGORIES.map(({ id, label }) => (
          <option key={id} value={id}>
            {label}
          </option>
        ))}
      </select>
      <select
        aria-label="Filter by node"
        value={filter.node ?? ""}
        onChange={(event) => onChange({ ...filter, node: event.target.value || null })}
      >
        <option value="">All nodes</option>
        {nodes.map(({ id }) => (
          <option key={id}>{id}</option>
        ))}
      </select>
    </search>
  );
}
