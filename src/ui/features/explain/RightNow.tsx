import type { ReactNode } from "react";
import type { LabGuide } from "../../../worker/messages/manifest.ts";
import { describeSituation } from "../../../worker/messages/situation.ts";
import { Announcer } from "../caption/Announcer.tsx";
import { useInPhase, usePage } from "../../components/lab-context.ts";
import { GuideText } from "./GuideText.tsx";
import styles from "./Pane.module.css";

interface RightNowProps {
  readonly guide: LabGuide;
  /** Content to show below the explanation. */
  readonly children?: ReactNode;
}

/** Says what is happening at the playhead, and why. */
export function RightNow({ guide, children }: RightNowProps) {
  const run = usePage((page) => page.shown);
  const manifest = usePage((page) => page.manifest);
  const level = usePage((page) => page.level);
  const isPaused = useInPhase("paused");
  if (!manifest) return null;
  const { outcome, headline, facts, why } = describeSituation(run, manifest, guide, level);
  const prompt = isPaused
    ? "The simulation is paused. Use Play to see what happens."
    : "Watch what happens next.";
  return (
    <section aria-label="Right now" className={styles.now} data-outcome={outcome}>
      <h2>Right now</h2>
      <h3>{headline}</h3>
      <p className={styles.facts}>
        {[...facts, ...(outcome === "waiting" ? [prompt] : [])].join(" ")}
      </p>
      {why !== null && <GuideText text={why} />}
      {children}
      <Announcer text={headline} />
    </section>
  );
}
