import { useState } from "react";
import { componentNamed, labelOf, type Design } from "../../../sandbox/design/design.ts";
import { applyEdit } from "../../../sandbox/design/edit.ts";
import { KINDS } from "../../../sandbox/design/kinds.ts";
import { valueOf, type SettingTable, type Values } from "../../../sandbox/design/settings.ts";
import { wireSettings } from "../../../sandbox/design/wires.ts";
import { Button } from "../../components/Button.tsx";
import { Select } from "../../components/Select.tsx";
import type { Compared } from "../../store/slices/comparison.ts";
import styles from "./Sandbox.module.css";

interface Owner {
  /** The name in scripts, such as `api` or `api>db`. */
  readonly value: string;
  readonly label: string;
  readonly table: SettingTable;
  readonly values: Values;
}

function ownersIn(design: Design): Owner[] {
  return [
    ...design.components.map((one) => ({
      value: one.name,
      label: labelOf(one),
      table: KINDS[one.kind].settings,
      values: one.values,
    })),
    ...design.wires.map(({ from, to, values }) => {
      const [caller, callee] = [componentNamed(design, from)!, componentNamed(design, to)!];
      return {
        value: `${from}>${to}`,
        label: `${labelOf(caller)} → ${labelOf(callee)}`,
        table: wireSettings(caller.kind, callee.kind),
        values,
      };
    }),
  ];
}

interface OtherSettingProps {
  readonly design: Design;
  readonly onChoose: (compared: Compared) => void;
}

/** Picks the one setting in which the second run of a comparison differs from the open design. */
export function OtherSetting({ design, onChoose }: OtherSettingProps) {
  const [chosen, choose] = useState<{ owner?: string; id?: string; value?: string }>({});
  const [error, setError] = useState<string | null>(null);
  const owners = ownersIn(design);
  const owner = owners.find(({ value }) => value === chosen.owner) ?? owners[0];
  if (!owner) return null;
  const id = chosen.id ?? Object.keys(owner.table)[0]!;
  const setting = owner.table[id]!;
  const now = valueOf(owner.table, owner.values, id);
  const others = setting.values.filter(({ value }) => value !== now);
  const typed = chosen.value ?? (setting.range ? "" : others[0]!.value);
  const title = (value: string): string =>
    `${owner.label}, ${setting.label}: ${setting.values.find((one) => one.value === value)?.label ?? value}`;
  const submit = (): void => {
    const [target, value] = [`${owner.value}.${id}`, typed.replaceAll(/\s/g, "")];
    try {
      applyEdit(design, `set ${target} ${value}`);
    } catch (problem) {
      return setError(`${(problem as Error).message.replace(target, setting.label)}.`);
    }
    onChoose({
      beside: { changes: { parameters: { [target]: value } } },
      left: title(now),
      right: title(value),
    });
  };
  return (
    <form
      className={styles.other}
      onSubmit={(event) => {
        event.preventDefault();
        submit();
      }}
    >
      <Select
        name="Component or wire"
        choices={owners}
        value={owner.value}
        onChange={(next) => choose({ owner: next })}
      />
      <Select
        name="Setting"
        choices={Object.entries(owner.table).map(([value, { label }]) => ({ value, label }))}
        value={id}
        onChange={(next) => choose({ owner: owner.value, id: next })}
      />
      {setting.range ? (
        <input
          aria-label="Other value"
          placeholder={`now ${now}`}
          value={typed}
          onChange={({ target }) => choose({ ...chosen, value: target.value })}
        />
      ) : (
        <Select
          name="Other value"
          choices={others}
          value={typed}
          onChange={(value) => choose({ ...chosen, value })}
        />
      )}
      <Button small type="submit" disabled={typed.trim() === ""}>
        Compare settings
      </Button>
      {error !== null && <p role="alert">{error}</p>}
    </form>
  );
}
