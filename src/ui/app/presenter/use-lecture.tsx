import {
  BookOpen,
  Lightbulb,
  Maximize,
  Minimize2,
  Pencil,
  QrCode,
  Square,
  type LucideIcon,
} from "lucide-react";
import { useCallback, useEffect, useRef, useState } from "react";
import { useLab, usePage } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";
import type { Overlay } from "../../store/slices/overlays.ts";
import { Blackout } from "./Blackout.tsx";
import { usePresenterKeys, type KeyAct } from "./keys.ts";
import { Spotlight } from "./Spotlight.tsx";

/** A key held for longer lights only as long as it is held, in wall ms. */
const HELD = 500;

/**
 * What a lecturer has at hand, in scenes and in the laboratory alike: its keys, its buttons, and what it lays over the page. Letters
 * are pressed with Shift, because plain ones belong to the lessons.
 *
 * @param keys those of the layout itself, by the names of `usePresenterKeys`.
 */
export function useLecture(keys: Readonly<Record<string, KeyAct | null>> = {}) {
  const lab = useLab();
  const presenting = usePage((page) => page.presenter);
  const joining = usePage((page) => page.overlay === "join");
  const [lit, setLit] = useState(false);
  const [black, setBlack] = useState(false);
  const [explained, setExplained] = useState(false);
  const litSince = useRef(0);
  const endBlack = useCallback(() => setBlack(false), []);
  const open = (overlay: Overlay | null) => (): void => {
    lab.transport.pause();
    lab.overlays.setOverlay(overlay);
  };
  const controls: readonly (readonly [
    label: string,
    key: string,
    Icon: LucideIcon,
    act: () => void,
    on?: boolean,
  ])[] = [
    ["Explanation", "Shift R", BookOpen, () => setExplained(!explained), explained],
    ["Spotlight", "Shift L", Lightbulb, () => setLit(!lit), lit],
    ["Blank screen", "B", Square, () => setBlack(true)],
    ["QR code", "Shift Q", QrCode, open("join")],
    ["Edit caption", "Shift N", Pencil, open("prepare")],
    ...(document.fullscreenEnabled
      ? [["Full screen", "Shift F", Maximize, switchFullScreen] as const]
      : []),
    ["Exit presentation", "F", Minimize2, () => lab.page.setState({ presenter: false })],
  ];
  const close = (set: (on: boolean) => void): KeyAct => ({ down: () => set(false) });
  const table: typeof keys = {
    ...Object.fromEntries(
      controls.map(([, key, , down]) => [key.toLowerCase().replace(" ", "+"), { down }]),
    ),
    ...keys,
    // Clickers send one of these for a black screen.
    ".": { down: () => setBlack(true) },
    "shift+b": { down: () => setBlack(true) },
    "shift+l": {
      down: ({ timeStamp }) => {
        litSince.current = timeStamp;
        setLit(!lit);
      },
      up: ({ timeStamp }) => {
        if (timeStamp - litSince.current > HELD) setLit(false);
      },
    },
    escape: explained ? close(setExplained) : (keys["escape"] ?? (lit ? close(setLit) : null)),
  };
  usePresenterKeys((name) => {
    if (joining && ["pagedown", "pageup", "shift+q"].includes(name)) return { down: open(null) };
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
    buttons: controls.map(([label, key, Icon, act, on]) => (
      <Button
        key={label}
        look="plain"
        shortcut={key}
        {...(on !== undefined && { pressed: on })}
        onClick={act}
      >
        <Icon aria-hidden="true" />
        {label}
      </Button>
    )),
    layers: presenting && (
      <>
        {lit && <Spotlight />}
        {black && <Blackout onEnd={endBlack} />}
      </>
    ),
  };
}

function switchFullScreen(): void {
  if (document.fullscreenElement) void document.exitFullscreen();
  else document.documentElement.requestFullscreen().catch(() => undefined);
}
