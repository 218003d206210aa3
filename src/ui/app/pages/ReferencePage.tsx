import { PageHeader } from "../../features/header/PageHeader.tsx";
import { Reference } from "../../features/reference/Reference.tsx";

interface ReferencePageProps {
  readonly lesson: string;
  readonly section: string | null;
}

/** A lesson's deep dive, at `#/cap/reference`. */
export function ReferencePage({ lesson, section }: ReferencePageProps) {
  return (
    <>
      <PageHeader />
      <Reference key={lesson} lesson={lesson} section={section} />
    </>
  );
}
