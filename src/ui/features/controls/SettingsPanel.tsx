import { usePage } from "../../components/lab-context.ts";
import { ScrollRegion } from "../../components/ScrollRegion.tsx";
import { Seed } from "../playback/Seed.tsx";
import { Parameters } from "./Parameters.tsx";
import { RuleList } from "./RuleList.tsx";
import styles from "./Controls.module.css";

/** All of the lesson's settings, its protocol rules, and the seed. */
export function SettingsPanel() {
  const manifest = usePage((page) => page.manifest);
  if (!manifest) return null;
  return (
    <ScrollRegion label="Settings" className={`${styles.panel} ${styles.roomy}`}>
      <section aria-label="System" className={styles.part}>
        <h2>System</h2>
        <Parameters parameters={manifest.parameters} roomy />
        <Seed />
      </section>
      {manifest.rules.length > 0 && (
        <section aria-label="Protocol rules" className={styles.part}>
          <h2>Protocol rules</h2>
          <RuleList />
        </section>
      )}
    </ScrollRegion>
  );
}
