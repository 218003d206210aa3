import { Mail, TriangleAlert } from "lucide-react";
import type { SourceLine } from "../../../worker/messages/program.ts";
import { Button } from "../../components/Button.tsx";
import { usePage } from "../../components/lab-context.ts";
import { capitalized } from "../../store/rejection.ts";
import { lineAfterEdit } from "../../store/workshop/line-after-edit.ts";
import { problemOf, reveal } from "../../store/workshop/state.ts";
import styles from "./Code.module.css";
import { useWorkshop, useWorkshopState } from "./use-workshop.ts";

/** A button that shows a line of the program in the editor. */
export function LineLink({ at }: { readonly at: SourceLine }) {
  const { store } = useWorkshop();
  const line = useWorkshopState(({ ran, program }) =>
    lineAfterEdit(ran?.files[at.file] ?? "", program.files[at.file] ?? "", at.line),
  );
  return (
    <Button
      variant="chip"
      onClick={() => {
        store.setState({ view: "code" });
        reveal(store, at);
      }}
    >
      {`${at.file}:${line ?? at.line}`}
    </Button>
  );
}

/** Explains the error that the editor highlights. */
export function LineNote() {
  const refusal = useWorkshopState((state) => state.refusal);
  const output = useWorkshopState((state) => state.output);
  const problem = problemOf({ refusal, output });
  if (!problem) return null;
  return (
    <p role="alert" aria-label="Error" className={styles.note} data-type="error">
      <TriangleAlert aria-hidden="true" />
      <span>
        {capitalized(problem.message)} {problem.at && <LineLink at={problem.at} />}
      </span>
    </p>
  );
}

/** The most calls to list for one message. */
const MAX_CALLS = 3;

/** Says which line sent the selected message, unless a failing run's caption already does. */
export function SentNote() {
  const sent = useWorkshopState((state) => state.sent);
  const row = usePage(({ shown }) =>
    sent
      ? shown.rows.all.findLast(({ type, message }) => type === "send" && message === sent.message)
      : undefined,
  );
  const isLost = usePage(
    ({ shown }) =>
      sent !== null &&
      shown.rows.all.some(
        ({ id, type, message }) => type === "drop" && message === sent.message && id <= shown.event,
      ),
  );
  const moments = useWorkshopState((state) => state.failure && state.moments);
  const isNarrated = usePage(
    ({ selected }) =>
      selected?.type === "event" && moments?.some(({ selects }) => selects === selected.id),
  );
  if (!sent || isNarrated) return null;
  const [first, ...callers] = sent.stack.slice(0, MAX_CALLS);
  const what = row ? `${row.node} sent “${row.label}” to ${row.peer}` : "This message was sent";
  return (
    <p role="status" aria-label="Selected message" className={styles.note} data-type="source">
      <Mail aria-hidden="true" />
      <span>
        {first ? `${what} at ` : `${what}. It didn’t come from a line of your code.`}
        {first && <LineLink at={first} />}
        {callers.map((at, i) => (
          // oxlint-disable-next-line react/no-array-index-key
          <span key={i}>
            , called from <LineLink at={at} />
          </span>
        ))}
        {first && isLost && ", but it was lost."}
      </span>
    </p>
  );
}
