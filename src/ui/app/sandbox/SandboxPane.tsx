import { useEffect, useRef, type ReactNode } from "react";
import { componentNamed, type Design } from "../../../sandbox/design/design.ts";
import { NETWORK } from "../../../sandbox/design/kinds.ts";
import { useLab, usePage } from "../../components/lab-context.ts";
import { LazyBoundary } from "../../components/LazyBoundary.tsx";
import { ScrollRegion } from "../../components/ScrollRegion.tsx";
import { LevelSwitch } from "../../features/explain/LevelSwitch.tsx";
import { NextStop } from "../../features/home/NextStop.tsx";
import { panelsFor } from "../../features/panel-list.ts";
import { Seed } from "../../features/playback/Seed.tsx";
import { ChallengePane } from "../../features/sandbox/challenges/ChallengePane.tsx";
import { ExampleCard } from "../../features/sandbox/examples/ExampleCard.tsx";
import { FaultSearchButton } from "../../features/sandbox/fault-search/FaultSearchButton.tsx";
import { ComponentInspector } from "../../features/sandbox/inspector/ComponentInspector.tsx";
import { InspectorFrame } from "../../features/sandbox/inspector/InspectorFrame.tsx";
import { SettingList } from "../../features/sandbox/inspector/SettingList.tsx";
import { WireInspector } from "../../features/sandbox/inspector/WireInspector.tsx";
import { Overview } from "../../features/sandbox/overview/Overview.tsx";
import { PanelContent } from "../lazy-panels.tsx";
import { MachineNames } from "./MachineNames.tsx";
import styles from "./SandboxLayout.module.css";

/** Explains the run, or else shows the open panel or the selected part. */
export function SandboxPane() {
  const design = usePage((page) => page.manifest?.design);
  return design && <Pane design={design} />;
}

function Pane({ design }: { readonly design: Design }) {
  const isChallenge = usePage((page) => page.designSource?.type === "challenge");
  const source = usePage((page) => page.designSource);
  const inspector = useInspector(design);
  const box = useRef<HTMLElement>(null);
  const hadFocus = useRef(false);
  const shown = usePage((page) => page.panel ?? page.selectedPart);
  // A button in the inspector can replace or close it, and the keyboard must not lose its place.
  useEffect(() => {
    if (hadFocus.current && document.activeElement === document.body)
      (box.current?.querySelector("h2") ?? document.getElementById("stage"))?.focus({
        preventScroll: true,
      });
    hadFocus.current = box.current?.contains(document.activeElement) ?? false;
  }, [shown]);
  return (
    <>
      {inspector && (
        <section
          ref={box}
          aria-label="Details"
          className={styles.inspector}
          onFocusCapture={() => (hadFocus.current = true)}
        >
          {inspector}
        </section>
      )}
      {/* The explanation stays mounted, so that grading or a search continues behind the inspector. */}
      <div className={styles.explanation} data-covered={inspector !== null}>
        <div className={styles.level}>
          <LevelSwitch wide />
        </div>
        <ScrollRegion label="Explanation" className={styles.body}>
          <LazyBoundary>
            {isChallenge && (
              <MachineNames>
                <ChallengePane />
              </MachineNames>
            )}
            <ExampleCard />
            {source && <NextStop here={source} className={styles.next} />}
            <Overview />
          </LazyBoundary>
        </ScrollRegion>
        <div className={styles.footer}>
          <FaultSearchButton isPrimary={!isChallenge} />
        </div>
      </div>
    </>
  );
}

/** Returns the open panel or the selected part's settings, or null if there is neither. */
function useInspector(design: Design): ReactNode {
  const lab = useLab();
  const part = usePage((page) => page.selectedPart);
  const panel = usePage((page) => panelsFor(page.manifest).find(({ id }) => id === page.panel));
  const close = (): void => lab.page.setState({ selectedPart: null, selected: null, panel: null });
  if (panel?.id === "settings")
    return (
      <InspectorFrame title={panel.label} onClose={close}>
        <SettingList owner="network" table={NETWORK} values={design.network} />
        <Seed />
      </InspectorFrame>
    );
  if (panel)
    return (
      <>
        <InspectorFrame title={panel.label} onClose={close} />
        <MachineNames>
          <PanelContent panel={panel.id} />
        </MachineNames>
      </>
    );
  if (part?.type === "component") {
    const component = componentNamed(design, part.name);
    return component ? (
      <ComponentInspector key={part.name} design={design} component={component} onClose={close} />
    ) : null;
  }
  const wire = design.wires.find(({ from, to }) => from === part?.from && to === part.to);
  return wire ? (
    <WireInspector key={`${wire.from}>${wire.to}`} design={design} wire={wire} onClose={close} />
  ) : null;
}
