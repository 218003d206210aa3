import { useState } from "react";
import { lessons } from "../../../lessons/catalog/lessons.ts";
import type { Compared } from "../../store/slices/comparison.ts";
import { useLab, usePage, useRun } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";
import { Dialog } from "../../components/Dialog.tsx";
import { OtherSetting } from "../sandbox/OtherSetting.tsx";
import { comparisonChoices } from "./choices.ts";
import styles from "./Compare.module.css";

/**
 * Lets the user pick a second run to compare with the current one. It can be another branch, or the same script with a
 * different setting, seed, or protocol.
 */
export function CompareDialog() {
  const lab = useLab();
  const manifest = usePage((page) => page.manifest);
  const settings = useRun((run) => run.settings);
  const branches = useRun((run) => run.branches);
  if (!manifest) return null;
  const choices = comparisonChoices(manifest, settings, branches, manifest.design ? [] : lessons);
  const start = (compared: Compared): void => {
    lab.comparison.compare(compared);
    lab.overlays.setOverlay(null);
  };
  return (
    <Dialog title="Compare two runs" onClose={() => lab.overlays.setOverlay(null)}>
      <div className={styles.form}>
        <p>
          A second run plays next to this one, with the same clock, seed, and script. Whatever you
          do on the left also happens on the right.
        </p>
        <h3>Different setting</h3>
        {manifest.design && <OtherSetting design={manifest.design} onChoose={start} />}
        <dl className={styles.settings}>
          {choices.settings.map((group) => (
            <div key={group.label}>
              <dt>{group.label}</dt>
              <dd>
                <Choices choices={group.choices} onChoose={start} />
              </dd>
            </div>
          ))}
          <div>
            <dt>Seed</dt>
            <dd>
              <OtherSeed onChoose={start} />
            </dd>
          </div>
        </dl>
        <h3>Different branch</h3>
        {choices.branches.length === 0 ? (
          <p className={styles.quiet}>
            There are no other branches yet. Rewind and do something different to create one, then
            compare it with the original.
          </p>
        ) : (
          <Choices choices={choices.branches} onChoose={start} />
        )}
        {choices.lessons.length > 0 && (
          <>
            <h3>Different protocol</h3>
            <Choices choices={choices.lessons} onChoose={start} />
          </>
        )}
      </div>
    </Dialog>
  );
}

function Choices(props: {
  readonly choices: readonly Compared[];
  readonly onChoose: (compared: Compared) => void;
}) {
  return (
    <div className={styles.choices}>
      {props.choices.map((choice) => (
        <Button key={JSON.stringify(choice.beside)} small onClick={() => props.onChoose(choice)}>
          {choice.right}
        </Button>
      ))}
    </div>
  );
}

function OtherSeed({ onChoose }: { readonly onChoose: (compared: Compared) => void }) {
  const seed = usePage((page) => page.seed);
  const [other, setOther] = useState(String(seed + 1));
  const number = /^\d{1,15}$/.test(other) ? Number(other) : null;
  return (
    <form
      className={styles.choices}
      onSubmit={(event) => {
        event.preventDefault();
        if (number === null) return;
        onChoose({
          beside: { changes: { seed: number } },
          left: `seed ${seed}`,
          right: `seed ${number}`,
        });
      }}
    >
      <input
        inputMode="numeric"
        aria-label="Other seed"
        value={other}
        onChange={(event) => setOther(event.target.value)}
      />
      <Button small type="submit" disabled={number === null || number === seed}>
        Compare seeds
      </Button>
    </form>
  );
}
