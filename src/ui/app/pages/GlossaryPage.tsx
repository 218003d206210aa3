import { GlossaryView } from "../../features/glossary/GlossaryView.tsx";
import { BesideHeader } from "../../features/header/BesideHeader.tsx";

/** The glossary, at `#/glossary` or `#/glossary/quorum`. */
export function GlossaryPage({ term }: { readonly term: string | null }) {
  return (
    <>
      <BesideHeader />
      <GlossaryView term={term} />
    </>
  );
}
