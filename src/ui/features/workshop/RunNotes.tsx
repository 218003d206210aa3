import { useStore } from "zustand";
import { Button } from "../../components/Button.tsx";
import { useLab, usePage } from "../../components/lab-context.ts";
import { ScrollRegion } from "../../components/ScrollRegion.tsx";
import { capitalized } from "../../store/rejection.ts";
import { isSameProgram } from "../../store/workshop/saved-programs.ts";
import { Guarantees } from "../explain/Guarantees.tsx";
import pane from "../explain/Pane.module.css";
import { RightNow } from "../explain/RightNow.tsx";
import { LineLink } from "./LineNote.tsx";
import styles from "./Run.module.css";
import { useWorkshop, useWorkshopState } from "./use-workshop.ts";

/** Warns that the canvas shows other code than the editor does. */
export function OutdatedNote() {
  const workshop = useWorkshop();
  const isOutdated = useWorkshopState(
    ({ ran, program }) => ran !== null && !isSameProgram(ran, program),
  );
  if (!isOutdated) return null;
  return (
    <p className={styles.outdated}>
      Your code has changed.
      <Button variant="act" small onClick={() => void workshop.run()}>
        Rerun
      </Button>
    </p>
  );
}

/** Takes the canvas's place while no program is running, and says why. */
export function NoRun() {
  const workshop = useWorkshop();
  const awaitsClick = useWorkshopState((state) => state.awaitsClick);
  const refusal = useWorkshopState((state) => state.refusal);
  const crash = useStore(useLab().playback.store, (state) => state.why);
  return (
    <section id="stage" aria-busy={false} aria-label="Nothing is running" className={styles.noRun}>
      <h2>
        {awaitsClick
          ? "Read the code, and then run it"
          : refusal
            ? "Your program couldn’t start"
            : "Your program was stopped"}
      </h2>
      {awaitsClick ? (
        <p>Shared code runs only when you say so. It can’t reach the network or your files.</p>
      ) : refusal ? (
        <p>
          {capitalized(refusal.message)} {refusal.at && <LineLink at={refusal.at} />}
        </p>
      ) : (
        <p role="alert">{`${crash} Your code is still in the editor.`}</p>
      )}
      <Button variant="act" onClick={() => void workshop.run()}>
        {awaitsClick ? "Run the shared code" : "Run again"}
      </Button>
    </section>
  );
}

/** The explanation pane: what is happening at the playhead or how the failing run ends, and which guarantees hold. */
export function RunExplanation() {
  const guide = usePage((page) => page.manifest?.lab);
  const failure = useWorkshopState((state) => state.failure);
  const end = useWorkshopState((state) => state.moments.at(-1)?.event ?? 0);
  const isBeforeEnd = usePage((page) => page.shown.event < end);
  return (
    <ScrollRegion label="Explanation" className={`${pane.body} ${styles.explanation}`}>
      {failure && isBeforeEnd ? (
        <section className={pane.now} data-outcome="failing">
          <h3>How this run ends</h3>
          <div>{failure.sentence}</div>
        </section>
      ) : (
        guide && <RightNow guide={guide} />
      )}
      <Guarantees />
    </ScrollRegion>
  );
}
