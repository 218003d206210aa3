import { CompareButton } from "../features/compare/CompareButton.tsx";
import { ClipButton } from "../features/export/ClipButton.tsx";
import { ExportMenu } from "../features/export/ExportMenu.tsx";
import { usePage } from "../components/lab-context.ts";

/** Compare, Record, and Export. While two runs are compared, the bar above them has the button that stops it. */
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
