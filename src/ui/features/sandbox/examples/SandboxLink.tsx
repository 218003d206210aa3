import { exampleForLesson } from "../../../../sandbox/content/examples.ts";
import { asWritten, NamesContext } from "../../../components/names-context.ts";
import { linkToSandbox } from "../../../store/routes.ts";

interface SandboxLinkProps {
  readonly lesson: string;
  /** Whether the link includes the example's title. */
  readonly named?: boolean;
  readonly className: string | undefined;
}

/** Links from a lesson to the example design that shows its point. It renders nothing if there is none. */
export function SandboxLink({ lesson, named = false, className }: SandboxLinkProps) {
  const example = exampleForLesson(lesson);
  if (!example) return null;
  return (
    <NamesContext value={asWritten}>
      <p>
        <a className={className} href={linkToSandbox({ type: "example", id: example.id })}>
          {named ? `Open in the Sandbox: ${example.title}` : "Open in the Sandbox"}
        </a>
      </p>
    </NamesContext>
  );
}
