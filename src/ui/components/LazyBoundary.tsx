import { Component, createContext, Suspense, use, useState, type ReactNode } from "react";
import { useLab } from "./lab-context.ts";
import { isServerReachable, reloadIntoRun } from "./reload.ts";
import { Button } from "./Button.tsx";
import styles from "./LazyBoundary.module.css";
import { DownloadError } from "../../loading/download.ts";
import { arrivals } from "./lazy.tsx";

interface LazyBoundaryProps {
  readonly children: ReactNode;
  /** Rendered while the children are loading. */
  readonly fallback?: ReactNode;
  /** Rendered after a failure, until the lost files arrive or the boundary gets a new `key`. */
  readonly failure?: ReactNode;
}

interface LazyBoundaryState {
  /** `lost` means that a file didn't arrive, and `broken` covers every other error. */
  readonly failed: "lost" | "broken" | null;
}

const IsRetrying = createContext(false);

/**
 * A suspense and error boundary for lazy components. If they fail to load or render, it shows an error and the rest of
 * the page keeps working. If a file was lost, the children come back by themselves once it arrives.
 */
export class LazyBoundary extends Component<LazyBoundaryProps, LazyBoundaryState> {
  override state: LazyBoundaryState = { failed: null };
  #recoveredFrom: DownloadError | null = null;

  static getDerivedStateFromError(error: unknown): LazyBoundaryState {
    return { failed: error instanceof DownloadError ? "lost" : "broken" };
  }

  override componentDidCatch(error: unknown): void {
    if (!(error instanceof DownloadError)) return;
    // The same error comes back if a child holds on to a failed promise. Another attempt would only loop.
    if (error === this.#recoveredFrom) return this.setState({ failed: "broken" });
    void error.recovered().then(() => {
      this.#recoveredFrom = error;
      this.setState({ failed: null });
    });
  }

  // On its own, React keeps a fallback on the screen for at least 300 ms. An update ends that wait.
  readonly #reveal = (): void => this.forceUpdate();

  override componentDidMount(): void {
    arrivals.addEventListener("arrived", this.#reveal);
  }

  override componentWillUnmount(): void {
    arrivals.removeEventListener("arrived", this.#reveal);
  }

  override render(): ReactNode {
    const { children, fallback, failure = <LoadError /> } = this.props;
    const { failed } = this.state;
    if (failed) return <IsRetrying value={failed === "lost"}>{failure}</IsRetrying>;
    return <Suspense fallback={fallback}>{children}</Suspense>;
  }
}

const OFFLINE_NOTE = "You’re offline, so only the pages that you’ve opened or downloaded work.";

interface LoadErrorProps {
  readonly message?: string;
  /**
   * If this callback is given, the error message floats over the page and has a Close button. Use it when the layout
   * has no place for the message.
   */
  readonly onClose?: () => void;
  /** Set this if the error replaces a whole page, which leaves the user with no other way out. */
  readonly isPage?: true;
}

/**
 * Reports that something failed to load and offers a retry. If the server is reachable, the retry reloads the page and
 * reopens the current run. That also helps when automatic retries can't, because a new release has replaced the files.
 */
export function LoadError({
  message = "Couldn’t load this part of the page.",
  onClose,
  isPage,
}: LoadErrorProps) {
  const lab = useLab();
  const isRetrying = use(IsRetrying);
  const [offline, setOffline] = useState(false);
  const tryAgain = async (): Promise<void> => {
    setOffline(false);
    if (await isServerReachable()) await reloadIntoRun(lab);
    else setOffline(true);
  };
  return (
    <div role="alert" className={styles.failure} data-floats={onClose !== undefined}>
      <p>
        {message} {isRetrying && "Retrying…"} {offline && "You’re still offline."}
        {!offline && !navigator.onLine && OFFLINE_NOTE}
      </p>
      <Button variant="act" onClick={() => void tryAgain()}>
        Try again
      </Button>
      {isPage && history.length > 1 && <Button onClick={() => history.back()}>Go back</Button>}
      {onClose && <Button onClick={onClose}>Close</Button>}
    </div>
  );
}
