import { useLab, usePage, useRun, useWording } from "../lab-context.ts";
import { Button } from "../parts/Button.tsx";
import { Switch } from "../parts/Switch.tsx";
import styles from "./RuleList.module.css";

/** Every rule with its switch, what it is for, where it stands written, what history knows it by, and the way to find out why. */
export function RuleList({ onDone }: { readonly onDone: () => void }) {
  const lab = useLab();
  const rules = usePage((page) => page.manifest?.rules) ?? [];
  const wording = useWording();
  const settings = useRun((run) => run.settings.rules);
  return (
    <ul className={styles.rules}>
      {rules.map((rule) => (
        <li key={rule.id}>
          <Switch
            guards
            on={settings[rule.id] !== false}
            onChange={(on) => void lab.tryTo(`rule ${rule.id} ${on ? "on" : "off"}`)}
          >
            {rule.label}
          </Switch>
          <Button
            look="act"
            small
            aria-label={`Find out why: ${rule.label}`}
            title="Switches it off, and all others on, and looks for a run that breaks"
            onClick={() => {
              onDone();
              void lab.findOutWhy(rule.id);
            }}
          >
            Find out why
          </Button>
          <p>{rule[wording]}</p>
          <p className={styles.source}>{rule.source}</p>
          {rule.known !== undefined && (
            <p className={styles.known}>
              <strong>History</strong> {rule.known}
            </p>
          )}
        </li>
      ))}
    </ul>
  );
}
