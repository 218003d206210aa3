import "./fonts/fonts.css";
import "./tokens.css";
import "./global.css";
import { StrictMode } from "react";
import { createRoot } from "react-dom/client";
import { findTitled } from "../../lessons/catalog/titles.ts";
import { currentAddress, navigate, replaceUrl } from "../components/address.ts";
import { LabContext } from "../components/lab-context.ts";
import { watchInstall } from "../features/offline/install.ts";
import { reopenPanels } from "../components/reload.ts";
import { LMS_FRAME } from "../store/assigned-task.ts";
import { createLab } from "../store/lab.ts";
import { isPreviewFrame } from "../store/lesson-loader.ts";
import { App } from "./App.tsx";
import { syncUrl } from "./sync-url.ts";
import { listenToKeys } from "./keyboard.ts";
import { watchFailedImports } from "./failed-imports.ts";
import { followRoute } from "./follow-route.ts";
import { createPageObject } from "./page-object.ts";
import { returnFocus } from "./return-focus.ts";
import { startWithGuest } from "./start-guest-worker.ts";
import { replaceStaticPage, whenStyled } from "./static-page.ts";
import { followSystem, isDark, isReduced, whenIdle } from "./system.ts";
import { watchTaps } from "./watch-taps.ts";
import { keepTrying } from "../../loading/download.ts";
import { watchFetchedFiles } from "../../loading/fetched-files.ts";
import { followLesson } from "./scenes/follow-lesson.ts";
import { prepareCanvas, preloadScenes } from "./scenes/SceneLayout.tsx";

const fetched = watchFetchedFiles();
const lab = createLab({
  makeWorker: () =>
    startWithGuest(
      (Worker) =>
        new Worker(new URL("../../worker/simulation.worker.ts", import.meta.url), {
          type: "module",
        }),
    ),
  makeChecker: () =>
    new Worker(new URL("../../worker/checker.worker.ts", import.meta.url), {
      type: "module",
    }),
  makeSearcher: () =>
    startWithGuest(
      (Worker) =>
        new Worker(new URL("../../worker/search.worker.ts", import.meta.url), {
          type: "module",
        }),
    ),
  cores: navigator.hardwareConcurrency,
  display: {
    request: (draw) => requestAnimationFrame(draw),
    cancel: (handle) => cancelAnimationFrame(handle),
  },
  now: () => performance.now(),
  showAddress: (hash, before) => {
    if (before !== undefined) replaceUrl(before);
    navigate(hash);
  },
  shownAddress: currentAddress,
  dark: isDark(),
  reducedMotion: isReduced(),
});

followRoute();
watchFailedImports(lab);
watchTaps(lab.taps);
followSystem(lab);
listenToKeys(lab);
syncUrl(lab);
returnFocus();
watchInstall(lab);
void lab.loader.open({ address: currentAddress() });
const { route } = lab.page.getState();
const text = route.type === "scenes" ? preloadScenes(lab, route.lesson) : null;
window.netsplit = createPageObject(lab);
reopenPanels(lab);
if (isPreviewFrame()) {
  void keepTrying(() => import("../store/custom-lessons/preview.ts")).then(({ offerPreview }) =>
    offerPreview(lab),
  );
} else if (window.parent !== window) {
  void keepTrying(() => import("./messages/answer.ts")).then(({ answerEmbeddingPage }) =>
    answerEmbeddingPage(window.netsplit, window.parent),
  );
}
if (import.meta.env.PROD && window.name !== LMS_FRAME && !isPreviewFrame()) {
  const beganAtLesson = route.type === "scenes" && findTitled(route.lesson) !== null;
  whenIdle(() => {
    void keepTrying(() => import("../features/offline/start-offline.ts")).then(
      ({ startOffline }) => startOffline(lab, fetched, beganAtLesson, prepareCanvas),
      () => undefined,
    );
  });
}

const root = document.getElementById("root");
if (root) {
  replaceStaticPage(lab, root);
  const render = (): void => {
    followLesson(lab);
    createRoot(root).render(
      <StrictMode>
        <LabContext value={lab}>
          <App />
        </LabContext>
      </StrictMode>,
    );
  };
  // Waiting for a lesson's text saves a render, and lets the worker start first.
  whenStyled(() => (text ? void text.then(render) : render()));
}
