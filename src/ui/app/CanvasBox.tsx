import { LazyBoundary } from "../components/LazyBoundary.tsx";
import { LoadingPicture } from "../features/scenes/figures/LoadingPicture.tsx";
import { GestureHint } from "../features/lab/GestureHint.tsx";
import { MainSetting } from "../features/lab/MainSetting.tsx";
import { MetricCards } from "../features/lab/MetricCards.tsx";
import { PictureSwitch } from "../features/lab/PictureSwitch.tsx";
import { useInPhase, usePage, useRecording } from "../components/lab-context.ts";
import { BreakBanner } from "../features/overlays/BreakBanner.tsx";
import { Cover } from "../features/overlays/Cover.tsx";
import { Legend } from "../features/overlays/Legend.tsx";
import { Metrics } from "../features/overlays/Metrics.tsx";
import { Toaster } from "../features/overlays/Toaster.tsx";
import { RecordingTag } from "../features/recording/RecordingTag.tsx";
import { CutToolBar } from "../features/controls/CutToolBar.tsx";
import { MANY_LINKS } from "../canvas/link-paths.ts";
import boardStyles from "../features/scenes/figures/Board.module.css";
import type { Page } from "../store/page.ts";
import { isWorkshop } from "../store/routes.ts";
import app from "./App.module.css";
import styles from "./Workspace.module.css";
import { designInsets } from "./design-insets.ts";
import { LazyCanvasMenu } from "./LazyCanvasMenu.tsx";
import { NARROW_SANDBOX, PHONE, TOUCH, useMedia } from "../components/use-media.ts";
import { useRoomyCanvas } from "./use-roomy-canvas.ts";
import { lazy } from "../components/lazy.tsx";

// The drawing code loads alongside the lesson, which it has to wait for anyway.
const CanvasView = lazy(() =>
  import("./CanvasView.tsx").then((file) => ({ default: file.CanvasView })),
);

const DesignOverlay = lazy(() =>
  import("../features/sandbox/DesignOverlay.tsx").then((file) => ({ default: file.DesignOverlay })),
);

const LabBoard = lazy(() =>
  import("../features/lab/LabBoard.tsx").then((file) => ({ default: file.LabBoard })),
);

const LabPicture = lazy(() =>
  import("../features/lab/LabPicture.tsx").then((file) => ({ default: file.LabPicture })),
);

/** The height that the controls in {@link LabOverlay} cover at the top and bottom of the canvas, in CSS pixels. */
const INSETS = {
  roomy: { top: 72, bottom: 68 },
  compact: { top: 82, bottom: 44 },
  workshop: { top: 8, bottom: 44 },
  failure: { top: 8, bottom: 10 },
};

/** The insets when the key figure is below the canvas, where it takes over the bottom margin. */
const ABOVE_BOARD = {
  roomy: { ...INSETS.roomy, bottom: 0 },
  compact: { ...INSETS.compact, bottom: 0 },
};

/** The canvas's height on a typical phone, in CSS pixels. The nodes get all of the height that a lab asks for beyond it. */
const PHONE_HEIGHT = 520;
/** The height of the header and the controls, which have to stay on a phone's first screen, in CSS pixels. */
const PHONE_CONTROLS = 195;

/** Returns whether the lab has an illustration. A metric returns none for a system that its drawing can't show. */
const hasPicture = ({ manifest, shown }: Page): boolean =>
  shown.figures[manifest?.lab?.picture ?? ""]?.type === "illustration";

