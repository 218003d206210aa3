import { GlossaryView } from "../../features/glossary/GlossaryView.tsx";
import { PageHeader } from "../../features/header/PageHeader.tsx";

/** The glossary, at `#/glossary` or `#/glossary/quorum`. */
export function GlossaryPage({ term }: { readonly term: string | null }) {
  return (
    <>
      <PageHeader />
      <GlossaryView term={term} />
    </>
  );
}
