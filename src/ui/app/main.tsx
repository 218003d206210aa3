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
import { fetchInstruments } from "./instruments.tsx";
import { keepAddress } from "./keep-address.ts";
import { listenToKeys } from "./keyboard.ts";
import { watchMissingParts } from "./missing-parts.ts";
import { putPageObject } from "./page-object.ts";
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
  dark: isDark(),
  reducedMotion: isReduced(),
});

watchMissingParts(lab);
watchTaps(lab.taps);
followSystem(lab);
listenToKeys(lab);
keepAddress(lab);
returnFocus();
watchInstall(lab);
putPageObject(lab, lab.opening.open({ address: location.hash }));
reopenPanels(lab);
if (window.parent !== window) {
  void import("./messages/answer.ts").then(({ answerEmbeddingPage }) =>
    answerEmbeddingPage(window.netsplit, window.parent),
  );
}
if (import.meta.env.PROD) {
  whenIdle(() => {
    if (lab.page.getState().embed === null) void fetchInstruments();
    void import("../features/offline/service-worker.ts").then(
      ({ keepForOffline }) => keepForOffline(lab),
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
