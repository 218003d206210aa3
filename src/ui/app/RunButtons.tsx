import { CompareButton } from "../features/compare/CompareButton.tsx";
import { ClipButton } from "../features/export/ClipButton.tsx";
import { ExportMenu } from "../features/export/ExportMenu.tsx";
import { usePage } from "../components/lab-context.ts";

/**
 * The Compare, Record, and Export buttons. Compare is hidden during a comparison, which has its own stop button above
 * the canvases.
 */
export function RunButtons() {
  const compared = usePage((page) => page.compared !== null);
  return (
    <>
      {!compared && <CompareButton />}
      <ClipButton />
      <ExportMenu />
    </>
  );
}
