import { PageHeader } from "../../features/header/PageHeader.tsx";
import { Reference } from "../../features/reference/Reference.tsx";

interface ReferencePageProps {
  readonly lesson: string;
  readonly section: string | null;
}

/** The page with a lesson's in-depth reference article, at a URL such as `#/cap/reference`. */
export function ReferencePage({ lesson, section }: ReferencePageProps) {
  return (
    <>
      <PageHeader />
      <Reference key={lesson} lesson={lesson} section={section} />
    </>
  );
}
