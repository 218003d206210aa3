import { Download } from "lucide-react";
import { useLab, usePage } from "../../components/lab-context.ts";
import { Flyout } from "../controls/Flyout.tsx";
import styles from "./Export.module.css";
import { EXPORTS, exportNow } from "./exports.ts";

/** The menu for exporting the run as an image or a trace. */
export function ExportMenu() {
  const lab = useLab();
  const hasDiagrams = usePage((page) => !page.manifest?.design);
  return (
    <Flyout
      name="Export"
      button={{ variant: "plain", small: true, title: "Save images and traces of this run" }}
      face={
        <>
          <Download aria-hidden="true" />
          Export
        </>
      }
    >
      {(close) => (
        <ul className={styles.exports}>
          {EXPORTS.map((format) => (
            <li key={format.id}>
              <button
                type="button"
                onClick={() => {
                  close();
                  exportNow(lab, format);
                }}
              >
                <strong>{format.label}</strong>
                <span>{format.help}</span>
              </button>
            </li>
          ))}
          <li className={styles.note}>
            {hasDiagrams && "Export the space-time and sequence diagrams from their own tabs. "}To
            get the script, use “Share.”
          </li>
        </ul>
      )}
    </Flyout>
  );
}
