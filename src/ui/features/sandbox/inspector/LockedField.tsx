import { Lock } from "lucide-react";
import type { Setting } from "../../../../sandbox/design/settings.ts";
import styles from "./Inspector.module.css";
import { Field } from "./SettingField.tsx";

interface LockedFieldProps {
  readonly setting: Setting;
  /** The value right now. The traffic slider or a test's own load can change it. */
  readonly value: string;
  /** The value that the challenge's test starts with. */
  readonly fixed: string;
}

/** Shows a setting that the open challenge doesn't let the user change. */
export function LockedField({ setting, value, fixed }: LockedFieldProps) {
  const { label, help, values, range } = setting;
  const text = (word: string) => values.find((choice) => choice.value === word)?.label ?? word;
  return (
    <Field
      label={label}
      help={`${help} The challenge sets this, so you can’t change it.`}
      note={
        setting.read(value) === setting.read(fixed)
          ? range?.unit
          : `the test starts with ${text(fixed)}`
      }
    >
      <span className={styles.locked} title="The challenge sets this">
        {text(value)}
        <Lock role="img" aria-label="Locked by the challenge" />
      </span>
    </Field>
  );
}
