import { useEffect } from "react";
import { usePage } from "../components/lab-context.ts";
import { lazy } from "../components/lazy.tsx";
import { LoadError, LazyBoundary } from "../components/LazyBoundary.tsx";
import { isWorkshop, SANDBOX } from "../store/routes.ts";
import styles from "./App.module.css";
import { Overlays } from "./Overlays.tsx";
import { Header } from "../features/header/Header.tsx";
import { PlaybackBar } from "../features/playback/PlaybackBar.tsx";
import { DesktopLayout } from "./DesktopLayout.tsx";
import { Canvases } from "./Canvases.tsx";
import { PHONE, useMedia } from "../components/use-media.ts";
import { prefetchPanels } from "./lazy-panels.tsx";
import { whenIdle } from "./system.ts";

const EmbedLayout = lazy(() =>
  import("./embed/EmbedLayout.tsx").then((file) => ({ default: file.EmbedLayout })),
);
const PhoneLayout = lazy(() =>
  import("./PhoneLayout.tsx").then((file) => ({ default: file.PhoneLayout })),
);
const PresenterLayout = lazy(() =>
  import("./presenter/PresenterLayout.tsx").then((file) => ({ default: file.PresenterLayout })),
);
const SandboxLayout = lazy(() =>
  import("./sandbox/SandboxLayout.tsx").then((file) => ({ default: file.SandboxLayout })),
);
const WorkshopLayout = lazy(() =>
  import("./workshop/WorkshopLayout.tsx").then((file) => ({ default: file.WorkshopLayout })),
);

/** Picks the lab's layout for the screen size and the mode. */
export function LabLayout() {
  const presenter = usePage((page) => page.presenter);
  const phone = useMedia(PHONE);
  const embedded = usePage((page) => page.embed !== null);
  const isSandbox = usePage((page) => page.lesson === SANDBOX);
  const inWorkshop = usePage((page) => isWorkshop(page.route));
  useEffect(() => {
    // The Workshop spends its download budget on the editor and the engine.
    if (import.meta.env.PROD && !embedded && !inWorkshop) whenIdle(() => void prefetchPanels());
  }, [embedded, inWorkshop]);
  // An embedded Workshop keeps its editor, because the user has to see shared code before running it.
  if (inWorkshop && !presenter) {
    return (
      <div className={styles.app}>
        <LazyBoundary>
          <WorkshopLayout />
        </LazyBoundary>
        <Overlays />
      </div>
    );
  }
  if (embedded || presenter) {
    return (
      <LazyBoundary
        failure={
          <div className={styles.app}>
            <LoadError />
            <Canvases />
            <PlaybackBar />
          </div>
        }
      >
        {embedded ? <EmbedLayout /> : <PresenterLayout />}
      </LazyBoundary>
    );
  }
  return (
    <div className={styles.app}>
      <a className="hidden" href="#stage" onClick={skipToCanvas}>
        Skip to the canvas
      </a>
      {!isSandbox && <Header phone={phone} />}
      <LazyBoundary key={`${phone} ${isSandbox}`}>
        {isSandbox ? <SandboxLayout /> : phone ? <PhoneLayout /> : <DesktopLayout />}
      </LazyBoundary>
      <Overlays />
    </div>
  );
}

function skipToCanvas(event: { preventDefault(): void }): void {
  event.preventDefault();
  document.getElementById("stage")?.focus();
}
