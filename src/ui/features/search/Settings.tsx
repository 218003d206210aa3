import { useLab, usePage, useRun } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";

import { describeIfChanged } from "../../../worker/messages/parameters.ts";
import styles from "./Search.module.css";
import { useSearch } from "./use-search.ts";

/** Shows the protocol rules and settings that the counterexample search takes from the current run. */
export function Settings() {
  const lab = useLab();
  const manifest = usePage((page) => page.manifest);
  const search = useSearch();
  // Subscribe so that this renders again when the settings change or another run opens.
  useRun((run) => run.settings);
  usePage((page) => page.opened);
  const { settings } = search;
  if (!manifest) return null;
  const off = manifest.rules.filter((rule) => settings.rules[rule.id] === false);
  const changed = manifest.parameters.flatMap((parameter) =>
    describeIfChanged(parameter, settings.parameters[parameter.id]),
  );
  return (
    <div className={styles.settings}>
      {changed.length > 0 && <p className={styles.quiet}>{changed.join(", ")}.</p>}
      {off.length > 0 ? (
        <p>
          Turned off:{" "}
          {off.map((rule, i) => (
            <span key={rule.id}>
              {i > 0 && ", "}
              <strong>{rule.label}</strong>
            </span>
          ))}
          .
        </p>
      ) : (
        <p>
          {manifest.rules.length > 0
            ? "All protocol rules are on, so every guarantee should hold. Turn one off to see why it’s needed:"
            : "This lesson has no protocol rules to turn off."}
        </p>
      )}
      <div role="group" aria-label="Rules to turn off" className={styles.rules}>
        {manifest.rules.map((rule) => {
          const isOn = settings.rules[rule.id] !== false;
          return (
            <Button
              key={rule.id}
              small
              pressed={!isOn}
              title={isOn ? "Turn off" : "Turn on"}
              onClick={() =>
                void lab.interventions.tryIntervene(`rule ${rule.id} ${isOn ? "off" : "on"}`)
              }
            >
              {rule.label}
            </Button>
          );
        })}
      </div>
    </div>
  );
}