/** The canvas and its overlays. */
export function CanvasBox({ legend = true }: { readonly legend?: boolean }) {
  const loading = useInPhase("loading");
  const recording = useRecording();
  const roomy = useRoomyCanvas();
  // Presenter mode hides the violation banner, because the caption reports violations. In a side-by-side comparison,
  // presenter mode also moves the metrics below the canvases.
  const presenter = usePage((page) => page.presenter);
  const compared = usePage((page) => page.compared !== null);
  const embedded = usePage((page) => page.embed !== null);
  const isLab = !presenter && !compared && !embedded && !recording;
  const isDesign = usePage((page) => page.manifest?.design !== undefined);
  const inWorkshop = usePage((page) => isWorkshop(page.route));
  const phone = useMedia(PHONE);
  const narrow = useMedia(NARROW_SANDBOX);
  const touch = useMedia(TOUCH);
  const workshopInsets = usePage((page) => (page.cast ? "failure" : "workshop"));
  const labInsets = isLab
    ? INSETS[inWorkshop ? workshopInsets : roomy ? "roomy" : "compact"]
    : undefined;
  const insets = isDesign ? designInsets(narrow) : labInsets;
  const isLandscapePhone = useMedia("(max-height: 500px) and (aspect-ratio > 4 / 3)");
  const side = usePage(({ manifest, shown }) => {
    const board = isLab ? manifest?.board : undefined;
    const type = board && shown.figures[board.figure]?.type;
    // The canvas itself draws outlines and arrows.
    if (!board || type === "outlines" || type === "arrows") return undefined;
    if (isLandscapePhone) return "right";
    return phone ? "below" : board.side;
  });
  // The tools that cut links and draw partitions work on the canvas.
  const showsPicture = usePage(
    (page) => isLab && page.prefersPicture && page.tool === "point" && hasPicture(page),
  );
  const wanted = usePage((page) => page.manifest?.lab?.phoneHeight);
  const isTallEnough = useMedia(`(min-height: ${(wanted ?? 0) + PHONE_CONTROLS}px)`);
  const phoneHeight = phone && isLab && isTallEnough ? wanted : undefined;
  const aboveBoard = ABOVE_BOARD[roomy ? "roomy" : "compact"];
  return (
    <>
      {!presenter && <BreakBanner />}
      <div
        id="stage"
        aria-busy={loading}
        data-design={isDesign}
        tabIndex={-1}
        className={styles.canvasBox}
        style={
          {
            "--inset-top": `${insets?.top ?? 0}px`,
            "--inset-bottom": `${insets?.bottom ?? 0}px`,
            ...(phoneHeight && {
              minHeight: phoneHeight,
              "--growth": `${phoneHeight - PHONE_HEIGHT}px`,
            }),
          } as React.CSSProperties
        }
      >
        {!isLab && !isDesign && !(presenter && compared) && <Metrics />}
        {recording && <RecordingTag recording={recording} />}
        {isLab && !isDesign && (
          <LabOverlay
            legend={roomy && !inWorkshop && !showsPicture}
            top={!inWorkshop}
            showsPicture={showsPicture}
          />
        )}
        {isDesign && (
          <div className={styles.overlay}>
            <LazyBoundary>
              <DesignOverlay hasSwitch={!narrow && isLab} hasHint={isLab} touch={touch} />
            </LazyBoundary>
          </div>
        )}
        <div className={boardStyles.split} data-side={side} data-lab inert={showsPicture}>
          <LazyBoundary fallback={<div className={app.canvas} />}>
            <CanvasView insets={side === "below" ? aboveBoard : insets} />
          </LazyBoundary>
          {side && (
            <LazyBoundary>
              <LabBoard />
            </LazyBoundary>
          )}
        </div>
        {showsPicture && (
          <LazyBoundary fallback={<LoadingPicture />}>
            <LabPicture />
          </LazyBoundary>
        )}
        <CutToolBar />
        {!isLab && legend && <Legend />}
        <Cover />
        <Toaster />
        <LazyCanvasMenu />
      </div>
    </>
  );
}

/**
 * The controls drawn over the canvas. The lesson's main setting and key metrics are at the top, and the gesture hint
 * and the legend are at the bottom.
 */
function LabOverlay({
  legend,
  top,
  showsPicture,
}: Readonly<Record<"legend" | "top" | "showsPicture", boolean>>) {
  const canSwitch = usePage(hasPicture);
  const phone = useMedia(PHONE);
  const touch = useMedia(TOUCH);
  const links = usePage((page) => page.manifest?.links);
  if (links === undefined) return null;
  return (
    <div className={styles.overlay}>
      <div className={styles.overlayTop}>
        {top && <MainSetting narrow={phone} />}
        {top && <MetricCards />}
      </div>
      <div className={styles.overlayBottom}>
        {/* Double the limit, because `links` lists each link once per direction. */}
        <GestureHint
          touch={touch}
          narrow={phone}
          showsPicture={showsPicture}
          showsLinks={links !== "all" && links.length <= 2 * MANY_LINKS}
        />
        {legend && <Legend />}
        {canSwitch && <PictureSwitch showsPicture={showsPicture} />}
      </div>
    </div>
  );
}
