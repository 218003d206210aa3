import { useCallback, useEffect, useRef, useState } from "react";
import { useLab, usePage } from "../../components/lab-context.ts";
import type { Overlay } from "../../store/slices/overlays.ts";
import { lazy } from "../../components/lazy.tsx";
import { LazyBoundary } from "../../components/LazyBoundary.tsx";
import { usePresenterKeys, type KeyHandler } from "./keys.ts";
import type { LectureControl } from "./LectureButtons.tsx";

const LectureButtons = lazy(() =>
  import("./LectureButtons.tsx").then((file) => ({ default: file.LectureButtons })),
);
const LectureLayers = lazy(() =>
  import("./LectureLayers.tsx").then((file) => ({ default: file.LectureLayers })),
);

/** If the spotlight key is held longer than this many wall ms, releasing it turns the spotlight off. */
const HOLD_THRESHOLD = 500;

/**
 * Provides the lecturer's shortcuts, buttons, and overlays, both in lessons and in the lab. Most letter shortcuts use
 * Shift, because lessons use the plain letters.
 *
 * @param keys extra shortcuts for the calling layout, by key name, such as `shift+f`.
 */
export function useLecture(keys: Readonly<Record<string, KeyHandler | null>> = {}) {
  const lab = useLab();
  const presenting = usePage((page) => page.presenter);
  const joining = usePage((page) => page.overlay === "join");
  const [spotlight, setSpotlight] = useState(false);
  const [black, setBlack] = useState(false);
  const [explained, setExplained] = useState(false);
  const spotlightSince = useRef(0);
  const endBlack = useCallback(() => setBlack(false), []);
  const open = (overlay: Overlay | null) => (): void => {
    lab.playbackControls.pause();
    lab.overlays.setOverlay(overlay);
  };
  const controls: readonly LectureControl[] = [
    ["Explanation", "Shift R", () => setExplained(!explained), explained],
    ["Spotlight", "Shift L", () => setSpotlight(!spotlight), spotlight],
    ["Blank screen", "B", () => setBlack(true)],
    ["QR code", "Shift Q", open("join")],
    ["Edit caption", "Shift N", open("prepare")],
    ...(document.fullscreenEnabled ? [["Full screen", "Shift F", switchFullScreen] as const] : []),
    ["Exit presentation", "F", () => lab.page.setState({ presenter: false })],
  ];
  const close = (set: (on: boolean) => void): KeyHandler => ({ down: () => set(false) });
  const table: typeof keys = {
    ...Object.fromEntries(
      controls.map(([, key, down]) => [key.toLowerCase().replace(" ", "+"), { down }]),
    ),
    ...keys,
    // Clickers send one of these keys to blank the screen.
    ".": { down: () => setBlack(true) },
    "shift+b": { down: () => setBlack(true) },
    "shift+l": {
      down: ({ timeStamp }) => {
        spotlightSince.current = timeStamp;
        setSpotlight(!spotlight);
      },
      up: ({ timeStamp }) => {
        if (timeStamp - spotlightSince.current > HOLD_THRESHOLD) setSpotlight(false);
      },
    },
    escape: explained
      ? close(setExplained)
      : (keys["escape"] ?? (spotlight ? close(setSpotlight) : null)),
  };
  usePresenterKeys((name) => {
    if (joining && ["pagedown", "pageup", "arrowright", "arrowleft", "shift+q"].includes(name))
      return { down: open(null) };
    const listens = presenting && !black && lab.page.getState().overlay === null;
    return listens && Object.hasOwn(table, name) ? table[name]! : null;
  });
  useEffect(() => {
    if (!presenting) return;
    return () => {
      if (document.fullscreenElement && !lab.page.getState().presenter)
        void document.exitFullscreen();
    };
  }, [lab, presenting]);

  return {
    explained,
    closeExplanation: () => setExplained(false),
    buttons: (
      <LazyBoundary>
        <LectureButtons controls={controls} />
      </LazyBoundary>
    ),
    layers: presenting && (
      <LazyBoundary failure={null}>
        <LectureLayers spotlight={spotlight} black={black} onEndBlack={endBlack} />
      </LazyBoundary>
    ),
  };
}

function switchFullScreen(): void {
  if (document.fullscreenElement) void document.exitFullscreen();
  else document.documentElement.requestFullscreen().catch(() => undefined);
}
