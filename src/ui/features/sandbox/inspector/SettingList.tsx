import { useState, type ReactNode } from "react";
import { valueOf, type SettingTable, type Values } from "../../../../sandbox/design/settings.ts";
import { useFixedSettings } from "../challenges/use-challenge.ts";
import styles from "./Inspector.module.css";
import { LockedField } from "./LockedField.tsx";
import { SettingField } from "./SettingField.tsx";

interface SettingListProps {
  /** What has the settings, as written in scripts: `api`, `api>db`, or `network`. */
  readonly owner: string;
  readonly table: SettingTable;
  readonly values: Values;
  /** More fields, which follow the common settings. */
  readonly children?: ReactNode;
}

/** Shows the common settings of a table and those that the design has changed, with the rest under “More settings.” */
export function SettingList({ owner, table, values, children }: SettingListProps) {
  const fixed = useFixedSettings(owner);
  const ids = Object.keys(table);
  const hasCommon = ids.some((id) => table[id]!.basic);
  const isChanged = (id: string): boolean => valueOf(table, values, id) !== valueOf(table, {}, id);
  // This is decided once, so that a field doesn't move while it's being edited.
  const [notable] = useState(() => ids.filter((id) => isChanged(id) && !(id in fixed)));
  const rest = ids.filter((id) => hasCommon && !table[id]!.basic && !notable.includes(id));
  const changed = rest.filter(isChanged);
  const field = (id: string) =>
    id in fixed ? (
      <LockedField
        key={id}
        setting={table[id]!}
        value={valueOf(table, values, id)}
        fixed={fixed[id]!}
      />
    ) : (
      <SettingField
        key={id}
        target={`${owner}.${id}`}
        setting={table[id]!}
        value={valueOf(table, values, id)}
      />
    );
  return (
    <div>
      {ids.filter((id) => !rest.includes(id)).map(field)}
      {children}
      {rest.length > 0 && (
        <details className={styles.more}>
          <summary>
            More settings {changed.length > 0 && <small>{`${changed.length} changed`}</small>}
          </summary>
          {rest.map(field)}
        </details>
      )}
    </div>
  );
}
