import { Component, Suspense, useState, type ReactNode } from "react";
import { useLab } from "./lab-context.ts";
import { isServerReachable, reloadIntoRun } from "./reload.ts";
import { Button } from "./Button.tsx";
import styles from "./LazyBoundary.module.css";

interface LazyBoundaryProps {
  readonly children: ReactNode;
  /** Rendered while the children are loading. */
  readonly fallback?: ReactNode;
  /** Rendered after a failure, until the boundary gets a new `key`. */
  readonly failure?: ReactNode;
}

/**
 * A suspense and error boundary for lazy components. If they fail to load or render, it shows an error and the rest of
 * the page keeps working.
 */
export class LazyBoundary extends Component<LazyBoundaryProps, { readonly failed: boolean }> {
  override state = { failed: false };

  static getDerivedStateFromError(): { readonly failed: boolean } {
    return { failed: true };
  }

  override render(): ReactNode {
    const { children, fallback, failure = <LoadError /> } = this.props;
    return this.state.failed ? failure : <Suspense fallback={fallback}>{children}</Suspense>;
  }
}

interface LoadErrorProps {
  readonly message?: string;
  /**
   * If this callback is given, the error message floats over the page and has a Close button. Use it when the layout
   * has no place for the message.
   */
  readonly onClose?: () => void;
}

/**
 * Reports that something failed to load and offers a retry. If the server is reachable, the retry reloads the page and
 * reopens the current run. Repeating the import wouldn't work, because browsers cache failed imports and a new release
 * has different files.
 */
export function LoadError({
  message = "Couldn’t load this part of the page.",
  onClose,
}: LoadErrorProps) {
  const lab = useLab();
  const [offline, setOffline] = useState(false);
  const tryAgain = async (): Promise<void> => {
    setOffline(false);
    if (await isServerReachable()) await reloadIntoRun(lab);
    else setOffline(true);
  };
  return (
    <div role="alert" className={styles.failure} data-floats={onClose !== undefined}>
      <p>
        {message} {offline && "You’re still offline."}
      </p>
      <Button variant="act" onClick={() => void tryAgain()}>
        Try again
      </Button>
      {onClose && <Button onClick={onClose}>Close</Button>}
    </div>
  );
}
