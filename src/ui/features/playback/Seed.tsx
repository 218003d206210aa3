import { Dices } from "lucide-react";
import { useState } from "react";
import { useLab, usePage } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";
import styles from "./PlaybackBar.module.css";

/** Shows and edits the random seed. Changing the seed starts a new run with the same settings. */
export function Seed() {
  const lab = useLab();
  const seed = usePage((page) => page.seed);
  const [draft, setDraft] = useState<string | null>(null);
  const commit = (): void => {
    const next = Number(draft);
    setDraft(null);
    if (draft === null || draft === "" || next === seed) return;
    if (Number.isSafeInteger(next) && next >= 0) void lab.loader.open({ seed: next });
    else lab.notifications.toast("A seed must be a whole number, 0 or greater.", "wrong");
  };
  return (
    <form
      className={styles.seed}
      onSubmit={(event) => {
        event.preventDefault();
        commit();
      }}
    >
      <label title="Random seed. The same seed replays the same run.">
        <span>Seed</span>
        <input
          inputMode="numeric"
          size={Math.max(2, String(draft ?? seed).length)}
          value={draft ?? String(seed)}
          onChange={(event) => setDraft(event.target.value.replace(/\D/g, "").slice(0, 15))}
          onBlur={commit}
          onKeyDown={(event) => event.key === "Escape" && setDraft(null)}
        />
      </label>
      <Button
        variant="plain"
        small
        aria-label="New seed"
        title="New seed (restarts the simulation)"
        onClick={() => void lab.loader.open({ seed: randomSeed(seed) })}
      >
        <Dices aria-hidden="true" />
      </Button>
    </form>
  );
}

/**
 * Returns a random seed other than `current`. Unseeded randomness is safe here, because this code runs outside the
 * deterministic simulator.
 */
function randomSeed(current: number): number {
  const [drawn = 0] = crypto.getRandomValues(new Uint32Array(1));
  const seed = 1 + (drawn % 9_999);
  return seed === current ? seed + 1 : seed;
}
