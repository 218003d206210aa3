import { Component, Suspense, useState, type ReactNode } from "react";
import { useLab } from "./lab-context.ts";
import { hostAnswers, reloadIntoRun } from "./reload.ts";
import { Button } from "./Button.tsx";
import styles from "./LazyBoundary.module.css";

interface PartProps {
  readonly children: ReactNode;
  /** Stands in its place while it is fetched. */
  readonly fallback?: ReactNode;
  /** Stands in its place when it has failed, until the part gets another `key`. */
  readonly failure?: ReactNode;
}

/** A part of the page that is fetched when it is wanted. If it cannot be fetched or drawn it says so, and takes nothing else along. */
export class Part extends Component<PartProps, { readonly failed: boolean }> {
  override state = { failed: false };

  static getDerivedStateFromError(): { readonly failed: boolean } {
    return { failed: true };
  }

  override render(): ReactNode {
    const { children, fallback, failure = <Failure /> } = this.props;
    return this.state.failed ? failure : <Suspense fallback={fallback}>{children}</Suspense>;
  }
}

interface FailureProps {
  readonly sentence?: string;
  /** Given, it floats over the page and can be closed: for what has no place of its own. */
  readonly onClose?: () => void;
}

/**
 * Says that something is missing, and offers to try again. Browsers remember a module that has failed, and a new release has other
 * files, so trying again loads the page anew, into the same run. That happens only when the host answers.
 */
export function Failure({
  sentence = "This part of the page could not be loaded.",
  onClose,
}: FailureProps) {
  const lab = useLab();
  const [offline, setOffline] = useState(false);
  const tryAgain = async (): Promise<void> => {
    setOffline(false);
    if (await hostAnswers()) await reloadIntoRun(lab);
    else setOffline(true);
  };
  return (
    <div role="alert" className={styles.failure} data-floats={onClose !== undefined}>
      <p>
        {sentence} {offline && "There is still no connection."}
      </p>
      <Button look="act" onClick={() => void tryAgain()}>
        Try again
      </Button>
      {onClose && <Button onClick={onClose}>Close</Button>}
    </div>
  );
}
