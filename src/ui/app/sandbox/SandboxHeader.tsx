import { challengeById } from "../../../sandbox/content/challenges.ts";
import { exampleWithId } from "../../../sandbox/content/examples.ts";
import { usePage } from "../../components/lab-context.ts";
import { asWritten, NamesContext } from "../../components/names-context.ts";
import { ShareButton } from "../../features/header/ShareButton.tsx";
import header from "../../features/header/Header.module.css";
import { ThemeButton } from "../../features/header/Header.tsx";
import { Logo } from "../../features/header/Logo.tsx";
import { ChallengesButton } from "../../features/sandbox/challenges/ChallengesButton.tsx";
import { DesignsButton } from "../../features/sandbox/DesignsButton.tsx";
import { ExamplesButton } from "../../features/sandbox/examples/ExamplesButton.tsx";
import { MermaidButton } from "../../features/sandbox/mermaid/MermaidButton.tsx";
import { ModeSwitch } from "../../features/sandbox/ModeSwitch.tsx";
import type { DesignHome } from "../../store/slices/sandbox.ts";
import styles from "./SandboxLayout.module.css";

/** The Sandbox's header. On a phone, it holds the mode switch, and its links move below the canvas. */
export function SandboxHeader({ phone }: { readonly phone: boolean }) {
  const isCompared = usePage((page) => page.compared !== null);
  const subtitle = usePage(subtitleOf);
  return (
    <NamesContext value={asWritten}>
      <header className={`${header.header} ${styles.header}`}>
        <a className={header.logo} href="#/" aria-label="Netsplit home" title="All lessons">
          <Logo />
        </a>
        <div className={styles.titles}>
          <h1 className={header.title}>Sandbox</h1>
          <p>{subtitle}</p>
        </div>
        {(phone || isCompared) && <ModeSwitch />}
        {!phone && <DesignLinks />}
        <ShareButton phone={phone} />
        {!phone && <ThemeButton />}
      </header>
    </NamesContext>
  );
}

/** The buttons that open another design. */
export function DesignLinks() {
  return (
    <div role="group" aria-label="Designs" className={styles.links}>
      <ChallengesButton />
      <ExamplesButton />
      <DesignsButton />
      <MermaidButton />
    </div>
  );
}

function subtitleOf({ designSource: source, isDesignCopy }: DesignHome): string {
  if (source === null) return isDesignCopy ? "Shared design" : "My design";
  const title =
    source.type === "challenge"
      ? `Challenge: ${challengeById(source.id)?.title}`
      : `Example: ${exampleWithId(source.id)?.title}`;
  return isDesignCopy ? `${title} (shared)` : title;
}
