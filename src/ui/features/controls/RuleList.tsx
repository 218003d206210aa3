import { useLab, usePage, useRun, useWording } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";
import { ChildWords } from "../../components/ChildWords.tsx";
import { Switch } from "../../components/Switch.tsx";
import styles from "./RuleList.module.css";

/** Lists each protocol rule with its switch, explanation, source, real-world example, and "See what breaks" button. */
export function RuleList() {
  const lab = useLab();
  const rules = usePage((page) => page.manifest?.rules) ?? [];
  const wording = useWording();
  const settings = useRun((run) => run.settings.rules);
  return (
    <ul className={styles.rules}>
      {rules.map((rule) => (
        <li key={rule.id}>
          <ChildWords>
            <Switch
              guards
              on={settings[rule.id] !== false}
              onChange={(on) =>
                void lab.interventions.tryIntervene(`rule ${rule.id} ${on ? "on" : "off"}`)
              }
            >
              {rule.label}
            </Switch>
          </ChildWords>
          <Button
            variant="act"
            small
            aria-label={`See what breaks: ${rule.label}`}
            title="Turns off only this rule and searches for a counterexample"
            onClick={() => void lab.interventions.findOutWhy(rule.id)}
          >
            See what breaks
          </Button>
          <p>{rule[wording]}</p>
          <p className={styles.source}>{rule.source}</p>
          {rule.realWorld !== undefined && (
            <p className={styles.realWorld}>
              <strong>In the real world</strong> {rule.realWorld}
            </p>
          )}
        </li>
      ))}
    </ul>
  );
}
