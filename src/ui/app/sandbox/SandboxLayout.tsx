import { usePage } from "../../components/lab-context.ts";
import { LevelSwitch } from "../../features/explain/LevelSwitch.tsx";
import { Header } from "../../features/header/Header.tsx";
import { LabActions } from "../../features/lab/LabActions.tsx";
import { Notice } from "../../features/overlays/Notice.tsx";
import { PlaybackBar } from "../../features/playback/PlaybackBar.tsx";
import { ChallengePane } from "../../features/sandbox/challenges/ChallengePane.tsx";
import { ChallengesButton } from "../../features/sandbox/challenges/ChallengesButton.tsx";
import { ExamplesButton } from "../../features/sandbox/examples/ExamplesButton.tsx";
import { FaultSearchButton } from "../../features/sandbox/fault-search/FaultSearchButton.tsx";
import { MermaidButton } from "../../features/sandbox/mermaid/MermaidButton.tsx";
import { Overview } from "../../features/sandbox/overview/Overview.tsx";
import { ModeSwitch } from "../../features/sandbox/ModeSwitch.tsx";
import app from "../App.module.css";
import { Canvases } from "../Canvases.tsx";

/** The Sandbox's page. */
export function SandboxLayout({ phone }: { readonly phone: boolean }) {
  const isOpen = usePage((page) => page.manifest?.design !== undefined);
  const isChallenge = usePage((page) => page.designSource?.type === "challenge");
  const pane = isOpen && (
    <div className={app.scroll} style={{ padding: 16 }}>
      <LevelSwitch wide />
      {isChallenge && <ChallengePane />}
      <Overview />
      <FaultSearchButton />
    </div>
  );
  return (
    <>
      <Header phone={phone} />
      <div>
        <ModeSwitch />
        <ChallengesButton />
        <ExamplesButton />
        <MermaidButton />
      </div>
      <div className={app.desk}>
        <main className={`${app.lab} ${phone ? app.phone : ""}`}>
          <Notice />
          <Canvases />
          <PlaybackBar detailed={false}>
            <LabActions redo />
          </PlaybackBar>
          {phone && pane}
        </main>
        {!phone && (
          <aside className={app.pane} style={{ width: 340 }} aria-label="Explanation pane">
            {pane}
          </aside>
        )}
      </div>
    </>
  );
}
