import { X } from "lucide-react";
import type { ReactNode } from "react";
import { Button } from "../../../components/Button.tsx";
import { asWritten, NamesContext } from "../../../components/names-context.ts";
import styles from "./Inspector.module.css";

interface InspectorFrameProps {
  readonly title: string;
  readonly subtitle?: string | undefined;
  readonly picture?: ReactNode;
  readonly onClose: () => void;
  readonly children?: ReactNode;
}

/** A titled panel that takes the place of the explanation until it's closed. */
export function InspectorFrame({
  title,
  subtitle,
  picture,
  onClose,
  children,
}: InspectorFrameProps) {
  return (
    <NamesContext value={asWritten}>
      <header className={styles.header}>
        {picture}
        <div>
          <h2 tabIndex={-1}>{title}</h2>
          {subtitle !== undefined && subtitle !== title && <small>{subtitle}</small>}
        </div>
        <Button variant="plain" aria-label="Close" title="Close (Esc)" onClick={onClose}>
          <X aria-hidden="true" />
        </Button>
      </header>
      {children !== undefined && <div className={styles.body}>{children}</div>}
    </NamesContext>
  );
}
