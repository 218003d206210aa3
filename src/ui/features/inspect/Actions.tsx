import type { MenuAction } from "../../store/menu-actions.ts";
import { useLab } from "../../components/lab-context.ts";
import { ACTION_ICONS } from "../../components/action-icons.ts";
import { Button } from "../../components/Button.tsx";
import styles from "./Inspect.module.css";

/** Renders menu actions as a row of buttons. */
export function Actions({
  name,
  actions,
}: {
  readonly name: string;
  readonly actions: readonly MenuAction[];
}) {
  const lab = useLab();
  if (actions.length === 0) return null;
  return (
    <div role="group" aria-label={name} className={styles.buttons}>
      {actions.map(({ type, label, line, help }) => {
        const Icon = ACTION_ICONS[type];
        return (
          <Button
            key={line}
            small
            title={help}
            onClick={() => void lab.interventions.tryIntervene(line)}
          >
            <Icon aria-hidden="true" />
            {label}
          </Button>
        );
      })}
    </div>
  );
}
