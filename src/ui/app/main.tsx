import "@fontsource-variable/atkinson-hyperlegible-mono";
import "@fontsource-variable/atkinson-hyperlegible-next";
import "./tokens.css";
import "./global.css";
import { StrictMode } from "react";
import { createRoot } from "react-dom/client";
import { LabContext } from "../components/lab-context.ts";
import { watchInstall } from "../features/offline/install.ts";
import { reopenPanels } from "../components/reload.ts";
import { createLab } from "../store/lab.ts";
import { App } from "./App.tsx";
import { prefetchPanels } from "./lazy-panels.tsx";
import { syncUrl } from "./sync-url.ts";
import { listenToKeys } from "./keyboard.ts";
import { watchFailedImports } from "./failed-imports.ts";
import { installPageObject } from "./page-object.ts";
import { returnFocus } from "./return-focus.ts";
import { followSystem, isDark, isReduced, whenIdle } from "./system.ts";
import { watchTaps } from "./watch-taps.ts";

const lab = createLab({
  makeWorker: () =>
    new Worker(new URL("../../worker/simulation.worker.ts", import.meta.url), {
      type: "module",
    }),
  makeChecker: () =>
    new Worker(new URL("../../worker/checker.worker.ts", import.meta.url), {
      type: "module",
    }),
  makeSearcher: () =>
    new Worker(new URL("../../worker/search.worker.ts", import.meta.url), {
      type: "module",
    }),
  cores: navigator.hardwareConcurrency,
  display: {
    request: (draw) => requestAnimationFrame(draw),
    cancel: (handle) => cancelAnimationFrame(handle),
  },
  now: () => performance.now(),
  showAddress: (hash, before) => {
    if (before !== undefined) history.replaceState(null, "", before);
    location.hash = hash;
  },
  shownAddress: () => location.hash,
  dark: isDark(),
  reducedMotion: isReduced(),
});

watchFailedImports(lab);
watchTaps(lab.taps);
followSystem(lab);
listenToKeys(lab);
syncUrl(lab);
returnFocus();
watchInstall(lab);
installPageObject(lab, lab.loader.open({ address: location.hash }));
reopenPanels(lab);
if (window.parent !== window) {
  void import("./messages/answer.ts").then(({ answerEmbeddingPage }) =>
    answerEmbeddingPage(window.netsplit, window.parent),
  );
}
if (import.meta.env.PROD) {
  whenIdle(() => {
    if (lab.page.getState().embed === null) void prefetchPanels();
    void import("../features/offline/service-worker.ts").then(
      ({ registerServiceWorker }) => registerServiceWorker(lab),
      () => undefined,
    );
  });
}

const root = document.getElementById("root");
if (root) {
  createRoot(root).render(
    <StrictMode>
      <LabContext value={lab}>
        <App />
      </LabContext>
    </StrictMode>,
  );
}
