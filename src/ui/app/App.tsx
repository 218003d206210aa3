import { lazy, useEffect } from "react";
import { useHashLocation } from "wouter/use-hash-location";
import { findLesson } from "../../lessons/catalog/lessons.ts";
import { Header } from "../features/header/Header.tsx";
import { DropTarget } from "../features/files/DropTarget.tsx";
import { useLab, usePage } from "../components/lab-context.ts";
import { PlaybackBar } from "../features/playback/PlaybackBar.tsx";
import type { Page } from "../store/page.ts";
import { SANDBOX } from "../store/routes.ts";
import { LoadError, LazyBoundary } from "../components/LazyBoundary.tsx";
import styles from "./App.module.css";
import { DesktopLayout } from "./DesktopLayout.tsx";
import { Overlays } from "./Overlays.tsx";
import { Canvases } from "./Canvases.tsx";
import { PHONE, useMedia } from "./use-media.ts";
import { asWritten, NamesContext } from "../components/names-context.ts";
import { namesAt } from "../../worker/messages/names.ts";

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
const SceneLayout = lazy(() =>
  import("./scenes/SceneLayout.tsx").then((file) => ({ default: file.SceneLayout })),
);

const CheckPage = lazy(() =>
  import("./CheckPage.tsx").then((file) => ({ default: file.CheckPage })),
);
const KitPage = lazy(() =>
  import("./pages/kit/KitPage.tsx").then((file) => ({ default: file.KitPage })),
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
  import("./pages/TeachingNotesPage.tsx").then((file) => ({ default: file.TeachingNotesPage })),
);

/** The root component. */
export function App() {
  useAddress();
  const lab = useLab();
  const missing = usePage((page) => page.missing);
  const route = usePage((page) => page.route.type);
  const names = usePage(({ manifest, level }) => namesAt(manifest, level));
  const showsRun = route === "lesson" || route === "scenes";
  return (
    <>
      <LazyBoundary key={route}>
        <NamesContext value={showsRun && names ? names.rename : asWritten}>
          <Layout />
        </NamesContext>
      </LazyBoundary>
      {missing !== null && (
        <LoadError message={missing} onClose={() => lab.page.setState({ missing: null })} />
      )}
    </>
  );
}

/** Picks the layout for the current route and screen size. */
function Layout() {
  const presenter = usePage((page) => page.presenter);
  const phone = useMedia(PHONE);
  const embedded = usePage((page) => page.embed !== null);
  const route = usePage((page) => page.route);
  const isSandbox = usePage((page) => page.lesson === SANDBOX);
  if (route.type === "scenes") {
    return (
      <>
        <LazyBoundary>
          <SceneLayout route={route} />
        </LazyBoundary>
        <Overlays />
      </>
    );
  }
  if (route.type !== "lesson") {
    return (
      <div className={styles.app}>
        <LazyBoundary>
          {route.type === "home" && <HomePage />}
          {route.type === "check" && <CheckPage />}
          {route.type === "kit" && <KitPage />}
          {route.type === "glossary" && <GlossaryPage term={route.term} />}
          {route.type === "reference" && <ReferencePage {...route} />}
          {route.type === "sheet" && <TeachingNotesPage lesson={route.lesson} />}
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
        <DropTarget />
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
      <DropTarget />
    </div>
  );
}

function skipToCanvas(event: { preventDefault(): void }): void {
  event.preventDefault();
  document.getElementById("stage")?.focus();
}

/**
 * Opens the page that the URL hash names whenever the hash changes. Also updates the document title and records which
 * lessons the learner has opened.
 */
function useAddress(): void {
  const lab = useLab();
  const [location] = useHashLocation();
  useEffect(() => {
    void lab.loader.open({ address: location });
  }, [lab, location]);
  const title = usePage(titleOf);
  useEffect(() => {
    document.title = title === null ? "Netsplit" : `${title} – Netsplit`;
  }, [title]);
  const opened = usePage(({ route, embed, manifest, lessonMeta }) =>
    (route.type === "lesson" || route.type === "scenes") && embed === null && manifest
      ? (lessonMeta?.id ?? null)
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

function titleOf({ route, lesson, lessonMeta }: Page): string | null {
  if (route.type === "lesson" && lesson === SANDBOX) return "Sandbox";
  if (route.type === "check") return "Consistency checker";
  if (route.type === "kit") return "Drawing kit";
  if (route.type === "glossary") return "Glossary";
  if (route.type === "sheet") {
    return `Teaching notes: ${findLesson(route.lesson)?.title ?? "unknown lesson"}`;
  }
  if (route.type === "reference") {
    return `Deep dive: ${findLesson(route.lesson)?.title ?? "unknown lesson"}`;
  }
  return route.type === "lesson" || route.type === "scenes" ? (lessonMeta?.title ?? null) : null;
}
