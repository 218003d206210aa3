import { usePage } from "../components/lab-context.ts";
import { lazy } from "../components/lazy.tsx";

const LessonsDrawer = lazy(() =>
  import("../features/header/LessonsDrawer.tsx").then((file) => ({ default: file.LessonsDrawer })),
);
const KeysDialog = lazy(() =>
  import("../features/dialogs/KeysDialog.tsx").then((file) => ({ default: file.KeysDialog })),
);
const PartitionDialog = lazy(() =>
  import("../features/dialogs/PartitionDialog.tsx").then((file) => ({
    default: file.PartitionDialog,
  })),
);
const ShareDialog = lazy(() =>
  import("../features/dialogs/ShareDialog.tsx").then((file) => ({ default: file.ShareDialog })),
);

const CompareDialog = lazy(() =>
  import("../features/compare/CompareDialog.tsx").then((file) => ({ default: file.CompareDialog })),
);
const BranchesDialog = lazy(() =>
  import("../features/branches/BranchesDialog.tsx").then((file) => ({
    default: file.BranchesDialog,
  })),
);

const WhyDialog = lazy(() =>
  import("../features/why/WhyDialog.tsx").then((file) => ({ default: file.WhyDialog })),
);

const MermaidDialog = lazy(() =>
  import("../features/sandbox/mermaid/MermaidDialog.tsx").then((file) => ({
    default: file.MermaidDialog,
  })),
);

const JoinDialog = lazy(() =>
  import("../features/lecture/JoinDialog.tsx").then((file) => ({ default: file.JoinDialog })),
);
const PrepareDialog = lazy(() =>
  import("../features/lecture/PrepareDialog.tsx").then((file) => ({ default: file.PrepareDialog })),
);
const OfflineDialog = lazy(() =>
  import("../features/offline/OfflineDialog.tsx").then((file) => ({ default: file.OfflineDialog })),
);

const TracesDialog = lazy(() =>
  import("../features/recording/TracesDialog.tsx").then((file) => ({ default: file.TracesDialog })),
);

/** Renders the open dialog, other than the command palette. Each dialog's code loads on first use. */
export function Dialogs() {
  const overlay = usePage((page) => page.overlay);
  return (
    <>
      {overlay === "lessons" && <LessonsDrawer />}
      {overlay === "keys" && <KeysDialog />}
      {overlay === "partition" && <PartitionDialog />}
      {overlay === "branches" && <BranchesDialog />}
      {overlay === "compare" && <CompareDialog />}
      {overlay === "why" && <WhyDialog />}
      {overlay === "traces" && <TracesDialog />}
      {overlay === "share" && <ShareDialog />}
      {overlay === "mermaid" && <MermaidDialog />}
      {overlay === "join" && <JoinDialog />}
      {overlay === "prepare" && <PrepareDialog />}
      {overlay === "offline" && <OfflineDialog />}
    </>
  );
}
