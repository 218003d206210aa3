import { PageHeader } from "../../features/header/PageHeader.tsx";
import { SheetView } from "../../features/sheet/SheetView.tsx";

/** A lesson's teaching notes, at `#/cap/sheet`. */
export function TeachingNotesPage({ lesson }: { readonly lesson: string }) {
  return (
    <>
      <PageHeader />
      <SheetView key={lesson} lesson={lesson} />
    </>
  );
}
