import { useStore } from "zustand";
import { Dialog } from "../../../components/Dialog.tsx";
import { useLab, usePage } from "../../../components/lab-context.ts";
import { asWritten, NamesContext } from "../../../components/names-context.ts";
import { Segmented } from "../../../components/Segmented.tsx";
import { ExportStep } from "./ExportStep.tsx";
import { importer, setDirection } from "./importer.ts";
import styles from "./Mermaid.module.css";
import { ReviewStep } from "./ReviewStep.tsx";
import { TextStep } from "./TextStep.tsx";

const DIRECTIONS = [
  { value: "import", label: "Import" },
  { value: "export", label: "Export" },
] as const;

/** Imports a Mermaid diagram as a design, or exports the open design. */
export function MermaidDialog() {
  const lab = useLab();
  const { step, diagram, direction } = useStore(importer);
  const hasDesign = usePage((page) => Boolean(page.manifest?.design));
  const isExport = direction === "export" && hasDesign;
  const close = (): void => lab.overlays.setOverlay(null);
  return (
    // A diagram's words aren't the open design's node IDs, so they must not be renamed.
    <NamesContext value={asWritten}>
      <Dialog title="Mermaid" from="wide" onClose={close}>
        {hasDesign && (
          <div className={styles.direction}>
            <Segmented
              name="Import or export"
              choices={DIRECTIONS}
              value={isExport ? "export" : "import"}
              onChange={setDirection}
            />
          </div>
        )}
        {isExport ? (
          <ExportStep />
        ) : step === "review" && diagram ? (
          <ReviewStep diagram={diagram} onDone={close} />
        ) : (
          <TextStep />
        )}
      </Dialog>
    </NamesContext>
  );
}
