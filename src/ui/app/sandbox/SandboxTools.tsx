import { Button } from "../../components/Button.tsx";
import { useLab, usePage } from "../../components/lab-context.ts";
import { BranchesButton } from "../../features/branches/BranchesButton.tsx";
import { SiteButtons } from "../../features/header/Header.tsx";
import { panelsFor } from "../../features/panel-list.ts";
import { StepButtons } from "../../features/playback/PlaybackBar.tsx";
import { PhoneTools } from "../PhoneTools.tsx";
import styles from "./SandboxLayout.module.css";

/** The row of buttons that “More tools” adds. */
export function SandboxTools({ phone }: { readonly phone: boolean }) {
  const lab = useLab();
  const manifest = usePage((page) => page.manifest);
  const open = usePage((page) => page.panel);
  if (phone) return <PhoneTools />;
  return (
    <section aria-label="Tools" className={styles.tools}>
      <StepButtons />
      <BranchesButton />
      {panelsFor(manifest).map(({ id, label }) => (
        <Button
          key={id}
          pressed={id === open}
          onClick={() => lab.panels.setPanel(id === open ? null : id)}
        >
          {label}
        </Button>
      ))}
      <Button aria-keyshortcuts="F" onClick={() => lab.page.setState({ presenter: true })}>
        Present
      </Button>
      <SiteButtons />
    </section>
  );
}
