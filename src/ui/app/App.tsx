import { lazy, useEffect } from "react";
import { useHashLocation } from "wouter/use-hash-location";
import { lessonOf } from "../../lessons/catalog/lessons.ts";
import { Header } from "../features/header/Header.tsx";
import { DropTarget } from "../features/files/DropTarget.tsx";
import { useLab, usePage } from "../components/lab-context.ts";
import { Transport } from "../features/playback/PlaybackBar.tsx";
import type { Page } from "../store/page.ts";
import { Failure, Part } from "../components/LazyBoundary.tsx";
import styles from "./App.module.css";
import { DesktopLayout } from "./DeskLayout.tsx";
import { Overlays } from "./Overlays.tsx";
import { Canvases } from "./Stages.tsx";
import { PHONE, useMedia } from "./use-media.ts";

const EmbedLayout = lazy(() =>
  import("./embed/EmbedLayout.tsx").then((file) => ({ default: file.EmbedLayout })),
);
const PhoneLayout = lazy(() =>
  import("./PhoneLayout.tsx").then((file) => ({ default: file.PhoneLayout })),
);
const PresenterLayout = lazy(() =>
  import("./presenter/PresenterLayout.tsx").then((file) => ({ default: file.PresenterLayout })),
);
const SceneLayout = lazy(() =>
  import("./scenes/SceneLayout.tsx").then((file) => ({ default: file.SceneLayout })),
);

const CheckPage = lazy(() =>
  import("./CheckPage.tsx").then((file) => ({ default: file.CheckPage })),
);
const HomePage = lazy(() =>
  import("./pages/HomePage.tsx").then((file) => ({ default: file.HomePage })),
);
const GlossaryPage = lazy(() =>
  import("./pages/GlossaryPage.tsx").then((file) => ({ default: file.GlossaryPage })),
);
const ReferencePage = lazy(() =>
  import("./pages/ReferencePage.tsx").then((file) => ({ default: file.ReferencePage })),
);
const TeachingNotesPage = lazy(() =>
  import("./pages/SheetPage.tsx").then((file) => ({ default: file.TeachingNotesPage })),
);

/** The root component. */
export function App() {
  useAddress();
  const lab = useLab();
  const missing = usePage((page) => page.missing);
  const place = usePage((page) => page.place.type);
  return (
    <>
      <Part key={place}>
        <Layout />
      </Part>
      {missing !== null && (
        <Failure sentence={missing} onClose={() => lab.page.setState({ missing: null })} />
      )}
    </>
  );
}

/** Picks the layout for the current route and screen size. */
function Layout() {
  const presenter = usePage((page) => page.presenter);
  const phone = useMedia(PHONE);
  const embedded = usePage((page) => page.embed !== null);
  const place = usePage((page) => page.place);
  if (place.type === "scenes") {
    return (
      <>
        <Part>
          <SceneLayout place={place} />
        </Part>
        <Overlays />
      </>
    );
  }
  if (place.type !== "lesson") {
    return (
      <div className={styles.app}>
        <Part>
          {place.type === "home" && <HomePage />}
          {place.type === "check" && <CheckPage />}
          {place.type === "glossary" && <GlossaryPage term={place.term} />}
          {place.type === "reference" && <ReferencePage {...place} />}
          {place.type === "sheet" && <TeachingNotesPage lesson={place.lesson} />}
        </Part>
        <Overlays />
      </div>
    );
  }
  if (embedded || presenter) {
    return (
      <Part
        failure={
          <div className={styles.app}>
            <Failure />
            <Canvases />
            <Transport />
          </div>
        }
      >
        {embedded ? <EmbedLayout /> : <PresenterLayout />}
        <DropTarget />
      </Part>
    );
  }
  return (
    <div className={styles.app}>
      <a className="hidden" href="#stage" onClick={skipToCanvas}>
        Skip to the canvas
      </a>
      <Header phone={phone} />
      <Part key={String(phone)}>{phone ? <PhoneLayout /> : <DesktopLayout />}</Part>
      <Overlays />
      <DropTarget />
    </div>
  );
}

function skipToCanvas(event: { preventDefault(): void }): void {
  event.preventDefault();
  document.getElementById("stage")?.focus();
}

/** Opens the URL hash whenever it changes, keeps the document title up to date, and records each lesson as opened. */
function useAddress(): void {
  const lab = useLab();
  const [location] = useHashLocation();
  useEffect(() => {
    void lab.opening.open({ address: location });
  }, [lab, location]);
  const title = usePage(titleOf);
  useEffect(() => {
    document.title = title === null ? "Netsplit" : `${title} – Netsplit`;
  }, [title]);
  const opened = usePage(({ place, embed, manifest, card }) =>
    (place.type === "lesson" || place.type === "scenes") && embed === null && manifest
      ? (card?.id ?? null)
      : null,
  );
  useEffect(() => {
    if (opened === null) return;
    void import("../store/progress.ts").then(
      ({ progress }) => progress.done({ lesson: opened, what: "opened", id: opened }),
      () => undefined,
    );
  }, [opened]);
}

function titleOf({ place, card }: Page): string | null {
  if (place.type === "check") return "Consistency checker";
  if (place.type === "glossary") return "Glossary";
  if (place.type === "sheet") {
    return `Teaching notes: ${lessonOf(place.lesson)?.title ?? "unknown lesson"}`;
  }
  if (place.type === "reference") {
    return `Deep dive: ${lessonOf(place.lesson)?.title ?? "unknown lesson"}`;
  }
  return place.type === "lesson" || place.type === "scenes" ? (card?.title ?? null) : null;
}
